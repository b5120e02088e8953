package io.balsa.node.snapshot;

import io.balsa.log.segment.ParkUntil;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntSupplier;
import org.agrona.concurrent.Agent;

/**
 * The agent of a thread for the jobs that a split waits for: writing the part, loading it, and closing a replica that is in the way. On the
 * snapshot thread, they would wait for the snapshots of other groups. A job stays on one thread, and takes turns with the other jobs there.
 *
 * <p>Threading: any thread may add a job.
 */
public final class SplitThread implements Agent {
    /** A job goes to the thread with the fewest jobs. So a split waits for a long call of another one only if more than this many run. */
    static final int COUNT = 4;

    private static final long RETRY_NS = 1_000_000L;
    private static final long IDLE_NS = 1_000_000_000L;

    private record Job(SnapshotJobs replica, IntSupplier step) {}

    private final Queue<Job> added = new ConcurrentLinkedQueue<>();
    private final List<Job> running = new ArrayList<>();
    private final AtomicInteger jobCount = new AtomicInteger();
    private final ParkUntil idleStrategy =
            new ParkUntil(() -> !added.isEmpty(), () -> running.isEmpty() ? IDLE_NS : RETRY_NS);

    SplitThread() {}

    @Override
    public String roleName() {
        return "split";
    }

    int jobCount() {
        return jobCount.get();
    }

    /** @param step returns 0 when the job has ended */
    void add(final SnapshotJobs replica, final IntSupplier step) {
        jobCount.incrementAndGet();
        added.add(new Job(replica, step));
        idleStrategy.wake();
    }

    @Override
    public int doWork() {
        for (Job job = added.poll(); job != null; job = added.poll()) {
            running.add(job);
        }
        int work = 0;
        for (int i = running.size() - 1; i >= 0; i--) {
            final Job job = running.get(i);
            final int result = job.replica.tryOnSplitThread(job.step);
            if (result == 0) {
                running.remove(i);
                jobCount.decrementAndGet();
            }
            work += result == SnapshotJobs.OCCUPIED ? 0 : 1;
        }
        return work;
    }

    /** Leaves the unfinished jobs to the snapshot thread, which closes them when it ends. */
    @Override
    public void onClose() {
        running.addAll(added);
        running.forEach(job -> job.replica.wake());
    }

    /** Returns the strategy that parks the thread until it has a job. */
    public ParkUntil idleStrategy() {
        return idleStrategy;
    }
}
