package io.balsa.node.snapshot;

import io.balsa.apply.MemoryGauge;
import io.balsa.apply.OwnedState;
import io.balsa.apply.Split;
import io.balsa.gateway.ring.EgressRing;
import io.balsa.log.ReplicaLog;
import io.balsa.snapshot.SnapshotHead;
import io.balsa.snapshot.SnapshotReader;
import io.balsa.snapshot.SnapshotStore;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.IntPredicate;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.agrona.CloseHelper;
import org.agrona.LangUtil;
import org.jspecify.annotations.Nullable;

/**
 * The work of the snapshot thread for one replica. The parts that have buffers or open files exist only while they are in use.
 *
 * <p>Threading: the snapshot thread, except where a method says otherwise. It takes turns with the {@link SplitThread}s, so two views of
 * one state are never written at the same time. No thread waits for its turn.
 */
final class SnapshotJobs {
    /** Result of a step that could not run, because another thread works for this replica. */
    static final int OCCUPIED = -1;

    /** Time without work after which open files may be closed early. The pause between two requests of a reader is shorter. */
    private static final long IDLE_NS = TimeUnit.MILLISECONDS.toNanos(200);

    final SnapshotQueue in;
    final SnapshotQueue out;
    final SnapshotAgent writer;
    final SnapshotLoader loader;
    final OldSnapshots older;
    final Runnable wake = this::wake;

    private final SnapshotThread thread;
    private final Supplier<int[]> nodeIds;
    private final LocalReplica replica;
    private final Runnable wakeReplica;
    private final AtomicBoolean isWoken = new AtomicBoolean();
    private final ReentrantLock turn = new ReentrantLock();
    private final IntSupplier step = this::step;

    /** Null with a shared log, and {@code stale} is null for a state in memory. */
    private final @Nullable SnapshotSpace space;

    private final @Nullable StaleFiles stale;
    private volatile @Nullable SnapshotReads reads;
    private volatile @Nullable FirstSnapshot child;
    /** The hosts that may have the awaited snapshot; null for all. */
    private volatile int @Nullable [] sourceIds;

    private @Nullable SnapshotTransfer transfer;
    private boolean isActive;
    private boolean isQuarantineReported;
    private long workedNs;
    private volatile boolean isUnderWay;
    private volatile boolean splitWantsTurn;
    private volatile boolean lacksRoom;
    private volatile boolean isQuarantineDue;
    private volatile @Nullable Throwable failure;
    private volatile boolean isClosing;
    private volatile boolean isClosed;

    SnapshotJobs(
            final SnapshotThread thread,
            final Supplier<int[]> nodeIds,
            final LocalReplica replica,
            final Runnable wakeReplica) {
        this.thread = thread;
        this.nodeIds = nodeIds;
        this.replica = replica;
        this.wakeReplica = wakeReplica;
        final SnapshotPolicy policy = thread.policy;
        final SnapshotStore store = replica.store();
        in = new SnapshotQueue(thread.budget.incomingParts);
        out = new SnapshotQueue(thread.budget.outgoingParts);
        writer = new SnapshotAgent(store, wakeReplica);
        loader = new SnapshotLoader(wakeReplica);
        older = new OldSnapshots(policy.nodeId(), store, wake, wakeReplica);
        stale = replica.apply().diskState() == null
                ? null
                : new StaleFiles(
                        store, older, thread.clock, policy.everyEntries() > 0 ? policy.segmentBytes() : Long.MAX_VALUE);
        space = thread.hasGroups ? null : limitOwnLog(thread, replica, writer);
        if (space != null || hasFilesToWatch()) {
            wake();
        }
    }

    /** Leaves out the hosts without this group. The members that a lagging replica knows may be outdated, so linked hosts count, too. */
    void chooseSources(final IntPredicate isLinked) {
        if (thread.hasGroups) {
            sourceIds = IntStream.of(nodeIds.get())
                    .filter(isLinked.or(replica.raft().membership()::contains).or(id -> id == thread.policy.nodeId()))
                    .toArray();
        }
    }

    private static SnapshotSpace limitOwnLog(
            final SnapshotThread thread, final LocalReplica replica, final SnapshotAgent writer) {
        final ReplicaLog log = replica.log();
        final SnapshotSpace space = new SnapshotSpace(
                replica.store(),
                writer,
                thread.clock,
                thread.policy.segmentBytes(),
                log::bytesUntil,
                replica::stateIndex);
        if (thread.policy.everyEntries() > 0) {
            log.limitNewFiles(
                    replica.apply().diskState() == null ? space::newFileBytes : space::newFileBytesBesideState);
        }
        return space;
    }

    // ---- For the duty cycle

    /** Makes the snapshot thread visit this replica. Any thread may call this. */
    void wake() {
        if (!isWoken.getAndSet(true) || isClosed) {
            thread.wake(this);
        }
    }

    void storeQuarantine() {
        isQuarantineDue = true;
        wake();
    }

    MemoryGauge memory() {
        return thread.memory();
    }

    /** See {@link SnapshotSpace#logBytes}. */
    long logBytes() {
        return space == null ? Long.MAX_VALUE : space.logBytes();
    }

    /** Returns the maximum length of the entries that are kept for a member that catches up. */
    long catchUpBytes() {
        return Math.max(thread.policy.mostLogBytes(), stale == null ? 0 : stale.stateBytes());
    }

    /** Throws an error of this replica's jobs, so that it stops only this replica. */
    void throwFailure() {
        final Throwable thrown = failure;
        if (thrown != null) {
            LangUtil.rethrowUnchecked(thrown);
        }
    }

    boolean takeSnapshotDue() {
        return stale != null && stale.takeSnapshotDue();
    }

    /** Returns and clears a flag that is set when the disk has no space for an incoming snapshot. */
    boolean takeLackOfRoom() {
        if (!lacksRoom) {
            return false;
        }
        lacksRoom = false;
        return true;
    }

    SnapshotReads openReads(final EgressRing egress) {
        final SnapshotReads opened = new SnapshotReads(
                replica.store(), thread.clock, egress, thread.policy.maxResponseBytes(), wake, wakeReplica);
        reads = opened;
        return opened;
    }

    /** Any thread may call this. */
    synchronized CompletableFuture<Void> writeChild(final Split split, final SnapshotHead head, final Path directory) {
        final FirstSnapshot job = new FirstSnapshot(replica.store(), split, head, directory);
        if (isClosed) {
            job.close();
        } else {
            child = job;
            thread.addSplitJob(this, () -> continueChild(job));
        }
        return job.written;
    }

    void loadFirst(final OwnedState state, final SnapshotReader snapshot) {
        loader.offer(state, snapshot);
        thread.addSplitJob(this, loader::doWork);
    }

    boolean tryClose() {
        if (!isClosing) {
            isClosing = true;
            wake();
            if (thread.hasGroups) {
                // A view is closed by the thread that writes it.
                thread.addSplitJob(this, () -> writer.hasSnapshot() ? 0 : step());
            }
        }
        return isClosed;
    }

    // ---- For the split threads

    /** Returns the result of the step, or {@link #OCCUPIED}. */
    int tryOnSplitThread(final IntSupplier job) {
        final int work = tryRun(job);
        splitWantsTurn = work == OCCUPIED;
        if (work != OCCUPIED) {
            // The snapshot thread may have skipped this replica meanwhile.
            wake();
        }
        return work;
    }

    private int continueChild(final FirstSnapshot job) {
        if (!isClosing && !job.written.isDone()) {
            job.step();
            return 1;
        }
        try (job) {
            forget(job);
        }
        return 0;
    }

    /** Releases the handed state. The next split may already have replaced the job. */
    private synchronized void forget(final FirstSnapshot job) {
        if (job.equals(child)) {
            child = null;
        }
    }

    // ---- For the snapshot thread

    /** Returns whether a snapshot is being written, sent or received. */
    boolean isUnderWay() {
        return isUnderWay;
    }

    /** Accepts a wake-up. Returns false if the replica is already active. */
    boolean activate() {
        isWoken.set(false);
        final boolean wasActive = isActive;
        isActive = true;
        return !wasActive;
    }

    int doWork() {
        return splitWantsTurn ? 0 : Math.max(0, tryRun(step));
    }

    private int tryRun(final IntSupplier job) {
        if (!turn.tryLock()) {
            return OCCUPIED;
        }
        try {
            return job.getAsInt();
        } catch (final Throwable e) {
            if (!thread.hasGroups) {
                throw e;
            }
            failure = e;
            isClosing = true;
            wakeReplica.run();
            return isClosed ? 0 : 1;
        } finally {
            turn.unlock();
        }
    }

    private int step() {
        writeQuarantine();
        if (isClosing) {
            if (child == null) {
                close();
                wakeReplica.run();
            }
            return 0;
        }
        final int work = transfer() + load() + freeSpace() + write() + read();
        if (work > 0) {
            workedNs = thread.clock.nanoTime();
            thread.budget.reserveAfter(replica.store().latest());
        }
        isUnderWay = writer.hasSnapshot() || (transfer != null && transfer.isUnderWay());
        return work;
    }

    private void writeQuarantine() {
        if (isQuarantineDue && !isClosed) {
            isQuarantineDue = false;
            try {
                replica.store().storeQuarantine();
            } catch (final IOException e) {
                if (!isQuarantineReported) {
                    isQuarantineReported = true;
                    SnapshotEvents.quarantineNotStored(
                            thread.policy.nodeId(), replica.store().quarantine().path(), e);
                }
            }
        }
    }

    private int load() {
        final SnapshotReader snapshot = loader.next();
        if (snapshot == null) {
            return 0;
        }
        snapshot.onProgress(thread.viewCalls()::onProgress);
        thread.viewCalls().begin(!snapshot.head().hasFiles());
        try {
            writer.dropFor(snapshot.file());
            return loader.doWork();
        } finally {
            thread.viewCalls().end();
        }
    }

    private int write() {
        if (!writer.hasSnapshot()) {
            return 0;
        }
        thread.viewCalls().begin(replica.apply().diskState() == null);
        try {
            return thread.lastSnapshots().isAsked() || writer.isUrgent()
                    ? writer.doWork()
                    : thread.budget.write(writer, thread.clock.nanoTime());
        } finally {
            thread.viewCalls().end();
        }
    }

    private int transfer() {
        if (transfer == null) {
            if (in.isEmpty()) {
                return 0;
            }
            transfer = new SnapshotTransfer(
                    thread,
                    () -> Objects.requireNonNullElseGet(sourceIds, nodeIds),
                    replica.store(),
                    replica.origin(),
                    in,
                    out,
                    wakeReplica);
        }
        final int work = transfer.doWork();
        if (transfer.takeLackOfRoom()) {
            lacksRoom = true;
            wakeReplica.run();
        }
        return work;
    }

    private int freeSpace() {
        if (stale != null) {
            stale.doWork();
            if (stale.isSnapshotDue()) {
                wakeReplica.run();
            }
        }
        return older.doWork() + (space == null ? 0 : space.doWork());
    }

    private int read() {
        final SnapshotReads opened = reads;
        return opened == null ? 0 : opened.doWork();
    }

    /** Returns whether the replica needs no visit until it is woken. Called after a visit without work. */
    boolean tryDeactivate(final boolean isCrowded) {
        if (turn.tryLock()) {
            try {
                deactivateIfIdle(isCrowded);
            } finally {
                turn.unlock();
            }
        }
        return !isActive;
    }

    private void deactivateIfIdle(final boolean isCrowded) {
        final SnapshotReads opened = reads;
        final boolean hasOpenFile = (transfer != null && transfer.hasReaders()) || (opened != null && opened.isInUse());
        final boolean mayClose = !hasOpenFile || (isCrowded && thread.clock.nanoTime() - workedNs >= IDLE_NS);
        if (isClosed || (space == null && child == null && !isUnderWay && mayClose)) {
            CloseHelper.quietClose(this::closeFiles);
            isActive = false;
        }
    }

    boolean hasFilesToWatch() {
        return stale != null && !isClosed && replica.store().newestIndex() > 0;
    }

    /** Ends all work. After the end of the snapshot thread, any thread may call this. */
    void close() {
        turn.lock();
        try {
            closeParts();
        } finally {
            turn.unlock();
        }
    }

    private synchronized void closeParts() {
        try {
            CloseHelper.closeAll(this::writeQuarantine, this::closeFiles, loader::onClose, writer::onClose, child);
        } finally {
            isUnderWay = false;
            isClosed = true;
        }
    }

    private void closeFiles() {
        final SnapshotReads opened = reads;
        if (opened != null) {
            opened.onClose();
        }
        final SnapshotTransfer ended = transfer;
        transfer = null;
        if (ended != null) {
            ended.onClose();
        }
    }
}
