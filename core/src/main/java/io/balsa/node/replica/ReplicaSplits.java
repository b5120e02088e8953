package io.balsa.node.replica;

import io.balsa.apply.ApplyAgent;
import io.balsa.apply.ChildGroup;
import io.balsa.apply.Split;
import io.balsa.consensus.Raft;
import io.balsa.consensus.RaftStatus;
import io.balsa.consensus.membership.Membership;
import io.balsa.network.Feature;
import io.balsa.node.replica.peers.Descent;
import io.balsa.node.replica.peers.Invitation;
import io.balsa.node.replica.peers.PeerPublisher;
import io.balsa.node.replica.peers.ReplicaLinks;
import io.balsa.node.replica.peers.SplitHandler;
import io.balsa.snapshot.SnapshotHead;
import io.balsa.snapshot.SnapshotReader;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Carries out the splits of a replica, see {@link io.balsa.apply.Splits} and {@link OpenSplit}. In the child of a split, it also begins the
 * first election, and invites the members that lack the state.
 *
 * <p>A new group has the membership of its parent at the split, with its learners, and joint if that one is. A host that became a member of
 * the parent later discards the handed state.
 *
 * <p>Threading: the consensus duty cycle.
 */
public final class ReplicaSplits implements SplitHandler {
    /** Time for which a parent without progress delays the invitation of its child, in election timeouts. */
    private static final int PATIENCE = 5;

    private final ReplicaParts parts;
    private final PeerPublisher peers;
    private final ReplicaLinks links;
    private final SplitHost host;
    private final PastSplits past;

    private @Nullable OpenSplit open;
    /** Number of the children in the state that {@link #standInForOlderMembers} has seen. */
    private int seenChildren;

    private int askTicks;
    private int campaignTicks;

    // The last progress that an invitation has seen.
    private long progressIndex = -1;
    private long progressTick;

    ReplicaSplits(final ReplicaParts parts, final PeerPublisher peers, final SplitHost host) {
        this.parts = parts;
        this.peers = peers;
        this.host = host;
        links = Objects.requireNonNull(parts.links());
        links.inviteWith(this::invitationFor);
        past = new PastSplits(
                parts.config().nodeId(), parts.raft().status(), parts.recovery().state());
        parts.apply().splits().allow(parts.groupId());
        if (parts.log().lastIndex() == 0 && parts.origin().awaitedNumber() != 0) {
            // Two invited members must not elect each other, and start the group without its state.
            parts.raft().onCommittedElsewhere(1);
        }
    }

    /** Starts a replica that a split has just created. Beside the parent's leader, it asks for votes until the other hosts have the group. */
    public void startAsChild(final NewGroup split, final SnapshotReader firstSnapshot) {
        parts.snapshots().load(firstSnapshot);
        // In a later term, an empty replica that this one replaces may have confirmed a lease.
        if (!split.mayHaveExisted() && parts.raft().term() == parts.log().baseTerm()) {
            parts.raft().onFirstStart();
        }
        if (Objects.requireNonNull(split.start()).leads()) {
            campaignTicks = parts.raft().status().config().electionTicks();
        }
    }

    boolean isCampaigning() {
        return campaignTicks > 0;
    }

    void tick() {
        askTicks--;
        if (open != null) {
            open.tick();
        }
        final Raft raft = parts.raft();
        if (campaignTicks > 0 && !parts.apply().isAwaitingRestore()) {
            campaignTicks = raft.term() > parts.log().baseTerm() ? 0 : campaignTicks - 1;
            if (campaignTicks > 0) {
                raft.campaign();
            }
        }
        for (int slot = 0; slot < raft.membership().memberCount(); slot++) {
            links.checkMember(raft.membership().memberAt(slot));
        }
    }

    /** An older release sends no invitations. So this replica invites its own host to each child that a snapshot has told it of. */
    private void standInForOlderMembers() {
        final List<ChildGroup> children = parts.apply().splits().children();
        while (seenChildren < children.size() && !parts.features().isAllowed(Feature.GROUP_NOTICES)) {
            final ChildGroup child = children.get(seenChildren++);
            // A restored log gets its origin after the splits of the old cluster. The restore has placed their groups
            // anew.
            if (child.memberIds().contains(parts.config().nodeId())
                    && child.index()
                            > parts.recovery().state().readOrigin().origin().index()) {
                final Membership members = Membership.ofVoters(
                        child.memberIds().stream().mapToInt(id -> id).toArray());
                host.onInvitation(new Invitation(
                        child.groupId(), List.of(new Descent(parts.groupId(), child.index())), members, true));
            }
        }
    }

    private @Nullable Invitation invitationFor(final int peerId) {
        final Raft raft = parts.raft();
        final boolean isNeeded = (raft.isLeader() || raft.leaderId() == 0)
                && raft.membership().contains(peerId)
                && !raft.origins().sharesCommittedOrigin(peerId);
        final Descent descent = isNeeded ? Descent.of(parts.origin().get()) : null;
        return descent == null
                ? null
                : new Invitation(
                        parts.groupId(), List.of(descent), Membership.ofVoters(parts.firstMembers()), raft.isLeader());
    }

    /** Returns whether this replica will probably apply a split, and gets nearer to it. */
    boolean approaches(final long splitIndex) {
        final RaftStatus raft = parts.raft().status();
        final long appliedIndex = parts.apply().appliedIndex();
        final boolean getsSnapshot = raft.leaderId() != 0 && raft.pendingSnapshotIndex() > raft.commitIndex();
        if (getsSnapshot || appliedIndex != progressIndex) {
            progressIndex = appliedIndex;
            progressTick = parts.schedule().ticks();
        }
        return !hasPassed(splitIndex)
                && raft.pendingSnapshotIndex() < splitIndex
                && parts.schedule().ticks() - progressTick
                        < (long) PATIENCE * raft.config().electionTicks();
    }

    private boolean hasPassed(final long splitIndex) {
        return past.isComplete(splitIndex)
                || splitIndex <= parts.snapshots().newestIndex()
                || splitIndex < parts.apply().appliedIndex();
    }

    int doWork() {
        past.update();
        final ApplyAgent apply = parts.apply();
        if (!apply.isAtHand()) {
            return 0;
        }
        standInForOlderMembers();
        final Split split = apply.splits().awaited();
        if (split == null) {
            return 0;
        }
        final long index = apply.appliedIndex();
        if (apply.exceptions().isInDoubt()) {
            // The new group would keep a wrong state. So ask the other members now, not after further entries.
            apply.exceptions().continueTo(index);
            return 0;
        }
        // A later member was added by a leader that had completed the split.
        final Membership members = parts.raft().membership();
        if (members.contains(parts.config().nodeId())
                && !past.isComplete(index)
                && !proceed(split, new Descent(parts.groupId(), index))) {
            return 0;
        }
        open = null;
        past.onComplete(index);
        apply.splits()
                .onSettled(new ChildGroup(
                        split.groupId(),
                        index,
                        IntStream.of(members.members()).boxed().toList()));
        return 1;
    }

    /** Returns whether the split is complete. */
    private boolean proceed(final Split split, final Descent descent) {
        final OpenSplit current = open == null ? begin(split, descent) : open;
        open = current;
        if (host.hasCommitted(split.groupId(), descent)) {
            current.onReport(parts.config().nodeId(), Stage.COMPLETE);
        }
        for (final int peerId : links.peerIds()) {

            if (parts.features().isBlockedBy(peerId, Feature.SPLIT_REPORTS)) {
                current.onOlderMember(peerId);
            }
        }
        final Stage before = current.stage();
        final boolean isComplete = current.proceed();
        if (askTicks <= 0 || current.stage() != before) {
            askTicks = parts.raft().status().config().heartbeatTicks();
            for (final int peerId : links.peerIds()) {
                peers.sendSplitStatus(peerId, split.groupId(), descent.index(), current.stage(), !isComplete);
            }
        }
        if (!isComplete) {
            current.requireHope();
        }
        return isComplete;
    }

    private OpenSplit begin(final Split split, final Descent descent) {
        final Raft raft = parts.raft();
        final boolean isFirst = raft.isLeader() && parts.apply().appliedTerm() == raft.term();
        if (isFirst) {
            // The round of a read tells the followers of the commit before the next heartbeat.
            raft.requestRead();
            parts.schedule().wakeUp();
        }
        askTicks = 0;
        return new OpenSplit(
                split,
                descent.index(),
                raft.status(),
                past.mayInclude(descent.index()),
                !isFirst && raft.membership().memberCount() + links.peerIds().length > 1,
                () -> store(split, descent));
    }

    private CompletableFuture<Void> store(final Split split, final Descent descent) {
        final Membership members = parts.raft().membership();
        final SnapshotHead head = parts.recovery()
                .snapshots()
                .nextHead(descent.index(), parts.apply().appliedTerm(), members);
        final CompletableFuture<Void> stored = host.store(new NewGroup(
                split.groupId(),
                descent,
                Membership.ofVoters(members.members()),
                past.mayInclude(descent.index()),
                new NewGroup.Start(head.term(), parts.raft().isLeader(), directory -> parts.snapshots()
                        .writeChild(split, head, directory))));
        final CompletableFuture<Void> unused =
                stored.whenComplete((none, error) -> parts.schedule().wakeUp());
        return stored;
    }

    @Override
    public void onSplitStatus(
            final int from, final int childId, final long index, final Stage stage, final boolean isQuestion) {
        Stage own = Stage.OPEN;
        if (open != null && open.index == index) {
            open.onReport(from, stage);
            own = open.stage();
        } else if (hasPassed(index)) {
            own = host.has(childId) ? Stage.COMPLETE : Stage.GONE;
        }
        if (isQuestion) {
            peers.sendSplitStatus(from, childId, index, own, false);
        }
    }
}
