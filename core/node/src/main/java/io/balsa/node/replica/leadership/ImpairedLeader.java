package io.balsa.node.replica.leadership;

import io.balsa.consensus.Raft;

/**
 * Asks another node to become leader if this leader cannot serve its clients well. There are two such cases: the node rejects writes
 * because its disk is full, or it has no state to answer from. For a slow state machine, see {@link ApplyLag}.
 *
 * <p>The leader asks the voters in turn, the {@linkplain Fitness fit} ones first. A voter may notice its own full disk only as leader.
 * The leadership may return to this node while its disk is still full. The node then waits some minutes
 * before it asks again. This keeps elections rare if all disks are full. When other nodes have space again, one of them becomes leader.
 *
 * <p>This node may also become leader again by an ordinary election, without a transfer. That does not show that the other disks are full.
 * So after the first such election, the node starts a new transfer at once. After each further election it waits longer, because the other
 * nodes may be unable to win an election. The same short waits apply when a voter is known to be fit.
 *
 * <p>A preferred leader gets the leadership back even if it is the only node with a full disk, see {@link PreferredLeader}. So a preferred
 * leader cannot conclude that the other disks are full too. Its first wait is therefore short. Each time the leadership returns, the node
 * waits longer before the next transfer.
 *
 * <p>Threading: the consensus duty cycle.
 */
public final class ImpairedLeader {
    /**
     * Longest time for which a leader with a full disk waits before it tries another transfer, as a multiple of {@code ticksBetween}. After
     * that time, other nodes may have space again.
     */
    static final int LONG_REST = 500;

    private final int nodeId;
    private final int ticksBetween;
    private final int firstKeepTicks;
    /**
     * Length of the next pause in leadership transfers, in ticks. A pause begins when this node loses leadership while its disk is full.
     * If a transfer makes the node leader again during the pause, it starts no transfer until the pause ends.
     */
    private int keepTicks;
    /** Longest pause after the next ordinary election that this node wins, in ticks; -1 for no pause. */
    private int electedRestTicks = -1;

    private int askedId;
    private int restTicks;
    private boolean wasLeading;
    private boolean hadFitSuccessor;

    /**
     * Creates the instance for one node.
     *
     * @param ticksBetween number of ticks after which the next leadership transfer starts
     * @param isPreferred whether this node is a preferred leader
     */
    public ImpairedLeader(final int nodeId, final int ticksBetween, final boolean isPreferred) {
        this.nodeId = nodeId;
        this.ticksBetween = ticksBetween;
        firstKeepTicks = isPreferred ? ticksBetween : LONG_REST * ticksBetween;
        keepTicks = firstKeepTicks;
    }

    /**
     * Handles a tick.
     *
     * @param isFull whether this node has rejected the last write because of its disk
     * @param lacksState whether this node is still loading its state, or is quarantined
     * @param hasFitSuccessor whether this node leads, and another voter is known to be fit
     */
    public void tick(
            final HandOver handOver, final boolean isFull, final boolean lacksState, final boolean hasFitSuccessor) {
        final Raft raft = handOver.raft();
        final boolean hasLostOffice = wasLeading && !raft.isLeader();
        final boolean isElected =
                !wasLeading && raft.isLeader() && !raft.status().campaignedByTransfer();
        wasLeading = raft.isLeader();
        restTicks = Math.max(restTicks - 1, -1);
        final boolean hasNewSuccessor = hasFitSuccessor && !hadFitSuccessor;
        hadFitSuccessor = hasFitSuccessor;
        if (isElected || (hasNewSuccessor && restTicks > ticksBetween)) {
            restTicks = Math.min(restTicks, electedRestTicks);
            electedRestTicks = Math.min(Math.max(2 * electedRestTicks, ticksBetween), LONG_REST * ticksBetween);
        }
        if (!isFull && !lacksState) {
            askedId = 0;
            restTicks = -1;
            keepTicks = firstKeepTicks;
            electedRestTicks = -1;
        } else if (lacksState) {
            restTicks = Math.min(restTicks, ticksBetween);
        } else if (hasLostOffice) {
            restTicks = keepTicks;
            keepTicks = Math.min(2 * keepTicks, LONG_REST * ticksBetween);
        }
        if ((isFull || lacksState) && wasLeading && restTicks < 0) {
            askedId = handOver.nextAfter(askedId == 0 ? nodeId : askedId, HandOver.ALL);
            restTicks = ticksBetween;
            if (askedId != 0) {
                handOver.start(HandOver.Reason.IMPAIRED, askedId);
            }
        }
    }
}
