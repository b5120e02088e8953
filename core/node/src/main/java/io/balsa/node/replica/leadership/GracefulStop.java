package io.balsa.node.replica.leadership;

import io.balsa.consensus.Raft;
import io.balsa.node.replica.turn.Schedule;
import java.util.Objects;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Prepares a node to stop. The node rejects new requests. If it is the leader, it transfers leadership to the follower with the most
 * entries. So the cluster gets a new leader without waiting for an election timeout (dissertation, 3.10).
 *
 * <p>Threading: any thread may request the stop and wait for it. The consensus duty cycle calls {@link #tick}.
 */
public final class GracefulStop {
    private final int patienceTicks;
    private final Schedule schedule;
    /** Null until the stop is asked for. */
    private volatile @Nullable CountDownLatch done;

    private int elapsedTicks;
    private boolean isHandingOver;

    /** @param patienceTicks number of ticks after which the node stops even if it is still the leader */
    public GracefulStop(final int patienceTicks, final Schedule schedule) {
        this.schedule = schedule;
        this.patienceTicks = patienceTicks;
    }

    public boolean isAsked() {
        final CountDownLatch latch = done;
        return latch != null && latch.getCount() != 0;
    }

    /** Asks the node to prepare for the stop. {@link #await} waits until the node is ready. */
    public synchronized void ask() {
        if (done == null) {
            done = new CountDownLatch(1);
        }
        schedule.wakeUp();
    }

    /**
     * Waits until the node may stop. Call {@link #ask} first.
     *
     * @return false after a timeout
     */
    public boolean await(final long timeoutMs) throws InterruptedException {
        return Objects.requireNonNull(done).await(timeoutMs, TimeUnit.MILLISECONDS);
    }

    /** Handles a tick while the stop {@linkplain #isAsked is asked for}. */
    public void tick(final HandOver handOver) {
        if (++elapsedTicks > patienceTicks || isDispensable(handOver)) {
            Objects.requireNonNull(done).countDown();
        } else if (!isHandingOver) {
            // Start the leadership transfer only once. A second transfer could make a second follower start an
            // election, and the two would split the votes.
            isHandingOver = handOver.tryLeave();
        }
    }

    /**
     * Returns whether the cluster does not need this node any more. After a transfer, the node stays until the next leader has committed an
     * entry of its own term. The reason is that in a cluster of two, the other node needs this node to win the election and to commit
     * earlier entries.
     */
    private boolean isDispensable(final HandOver handOver) {
        final Raft raft = handOver.raft();
        if (raft.isLeader()) {
            return !handOver.hasSuccessor();
        }
        return !isHandingOver || raft.status().termAt(raft.commitIndex()) == raft.term();
    }
}
