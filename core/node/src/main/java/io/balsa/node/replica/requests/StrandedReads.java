package io.balsa.node.replica.requests;

import io.balsa.network.NetworkCounter;
import io.balsa.network.NetworkCounters;

/**
 * Rejects reads that this node may never be able to answer. The client then asks another node.
 *
 * <ul>
 *   <li>On a follower, a read may wait for log entries that the follower cannot store, because its disk is full.
 *   <li>The leader may be unable to confirm a read, because it cannot commit an entry of its term; see {@link io.balsa.node.replica.leadership.StuckCommits}. Such reads
 *       would fill the queue. All later requests would then wait behind them, even those that need no leader.
 * </ul>
 *
 * <p>Threading: the consensus duty cycle.
 */
public final class StrandedReads {
    private final WaitingReads reads;
    private final NetworkCounters counters;
    private final int patienceTicks;
    private long appendsWithoutRoom;
    private int ticks;

    /** @param patienceTicks maximum number of ticks that a healthy leader needs to confirm reads */
    public StrandedReads(final WaitingReads reads, final NetworkCounters counters, final int patienceTicks) {
        this.reads = reads;
        this.counters = counters;
        this.patienceTicks = patienceTicks;
    }

    /**
     * Handles a tick.
     *
     * @param lastIndex last index of the log. Reads that wait for a higher index are rejected if the log has had no room for new entries
     *     since the previous tick
     */
    public void tick(final long lastIndex) {
        final long count = counters.get(NetworkCounter.APPENDS_WITHOUT_ROOM);
        if (count != appendsWithoutRoom) {
            appendsWithoutRoom = count;
            reads.refuseBeyond(lastIndex);
        }
        if (++ticks == patienceTicks) {
            ticks = 0;
            reads.refuseOverdue();
        }
    }
}
