package io.balsa.node.replica.members;

import io.balsa.codec.EntryFrame;
import io.balsa.codec.EntryType;
import io.balsa.codec.MembershipCodec;
import io.balsa.consensus.Raft;
import io.balsa.consensus.Refusal;
import io.balsa.consensus.membership.Membership;
import io.balsa.consensus.membership.MembershipChange;
import io.balsa.consensus.membership.MembershipChange.Operation;
import io.balsa.consensus.membership.MembershipChanger;
import io.balsa.consensus.progress.Progress;
import io.balsa.consensus.progress.ProgressState;
import io.balsa.consensus.quorum.JointQuorum;
import io.balsa.consensus.quorum.VoteResult;
import io.balsa.log.LogStore;
import io.balsa.node.replica.leadership.HandOver;
import io.balsa.node.replica.members.Addresses.Known;
import io.balsa.node.settings.ReplicaConfig;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntPredicate;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Handles requests for membership changes on the leader. Appends each change to the log and completes its future.
 *
 * <p>Once the future is complete, the former voters may be stopped, and any minority of the new voters may fail. The cluster must survive
 * this, even if the leader is one of those nodes. So before the future completes, the remaining voters must know that the change is
 * committed. Otherwise they would wait for the votes of the former voters forever.
 *
 * <p>To tell them, the leader appends a no-op membership entry after the change. A log that contains this entry proves that the change
 * before it is committed ({@link Raft#onMembershipEntry}). When the entry is applied, a majority of the new voters has it. The leader keeps
 * its role until then, even if it is no longer a voter. Such a leader then hands over, before the future lets the caller stop it.
 *
 * <p>Threading: the consensus duty cycle, except for {@link #check}.
 */
public final class MembershipRequests {
    private static final String CHANGE = "membership change";

    /** A change that is in the log and not complete yet. */
    private record Change(long index, long term, boolean requiresZones, CompletableFuture<Membership> done) {}

    private final int nodeId;
    private final Raft raft;
    private final HandOver handOver;
    private final LogStore log;
    private final IntPredicate isConnected;
    private final PeerFacts peers;
    private final ZoneRule zoneRule;
    private final WitnessRule witnessRule;
    private final List<Change> changes = new ArrayList<>();
    private final List<VoterAdmission> admissions = new ArrayList<>();
    private final int electionTicks;
    /** A change fails if its new voter stores no further entries for this number of ticks. */
    private final int storeTicks;
    /** A new voter gets this number of further ticks for the next part of its snapshot, and to load it. */
    private final int applyTicks;

    /** Positive while this leader is no voter any more and hands over. */
    private int handOverTicksLeft;

    private long confirmedIndex;
    private boolean confirmationOwed;
    private MembershipChange confirmation = VoterAdmission.NOTHING;

    /** Creates the handler. */
    public MembershipRequests(
            final ReplicaConfig config,
            final HandOver handOver,
            final LogStore log,
            final PeerFacts peers,
            final WitnessRule witnessRule) {
        this.witnessRule = witnessRule;
        nodeId = config.nodeId();
        this.handOver = handOver;
        raft = handOver.raft();
        this.log = log;
        this.peers = peers;
        isConnected = peers.isConnected();
        zoneRule = new ZoneRule(nodeId, raft, isConnected);
        electionTicks = config.timing().electionTicks();
        storeTicks = config.timing().syncStallMs() / config.timing().tickMs() + 3 * electionTicks;
        applyTicks = config.timing().applyStallTicks();
    }

    /**
     * Checks whether a change is possible at all. Any thread may call this on any node.
     *
     * @param addresses the nodes whose addresses are known
     * @throws IllegalArgumentException if the change is never possible
     */
    public static void check(final MembershipChange wanted, final List<Known> addresses) {
        if (wanted.operationCount() > MembershipCodec.MAX_OPERATIONS) {
            throw new IllegalArgumentException("too many operations in a membership change: count="
                    + wanted.operationCount() + ", max=" + MembershipCodec.MAX_OPERATIONS);
        }
        for (int i = 0; i < wanted.operationCount(); i++) {
            final int joiningId = wanted.nodeId(i);
            final Operation operation = wanted.operation(i);
            if (joins(operation)
                    && joiningId != 0
                    && addresses.stream().noneMatch(member -> member.nodeId() == joiningId)) {
                throw new IllegalArgumentException("the address of the node that joins is unknown: nodeId=" + joiningId
                        + ", members=" + addresses.stream().map(Known::text).toList()
                        + "; start it with the setting 'advertise', or add it to the setting 'members' of all nodes");
            }
        }
    }

    /** Starts a change. The change may have to wait until a majority of the resulting voters has caught up with the leader's log. */
    public void begin(final MembershipChange wanted, final CompletableFuture<Membership> asked) {
        begin(wanted, null, 0, asked);
    }

    /**
     * @param expectedVoters the change fails unless these are the voters, sorted, when its entry is appended; null for any voters
     * @param joinId see {@link MembershipCodec#joinId}
     */
    void begin(
            final MembershipChange wanted,
            final int @Nullable [] expectedVoters,
            final long joinId,
            final CompletableFuture<Membership> asked) {
        final CompletableFuture<Membership> done = wanted.liftsZoneRule() ? zoneRule.resumeBefore(asked) : asked;
        final int tooOldId = raft.isLeader() ? tooOldId(wanted) : 0;
        if (tooOldId != 0) {
            done.completeExceptionally(ChangeFailure.tooOld(CHANGE, nodeId, tooOldId));
            return;
        }
        final VoterAdmission admission = new VoterAdmission(wanted, done, newVoters(wanted), raft, peers);
        admission.expect(expectedVoters);
        admission.joinId(joinId);
        if (!proceed(admission)) {
            admissions.add(admission);
        }
    }

    /** See {@link ZoneRule#suspendForFirstCommit}. */
    void commitFirstEntryInOneZone() {
        zoneRule.suspendForFirstCommit();
    }

    /**
     * Returns whether enough voters are connected to form a majority after a change. If commits need two zones, the connected voters must
     * also cover two zones.
     */
    boolean leavesQuorum(final MembershipChange wanted) {
        return neededId(wanted, isConnected) == 0 && zoneRule.allows(wanted);
    }

    /** Returns the id of a joining node whose release is too old, 0 for none. If that node were added, it would stop immediately. */
    private int tooOldId(final MembershipChange wanted) {
        for (int i = 0; i < wanted.operationCount(); i++) {
            final int joiningId = wanted.nodeId(i);
            if (joins(wanted.operation(i))
                    && !raft.membership().contains(joiningId)
                    && peers.isTooOld().test(joiningId)) {
                return joiningId;
            }
        }
        return 0;
    }

    private static boolean joins(final Operation operation) {
        return operation != Operation.REMOVE && operation != Operation.UPDATE;
    }

    /**
     * Returns the id of an unavailable voter that the majority would need after a change, 0 for none. If the change were made, the cluster
     * could commit nothing, not even the removal of that voter.
     */
    private int neededId(final MembershipChange wanted, final IntPredicate isAvailable) {
        final Membership now = raft.membership();
        final Membership next = MembershipChanger.applyIfAllowed(now, wanted);
        long availableMask = 0;
        int missingId = 0;
        for (int slot = 0; slot < next.memberCount(); slot++) {
            final int memberId = next.memberAt(slot);
            if (memberId == nodeId || isAvailable.test(memberId)) {
                availableMask |= 1L << slot;
            } else if (next.isVoter(memberId)) {
                missingId = memberId;
            }
        }
        final boolean isSafe = Arrays.equals(now.voters(), next.voters())
                || JointQuorum.vote(next, availableMask, 0) == VoteResult.WON;
        return isSafe ? 0 : missingId;
    }

    /**
     * Returns the id of a voter that is needed for a majority after the change, but whose log has not reached {@code index}. Returns 0 if
     * there is none.
     */
    private int neededId(final MembershipChange wanted, final long index) {
        return neededId(wanted, memberId -> {
            final int slot = raft.membership().slotOf(memberId);
            final Progress progress = slot < 0 ? null : raft.status().progressAt(slot);
            // Trust matchIndex only in the state REPLICATE. After a broken connection, the member may have lost entries
            // that it had acknowledged before.
            return progress != null && progress.state() == ProgressState.REPLICATE && progress.matchIndex() >= index;
        });
    }

    /** Returns the voters that a change adds. If the change is not possible, returns an empty array; the core reports the reason later. */
    private int[] newVoters(final MembershipChange wanted) {
        final Membership now = raft.membership();
        return Arrays.stream(MembershipChanger.applyIfAllowed(now, wanted).voters())
                .filter(voterId -> voterId != nodeId && !now.isVoter(voterId))
                .toArray();
    }

    /** Continues the changes that wait for new voters. Returns the number of changes that no longer wait. */
    public int admit() {
        zoneRule.noteCommits();
        final int count = admissions.size();
        if (count > 0) {
            admissions.removeIf(this::proceed);
        }
        return count - admissions.size();
    }

    private boolean proceed(final VoterAdmission admission) {
        // Check again whether a new voter runs a release that is too old. That voter may have connected only after the
        // request.
        final int tooOldId = admission.newVoter(peers.isTooOld());
        if (tooOldId != 0) {
            admission.done().completeExceptionally(ChangeFailure.tooOld(CHANGE, nodeId, tooOldId));
            return true;
        }
        if (admission.isOutdated()) {
            admission
                    .done()
                    .completeExceptionally(
                            new IllegalStateException("the voters have changed meanwhile: " + raft.membership()));
            return true;
        }
        if (admission.isOverruled()) {
            admission.done().completeExceptionally(ChangeFailure.overruled(CHANGE, nodeId));
            return true;
        }
        final ChangeFailure objection = raft.isLeader() ? witnessRule.objection(admission.wanted()) : null;
        if (objection != null) {
            admission.done().completeExceptionally(objection);
            return true;
        }
        final long index = admission.proceed(change -> append(
                change.liftsZoneRule() ? suspendZones() : witnessRule.safeForm(change),
                admission.startIndex(),
                admission.joinId()));
        if (index != 0) {
            onProposed(index, admission);
        }
        return index != 0;
    }

    /** A waiting request for two zones may now commit in one. It must not report that all earlier entries are in two. */
    private MembershipChange suspendZones() {
        changes.removeIf(change -> change.requiresZones() && forsake(change.done(), "another request lifts the rule"));
        return zoneRule.suspend();
    }

    public void tick() {
        if (handOverTicksLeft > 0 && --handOverTicksLeft == 0) {
            raft.stepDown();
            complete();
        }
        if (handOverTicksLeft == 0 && raft.isLeader() && !raft.membership().contains(nodeId)) {
            leaveIfConfirmed();
        }
        if (!admissions.isEmpty()) {
            admissions.removeIf(this::isGivenUp);
        }
    }

    /** A removed leader cannot wait until it has applied the confirmation, because a split before that entry needs another leader. */
    private void leaveIfConfirmed() {
        final long index = raft.status().unappliedMembershipIndex();
        if (index != 0 && index <= raft.commitIndex()) {
            onConfirmed(index);
        }
    }

    private boolean isGivenUp(final VoterAdmission admission) {
        admission.tick();
        final boolean isAbsent = admission.absentTicks() > electionTicks;
        final boolean isGivenUp = isAbsent || admission.idleTicks() > storeTicks + admission.loadTicks(applyTicks);
        if (isGivenUp) {
            admission
                    .done()
                    .completeExceptionally(
                            isAbsent
                                    ? ChangeFailure.absent(CHANGE, nodeId, admission.absentId())
                                    : refused(Refusal.NOT_CAUGHT_UP, admission));
        }
        return isGivenUp;
    }

    /** @param index index of the entry, or a {@link Refusal} */
    private void onProposed(final long index, final VoterAdmission admission) {
        if (index == Refusal.JOINT && admission.wanted().liftsZoneRule()) {
            // The two-zone rule is already off, so the request succeeds without an entry. Do not append an empty entry,
            // because it would end the joint membership.
            admission.done().complete(raft.membership());
        } else if (index < 0) {
            admission.done().completeExceptionally(refused((int) index, admission));
        } else {
            changes.add(new Change(index, raft.term(), admission.wanted().needsTwoZones(), admission.done()));
        }
    }

    private ChangeFailure refused(final int refusal, final VoterAdmission admission) {
        if (refusal == Refusal.ZONES) {
            return ChangeFailure.zones(CHANGE, nodeId, raft.membership().needsTwoZones(), zoneRule.describe());
        }
        final int neededId = switch (refusal) {
            case Refusal.NOT_CONNECTED -> neededId(admission.wanted(), isConnected);
            case Refusal.NOT_CAUGHT_UP -> neededId(admission.wanted(), admission.startIndex());
            default -> 0;
        };
        return neededId == 0
                ? ChangeFailure.refused(CHANGE, nodeId, refusal, raft.leaderId())
                : ChangeFailure.needed(CHANGE, nodeId, refusal, neededId);
    }

    /**
     * Appends an entry. An entry with an empty payload ends a joint membership; outside a joint membership, it has no effect. All nodes
     * have space for an empty entry, even with a full disk.
     *
     * @param storedIndex index up to which a majority of the resulting voters must have the log
     * @return index of the entry, or a {@link Refusal}
     */
    private long append(final MembershipChange change, final long storedIndex, final long joinId) {
        final boolean isEmpty = change.leavesJoint() || change.equals(VoterAdmission.NOTHING);
        final int length = isEmpty ? 0 : MembershipCodec.encodedLength(change) + (joinId == 0 ? 0 : Long.BYTES);
        final int refusal = isEmpty ? 0 : refusalOf(change, EntryFrame.alignedLength(length), storedIndex);
        final long index = refusal == 0 ? raft.proposeMembership(change, length) : refusal;
        if (index > 0) {
            final UnsafeBuffer payload = new UnsafeBuffer(new byte[length]);
            if (length > 0) {
                new MembershipCodec().encode(change, payload, 0);
                if (joinId != 0) {
                    MembershipCodec.putJoinId(payload, joinId);
                }
            }
            log.append(index, raft.term(), EntryType.MEMBERSHIP, payload, 0, length);
        }
        return index;
    }

    /** Returns the reason to reject a change before it reaches the core, or 0 if there is none. */
    private int refusalOf(final MembershipChange change, final int frameBytes, final long storedIndex) {
        if (neededId(change, isConnected) != 0) {
            return Refusal.NOT_CONNECTED;
        }
        // At the start of its term, the leader does not know which entries the others have. The next two checks can be
        // skipped at that time, because the core rejects all changes until an entry of this term is committed.
        final boolean hasBegun = raft.status().termAt(raft.commitIndex()) == raft.term();
        if (hasBegun && neededId(change, storedIndex) != 0) {
            return Refusal.NOT_CAUGHT_UP;
        }
        if (hasBegun && !zoneRule.allows(change)) {
            return Refusal.ZONES;
        }
        return log.canTake(frameBytes) ? 0 : Refusal.BACK_PRESSURED;
    }

    /**
     * Appends the entry that tells the voters that a change is committed, if such an entry is due. If the core rejects the entry, the next
     * cycle tries again.
     */
    int confirm() {
        if (!confirmationOwed || (raft.isLeader() && append(confirmation, 0, 0) < 0)) {
            return 0;
        }
        confirmationOwed = false;
        return 1;
    }

    /**
     * Handles an applied membership entry. If the entry starts a joint membership that ends automatically, the change is not complete until
     * the joint membership has ended.
     */
    void onApplied(final long index, final Membership before, final Membership now) {
        if (!raft.isLeader() || (now.isJoint() && now.autoLeave())) {
            return;
        }
        confirmationOwed = changesQuorum(before, now);
        if (confirmationOwed) {
            // The confirmation is normally an empty entry, but that entry would end a joint membership. So in a joint
            // membership, repeat the change of the two-zone rule instead. No other change needs a confirmation there.
            confirmation = now.isJoint() ? MembershipChange.twoZones(now.needsTwoZones()) : VoterAdmission.NOTHING;
            return;
        }
        onConfirmed(index);
    }

    private void onConfirmed(final long index) {
        confirmedIndex = index;
        if (!raft.membership().isVoter(nodeId)) {
            if (handOver.tryLeave()) {
                // The entry is confirmed twice: when it is committed, and when it is applied.
                handOverTicksLeft = handOverTicksLeft == 0 ? electionTicks : handOverTicksLeft;
                return;
            }
            raft.stepDown();
        }
        complete();
    }

    private void complete() {
        final Membership now = raft.membership();
        changes.removeIf(change -> {
            final boolean isApplied = change.index() <= confirmedIndex;
            if (isApplied) {
                change.done().complete(now);
            }
            return isApplied;
        });
    }

    /**
     * Returns whether a change alters which sets of voters form a quorum. Entering a joint membership does not count, because the majority
     * of the old voters is still needed.
     */
    private static boolean changesQuorum(final Membership before, final Membership now) {
        if (before.needsTwoZones() != now.needsTwoZones()) {
            return true;
        }
        return !now.isJoint() && (before.isJoint() || !Arrays.equals(before.voters(), now.voters()));
    }

    /**
     * Handles a change of the role or term. If this node is no longer leader, the outcome of its pending changes is unknown: it depends on
     * the next leader.
     */
    void onRoleChange() {
        handOverTicksLeft = 0;
        complete();
        changes.removeIf(change ->
                (!raft.isLeader() || raft.term() != change.term()) && forsake(change.done(), "leadership was lost"));
    }

    /**
     * Called while this leader cannot commit. That state may last a long time. So the method reports an unknown outcome for all changes
     * that are in the log but not complete.
     */
    void onStuck() {
        complete();
        changes.removeIf(change -> forsake(
                change.done(),
                "the other members do not store new entries: their disks may be full or a zone may be down"));
    }

    void close() {
        complete();
        changes.removeIf(change -> forsake(change.done(), "the node stops"));
        admissions.forEach(waiting -> waiting.done().completeExceptionally(ChangeFailure.stopped(nodeId)));
        admissions.clear();
    }

    private boolean forsake(final CompletableFuture<Membership> done, final String why) {
        done.completeExceptionally(ChangeFailure.unknown(CHANGE, nodeId, why));
        return true;
    }

    boolean isUnderWay() {
        return handOverTicksLeft > 0
                || !changes.isEmpty()
                || !admissions.isEmpty()
                || (confirmationOwed && raft.isLeader());
    }
}
