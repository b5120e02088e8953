package io.balsa.rocksdb;

import io.balsa.disk.OwnerOnly;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.agrona.CloseHelper;
import org.jspecify.annotations.Nullable;
import org.rocksdb.EnvOptions;
import org.rocksdb.IngestExternalFileOptions;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDBException;
import org.rocksdb.SstFileReader;
import org.rocksdb.SstFileReaderIterator;
import org.rocksdb.SstFileWriter;

/**
 * Writes and reads the checkpoint of one group of a {@link SharedDatabase}. The file {@code keys.sst} is a table that RocksDB takes over without
 * a copy; it is missing if the group has no keys. The file {@code head-GROUP} contains the head.
 */
final class GroupCheckpoint implements AutoCloseable {
    private static final String TABLE = "keys.sst";
    private static final String HEAD = "head-";

    private final Path folder;
    private final KeySpace keys;
    private final EnvOptions environment;
    private final SstFileWriter table;
    private final NavigableMap<byte[], byte[]> extras = new TreeMap<>(Arrays::compareUnsigned);
    private boolean hasKeys;

    /** @param extraKeys keys in any order, which replace those of {@link #add} */
    GroupCheckpoint(
            final Engine engine,
            final KeySpace keys,
            final Path folder,
            final List<Map.Entry<byte[], byte[]>> extraKeys)
            throws IOException {
        this.folder = OwnerOnly.enclose(folder);
        this.keys = keys;
        extraKeys.forEach(entry -> extras.put(entry.getKey(), entry.getValue()));
        // A sync of the Raft log must not wait behind the whole table.
        environment = new EnvOptions().setBytesPerSync(1 << 20);
        table = new SstFileWriter(environment, engine.options.ofTables());
    }

    /** Adds the next key, in ascending order. */
    void add(final byte[] key, final byte[] value) {
        while (!extras.isEmpty() && Arrays.compareUnsigned(extras.firstKey(), key) < 0) {
            final Map.Entry<byte[], byte[]> extra = extras.pollFirstEntry();
            put(extra.getKey(), extra.getValue());
        }
        if (!extras.containsKey(key)) {
            put(key, value);
        }
    }

    private void put(final byte[] key, final byte[] value) {
        try {
            if (!hasKeys) {
                table.open(folder.resolve(TABLE).toString());
                hasKeys = true;
            }
            table.put(keys.stored(key), value);
        } catch (final RocksDBException e) {
            throw new UncheckedIOException(failed(e));
        }
    }

    void finish(final byte[] head) throws IOException {
        extras.forEach(this::put);
        try {
            if (hasKeys) {
                table.finish();
                // A missing table would stand for a group without keys.
                if (Files.notExists(folder.resolve(TABLE))) {
                    throw new RocksDBException("the table is not on the disk; remove the option env");
                }
            }
        } catch (final RocksDBException e) {
            throw failed(e);
        }
        Files.write(folder.resolve(HEAD + keys.groupId()), head);
    }

    private IOException failed(final RocksDBException cause) {
        return new IOException("the checkpoint failed: folder=" + folder + ", cause=" + cause.getMessage(), cause);
    }

    @Override
    public void close() {
        CloseHelper.closeAll(table, environment);
    }

    /** Returns the file with the head, or null if the checkpoint is not from a shared database. */
    static @Nullable Path headIn(final Path checkpoint) throws IOException {
        return DatabaseFiles.list(checkpoint).stream()
                .filter(file -> String.valueOf(file.getFileName()).startsWith(HEAD))
                .findAny()
                .orElse(null);
    }

    /** Returns the head, or no bytes for an empty folder. Refuses the checkpoint of a whole database, whose keys name no group. */
    static byte[] readHead(final Path checkpoint) throws IOException {
        final Path head = headIn(checkpoint);
        if (head == null && !DatabaseFiles.list(checkpoint).isEmpty()) {
            throw new IOException("the checkpoint is not from a shared database: folder=" + checkpoint
                    + "; create the RocksStateMachine without a SharedDatabase, as on the replica that wrote it");
        }
        return head == null ? new byte[0] : Files.readAllBytes(head);
    }

    /**
     * Adds the table of a checkpoint to the database. RocksDB removes the name that it gets, so it gets a link. The table of another group
     * is copied, because each key begins with the id of its group.
     */
    static void addTable(final Path checkpoint, final Path linkFolder, final Engine engine, final KeySpace keys)
            throws IOException, RocksDBException {
        final Path table = checkpoint.resolve(TABLE);
        if (Files.notExists(table)) {
            return;
        }
        final Path link = linkFolder.resolve(TABLE);
        try (IngestExternalFileOptions options = new IngestExternalFileOptions()) {
            if (Files.exists(checkpoint.resolve(HEAD + keys.groupId()))) {
                Files.createLink(link, table);
            } else {
                copyTable(table, linkFolder, engine, keys);
            }
            engine.rocks.ingestExternalFile(engine.ofService, List.of(link.toString()), options.setMoveFiles(true));
        } finally {
            Files.deleteIfExists(link);
        }
    }

    private static void copyTable(final Path table, final Path folder, final Engine engine, final KeySpace keys)
            throws IOException, RocksDBException {
        try (SstFileReader source = new SstFileReader(engine.options.ofTables());
                GroupCheckpoint target = new GroupCheckpoint(engine, keys, folder, List.of())) {
            source.open(table.toString());
            try (ReadOptions reading = Engine.newReading().setFillCache(false);
                    SstFileReaderIterator rows = source.newIterator(reading)) {
                for (rows.seekToFirst(); rows.isValid(); rows.next()) {
                    target.add(keys.plain(rows.key()), rows.value());
                }
                rows.status();
            }
            target.table.finish();
        }
    }
}
