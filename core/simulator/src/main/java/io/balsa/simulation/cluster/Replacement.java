package io.balsa.simulation.cluster;

import io.balsa.consensus.RaftStatus;
import io.balsa.consensus.membership.Membership;
import io.balsa.consensus.membership.MembershipChange;
import io.balsa.consensus.membership.MembershipChange.Operation;
import io.balsa.node.SteppedNode;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Replaces a node that has lost its disk, as an operator would. Removes it from the members, starts it with an empty disk, and adds it
 * again with its previous role. Each request is repeated until a leader reports success. This is also used to give a running node an empty
 * disk.
 *
 * <p>The membership on the leader alone is not sufficient. If the other nodes do not know of the removal yet, a vote from the empty disk
 * could make one of them leader without committed entries.
 *
 * <p>Threading: one thread.
 */
final class Replacement {
    private static final long RETRY_NS = 50_000_000L;

    private final SimCluster cluster;
    private final SimMachine machine;
    private boolean isRemoved;
    /** The role that the node gets again, or null if it was not a member. If the node is lost again during this, its first role counts. */
    private @Nullable Operation addition;

    private @Nullable SteppedNode askedLeader;
    private Operation asked = Operation.REMOVE;
    private CompletableFuture<Membership> answer =
            CompletableFuture.failedFuture(new IllegalStateException("not asked"));

    Replacement(final SimCluster cluster, final SimMachine machine) {
        this.cluster = cluster;
        this.machine = machine;
    }

    /** The disk was lost again, and the node is switched off. */
    void startOver() {
        isRemoved = false;
    }

    /** Continues until the node is a member again. */
    void proceed() {
        // A cluster that has not begun cannot remove a member.
        if (machine.isAwaitedToBegin()) {
            machine.startEmpty();
            machine.onReplaced();
            return;
        }
        final SteppedNode leading = settledLeader();
        if (leading != null && (answer.isDone() || leading != askedLeader)) {
            final boolean isDone = answer.isDone() && !answer.isCompletedExceptionally();
            if (isDone && !isRemoved && asked == Operation.REMOVE) {
                isRemoved = true;
                machine.startEmpty();
            }
            final Membership now = leading.raft().membership();
            final boolean isLastVoter = !isRemoved && now.voters().length == 1 && now.isVoter(machine.nodeId());
            final boolean isBack = isRemoved && (addition == null || (isDone && asked == addition));
            if (isLastVoter || isBack) {
                machine.onReplaced();
                return;
            }
            ask(leading, now);
        }
        cluster.scheduler().after(RETRY_NS, this::proceed);
    }

    private void ask(final SteppedNode leading, final Membership now) {
        if (now.isJoint() && !now.autoLeave()) {
            // The leader rejects all other changes until an operator ends this joint membership.
            final CompletableFuture<Membership> unused =
                    cluster.requests().change(leading, MembershipChange.leaveJoint());
        }
        if (addition == null && now.contains(machine.nodeId())) {
            addition = now.isVoter(machine.nodeId()) ? Operation.ADD_VOTER : Operation.ADD_LEARNER;
        }
        final Operation comeback = addition;
        asked = isRemoved && comeback != null ? comeback : Operation.REMOVE;
        askedLeader = leading;
        answer = cluster.requests().change(leading, MembershipChange.of(asked, machine.nodeId()));
    }

    /** Returns a leader that has committed and applied an entry of its term, and so knows the current members. */
    private @Nullable SteppedNode settledLeader() {
        final SimMachine leader = cluster.leader();
        final SteppedNode node = leader == null ? null : leader.node();
        if (node == null) {
            return null;
        }
        final RaftStatus raft = node.raft();
        final long commitIndex = raft.commitIndex();
        final boolean settled = commitIndex > raft.baseIndex()
                && raft.termAt(commitIndex) == raft.term()
                && node.appliedIndex() == commitIndex;
        return settled ? node : null;
    }
}
