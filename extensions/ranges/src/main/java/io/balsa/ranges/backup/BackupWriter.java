package io.balsa.ranges.backup;

import io.balsa.disk.FileDisk;
import io.balsa.disk.OwnerOnly;
import io.balsa.ranges.KeyReader;
import io.balsa.ranges.RangeBackup;
import java.io.IOException;
import java.io.Writer;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** Writes what a {@link KeyReader} sees as a backup. */
public final class BackupWriter {
    /** A block ends when it has this length. The longest key and value still fit behind it. */
    private static final int BLOCK_BYTES = 128 << 10;

    private BackupWriter() {}

    /** @param starts keys that each begin another part. They only spread the work, so they may be out of date */
    public static RangeBackup write(
            final StoreIdentity source,
            final KeyReader moment,
            final List<byte[]> starts,
            final Path folder,
            final Consumer<String> progress)
            throws IOException {
        RestoreMark.checkAbsent(moment.get(RestoreMark.key()));
        final FileDisk disk = new FileDisk();
        OwnerOnly.createDirectories(folder);
        if (!disk.list(folder).isEmpty()) {
            throw new IOException("the folder for the backup is not empty: folder=" + folder
                    + "; name a new folder, or empty this one");
        }
        final List<byte[]> cuts = starts.stream()
                .filter(key -> key.length > 0)
                .sorted(Arrays::compareUnsigned)
                .toList();
        final long id = new SecureRandom().nextLong();
        final PartWork work = new PartWork();
        work.run("saving", cuts.size() + 1, progress, part -> {
            final byte[] from = part == 0 ? new byte[0] : cuts.get(part - 1);
            final byte[] until = part == cuts.size() ? null : cuts.get(part);
            writePart(new Pages(moment, from, until, false, Long.MAX_VALUE), Manifest.part(folder, id, part), work);
        });
        disk.syncDirectory(folder);
        final Manifest manifest = new Manifest(folder, id, cuts.size() + 1, work.counted(moment.version()), source);
        manifest.write();
        disk.syncDirectory(folder);
        disk.syncWayTo(folder);
        return manifest.content();
    }

    private static void writePart(final Pages pages, final BlockFile part, final PartWork work) throws IOException {
        final ByteBuffer block = ByteBuffer.allocate(BlockFile.MAX_BLOCK_BYTES);
        try (BlockFile.Writer file = part.new Writer()) {
            while (pages.hasMore()) {
                final List<Map.Entry<byte[], byte[]>> page = pages.next();
                for (final Map.Entry<byte[], byte[]> entry : page) {
                    block.putInt(entry.getKey().length).put(entry.getKey());
                    block.putInt(entry.getValue().length).put(entry.getValue());
                    if (block.position() >= BLOCK_BYTES) {
                        file.append(block.flip());
                        block.clear();
                    }
                }
                work.count(page);
            }
            if (block.position() > 0) {
                file.append(block.flip());
            }
            file.finish();
        }
    }
}
