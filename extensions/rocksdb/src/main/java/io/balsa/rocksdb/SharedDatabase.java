package io.balsa.rocksdb;

import io.balsa.disk.OwnerOnly;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.rocksdb.Options;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.WriteBatch;

/**
 * One database for all groups of a host. They share its memory, files and threads, but each group sees only its own keys. Pass it to the
 * constructor of each {@link RocksStateMachine}.
 *
 * <p>The groups also share up to a tenth as much heap as native memory, for a cache of short rows, and for changes that they write a moment later.
 *
 * <p>A snapshot of a group copies the keys of that group. So keep groups small, and {@linkplain Batch#split split} those that grow.
 *
 * <p>Threading: any thread.
 */
public final class SharedDatabase implements AutoCloseable {
    /** In place of the index of a record, this names the path of a group's token. No record has this index. */
    private static final long TOKEN = Long.MAX_VALUE;

    private static final long RECLAIM_INTERVAL_NS = TimeUnit.SECONDS.toNanos(2);
    private static final long RETRY_INTERVAL_NS = TimeUnit.SECONDS.toNanos(20);

    final Reclaimer reclaimer;
    final HostHeap heap;

    private final Engine engine;
    private final CopyRoom copyRoom;
    private final Removals removals;

    /** The open groups. Each has a call that writes its held batches, if it is idle. */
    private final Map<KeySpace, Runnable> inUse = new ConcurrentHashMap<>();
    /** The removed groups whose keys are still stored, after a crash or on a full disk. */
    private final Set<KeySpace> removed = ConcurrentHashMap.newKeySet();

    private final ExecutorService threads = Executors.newFixedThreadPool(2, Engine.daemons("balsa-rocksdb-reclaimer"));
    private final CountDownLatch closing = new CountDownLatch(1);
    private final CompletableFuture<Void> reclaiming;
    private boolean isClosed;

    SharedDatabase(final Engine engine, final LongSupplier freeBytes) throws IOException {
        this.engine = engine;
        heap = new HostHeap(engine.memoryBytes);
        reclaimer = new Reclaimer(engine, freeBytes, threads);
        copyRoom = new CopyRoom(freeBytes, DiskReserve.bytesOf(engine.folder.toFile()), System.nanoTime());
        removals = new Removals(engine);
        try {
            findGroups();
            removals.endRecovery();
            clearRemoved();
        } catch (final IOException | RocksDBException e) {
            engine.release(false);
            throw new IOException(engine.describe(e), e);
        }
        StartRoom.take(engine.folder);
        reclaiming = CompletableFuture.runAsync(this::reclaimUntilClosed, threads);
    }

    /**
     * Opens or creates a database.
     *
     * @param folder preferably on the file system of the host's data directory, so that snapshots are linked instead of copied. It is closed
     *     to other users
     * @param memoryBytes native memory for the cache and the write buffers of all groups, at least 1 MiB
     */
    public static SharedDatabase open(final Path folder, final long memoryBytes) throws IOException {
        return open(folder, memoryBytes, options -> {});
    }

    /** Like {@link #open(Path, long)}, with changed settings. The rules of {@link RocksStateMachine#configure} apply. */
    public static SharedDatabase open(final Path folder, final long memoryBytes, final Consumer<Options> changes)
            throws IOException {
        DatabaseOptions.checkMemory(memoryBytes);
        final Path real = OwnerOnly.enclose(folder).toRealPath();
        StartRoom.release(real);
        return new SharedDatabase(new Engine(real, memoryBytes, true, changes), real.toFile()::getUsableSpace);
    }

    /**
     * Loads the native library, as {@link #open} does.
     *
     * @hidden only the command line uses it
     */
    public static void checkLibrary() {
        DatabaseFiles.loadLibrary();
    }

    /**
     * Returns whether the disk has room for a short command that writes much, for example because it copies values. If so, that room counts
     * as taken for some seconds. Call this in {@link RocksStateMachine#canTake}. It also grants a part of the reserve of a nearly full disk.
     *
     * @param bytes returns what the command will write. It is called only if the disk has little room
     */
    public boolean tryTakeRoom(final LongSupplier bytes) {
        return copyRoom.tryTake(bytes, System.nanoTime());
    }

    private void findGroups() throws RocksDBException {
        try (RocksIterator groups = engine.rocks.newIterator(engine.ofNode)) {
            groups.seekToFirst();
            while (groups.isValid()) {
                if (groups.key().length == 0) {
                    throw new RocksDBException("the database belongs to a single state machine; choose another folder");
                }
                final KeySpace keys = new KeySpace(ByteBuffer.wrap(groups.key()).getInt());
                final Path token = tokenOf(keys);
                if (token != null && removals.recover(keys, token)) {
                    removed.add(keys);
                } else if (token != null && Files.notExists(token) && engine.flushedIndex(keys) != 0) {
                    Engine.LOG.log(
                            Level.WARNING,
                            "the folder of a stored group is missing, so its keys are kept: groupId=" + keys.groupId()
                                    + ", token=" + token + "; bring that folder back, or join the group again."
                                    + " To delete the keys, create the group on this host, and remove it");
                }
                reclaimer.recoverMark(keys);
                groups.seek(keys.end(null));
            }
            groups.status();
        }
    }

    private void clearRemoved() throws RocksDBException {
        for (final KeySpace keys : removed) {
            clearIfRemoved(keys);
        }
    }

    private synchronized void clearIfRemoved(final KeySpace keys) throws RocksDBException {
        if (removed.contains(keys) && !inUse.containsKey(keys)) {
            clear(keys, null);
            removed.remove(keys);
        }
    }

    private void reclaimUntilClosed() {
        try {
            long pauseNs = RECLAIM_INTERVAL_NS;
            while (!closing.await(pauseNs, TimeUnit.NANOSECONDS)) {
                StartRoom.take(engine.folder);
                pauseNs = reclaim() ? RECLAIM_INTERVAL_NS : RETRY_INTERVAL_NS;
            }
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Frees the heap of idle groups, and the disk space of deleted keys. Returns false after a problem, which it has logged. */
    boolean reclaim() {
        inUse.values().forEach(Runnable::run);
        try {
            clearRemoved();
            removals.forgetFlushed();
            if (reclaimer.compactMarked()) {
                return true;
            }
            Engine.LOG.log(
                    Level.WARNING,
                    "the disk is too full to compact deleted keys away: folder=" + engine.folder + "; free some space");
        } catch (final IOException | RocksDBException e) {
            Engine.LOG.log(Level.WARNING, engine.describe(e));
        }
        return false;
    }

    /** Opens the state of a group. It is empty unless the folder still contains the token of the stored keys. */
    synchronized Database open(final KeySpace keys, final Path stateFolder, final Runnable writeIfIdle)
            throws IOException {
        if (isClosed || inUse.containsKey(keys)) {
            throw new IOException((isClosed ? "the database is closed" : "another state machine uses this group")
                    + ": folder=" + engine.folder + ", groupId=" + keys.groupId()
                    + "; open one database for each host, and close it after the host");
        }
        final boolean isClaimed;
        try {
            isClaimed = tryClaim(keys, stateFolder);
        } catch (final RocksDBException e) {
            throw new IOException(engine.describe(e), e);
        }
        final Database opened = new Database(engine.retain(), keys, this);
        if (!isClaimed) {
            opened.claimLater(stateFolder);
        }
        inUse.put(keys, writeIfIdle);
        removed.remove(keys);
        return opened;
    }

    /** Returns false if the disk is full. A group without stored keys can start all the same. */
    private boolean tryClaim(final KeySpace keys, final Path stateFolder) throws RocksDBException {
        try {
            claim(keys, stateFolder);
            return true;
        } catch (final RocksDBException e) {
            if (!Engine.isNoRoom(e) || engine.rocks.get(engine.ofNode, keys.first()) != null) {
                throw e;
            }
            return false;
        }
    }

    /** Gives the keys of a group to a folder. Unless that folder has their token, they are deleted first. */
    void claim(final KeySpace keys, final Path stateFolder) throws RocksDBException {
        final Path token = tokenOf(keys);
        final Path own = token == null ? null : stateFolder.resolve(token.getFileName());
        try {
            if (own == null || Files.notExists(own)) {
                engine.checkBackground();
                if (token != null) {
                    clear(keys, null);
                }
                store(keys, Files.createFile(stateFolder.resolve("token-" + UUID.randomUUID())));
            } else if (token != null && Files.notExists(token)) {
                // The data directory has moved.
                store(keys, own);
            }
        } catch (final IOException e) {
            final boolean isFull = DiskReserve.isUsedUp(stateFolder.toFile());
            throw isFull ? Engine.noRoom(e.toString()) : new RocksDBException(e.toString());
        }
    }

    private void store(final KeySpace keys, final Path token) throws IOException, RocksDBException {
        final byte[] path =
                engine.folder.relativize(token.toRealPath()).toString().getBytes(StandardCharsets.UTF_8);
        engine.write(options -> engine.rocks.put(engine.ofNode, options, keys.ofRecord(TOKEN), path));
    }

    synchronized void release(final KeySpace keys) {
        inUse.remove(keys);
    }

    private @Nullable Path tokenOf(final KeySpace keys) throws RocksDBException {
        final byte[] path = engine.rocks.get(engine.ofNode, keys.ofRecord(TOKEN));
        return path == null ? null : engine.folder.resolve(new String(path, StandardCharsets.UTF_8));
    }

    /** Replaces the stored state of an open group with a {@link GroupCheckpoint}. */
    void restore(final KeySpace keys, final Path checkpoint, final Path stateFolder) throws IOException {
        final byte[] head = GroupCheckpoint.readHead(checkpoint);
        try {
            claim(keys, stateFolder);
            // An added table is durable at once. After a crash, it must not appear under the old head.
            clear(
                    keys,
                    ByteBuffer.allocate(Long.BYTES)
                            .putLong(head.length == 0 ? 0 : Database.INCOMPLETE)
                            .array());
            engine.flush(true);
            GroupCheckpoint.addTable(checkpoint, stateFolder, engine, keys);
            // If a crash loses this write, the node restores the checkpoint again.
            if (head.length > 0) {
                engine.write(options -> engine.rocks.put(engine.ofNode, options, keys.first(), head));
            }
        } catch (final RocksDBException e) {
            throw new IOException(engine.describe(e), e);
        }
    }

    /** Like {@link #delete}, for a state machine that has not opened the group. */
    synchronized void deleteUnopened(final KeySpace keys) throws IOException {
        if (!isClosed && !inUse.containsKey(keys)) {
            delete(keys);
        }
    }

    /** Deletes the stored state of an open group that the host has removed. */
    void delete(final KeySpace keys) throws IOException {
        try {
            final Path token = tokenOf(keys);
            if (token != null) {
                removals.add(keys, token);
                // Without the token, the keys that a crash leaves are never used.
                Files.deleteIfExists(token);
            }
            reclaimer.dropTables(keys);
            clear(keys, null);
        } catch (final RocksDBException e) {
            if (!Engine.isNoRoom(e)) {
                throw new IOException(engine.describe(e), e);
            }
            // On a full disk, the reclaimer deletes the keys later.
            removed.add(keys);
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
            engine.write(options -> engine.rocks.write(options, batch));
        }
        reclaimer.mark(keys);
    }

    /** Flushes and closes the database, as soon as all its state machines are closed. */
    @Override
    public void close() {
        reclaimer.stop();
        closing.countDown();
        try {
            reclaiming.join();
        } finally {
            threads.shutdown();
            releaseEngine();
        }
    }

    private synchronized void releaseEngine() {
        if (!isClosed) {
            isClosed = true;
            engine.release(true);
        }
    }
}
