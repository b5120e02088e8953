package io.balsa.log;

import io.balsa.monitoring.TimeHistogram;
import org.agrona.concurrent.Agent;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.NanoClock;
import org.jspecify.annotations.Nullable;

/**
 * Syncs the hard state and the log to disk, on its own threads. One sync covers all requests made before it started, so many commands share
 * its cost.
 *
 * <p>Two threads may run the agent. If requests are waiting, the second thread starts a sync while the first thread is still busy. A disk
 * can accept the data of one sync while it completes another. So no request waits for an earlier sync that does not cover it. The sync that
 * started later covers more requests. If that sync ends first, all these requests are durable, and the earlier sync no longer matters.
 *
 * <p>With {@link SyncPolicy#NEVER}, the consensus thread does short writes itself, see {@link #isShort}.
 *
 * <p>The hard state is synced before the log. In the other order, a crash between the two syncs could leave log entries of a term that the
 * node has forgotten. The node could then vote for, or follow, a leader whose term is older than its own log. If one sync is writing the
 * hard state, the other sync waits for that write.
 *
 * <p>Threading: the consensus thread calls {@link #request} and later {@link #wake}. One or two threads call {@link #doWork}; each of them
 * idles with its own {@link #idleStrategy}. The agent guarantees:
 *
 * <ul>
 *   <li>When {@link #completedSequence()} reaches {@code n}, everything stored and appended before {@code request(n)} is durable.
 *       {@link SyncPolicy} defines what durable means. The {@code wakeup} callback runs after that.
 *   <li>The agent never misses a request if {@code wake} is called after it. An idle thread first marks itself as idle and then checks for
 *       requests once more. The consensus thread first stores the request and then looks for idle threads. All these accesses are volatile.
 *   <li>A request costs one volatile store. A {@code wake} costs a few volatile loads, and a system call only if a thread is parked.
 * </ul>
 *
 * <p>Any failed sync stops all further syncs, even if a later sync has already succeeded. The completed sequence no longer changes,
 * {@link #failure()} returns the cause, and the {@code wakeup} callback runs. A failed sync is never retried: the kernel may have dropped
 * the data, and a later sync would still succeed.
 */
public final class LogSyncAgent implements Agent {
    /** Maximum number of concurrent syncs. In measurements, no disk was faster with a third one. */
    public static final int MOST_THREADS = 2;
    /** A sync that takes longer counts as slow. Disks usually need a tenth of this time. */
    public static final long SLOW_SYNC_NS = 10_000_000L;

    /**
     * The consensus thread does a write itself only if the previous write took at most this long. A slower write suggests that the kernel
     * is waiting for the disk.
     */
    private static final long SHORT_WRITE_NS = 1_000_000L;

    private final LogStore log;
    private final HardStateFile hardState;
    private final SyncPolicy policy;
    private final NanoClock clock;
    private final Runnable wakeup;
    private final ParkUntil firstIdle = new ParkUntil(this::isDue);
    private final ParkUntil secondIdle = new ParkUntil(this::isDue);

    private final TimeHistogram syncTimes = new TimeHistogram();

    private volatile long requestedSequence;
    /** The last request covered by a sync that has started. Like the fields below, written under this object's monitor. */
    private volatile long begunSequence;

    private volatile long completedSequence;
    private volatile long syncCount;
    private volatile long slowSyncCount;
    private volatile long slowSyncNs;
    private volatile long lastSyncNs;
    private volatile long syncStartNs;
    /** If two syncs are running, the start time of the later one; otherwise 0. */
    private long laterStartNs;

    private volatile @Nullable Throwable failure;

    /**
     * Creates an agent.
     *
     * @param clock clock for {@link #syncStartNs}
     * @param wakeup runs on the agent's thread after each sync and after a failure
     */
    public LogSyncAgent(
            final LogStore log,
            final HardStateFile hardState,
            final SyncPolicy policy,
            final NanoClock clock,
            final Runnable wakeup) {
        this.log = log;
        this.hardState = hardState;
        this.policy = policy;
        this.clock = clock;
        this.wakeup = wakeup;
    }

    /**
     * Requests a sync of everything stored and appended so far; {@link #wake} starts it. Consensus thread.
     *
     * @param sequence number of the request, which must be higher than in every earlier request
     */
    public void request(final long sequence) {
        requestedSequence = sequence;
    }

    /** Wakes a sleeping thread of the agent if a request is not covered by any sync yet. Consensus thread. */
    public void wake() {
        // Wake the second thread only if a sync is running. If the first thread is awake but not in a sync, it finds
        // the request itself before it sleeps.
        if (isDue() && !firstIdle.wake() && syncStartNs != 0) {
            secondIdle.wake();
        }
    }

    /** Returns whether a request is not complete yet. Any thread. */
    public boolean isRequested() {
        return requestedSequence != completedSequence;
    }

    /** Returns whether {@link #doWork} has work to do: a request that is not covered by any sync yet. Any thread. */
    public boolean isDue() {
        return requestedSequence != begunSequence && failure == null;
    }

    /**
     * Returns whether the requested sync only writes a few entries to the operating system. The consensus thread then calls {@link #doWork}
     * itself, because waking another thread takes longer. This is possible only with {@link SyncPolicy#NEVER}. Consensus thread.
     */
    public boolean isShort() {
        return policy == SyncPolicy.NEVER
                && isDue()
                && syncStartNs == 0
                && lastSyncNs <= SHORT_WRITE_NS
                && hardState.isForced()
                && log.isFlushShort();
    }

    /** Returns the highest request whose hard state and entries are durable, initially 0. Any thread. */
    public long completedSequence() {
        return completedSequence;
    }

    /** Returns the cause of a failure, or null. Any thread. */
    public @Nullable Throwable failure() {
        return failure;
    }

    /**
     * Returns the start time of the running sync, or of the older one if there are two; 0 if there is none. Any thread. With this time, a
     * leader can detect an unresponsive disk before the sync ends.
     */
    public long syncStartNs() {
        return syncStartNs;
    }

    /** Returns the durations of the completed syncs. */
    public TimeHistogram syncTimes() {
        return syncTimes;
    }

    /** Returns the number of completed syncs. Any thread. */
    public long syncCount() {
        return syncCount;
    }

    /** Returns the number of syncs that took longer than {@link #SLOW_SYNC_NS}. Any thread. */
    public long slowSyncCount() {
        return slowSyncCount;
    }

    /** Returns the total time of the slow syncs, in nanoseconds. Any thread. */
    public long slowSyncNs() {
        return slowSyncNs;
    }

    /**
     * Returns the idle strategy for a thread of the agent. It parks until the next request and never spins.
     *
     * @param thread 0 for the thread that is woken first, 1 for the other one
     */
    public IdleStrategy idleStrategy(final int thread) {
        return thread == 0 ? firstIdle : secondIdle;
    }

    @Override
    public int doWork() {
        if (!isDue()) {
            return 0;
        }
        final long startNs = clock.nanoTime();
        final long sequence = begin(startNs);
        if (sequence == 0) {
            return 0;
        }
        try {
            sync();
            end(startNs, sequence, null);
            return 1;
        } catch (final Throwable e) {
            end(startNs, 0, e);
            return 0;
        } finally {
            wakeup.run();
        }
    }

    /**
     * Records the start of a sync, and returns the newest request, which this sync covers. Returns 0 if no sync may start: after a failure,
     * or if a sync for that request has already started.
     */
    private synchronized long begin(final long startNs) {
        // Read the requested sequence before the sync starts: the sync does not cover requests that arrive later.
        final long sequence = requestedSequence;
        if (failure != null || sequence == begunSequence) {
            return 0;
        }
        begunSequence = sequence;
        if (syncStartNs == 0) {
            syncStartNs = noted(startNs);
        } else {
            laterStartNs = noted(startNs);
        }
        return sequence;
    }

    private void sync() {
        hardState.force();
        if (policy == SyncPolicy.EVERY_BATCH) {
            log.force();
        } else {
            log.flush();
        }
    }

    private synchronized void end(final long startNs, final long sequence, final @Nullable Throwable thrown) {
        if (thrown == null) {
            count(clock.nanoTime() - startNs);
        } else if (failure == null) {
            failure = thrown;
        }
        if (failure == null && sequence > completedSequence) {
            completedSequence = sequence;
        }
        if (syncStartNs == noted(startNs)) {
            syncStartNs = laterStartNs;
        }
        laterStartNs = 0;
    }

    /**
     * Returns {@code startNs} with its lowest bit set, so the result is never 0. The value 0 is reserved to mean that no sync is running.
     */
    private static long noted(final long startNs) {
        return startNs | 1;
    }

    private void count(final long elapsedNs) {
        final long syncs = syncCount;
        syncCount = syncs + 1;
        syncTimes.record(elapsedNs);
        lastSyncNs = elapsedNs;
        if (elapsedNs > SLOW_SYNC_NS) {
            final long slowSyncs = slowSyncCount;
            slowSyncCount = slowSyncs + 1;
            final long beforeNs = slowSyncNs;
            slowSyncNs = beforeNs + elapsedNs;
        }
    }

    @Override
    public String roleName() {
        return "log-sync";
    }
}
