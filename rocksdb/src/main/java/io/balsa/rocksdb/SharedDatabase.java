package io.balsa.rocksdb;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.rocksdb.Options;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.WriteBatch;

/**
 * One database for all groups of a host. They share its memory, files and threads, but each group sees only its own keys. Pass it to the
 * constructor of each {@link RocksStateMachine}.
 *
 * <p>A snapshot of a group copies the keys of that group. So keep groups small, and {@linkplain Batch#split split} those that grow.
 *
 * <p>Threading: any thread.
 */
public final class SharedDatabase implements AutoCloseable {
    /** In place of the index of a record, this names the path of a group's token. No record has this index. */
    private static final long TOKEN = Long.MAX_VALUE;

    private final Engine engine;
    private final Set<KeySpace> inUse = new HashSet<>();
    private boolean isClosed;

    private SharedDatabase(final Engine engine) {
        this.engine = engine;
    }

    /**
     * Opens or creates a database.
     *
     * @param folder preferably on the file system of the host's data directory, so that snapshots are linked instead of copied
     * @param memoryBytes native memory for the cache and the write buffers of all groups, at least 1 MiB
     */
    public static SharedDatabase open(final Path folder, final long memoryBytes) throws IOException {
        return open(folder, memoryBytes, options -> {});
    }

    /** Like {@link #open(Path, long)}, with changed settings. The rules of {@link RocksStateMachine#configure} apply. */
    public static SharedDatabase open(final Path folder, final long memoryBytes, final Consumer<Options> changes)
            throws IOException {
        DatabaseOptions.checkMemory(memoryBytes);
        final SharedDatabase database =
                new SharedDatabase(new Engine(Files.createDirectories(folder).toRealPath(), memoryBytes, changes));
        try {
            database.deleteAbandoned();
        } catch (final RocksDBException e) {
            database.close();
            throw new IOException(database.engine.describe(e), e);
        }
        return database;
    }

    /** Completes the removals that a crash has interrupted. */
    private void deleteAbandoned() throws RocksDBException {
        try (RocksIterator groups = engine.rocks.newIterator(engine.ofNode)) {
            groups.seekToFirst();
            while (groups.isValid()) {
                if (groups.key().length == 0) {
                    throw new RocksDBException("the database belongs to a single state machine; choose another folder");
                }
                final KeySpace keys = new KeySpace(ByteBuffer.wrap(groups.key()).getInt());
                final Path token = tokenOf(keys);
                if (token == null || Files.notExists(token)) {
                    clear(keys, null);
                }
                groups.seek(keys.end(null));
            }
            groups.status();
        }
    }

    /** Opens the state of a group. It is empty unless the folder still contains the token of the stored keys. */
    synchronized Database open(final KeySpace keys, final Path stateFolder) throws IOException {
        if (isClosed || inUse.contains(keys)) {
            throw new IOException((isClosed ? "the database is closed" : "another state machine uses this group")
                    + ": folder=" + engine.folder + ", groupId=" + keys.groupId()
                    + "; open one database for each host, and close it after the host");
        }
        try {
            final Path token = tokenOf(keys);
            if (token == null || Files.notExists(stateFolder.resolve(token.getFileName()))) {
                if (token != null) {
                    clear(keys, null);
                }
                final Path created = Files.createFile(stateFolder.toRealPath().resolve("token-" + UUID.randomUUID()));
                final byte[] path = engine.folder.relativize(created).toString().getBytes(StandardCharsets.UTF_8);
                engine.rocks.put(engine.ofNode, engine.writing, keys.ofRecord(TOKEN), path);
            }
        } catch (final RocksDBException e) {
            throw new IOException(engine.describe(e), e);
        }
        final Database opened = new Database(engine.retain(), keys, () -> release(keys));
        inUse.add(keys);
        return opened;
    }

    private synchronized void release(final KeySpace keys) {
        inUse.remove(keys);
    }

    private @Nullable Path tokenOf(final KeySpace keys) throws RocksDBException {
        final byte[] path = engine.rocks.get(engine.ofNode, keys.ofRecord(TOKEN));
        return path == null ? null : engine.folder.resolve(new String(path, StandardCharsets.UTF_8));
    }

    /** Replaces the stored state of an open group with a {@link GroupCheckpoint}. */
    void restore(final KeySpace keys, final Path checkpoint, final Path stateFolder) throws IOException {
        final byte[] head = GroupCheckpoint.readHead(checkpoint, keys);
        try {
            // An added table is durable at once. After a crash, it must not appear under the old head.
            clear(
                    keys,
                    ByteBuffer.allocate(Long.BYTES)
                            .putLong(head.length == 0 ? 0 : Database.INCOMPLETE)
                            .array());
            engine.flush(true);
            GroupCheckpoint.addTable(checkpoint, stateFolder, engine);
            // If a crash loses this write, the node restores the checkpoint again.
            if (head.length > 0) {
                engine.rocks.put(engine.ofNode, engine.writing, keys.first(), head);
            }
        } catch (final RocksDBException e) {
            throw new IOException(engine.describe(e), e);
        }
    }

    /** Deletes the stored state of an open group. */
    void delete(final KeySpace keys) throws IOException {
        try {
            clear(keys, null);
        } catch (final RocksDBException e) {
            throw new IOException(engine.describe(e), e);
        }
    }

    /** @param head the new head, or null to delete the token's path, too */
    private void clear(final KeySpace keys, final byte @Nullable [] head) throws RocksDBException {
        try (WriteBatch batch = new WriteBatch()) {
            batch.deleteRange(engine.ofService, keys.first(), keys.end(null));
            batch.deleteRange(engine.ofNode, keys.first(), head == null ? keys.end(null) : keys.ofRecord(TOKEN));
            if (head != null) {
                batch.put(engine.ofNode, keys.first(), head);
            }
            engine.rocks.write(engine.writing, batch);
        }
    }

    /** Flushes and closes the database, as soon as all its state machines are closed. */
    @Override
    public synchronized void close() {
        if (!isClosed) {
            isClosed = true;
            engine.release(true);
        }
    }
}
