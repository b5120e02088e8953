package io.balsa.consensus;

import io.balsa.consensus.membership.Membership;

/**
 * Lets a new log begin only when all first members have answered, and are empty.
 *
 * <p>A node without data may be new, or may have lost its disk. A silent member may have the data. So such a node neither campaigns nor votes
 * for another empty node before it has seen that proof itself. A majority of nodes with the proof cannot overlook a committed entry: one of them
 * had the entry, and has seen since its loss that all other members lack it, too.
 *
 * <p>The proof lasts as long as the process, so a member may fail during the first election. A candidate with data needs no proof. So a node
 * that restarts during that election either sees the proof again, or finds a member that can be elected.
 *
 * <p>Threading: the owner of the {@link Raft}.
 *
 * @hidden only nodes and hosts use it
 */
public final class FoundingProof {
    /** What a node or host without data may conclude. */
    public enum Verdict {
        /** The cluster is new. */
        PROVEN,
        /** The cluster has had data. */
        CLUSTER_EXISTS,
        /** A first member has not answered. */
        MEMBERS_SILENT,
        /** No other node can tell whether the cluster is new, and the operator has not said so. */
        ORDER_MISSING
    }

    private final RaftState state;
    private final Membership firstMembers;
    private final LostEntries lostEntries;
    private boolean lacksOrder;
    private boolean isProven;

    FoundingProof(final RaftState state, final Membership firstMembers, final LostEntries lostEntries) {
        this.state = state;
        this.firstMembers = firstMembers;
        this.lostEntries = lostEntries;
    }

    /** Decides whether a cluster may begin. No order overrules a sign of data, or replaces the answer of a first member. */
    public static Verdict judge(final boolean isDataKnown, final boolean isAnySilent, final boolean lacksOrder) {
        if (isDataKnown) {
            return Verdict.CLUSTER_EXISTS;
        }
        if (isAnySilent) {
            return Verdict.MEMBERS_SILENT;
        }
        return lacksOrder ? Verdict.ORDER_MISSING : Verdict.PROVEN;
    }

    /** Sets whether the proof still needs the order of an operator. */
    public void awaitOrder(final boolean isAwaited) {
        lacksOrder = isAwaited;
    }

    /** Returns whether this node has no trace of a log. A node that does not sync may have lost all entries, but still know their origin. */
    public boolean isEmpty() {
        return state.lastIndex() == 0 && !state.origins().hasLog(state.nodeId());
    }

    /** Returns what this node has seen, and remembers a proof. Only for a node that {@link #isEmpty}. */
    public Verdict check() {
        final Verdict verdict = judge(
                !lostEntries.mayVoteFor(0) || state.origins().hasAnyPeerLog(), !isProven && isAnySilent(), lacksOrder);
        isProven = verdict == Verdict.PROVEN;
        return verdict;
    }

    /** Returns whether a member has not reported on its current connection. */
    public boolean isSilent(final int memberId) {
        return memberId != state.nodeId() && !state.origins().hasReported(memberId);
    }

    private boolean isAnySilent() {
        for (int slot = 0; slot < firstMembers.memberCount(); slot++) {
            if (isSilent(firstMembers.memberAt(slot))) {
                return true;
            }
        }
        return false;
    }

    /** Returns whether this node must not campaign. */
    boolean isAwaited() {
        return isEmpty() && check() != Verdict.PROVEN;
    }

    /** Returns whether this node must ignore a candidate, whose log ends at {@code lastIndex}. */
    boolean bars(final int candidateId, final long lastIndex) {
        return lastIndex == 0 && !state.origins().hasLog(candidateId) && isAwaited();
    }
}
