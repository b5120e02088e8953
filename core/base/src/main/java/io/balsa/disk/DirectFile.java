package io.balsa.disk;

import static java.nio.file.StandardOpenOption.DSYNC;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** A file with {@code O_DIRECT} and {@code O_DSYNC}; see {@link Disk#tryOpenDirect}. */
final class DirectFile extends FilterFile {
    /** File systems that are known to keep direct writes, cached writes and mappings of one file consistent. */
    private static final Set<String> FILE_SYSTEMS = Set.of("ext4", "xfs");

    private final ChannelFile file;

    private DirectFile(final ChannelFile file) {
        super(file);
        this.file = file;
    }

    static @Nullable DiskFile tryOpen(final Path path) {
        try {
            if (!FILE_SYSTEMS.contains(Mounts.typeOf(path))
                    || Disk.DIRECT_ALIGNMENT % Files.getFileStore(path).getBlockSize() != 0) {
                return null;
            }
            // The compiler warns of a direct reference to this option, and no annotation suppresses that.
            final OpenOption direct = (OpenOption) Class.forName("com.sun.nio.file.ExtendedOpenOption")
                    .getField("DIRECT")
                    .get(null);
            return new DirectFile(new ChannelFile(path, FileChannel.open(path, WRITE, DSYNC, direct)));
        } catch (final IOException | ReflectiveOperationException | UnsupportedOperationException _) {
            return null;
        }
    }

    @Override
    public void write(final long position, final ByteBuffer[] sources, final int count) throws IOException {
        file.write(position, sources, count);
    }

    /** Each write has synced itself. */
    @Override
    public void force() {}
}
