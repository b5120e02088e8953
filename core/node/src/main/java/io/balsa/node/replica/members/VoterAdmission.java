package io.balsa.node.replica.members;

import io.balsa.consensus.Raft;
import io.balsa.consensus.Refusal;
import io.balsa.consensus.membership.Membership;
import io.balsa.consensus.membership.MembershipChange;
import io.balsa.consensus.membership.MembershipChange.Operation;
import io.balsa.consensus.progress.Progress;
import io.balsa.node.replica.peers.CatchUp;
import java.util.Arrays;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntPredicate;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * A membership change that waits until its new voters have the whole log, and apply it. An existing voter may also lack the log, for
 * example after it has lost its disk. The change then waits for that voter too, if the voter is needed for a majority.
 *
 * <p>A voter without the log could leave the cluster permanently without a leader. For example, node 1 is the only voter and adds node 2,
 * whose disk was emptied. Node 2 does not vote until it has all entries. If node 1 crashes before that, it cannot become leader again,
 * because it needs the vote of node 2.
 *
 * <p>So each new voter starts as a learner and must acknowledge two membership entries. The first acknowledgement shows that the learner
 * has everything that was committed before. The second entry tells the learner that the first entry is committed. After that, the learner
 * may vote, even if it had lost entries.
 *
 * <p>A learner acknowledges entries while it still loads its snapshot, and that load may fail. So it must also report that it has applied the
 * first entry, and is at most an election timeout behind the leader. Otherwise the change could replace a working voter with one that is about
 * to stop, or that cannot keep up.
 *
 * <p>Threading: the consensus duty cycle.
 */
final class VoterAdmission {
    /** A no-op change. Its entry is empty, so all nodes have space for it. */
    static final MembershipChange NOTHING = MembershipChange.of(Operation.UPDATE, 0);

    private static final int ENTRIES_EACH = 2;

    /** The load of a snapshot may take this many times as long as its transfer. */
    private static final int LOAD_FACTOR = 4;

    private final MembershipChange wanted;
    private final CompletableFuture<Membership> done;
    private final int[] voterIds;
    private final Raft raft;
    private final PeerFacts peers;
    private final long term;
    private final long startIndex;

    /** Whether the log contains an entry of this change. If so, a temporary problem must not abort the change. */
    private boolean hasBegun;

    /** The voters that the caller has seen; null if the change does not depend on them. */
    private int @Nullable [] expectedVoters;

    /** The id of the request if the change is a join, otherwise 0. */
    private long joinId;

    private int admittedVoters;
    /**
     * Number of membership entries that the "next voter" has acknowledged. New voters are admitted one at a time, and the next voter is the
     * one that is being admitted now.
     */
    private int acknowledgedEntries;
    /** Index of the entry whose acknowledgement this change waits for, 0 for none. */
    private long awaitedIndex;

    /** Index of the first entry that the next voter has acknowledged. It must apply this entry. */
    private long firstIndex;

    private long heldIndex;
    private long receivedParts;

    /** What the leader had applied at most an election timeout ago. */
    private long goalIndex;

    private int goalTicks;
    private long leastGap = Long.MAX_VALUE;
    /** Whether the voter that is being admitted is receiving a snapshot, which may take long. */
    private boolean isLoading;

    private int idleTicks;
    private int absentTicks;
    private int transferTicks;

    /**
     * Starts the change in the current term of the leader.
     *
     * @param voterIds ids of the new voters
     */
    VoterAdmission(
            final MembershipChange wanted,
            final CompletableFuture<Membership> done,
            final int[] voterIds,
            final Raft raft,
            final PeerFacts peers) {
        this.wanted = wanted;
        this.done = done;
        this.voterIds = voterIds;
        this.raft = raft;
        this.peers = peers;
        term = raft.term();
        startIndex = raft.commitIndex();
    }

    void joinId(final long requestId) {
        joinId = requestId;
    }

    long joinId() {
        return joinId;
    }

    void expect(final int @Nullable [] voters) {
        expectedVoters = voters;
    }

    /** Returns whether the voters differ from those that the caller has seen. */
    boolean isOutdated() {
        return expectedVoters != null
                && !Arrays.equals(expectedVoters, raft.membership().voters());
    }

    MembershipChange wanted() {
        return wanted;
    }

    /** Returns the commit index at the time when the change was requested. */
    long startIndex() {
        return startIndex;
    }

    CompletableFuture<Membership> done() {
        return done;
    }

    /** Handles a tick. */
    void tick() {
        idleTicks++;
        if (++goalTicks >= raft.status().config().electionTicks()) {
            goalTicks = 0;
            goalIndex = peers.appliedIndex().getAsLong();
        }
        transferTicks += isLoading ? 1 : 0;
        absentTicks = absentId() == 0 ? 0 : absentTicks + 1;
    }

    /** Returns the number of ticks for which a new voter has made no progress. Parts of a snapshot count, unless it has rejected the previous one. */
    int idleTicks() {
        return idleTicks;
    }

    /** Returns the further idle ticks that a new voter gets while it receives or loads its state. */
    long loadTicks(final int leastTicks) {
        return isLoading ? leastTicks : awaitsApply() ? leastTicks + (long) LOAD_FACTOR * transferTicks : 0;
    }

    private boolean awaitsApply() {
        return acknowledgedEntries == ENTRIES_EACH;
    }

    /** Returns the number of ticks for which a new voter has not been connected. */
    int absentTicks() {
        return absentTicks;
    }

    /**
     * Returns the id of a new voter that is not connected, or 0 if there is none. The change waits for such a voter, because the connected
     * voters alone might not be a majority.
     */
    int absentId() {
        return newVoter(peers.isConnected().negate());
    }

    /** Returns the id of the first new voter that meets a condition, 0 for none. */
    int newVoter(final IntPredicate condition) {
        return Arrays.stream(voterIds).filter(condition).findFirst().orElse(0);
    }

    /** Returns whether another change has removed the learner that is being admitted as a voter. */
    boolean isOverruled() {
        return (awaitedIndex != 0 || acknowledgedEntries > 0)
                && admittedVoters < voterIds.length
                && raft.status().unappliedMembershipIndex() == 0
                && !raft.membership().contains(voterIds[admittedVoters]);
    }

    /**
     * Continues the change as far as possible.
     *
     * @param append appends a change to the log and returns its index or a {@link Refusal}
     * @return log index of the requested change, 0 while the change waits, or a {@link Refusal}
     */
    long proceed(final ToLongFunction<MembershipChange> append) {
        if (!raft.isLeader() || raft.term() != term) {
            return Refusal.NOT_LEADER;
        }
        lookAtNextVoter();
        if (awaitedIndex != 0 || awaitsApply() || absentId() != 0) {
            return 0;
        }
        final boolean isReady = admittedVoters == voterIds.length;
        final long index = append.applyAsLong(isReady ? wanted : nextEntry());
        if (index > 0 && !isReady) {
            hasBegun = true;
            awaitedIndex = index;
            return 0;
        }
        return passes(index) ? 0 : index;
    }

    private boolean passes(final long refusal) {
        // Uncommitted entries may block this change. If this change turns off the two-zone rule, it waits instead of
        // failing. In that case the leader has already suspended the rule, so the entries will soon be committed.
        // A move often follows a transfer of the leadership at once, and waits too.
        final boolean isBlocked = refusal == Refusal.MEMBERSHIP_PENDING || refusal == Refusal.NO_OWN_TERM_COMMIT;
        return refusal == Refusal.NOT_CAUGHT_UP
                || (isBlocked && (wanted.liftsZoneRule() || expectedVoters != null))
                || (refusal == Refusal.MEMBERSHIP_PENDING && voterIds.length > 0)
                || (hasBegun && (refusal == Refusal.BACK_PRESSURED || refusal == Refusal.TRANSFERRING));
    }

    private MembershipChange nextEntry() {
        final int voterId = voterIds[admittedVoters];
        return acknowledgedEntries > 0 || raft.membership().contains(voterId)
                ? NOTHING
                : MembershipChange.of(Operation.ADD_LEARNER, voterId);
    }

    private void lookAtNextVoter() {
        isLoading = false;
        if (admittedVoters == voterIds.length) {
            return;
        }
        final Membership members = raft.membership();
        final int slot = members.slotOf(voterIds[admittedVoters]);
        if (slot < 0) {
            return;
        }
        final Progress progress = raft.status().progressAt(slot);
        isLoading = progress.isLoading();
        if (isLoading) {
            final CatchUp reported = peers.askApplied().apply(voterIds[admittedVoters]);
            idleTicks = reported.receivedParts() == receivedParts ? idleTicks : 0;
            receivedParts = reported.receivedParts();
        }
        if (progress.matchIndex() != heldIndex && !awaitsApply()) {
            heldIndex = progress.matchIndex();
            idleTicks = 0;
        }
        if (awaitedIndex != 0 && heldIndex >= awaitedIndex) {
            firstIndex = acknowledgedEntries == 0 ? awaitedIndex : firstIndex;
            awaitedIndex = 0;
            acknowledgedEntries++;
        }
        if ((awaitsApply() && hasApplied()) || members.isVoter(voterIds[admittedVoters])) {
            admittedVoters++;
            leastGap = Long.MAX_VALUE;
            acknowledgedEntries = 0;
            awaitedIndex = 0;
        }
    }

    /** A learner that applies entries more slowly than they arrive makes no progress. */
    private boolean hasApplied() {
        final long gap = Math.max(firstIndex, goalIndex)
                - peers.askApplied().apply(voterIds[admittedVoters]).appliedIndex();
        idleTicks = gap < leastGap ? 0 : idleTicks;
        leastGap = Math.min(leastGap, gap);
        return gap <= 0;
    }
}
