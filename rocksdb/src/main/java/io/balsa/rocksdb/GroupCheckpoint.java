package io.balsa.rocksdb;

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
import org.rocksdb.EnvOptions;
import org.rocksdb.IngestExternalFileOptions;
import org.rocksdb.RocksDBException;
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
        this.folder = Files.createDirectories(folder);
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

    /** Returns the head, or no bytes for an empty folder. Refuses other checkpoints, whose keys would end up in other groups. */
    static byte[] readHead(final Path checkpoint, final KeySpace keys) throws IOException {
        final Path head = checkpoint.resolve(HEAD + keys.groupId());
        final List<Path> files = DatabaseFiles.list(checkpoint);
        if (!files.isEmpty() && !files.contains(head)) {
            throw new IOException("the checkpoint is not from this group of a shared database: missing=" + head
                    + "; all replicas of a group must use the same constructor of RocksStateMachine");
        }
        return files.isEmpty() ? new byte[0] : Files.readAllBytes(head);
    }

    /** Adds the table of a checkpoint to the database. RocksDB removes the name that it gets, so it gets a link. */
    static void addTable(final Path checkpoint, final Path linkFolder, final Engine engine)
            throws IOException, RocksDBException {
        if (Files.notExists(checkpoint.resolve(TABLE))) {
            return;
        }
        final Path link = Files.createLink(linkFolder.resolve(TABLE), checkpoint.resolve(TABLE));
        try (IngestExternalFileOptions options = new IngestExternalFileOptions()) {
            engine.rocks.ingestExternalFile(engine.ofService, List.of(link.toString()), options.setMoveFiles(true));
        } finally {
            Files.deleteIfExists(link);
        }
    }
}
