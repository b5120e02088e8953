package io.balsa.disk;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Opens files with {@code O_DIRECT}; see {@link Disk#tryOpenDirect}. */
final class DirectFiles {
    /** File systems that are known to keep direct writes, cached writes and mappings of one file consistent. */
    private static final Set<String> FILE_SYSTEMS = Set.of("ext4", "xfs");

    private static final int ALIGNMENT = 4096;

    private DirectFiles() {}

    static @Nullable DiskFile tryOpen(final Path file) {
        try {
            final FileStore store = Files.getFileStore(file);
            if (!FILE_SYSTEMS.contains(store.type()) || ALIGNMENT % store.getBlockSize() != 0) {
                return null;
            }
            // The compiler warns of a direct reference to this option, and no annotation suppresses that.
            final OpenOption direct = (OpenOption) Class.forName("com.sun.nio.file.ExtendedOpenOption")
                    .getField("DIRECT")
                    .get(null);
            return new ChannelFile(file, FileChannel.open(file, StandardOpenOption.WRITE, direct));
        } catch (final IOException | ReflectiveOperationException | UnsupportedOperationException e) {
            return null;
        }
    }
}
