package io.balsa.log.segment;

import io.balsa.log.DurableLog;
import io.balsa.log.SyncPolicy;
import io.balsa.log.state.HardState;
import io.balsa.monitoring.TimeHistogram;
import org.agrona.concurrent.Agent;
import org.agrona.concurrent.NanoClock;
import org.jspecify.annotations.Nullable;

/**
 * Syncs the hard state and the log to disk, on its own thread. One sync covers all requests made before it started, so many commands share
 * its cost.
 *
 * <p>With {@link SyncPolicy#NEVER}, the consensus thread does short writes itself, see {@link #isShort}.
 *
 * <p>The hard state is synced before the log. In the other order, a crash between the two syncs could leave log entries of a term that the
 * node has forgotten. The node could then vote for, or follow, a leader whose term is older than its own log.
 *
 * <p>Threading: the consensus thread calls {@link #request} and later {@link #wake}. The sync thread calls {@link #doWork} and idles
 * with {@link #idleStrategy}. The agent guarantees:
 *
 * <ul>
 *   <li>Only one sync runs at a time, even if the consensus thread also calls {@code doWork}. Neither thread waits for the other's sync.
 *   <li>When {@link #completedSequence()} reaches {@code n}, everything stored and appended before {@code request(n)} is durable.
 *       {@link SyncPolicy} defines what durable means. The {@code wakeup} callback runs after that.
 *   <li>The agent never misses a request if {@code wake} is called after {@code request}. The sync thread first marks itself as idle and
 *       then checks for requests once more. The consensus thread first stores the request and then reads that mark. All these accesses are
 *       volatile.
 *   <li>A request costs one volatile store. A {@code wake} costs a few volatile loads, and a system call only if the thread is parked.
 * </ul>
 *
 * <p>A failed sync stops all further syncs. The completed sequence no longer changes, {@link #failure()} returns the cause, and the
 * {@code wakeup} callback runs. A failed sync is never retried: the kernel may have dropped the data, and a later sync would still succeed.
 */
public final class LogSyncAgent implements Agent {
    /** A sync that takes longer counts as slow. A typical sync takes about a tenth of this time. */
    public static final long SLOW_SYNC_NS = 10_000_000L;

    /**
     * The consensus thread does a write itself only if the previous write took at most this long. A slower write suggests that the kernel
     * is waiting for the disk.
     */
    private static final long SHORT_WRITE_NS = 1_000_000L;

    private final DurableLog log;
    private final HardState hardState;
    private final SyncPolicy policy;
    private final NanoClock clock;
    private final Runnable wakeup;
    private final ParkUntil idleStrategy = new ParkUntil(this::isDue);

    private final TimeHistogram syncTimes = new TimeHistogram();

    private volatile long requestedSequence;

    /** See {@link #submit}. The sync thread clears this field at the end of the sync. */
    private volatile @Nullable Runnable step;
    /** The last request covered by a sync that has started. Like the fields below, written by the thread that runs the sync. */
    private volatile long begunSequence;

    private volatile long completedSequence;
    private volatile long syncCount;
    private volatile long slowSyncCount;
    private volatile long slowSyncNs;
    private volatile long lastSyncNs;
    private volatile long syncStartNs;
    private volatile @Nullable Throwable failure;

    /**
     * Creates an agent.
     *
     * @param clock clock for {@link #syncStartNs}
     * @param wakeup runs on the agent's thread after each sync and after a failure
     */
    public LogSyncAgent(
            final DurableLog log,
            final HardState hardState,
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

    /** Starts a sync that first runs a step of other disk work. Consensus thread, and only if {@link #hasStep} is false. */
    void submit(final Runnable next) {
        step = next;
        wake();
    }

    boolean hasStep() {
        return step != null;
    }

    /** Wakes the sync thread if it sleeps and a request is not covered by any sync yet. Consensus thread. */
    public void wake() {
        if (isDue()) {
            idleStrategy.wake();
        }
    }

    /** Returns whether a request is not complete yet. Any thread. */
    public boolean isRequested() {
        return requestedSequence != completedSequence || hasStep();
    }

    /** Returns whether {@link #doWork} has work to do: a request that is not covered by any sync yet. Any thread. */
    public boolean isDue() {
        return (requestedSequence != begunSequence || hasStep()) && failure == null;
    }

    /**
     * Returns whether the requested sync only writes a few entries to the operating system. The consensus thread then calls {@link #doWork}
     * itself, because waking another thread would take longer than the write. Always false unless the policy is {@link SyncPolicy#NEVER}.
     * Consensus thread only.
     */
    public boolean isShort() {
        return policy == SyncPolicy.NEVER && isDue() && syncStartNs == 0 && isQuick();
    }

    /** Returns whether the next sync has only a few entries to write, and the previous one was quick. Consensus thread only. */
    public boolean isQuick() {
        return !hasStep() && lastSyncNs <= SHORT_WRITE_NS && hardState.isForced() && log.isFlushShort();
    }

    /** Returns whether a sync has begun that will advance {@link #completedSequence}, unless it fails. Any thread. */
    public boolean isRunning() {
        return begunSequence != completedSequence;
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
     * Returns the start time of the running sync, or 0 if there is none. Any thread. With this time, a leader can detect an unresponsive
     * disk before the sync ends.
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

    /** Returns the idle strategy for the sync thread. It parks until the next request and never spins. */
    public ParkUntil idleStrategy() {
        return idleStrategy;
    }

    @Override
    public int doWork() {
        if (!isDue()) {
            return 0;
        }
        final long startNs = clock.nanoTime();
        if (!tryBegin(startNs)) {
            return 0;
        }
        try {
            final Runnable taken = step;
            if (taken != null) {
                taken.run();
            }
            sync();
            count(clock.nanoTime() - startNs);
            completedSequence = begunSequence;
            if (taken != null) {
                step = null;
            }
            return 1;
        } catch (final Throwable e) {
            failure = e;
            return 0;
        } finally {
            syncStartNs = 0;
            wakeup.run();
        }
    }

    /** Records the start of a sync. Returns false if the other thread is syncing, or has already handled the request. */
    private synchronized boolean tryBegin(final long startNs) {
        // Check for a running sync first: a sync stores its failure before it ends.
        if (syncStartNs != 0 || !isDue()) {
            return false;
        }
        // Set the lowest bit, because 0 means that no sync is running.
        syncStartNs = startNs | 1;
        // Read the requested sequence before the sync starts: the sync does not cover requests that arrive later.
        begunSequence = requestedSequence;
        return true;
    }

    private void sync() {
        hardState.force();
        if (policy == SyncPolicy.EVERY_BATCH) {
            log.force();
        } else {
            log.flush();
        }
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
