package io.balsa.rocksdb;

import io.balsa.snapshot.SnapshotSource;
import io.balsa.statemachine.CommittedCommand;
import io.balsa.statemachine.DiskStateMachine;
import io.balsa.statemachine.Events;
import io.balsa.statemachine.NoRoomException;
import io.balsa.statemachine.ResponseWriter;
import io.balsa.statemachine.SessionEnd;
import io.balsa.statemachine.SessionStateMachine;
import io.balsa.statemachine.TimedStateMachine;
import io.balsa.statemachine.Timers;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Objects;
import java.util.function.BiConsumer;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;
import org.rocksdb.Options;

/**
 * A state machine that keeps its state in RocksDB. A subclass applies commands to a {@link Batch}, and answers queries. This class writes the
 * batches, takes checkpoints and recovers. {@link TypedRocksStateMachine} does the same with objects instead of buffers.
 *
 * <p>Keep all replicated state in the database. Fields of a subclass are not restored after a restart, and not sent to other nodes. They may
 * hold a copy of a part of the database, see {@link #loadCache}.
 *
 * <p>To use timers, declare {@link TimedStateMachine} in the subclass. To use sessions and events, declare {@link SessionStateMachine}. This
 * class has the methods of both interfaces, and calls their overloads with a batch.
 *
 * <p>Threading: called by one thread at a time. Errors: a callback that throws an exception leaves no change. A full disk pauses the replica,
 * and any other disk error stops it.
 */
public abstract class RocksStateMachine implements DiskStateMachine {
    private static final long DEFAULT_MEMORY_BYTES = 256 << 20;

    final CallBatch calls = new CallBatch();

    private final long memoryBytes;
    private final @Nullable SharedDatabase shared;
    private final KeySpace keys;
    private @Nullable Path stateFolder;
    private @Nullable DiskReserve reserve;

    /** Creates a state machine with 256 MiB for the cache and the write buffers. */
    protected RocksStateMachine() {
        this(DEFAULT_MEMORY_BYTES);
    }

    /**
     * Creates a state machine. The node opens its database.
     *
     * @param memoryBytes native memory for the cache and the write buffers, at least 1 MiB; may differ between nodes
     */
    protected RocksStateMachine(final long memoryBytes) {
        DatabaseOptions.checkMemory(memoryBytes);
        this.memoryBytes = memoryBytes;
        shared = null;
        keys = KeySpace.ALL;
    }

    /** Creates the state machine of a group in the database of its host. {@link #configure} is not called. */
    protected RocksStateMachine(final SharedDatabase database, final int groupId) {
        if (groupId < 0) {
            throw new IllegalArgumentException("the id of a group is negative: groupId=" + groupId);
        }
        memoryBytes = 0;
        shared = Objects.requireNonNull(database, "database");
        keys = new KeySpace(groupId);
    }

    /** Applies a committed command, and writes its response. May throw a {@link io.balsa.statemachine.CommandRejectedException} at any point. */
    protected abstract void apply(CommittedCommand command, Batch batch, ResponseWriter response);

    /** Answers a query. */
    protected abstract void query(
            DirectBuffer query, int offset, int length, StateReader state, ResponseWriter response);

    /**
     * Sets the fields that copy a part of the database. Called whenever the state has changed in another way than by a successful callback:
     * after it was opened, restored or migrated, and after the changes of a callback were discarded. The default does nothing.
     */
    protected void loadCache(final StateReader state) {}

    /** Handles an expired timer, see {@link TimedStateMachine#onTimer}. The default does nothing. */
    protected void onTimer(final long timerId, final long expiryMs, final Batch batch) {}

    /** Handles a new session, see {@link SessionStateMachine#onSessionOpened}. The default does nothing. */
    protected void onSessionOpened(final long sessionId, final Batch batch) {}

    /** Handles the end of a session, see {@link SessionStateMachine#onSessionClosed}. The default does nothing. */
    protected void onSessionClosed(final long sessionId, final SessionEnd reason, final Batch batch) {}

    /**
     * Takes over the snapshot of an earlier build that kept its state in memory. The database is empty. Must read all bytes. By default, the
     * node refuses such a snapshot. The batch is written in parts, so it may be larger than the memory.
     *
     * <p>Raise {@link #commandVersion} in the build that moves to RocksDB, because its hashes differ from those of the earlier build.
     */
    protected void migrate(final SnapshotSource snapshot, final Batch batch) {
        throw new UnsupportedOperationException("the snapshot comes from a state machine in memory: class="
                + getClass().getName() + "; override migrate to take it over");
    }

    /**
     * Changes the settings of RocksDB, each time the database is opened. The default changes nothing. Options that would drop, reorder or
     * misplace keys, such as a compaction filter or a comparator, cause an {@link IllegalArgumentException}. The settings that recovery and
     * snapshots need are applied afterwards.
     *
     * @param options the defaults of this class; borrowed until the method returns
     */
    protected void configure(final Options options) {}

    /**
     * Answers a query on one of eight reader threads, so that its disk reads delay neither commands nor fast queries. Call this once, as the last
     * step of a query, and copy the bytes of the query first. The answer sees the state of this moment, so it is linearizable.
     */
    protected final void later(final ResponseWriter response, final BiConsumer<StateReader, ResponseWriter> answer) {
        calls.later(response, answer);
    }

    /**
     * Frees the disk space of deleted keys soon. Call it in a command that completes the deletion of a large part of the state. The node
     * takes a snapshot, and a {@link SharedDatabase} compacts the keys of the group. Replicas need not agree on this call.
     */
    protected final void reclaimSpace() {
        calls.database().reclaimSpace();
    }

    @Override
    public final boolean hasShrunk() {
        return calls.database().hasShrunk();
    }

    /** Returns the state that the running callback got as an argument. Anywhere else, its methods throw an {@link IllegalStateException}. */
    protected final StateReader state() {
        return calls;
    }

    @Override
    public final void apply(final CommittedCommand command, final ResponseWriter response) {
        synchronized (calls) {
            boolean isKept = false;
            calls.begin(command);
            try {
                apply(command, calls, response);
                calls.commit();
                calls.database().afterCommand(command.version());
                isKept = true;
            } finally {
                endCall(isKept);
            }
        }
    }

    @Override
    public final void query(
            final DirectBuffer query, final int offset, final int length, final ResponseWriter response) {
        synchronized (calls) {
            try {
                query(query, offset, length, calls, response);
            } finally {
                calls.database().afterQuery();
            }
        }
    }

    @Override
    public final void useTimers(final Timers timers) {
        calls.use(timers);
    }

    /** Implements {@link TimedStateMachine#onTimer}. */
    public final void onTimer(final long timerId, final long expiryMs) {
        atomically(() -> onTimer(timerId, expiryMs, calls));
    }

    @Override
    public final void useEvents(final Events events) {
        calls.use(events);
    }

    /** Implements {@link SessionStateMachine#onSessionOpened}. */
    public final void onSessionOpened(final long sessionId) {
        atomically(() -> onSessionOpened(sessionId, calls));
    }

    /** Implements {@link SessionStateMachine#onSessionClosed}. */
    public final void onSessionClosed(final long sessionId, final SessionEnd reason) {
        atomically(() -> onSessionClosed(sessionId, reason, calls));
    }

    @Override
    public final void loadSnapshot(final SnapshotSource source) {
        atomically(() -> calls.database().writeInParts(() -> migrate(source, calls)));
        reloadCache();
    }

    private void atomically(final Runnable call) {
        synchronized (calls) {
            boolean isKept = false;
            calls.begin(null);
            try {
                call.run();
                calls.commit();
                isKept = true;
            } finally {
                endCall(isKept);
            }
        }
    }

    private void endCall(final boolean isKept) {
        calls.end();
        if (!isKept) {
            reloadCache();
        }
    }

    private void reloadCache() {
        synchronized (calls) {
            loadCache(calls);
        }
    }

    /**
     * Rejects commands while the disk has less than 2 GiB and less than a tenth free. Override this method to accept commands that delete data.
     * Keep reads of the state rare: they delay heartbeats.
     */
    protected boolean canTake(
            final DirectBuffer command,
            final int offset,
            final int length,
            final long pendingBytes,
            final StateReader state) {
        return !isDiskFull();
    }

    @Override
    public boolean isDiskFull() {
        return reserve != null && !reserve.isIntact(System.nanoTime());
    }

    @Override
    public final boolean canTake(
            final DirectBuffer command, final int offset, final int length, final long pendingBytes) {
        synchronized (calls) {
            return canTake(command, offset, length, pendingBytes, calls);
        }
    }

    /** Same as {@link #checkAdministrator(String, byte[])}, with the state. Keep reads rare: they delay heartbeats. */
    protected void checkAdministrator(final String user, final byte[] credentials, final StateReader state) {
        checkAdministrator(credentials);
    }

    @Override
    public final void checkAdministrator(final String user, final byte[] credentials) {
        synchronized (calls) {
            checkAdministrator(user, credentials, calls);
        }
    }

    /** Returns a hash of the puts and deletes in this {@link #commandVersion}, in any order. A build that writes other bytes needs a higher version. */
    @Override
    public long quickHash() {
        // With 0, the node would call stateHash.
        return calls.database().changesHash(commandVersion()) | 1;
    }

    /** Returns a hash of all keys and values. It reads the whole database, so it is meant for tests. */
    @Override
    public long stateHash() {
        synchronized (calls) {
            return calls.database().contentHash();
        }
    }

    @Override
    public final long open(final Path folder) throws IOException {
        try {
            calls.use(
                    shared != null
                            ? shared.open(keys, folder, calls::writeIfIdle)
                            : new Database(new Engine(folder, memoryBytes, false, this::configure), keys, null));
        } catch (final IOException e) {
            throwIfFull(e, folder);
            throw e;
        }
        stateFolder = folder;
        reserve = new DiskReserve(calls.database().folder().toFile(), System.nanoTime());
        reloadCache();
        return calls.database().index();
    }

    @Override
    public final void writeBatch(final long index, final DirectBuffer record, final int offset, final int length) {
        synchronized (calls) {
            calls.database().write(index, record, offset, length);
        }
    }

    @Override
    public final byte @Nullable [] readRecord(final long index) {
        synchronized (calls) {
            return calls.database().readRecord(index);
        }
    }

    @Override
    public final void deleteRecords(final long untilIndexExclusive) {
        calls.database().deleteRecords(untilIndexExclusive);
    }

    @Override
    public final Checkpoint beginCheckpoint(final Path folder) {
        synchronized (calls) {
            return calls.database().beginCheckpoint(folder);
        }
    }

    @Override
    public final long restore(final Path checkpoint) throws IOException {
        final Path folder = Objects.requireNonNull(stateFolder, "the database was never opened");
        try {
            if (shared == null) {
                calls.closeDatabase(false);
                DatabaseFiles.restore(checkpoint, folder);
            } else {
                calls.database().checkIntact();
                calls.abandon();
                shared.restore(keys, checkpoint, folder);
                calls.closeDatabase(false);
            }
            return open(folder);
        } catch (final IOException | UncheckedIOException e) {
            throwIfFull(e, folder);
            throw e;
        }
    }

    private static void throwIfFull(final Exception error, final Path folder) {
        if (Engine.isNoRoom(error.getCause()) || DiskReserve.isUsedUp(folder.toFile())) {
            throw new NoRoomException(
                    "the disk has no room for the state: folder=" + folder + ", cause=" + error, error);
        }
    }

    @Override
    public final void delete() throws IOException {
        if (shared != null && calls.isOpen()) {
            // The deletion does not respect the views of slow queries.
            calls.database().parallelReads().close();
            calls.abandon();
            shared.delete(keys);
        } else if (shared != null) {
            shared.deleteUnopened(keys);
        }
    }

    /** Flushes and closes the database. A subclass that overrides this method must call it. */
    @Override
    public void close() {
        calls.closeDatabase(true);
    }
}
