package io.balsa.consensus.explorer;

import io.balsa.consensus.Raft;
import io.balsa.consensus.membership.Membership;
import io.balsa.consensus.quorum.JointQuorum;
import io.balsa.consensus.quorum.VoteResult;

/**
 * The links of a node that may rest, with one bit per node id. A link loses no message unless it is cut, which both ends then notice.
 *
 * <p>Nodes that are awake run ordinary Raft. So no group sleeps for good if each resting node is right to rest, once the messages between it
 * and its peers have arrived. {@link #check} tests this in every world.
 */
final class Links {
    private int cutMask;
    private int silentMask;
    private int cloggedMask;
    private int lastingMask;
    private boolean isKilled;

    boolean isCut(final int peerId) {
        return (cutMask >> peerId & 1) != 0;
    }

    boolean accepts(final int peerId) {
        return ((cutMask | cloggedMask) >> peerId & 1) == 0;
    }

    private boolean isPresent(final int peerId) {
        return ((cutMask | silentMask) >> peerId & 1) == 0;
    }

    long presentMask(final Membership members, final int ownId) {
        long mask = 0;
        for (int slot = 0; slot < members.memberCount(); slot++) {
            mask |= members.memberAt(slot) != ownId && isPresent(members.memberAt(slot)) ? 1L << slot : 0;
        }
        return mask;
    }

    void cutAll() {
        cutMask = -1;
    }

    void kill() {
        cutAll();
        isKilled = true;
    }

    boolean isKilled() {
        return isKilled;
    }

    void happen(final Event event, final Raft raft) {
        final int bit = 1 << event.argument();
        switch (event.kind()) {
            case SILENCE -> silentMask ^= bit;
            case CLOG -> cloggedMask ^= bit;
            case ALLOW_LASTING, RELINK -> {
                cutMask &= ~bit;
                lastingMask |= event.kind() == Event.Kind.ALLOW_LASTING ? bit : 0;
                if ((lastingMask & bit) != 0) {
                    raft.rest().allowLasting(event.argument());
                }
            }
            default -> {
                cutMask |= bit;
                raft.onPeerUnreachable(event.argument());
            }
        }
    }

    static void check(final World world, final int nodeCount) {
        for (int id = 1; id <= nodeCount; id++) {
            final ExploredNode node = world.node(id);
            if (node.isResting() && !node.links().isKilled) {
                Violation.unless(!node.isReading(), "endless rest: a read waits on node %d", id);
                if (node.raft().isLeader()) {
                    checkLeader(world, node);
                } else {
                    checkFollower(world, node);
                }
            }
        }
    }

    private static void checkFollower(final World world, final ExploredNode node) {
        final int leaderId = node.raft().leaderId();
        Violation.unless(
                leaderId != 0 && node.links().isPresent(leaderId),
                "endless rest: node %d has no leader present",
                node.id());
        Violation.unless(node.raft().status().mayVote(), "endless rest: node %d has not recovered", node.id());
        final Raft leader = world.node(leaderId).raft();
        Violation.unless(
                !isCalm(world, node.id(), leaderId)
                        || (leader.isLeader()
                                && leader.term() == node.raft().term()
                                && leader.membership().contains(node.id())),
                "endless rest: node %d is no longer led by node %d",
                node.id(),
                leaderId);
    }

    private static void checkLeader(final World world, final ExploredNode node) {
        final Raft leader = node.raft();
        final Membership members = leader.membership();
        final long present = node.links().presentMask(members, node.id()) | 1L << members.slotOf(node.id());
        Violation.unless(
                JointQuorum.vote(members, present, 0) == VoteResult.WON,
                "endless rest: leader %d has no quorum",
                node.id());
        Violation.unless(
                leader.commitIndex() == leader.lastIndex() && leader.status().transferTargetId() == 0,
                "endless rest: leader %d has work",
                node.id());
        for (final int id : members.members()) {
            if (id != node.id() && node.links().isPresent(id) && isCalm(world, node.id(), id)) {
                final ExploredNode other = world.node(id);
                // A full queue to a third node may keep the follower from reporting that it rests.
                Violation.unless(
                        (other.isResting() || other.links().cloggedMask != 0)
                                && other.raft().term() == leader.term()
                                && (other.raft().commitIndex() == leader.commitIndex()
                                        || leader.rest().owesCommit()),
                        "endless rest: leader %d leaves node %d behind",
                        node.id(),
                        id);
            }
        }
    }

    /** Returns whether nothing is on its way between two nodes: no message, no refused message, and no news of a cut. */
    private static boolean isCalm(final World world, final int one, final int other) {
        return world.isQuietBetween(one, other)
                && world.node(one).links().accepts(other)
                && world.node(other).links().accepts(one);
    }
}
