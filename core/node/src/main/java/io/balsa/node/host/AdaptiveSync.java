package io.balsa.node.host;

import io.balsa.log.segment.LogSyncAgent;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.agrona.concurrent.Agent;
import org.agrona.concurrent.AgentTerminationException;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.NanoClock;
import org.jspecify.annotations.Nullable;

/**
 * Shares the duty cycle and the syncs between two threads, for {@link io.balsa.node.ThreadingMode#SHARED_ADAPTIVE_SYNC}.
 *
 * <p>While syncs are frequent, small and quick, the main thread does them <em>inline</em>, between two cycles. This saves two wake-ups per
 * sync. The sync thread then only watches. If an inline sync stalls, the sync thread runs the duty cycle until that sync ends. So the node
 * still sends heartbeats, answers queries, and commits with the disks of its followers.
 *
 * <p>Threading: each agent has its own thread. A thread runs the cycle only after it has cleared {@code isCycleFree}, so each cycle sees
 * the effects of all earlier ones.
 */
final class AdaptiveSync {
    /** The load of one such period decides whether the syncs of the next are inline. */
    private static final long PERIOD_NS = 20_000_000;

    /** The sync thread looks for a stalled sync at this interval. */
    private static final long WATCH_NS = 5_000_000;

    /** An inline sync counts as stalled after this time. */
    private static final long STALL_NS = 2_000_000;

    /** With more entries per sync, the wake-ups hardly count, and the cycle has enough work to do beside a sync. */
    private static final int MOST_ENTRIES = 48;

    /** A leader that syncs reads neither commands nor acknowledgements. This delays commits if rounds overlap, see {@link RoundPace}. */
    private static final int MOST_PIPELINED_ENTRIES = 2;

    private final Agent cycle;
    private final LogSyncAgent sync;
    private final IdleStrategy syncIdle;
    private final NanoClock clock;
    private final LongSupplier queryCount;
    private final BooleanSupplier isPipelining;
    private final AtomicBoolean isCycleFree = new AtomicBoolean();

    private volatile boolean isInline;
    private volatile @Nullable Thread mainThread;
    private volatile @Nullable Thread syncThread;
    /** Set if the cycle has ended on the sync thread. */
    private volatile @Nullable AgentTerminationException end;

    private boolean suitsLoad;
    private long periodStartNs;
    private long syncsBefore;
    private long sequenceBefore;
    private long queriesBefore;

    AdaptiveSync(
            final Agent cycle,
            final LogSyncAgent sync,
            final IdleStrategy syncIdle,
            final NanoClock clock,
            final LongSupplier queryCount,
            final BooleanSupplier isPipelining) {
        this.cycle = cycle;
        this.sync = sync;
        this.syncIdle = syncIdle;
        this.clock = clock;
        this.queryCount = queryCount;
        this.isPipelining = isPipelining;
        periodStartNs = clock.nanoTime();
    }

    /** Returns the agent of the main thread. It needs no idle strategy. */
    Agent mainAgent() {
        return new MainAgent();
    }

    /** Returns the agent of the sync thread. It needs no idle strategy. */
    Agent syncAgent() {
        return new SyncAgent();
    }

    /** Returns whether the duty cycle has ended on the sync thread. The main thread may then still wait for the disk. */
    boolean hasEndedOnSyncThread() {
        return end != null;
    }

    /** Inline syncs must be more frequent than the looks of the sync thread. They must not delay queries, which need no disk. */
    private void judgeLoad(final long nowNs) {
        final long syncs = sync.syncCount() - syncsBefore;
        final long entries = sync.completedSequence() - sequenceBefore;
        final long queries = queryCount.getAsLong() - queriesBefore;
        final int mostEntries = isPipelining.getAsBoolean() ? MOST_PIPELINED_ENTRIES : MOST_ENTRIES;
        suitsLoad = syncs * WATCH_NS > nowNs - periodStartNs && entries <= syncs * mostEntries && queries == 0;
        periodStartNs = nowNs;
        syncsBefore += syncs;
        sequenceBefore += entries;
        queriesBefore += queries;
    }

    private void inline(final boolean isOn) {
        if (isInline != isOn) {
            isInline = isOn;
            LockSupport.unpark(syncThread);
        }
    }

    private void syncInline() {
        isCycleFree.set(true);
        try {
            sync.doWork();
        } finally {
            while (!isCycleFree.compareAndSet(true, false)) {
                LockSupport.park(this);
            }
        }
        final AgentTerminationException reason = end;
        if (reason != null) {
            throw reason;
        }
        // A request remains if the sync thread was ending a sync, or has run the cycle. The next cycle may sleep.
        inline(!sync.isDue());
    }

    private void runCycleDuringSync() throws Exception {
        try {
            while (sync.isRunning()) {
                cycle.doWork();
            }
        } catch (final AgentTerminationException e) {
            // Clients and leadership listeners must not wait for the disk to learn that the node has stopped.
            end = e;
            cycle.onClose();
            throw e;
        } finally {
            isCycleFree.set(true);
            LockSupport.unpark(mainThread);
        }
    }

    private final class MainAgent implements Agent {
        @Override
        public void onStart() {
            mainThread = Thread.currentThread();
        }

        @Override
        public int doWork() throws Exception {
            final int work = cycle.doWork();
            final long nowNs = clock.nanoTime();
            if (nowNs - periodStartNs >= PERIOD_NS) {
                judgeLoad(nowNs);
            }
            inline(suitsLoad && sync.isQuick());
            if (isInline && sync.isDue() && !sync.isRunning()) {
                syncInline();
            }
            return work;
        }

        @Override
        public void onClose() {
            inline(false);
            if (end == null) {
                cycle.onClose();
            }
        }

        @Override
        public String roleName() {
            return cycle.roleName();
        }
    }

    private final class SyncAgent implements Agent {
        @Override
        public void onStart() {
            syncThread = Thread.currentThread();
        }

        @Override
        public int doWork() throws Exception {
            if (!isInline) {
                syncIdle.idle(sync.doWork());
                return 0;
            }
            LockSupport.parkNanos(this, WATCH_NS);
            final long startNs = sync.syncStartNs();
            if (startNs != 0 && clock.nanoTime() - startNs > STALL_NS && isCycleFree.compareAndSet(true, false)) {
                runCycleDuringSync();
            }
            return 0;
        }

        @Override
        public String roleName() {
            return sync.roleName();
        }
    }
}
