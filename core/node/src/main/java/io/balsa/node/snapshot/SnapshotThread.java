package io.balsa.node.snapshot;

import io.balsa.apply.MemoryGauge;
import io.balsa.log.segment.ParkUntil;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntSupplier;
import java.util.stream.Stream;
import org.agrona.CloseHelper;
import org.agrona.concurrent.Agent;
import org.agrona.concurrent.NanoClock;

/**
 * The agent of a host's snapshot thread. It visits only the replicas that have work, one step each.
 *
 * <p>Threading: the snapshot thread runs the agent. The duty cycles of all loops wake their replicas' {@link SnapshotJobs}.
 */
public final class SnapshotThread implements Agent {
    /** Interval at which the thread checks for work while it waits for a timer. */
    private static final long TIMER_NS = 1_000_000L;

    /** Time between two visits to idle replicas whose snapshots have files. */
    private static final long WATCH_NS = 50_000_000L;

    /** With more active replicas, those that only keep a file open for a reader close it early. */
    private static final int CROWD = 32;

    final SnapshotPolicy policy;
    final NanoClock clock;
    final SnapshotBudget budget;
    final boolean hasGroups;
    final AtomicLong receivedParts = new AtomicLong();

    private final ViewCalls viewCalls;
    private final Queue<SnapshotJobs> woken = new ConcurrentLinkedQueue<>();
    private final Queue<SnapshotJobs> active = new ArrayDeque<>();
    private final Queue<SnapshotJobs> served = new ArrayDeque<>();
    private final Set<SnapshotJobs> watched = new LinkedHashSet<>();
    private final List<SplitThread> splitThreads;
    private final ParkUntil idleStrategy;
    private final LastSnapshots lastSnapshots = new LastSnapshots();
    private MemoryGauge memory = MemoryGauge.PLENTY;
    private boolean waitsForTime;
    private long watchedNs;
    private volatile boolean isClosed;

    /** @param hasGroups false if the host has one replica, with its own log files */
    public SnapshotThread(
            final SnapshotPolicy policy,
            final long sendBytesPerSecond,
            final NanoClock clock,
            final boolean hasGroups) {
        this.policy = policy;
        this.clock = clock;
        this.hasGroups = hasGroups;
        splitThreads = Stream.generate(SplitThread::new)
                .limit(hasGroups ? SplitThread.COUNT : 0)
                .toList();
        viewCalls = new ViewCalls(clock);
        watchedNs = clock.nanoTime();
        budget = new SnapshotBudget(policy.writeBytesPerSecond(), sendBytesPerSecond, watchedNs);
        idleStrategy = new ParkUntil(() -> !woken.isEmpty(), () -> waitsForTime ? TIMER_NS : ParkUntil.USUAL_NS);
    }

    @Override
    public String roleName() {
        return "snapshot";
    }

    /** Returns the agents that must run beside this one, and end before it. */
    public List<SplitThread> splitThreads() {
        return splitThreads;
    }

    /** Sets the memory of the host. Called before any thread runs. */
    public void stayWithin(final MemoryGauge hostMemory) {
        memory = hostMemory;
    }

    MemoryGauge memory() {
        return memory;
    }

    public ViewCalls viewCalls() {
        return viewCalls;
    }

    public LastSnapshots lastSnapshots() {
        return lastSnapshots;
    }

    synchronized void addSplitJob(final SnapshotJobs jobs, final IntSupplier step) {
        Collections.min(splitThreads, Comparator.comparingInt(SplitThread::jobCount))
                .add(jobs, step);
    }

    void wake(final SnapshotJobs jobs) {
        woken.add(jobs);
        idleStrategy.wake();
        if (isClosed) {
            closeAll(woken);
        }
    }

    @Override
    public int doWork() {
        watchNext(clock.nanoTime());
        for (SnapshotJobs jobs = woken.poll(); jobs != null; jobs = woken.poll()) {
            if (jobs.activate()) {
                watched.remove(jobs);
                active.add(jobs);
            }
        }
        waitsForTime = false;
        final boolean isCrowded = active.size() > CROWD;
        int work = 0;
        for (int left = active.size(); left > 0; left--) {
            work += visitFirst(isCrowded);
        }
        idleStrategy.waitForTime(waitsForTime);
        // Replicas that have worked go to the back. Otherwise the first one would get all the bandwidth.
        while (!served.isEmpty()) {
            active.add(served.remove());
        }
        return work;
    }

    private int visitFirst(final boolean isCrowded) {
        final int work = active.element().doWork();
        final SnapshotJobs jobs = active.remove();
        waitsForTime |= jobs.isUnderWay();
        if (work > 0) {
            served.add(jobs);
        } else if (!jobs.tryDeactivate(isCrowded)) {
            active.add(jobs);
        } else if (jobs.hasFilesToWatch()) {
            watched.add(jobs);
        }
        return work;
    }

    private void watchNext(final long nowNs) {
        if (!watched.isEmpty() && nowNs - watchedNs >= WATCH_NS) {
            watchedNs = nowNs;
            watched.iterator().next().wake();
        }
    }

    @Override
    public void onClose() {
        isClosed = true;
        CloseHelper.closeAll(() -> closeAll(active), () -> closeAll(served), () -> closeAll(woken));
    }

    private static void closeAll(final Queue<SnapshotJobs> queue) {
        final List<AutoCloseable> all = new ArrayList<>();
        for (SnapshotJobs jobs = queue.poll(); jobs != null; jobs = queue.poll()) {
            all.add(jobs::close);
        }
        CloseHelper.closeAll(all);
    }

    /** Returns the disk space that a shared log must leave free, so that any replica can write its next snapshot. Thread-safe. */
    public long reservedBytes() {
        return budget.reservedBytes();
    }

    /** Returns a number that grows while any snapshot arrives. Any thread. */
    public long receivedParts() {
        return receivedParts.get();
    }

    /** Returns the strategy that parks the thread until a replica has work. */
    public ParkUntil idleStrategy() {
        return idleStrategy;
    }
}
