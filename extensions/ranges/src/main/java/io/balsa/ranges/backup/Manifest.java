package io.balsa.ranges.backup;

import io.balsa.ranges.RangeBackup;
import java.io.IOException;
import java.io.Writer;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * What a whole backup consists of.
 *
 * @param source null if an earlier release has written the backup
 */
record Manifest(
        Path folder,
        long id,
        int partCount,
        RangeBackup content,
        @Nullable StoreIdentity source) {
    private static final int LENGTH = 6 * Long.BYTES + Integer.BYTES;

    private static BlockFile fileIn(final Path folder) {
        return new BlockFile(folder.resolve("manifest"), 0, -1);
    }

    static BlockFile part(final Path folder, final long id, final int part) {
        return new BlockFile(folder.resolve("part-" + part), id, part);
    }

    static Manifest read(final Path folder) throws IOException {
        if (Files.notExists(fileIn(folder).path())) {
            throw new IOException("no complete backup of a range store: folder=" + folder
                    + ", missing=manifest; check the path. If the backup was interrupted, take it again");
        }
        final List<ByteBuffer> blocks = new ArrayList<>();
        fileIn(folder).read(blocks::add);
        final ByteBuffer in = blocks.get(0);
        return new Manifest(
                folder,
                in.getLong(),
                in.getInt(),
                new RangeBackup(in.getLong(), in.getLong(), in.getLong()),
                in.hasRemaining() ? new StoreIdentity(in.getLong(), in.getLong()) : null);
    }

    void write() throws IOException {
        final StoreIdentity store = Objects.requireNonNull(source);
        try (BlockFile.Writer file = fileIn(folder).new Writer()) {
            file.append(ByteBuffer.allocate(LENGTH)
                    .putLong(id)
                    .putInt(partCount)
                    .putLong(content.version())
                    .putLong(content.keys())
                    .putLong(content.bytes())
                    .putLong(store.clusterId())
                    .putLong(store.storeId())
                    .flip());
            file.finish();
        }
    }
}
