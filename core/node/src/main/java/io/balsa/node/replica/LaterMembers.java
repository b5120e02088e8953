package io.balsa.node.replica;

import io.balsa.consensus.Raft;
import io.balsa.node.replica.turn.Part;
import io.balsa.node.settings.ReplicaConfig;
import java.util.Arrays;
import java.util.function.IntPredicate;
import java.util.function.Supplier;

/**
 * Tells the core about the members that were added after the cluster was created; see {@link Raft#delayFirstElection}. The node knows them
 * because they are in its settings, or because they introduce themselves.
 *
 * <p>Threading: the consensus duty cycle.
 */
public final class LaterMembers implements Part {
    /**
     * Time for a member to connect, in milliseconds, unless the election timeout is longer. A running member may need four seconds. In that
     * time, the member notices that its connection is dead, lets one connection attempt time out, and connects again.
     */
    public static final int MAX_WAIT_MS = 4_500;

    private final Raft raft;
    private final int waitTicks;
    private final int[] firstIds;
    private final Supplier<int[]> nodeIds;
    private final IntPredicate isConnected;
    private int[] seenIds = {};

    /**
     * @param nodeIds returns the ids of this node and its peers, sorted
     * @param isConnected returns whether a node is connected and has sent its first message
     */
    public LaterMembers(
            final ReplicaConfig config,
            final Raft raft,
            final Supplier<int[]> nodeIds,
            final IntPredicate isConnected) {
        this.raft = raft;
        this.nodeIds = nodeIds;
        this.isConnected = isConnected;
        waitTicks =
                Math.max(MAX_WAIT_MS / config.timing().tickMs(), config.timing().electionTicks());
        firstIds = config.firstMemberIds();
        if (config.clusterExists()) {
            raft.onCommittedElsewhere(1);
        }
    }

    @Override
    public void tick(final long nowNs) {
        if (raft.lastIndex() > 0) {
            return;
        }
        final int[] before = seenIds;
        seenIds = nodeIds.get();
        boolean areAllConnected = true;
        for (final int nodeId : seenIds) {
            if (Arrays.binarySearch(firstIds, nodeId) < 0) {
                areAllConnected &= isConnected.test(nodeId);
                if (Arrays.binarySearch(before, nodeId) < 0) {
                    raft.delayFirstElection(waitTicks);
                }
            }
        }
        if (areAllConnected) {
            raft.onLaterMembersHeard();
        }
    }
}
