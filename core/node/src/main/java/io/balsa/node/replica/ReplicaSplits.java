package io.balsa.node.replica;

import io.balsa.apply.ChildGroup;
import io.balsa.apply.OwnedState;
import io.balsa.apply.Split;
import io.balsa.apply.Splits;
import io.balsa.consensus.Raft;
import io.balsa.consensus.RaftStatus;
import io.balsa.consensus.membership.Membership;
import io.balsa.log.state.ReplicaState;
import io.balsa.node.events.NodeEvents;
import io.balsa.node.replica.peers.Descent;
import io.balsa.node.replica.peers.PeerPublisher;
import io.balsa.node.replica.peers.ReplicaLinks;
import io.balsa.node.replica.peers.SplitHandler;
import io.balsa.node.replica.turn.Part;
import io.balsa.node.replica.turn.Schedule;
import io.balsa.node.snapshot.LocalReplica;
import io.balsa.node.snapshot.SnapshotWork;
import io.balsa.snapshot.SnapshotHead;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Carries out the splits of a replica, see {@link Splits}, {@link TentativeSplit} and {@link OpenSplit}.
 * {@link ChildStart} continues in the child.
 *
 * <p>A new group has the membership of its parent at the split, with its learners, and joint if that one is. A host that became a member of
 * the parent later discards the handed state.
 *
 * <p>Threading: the consensus duty cycle.
 */
public final class ReplicaSplits implements SplitHandler, Part {
    /** Time for which a parent without progress delays the invitation of its child, in election timeouts. */
    private static final int PATIENCE = 5;

    private static final int LINGER_TICKS = 3;

    private final LocalReplica replica;
    private final SnapshotWork snapshots;
    private final Schedule schedule;
    private final int groupId;
    private final int nodeId;
    private final PeerPublisher peers;
    private final ReplicaLinks links;
    private final SplitHost host;
    private final PastSplits past;

    private @Nullable ExceptionComparison exceptions;
    private @Nullable TentativeSplit tentative;
    /** The ticks until a replica with a refused split restarts. */
    private int restartTicks;

    private boolean isRestarting;
    private @Nullable OpenSplit open;

    private int askTicks;
    private Stage toldStage = Stage.OPEN;

    // The last progress that an invitation has seen.
    private long progressIndex = -1;
    private long progressTick;

    ReplicaSplits(
            final LocalReplica replica,
            final ReplicaState state,
            final SnapshotWork snapshots,
            final GroupSeat seat,
            final ReplicaLinks links,
            final PeerPublisher peers,
            final SplitHost host) {
        this.replica = replica;
        this.snapshots = snapshots;
        this.links = links;
        this.peers = peers;
        this.host = host;
        schedule = seat.schedule();
        groupId = seat.groupId();
        nodeId = replica.raft().status().config().nodeId();
        past = new PastSplits(nodeId, replica.raft().status(), state);
    }

    /** Tells a comparison of the splits at which the other members wait. */
    void reportTo(final ExceptionComparison comparison) {
        exceptions = comparison;
        comparison.watchSplits(
                index -> !past.isComplete(index) && !host.refusalsOf(groupId).contains(index));
    }

    @Override
    public void tick(final long nowNs) {
        askTicks--;
        if (tentative != null) {
            tentative.tick();
            restartTicks = Math.max(0, restartTicks - 1);
        }
        if (open != null) {
            open.tick();
        }
    }

    @Override
    public long quietTicks(final long nowNs) {
        final OwnedState owned = replica.apply().tryState();
        return owned != null && owned.splits().awaited() != null ? 0 : IDLE;
    }

    /** Returns whether this replica will probably apply a split, and gets nearer to it. */
    public boolean approaches(final long splitIndex) {
        final RaftStatus raft = replica.raft().status();
        final long appliedIndex = replica.apply().appliedIndex();
        final boolean getsSnapshot = raft.leaderId() != 0 && raft.pendingSnapshotIndex() > raft.commitIndex();
        if (getsSnapshot || appliedIndex != progressIndex) {
            progressIndex = appliedIndex;
            progressTick = schedule.ticks();
        }
        return !hasPassed(splitIndex)
                && raft.pendingSnapshotIndex() < splitIndex
                && schedule.ticks() - progressTick
                        < (long) PATIENCE * raft.config().electionTicks();
    }

    private boolean hasPassed(final long splitIndex) {
        return past.isComplete(splitIndex)
                || splitIndex <= snapshots.newestIndex()
                || splitIndex < replica.apply().appliedIndex();
    }

    @Override
    public int afterApply() {
        past.update();
        final OwnedState owned = replica.apply().tryState();
        if (owned == null) {
            return 0;
        }
        final Split split = owned.splits().awaited();
        if (split == null || isRestarting) {
            return 0;
        }
        final long index = replica.apply().appliedIndex();
        if (owned.splits().isTentative()) {
            return awaitVerdict(owned.splits(), split, new Descent(groupId, index));
        }
        if (owned.exceptions().isInDoubt()) {
            // The new group would keep a wrong state. So ask the other members now, not after further entries.
            owned.exceptions().continueTo(index);
            return 0;
        }
        // A later member was added by a leader that had completed the split.
        // A removed leader waits for its successor, because its snapshot would let the members skip the split.
        final Membership members = replica.raft().membership();
        final boolean waits = members.contains(nodeId)
                ? !past.isComplete(index) && !proceed(owned, split, new Descent(groupId, index))
                : replica.raft().isLeader();
        if (waits) {
            return 0;
        }
        open = null;
        past.onComplete(index);
        owned.splits()
                .onSettled(new ChildGroup(
                        split.groupId(),
                        index,
                        IntStream.of(members.members()).boxed().toList()));
        return 1;
    }

    /** Returns the amount of work. */
    private int awaitVerdict(final Splits splits, final Split split, final Descent descent) {
        final TentativeSplit current = tentative == null ? beginTentative(split, descent) : tentative;
        tentative = current;
        if (!current.tryRead()) {
            return current.awaitsEntry() ? 0 : 1;
        }
        if (current.isDecided(past.isComplete(descent.index()))) {
            return current.isRefused() ? onRefused(current, split) : onAccepted(splits);
        }
        if (snapshots.newestIndex() >= descent.index()) {
            // The leader's log no longer has the verdict. The replica starts from the snapshot that it has got instead.
            restart(Set.of());
            return 0;
        }
        final boolean hasAppended =
                current.proceed(links.presentMask(replica.raft().membership()));
        tell(split, descent, current.stage(), replica.raft().isLeader());
        // A leader that refuses a split stays for a moment, so that the followers learn of the commit.
        restartTicks = replica.raft().isLeader() && links.peerIds().length > 0 ? LINGER_TICKS : 0;
        return hasAppended ? 1 : 0;
    }

    private TentativeSplit beginTentative(final Split split, final Descent descent) {
        replica.raft().onApplyAwaitsLeader(true);
        announceCommit();
        return new TentativeSplit(
                descent.index(), replica.raft(), replica.log(), () -> awaited(host.claim(childOf(split, descent))));
    }

    private int onAccepted(final Splits splits) {
        tentative = null;
        replica.raft().onApplyAwaitsLeader(false);
        splits.onAccepted();
        return 1;
    }

    private int onRefused(final TentativeSplit refused, final Split split) {
        if (!past.isComplete(refused.index)) {
            past.onComplete(refused.index);
            NodeEvents.splitRefused(nodeId, split.groupId(), refused.index);
            announceCommit();
        }
        if (restartTicks == 0) {
            restart(refused.refusals());
        }
        return 0;
    }

    private void restart(final Set<Long> refusedIndexes) {
        isRestarting = true;
        host.restart(groupId, refusedIndexes);
    }

    /** The round of a read tells the followers of a commit before the next heartbeat. */
    private void announceCommit() {
        askTicks = 0;
        if (replica.raft().isLeader()) {
            replica.raft().requestRead();
            schedule.wakeUp();
        }
    }

    /** Sends the stage of this replica to the others when it has changed, and again from time to time. */
    private void tell(final Split split, final Descent descent, final Stage stage, final boolean isQuestion) {
        if (askTicks <= 0 || stage != toldStage) {
            askTicks = replica.raft().status().config().heartbeatTicks();
            toldStage = stage;
            for (final int peerId : links.peerIds()) {
                peers.sendSplitStatus(peerId, split.groupId(), descent.index(), stage, isQuestion);
            }
        }
    }

    /** Returns whether the split is complete. */
    private boolean proceed(final OwnedState owned, final Split split, final Descent descent) {
        final OpenSplit current = open == null ? begin(owned, split, descent) : open;
        open = current;
        if (host.hasCommitted(split.groupId(), descent)) {
            current.onReport(nodeId, Stage.COMPLETE);
        }
        final boolean isComplete = current.proceed();
        tell(split, descent, current.stage(), !isComplete);
        if (!isComplete) {
            current.requireHope();
            if (current.hasFailedFor(2 * PATIENCE) && !host.has(split.groupId())) {
                // No invitation has come, so the only copy may be gone. A restart applies the command again.
                restart(Set.of());
            }
        }
        return isComplete;
    }

    private OpenSplit begin(final OwnedState owned, final Split split, final Descent descent) {
        final Raft raft = replica.raft();
        final boolean isFirst = raft.isLeader() && owned.isCurrent(raft.term());
        announceCommit();
        if (owned.wasLastCommandMarked()) {
            host.renewClaim(split.groupId(), descent);
        }
        return new OpenSplit(
                split,
                descent.index(),
                raft.status(),
                past.mayInclude(descent.index()),
                !isFirst && raft.membership().memberCount() + links.peerIds().length > 1,
                () -> awaited(host.store(childOf(split, descent))));
    }

    private <T> CompletableFuture<T> awaited(final CompletableFuture<T> work) {
        final CompletableFuture<T> unused = work.whenComplete((result, error) -> schedule.wakeUp());
        return work;
    }

    private NewGroup childOf(final Split split, final Descent descent) {
        final Membership members = replica.raft().membership();
        final SnapshotHead head =
                replica.store().nextHead(descent.index(), replica.apply().appliedTerm(), members);
        return new NewGroup(
                split.groupId(),
                descent,
                Membership.ofVoters(members.members()),
                past.mayInclude(descent.index()),
                new NewGroup.Start(
                        head.term(),
                        replica.raft().isLeader(),
                        directory -> snapshots.writeChild(split, head, directory)));
    }

    @Override
    public void onSplitStatus(
            final int from, final int childId, final long index, final Stage stage, final boolean isQuestion) {
        // An older connection carries a claim as OPEN.
        if (exceptions != null && (stage.isClaim() || stage == Stage.OPEN)) {
            exceptions.onPeerSplit(from, index);
        }
        Stage own = Stage.OPEN;
        if (tentative != null && tentative.index == index) {
            tentative.onReport(from, stage);
            own = tentative.stage();
        } else if (open != null && open.index == index) {
            open.onReport(from, stage.isClaim() ? Stage.OPEN : stage);
            own = open.stage();
        } else if (hasPassed(index) && replica.raft().membership().contains(nodeId)) {
            // A removed replica may have passed the split before any member has stored the child.
            own = host.has(childId) ? Stage.COMPLETE : Stage.GONE;
        }
        if (isQuestion) {
            peers.sendSplitStatus(from, childId, index, own, false);
        }
    }
}
