package io.balsa.node.replica.quarantine;

import static io.balsa.node.events.EventLog.log;

import io.balsa.apply.OwnedState;
import io.balsa.consensus.Raft;
import io.balsa.consensus.membership.Membership;
import io.balsa.node.replica.peers.PeerPublisher;
import io.balsa.node.replica.turn.Part;
import io.balsa.node.snapshot.LocalReplica;
import io.balsa.node.snapshot.SnapshotWork;
import io.balsa.snapshot.QuarantineMark;
import java.lang.System.Logger.Level;
import org.jspecify.annotations.Nullable;

/**
 * Decides when a replica is out of service because of its state. The comparisons of states and of exceptions bring the evidence.
 *
 * <p>Different replicas may differ at different indexes, and each may learn that at the same time. So a replica with evidence against it
 * first stops serving and vouching for others: it sends no hashes and no counts of exceptions. Then it holds a <em>roll call</em>. It stays
 * in quarantine only if a majority of the voters still vouches. The last replica to enter has therefore seen a majority that has not.
 *
 * <p>An equal hash of the whole state ends a quarantine, but not for entries that the replica had before. A quick hash may cover only a
 * sample, and proves nothing by being equal.
 *
 * <p>Threading: the consensus duty cycle.
 */
public final class Quarantine {
    private final LocalReplica replica;
    private final Raft raft;
    private final QuarantineMark mark;
    private final SnapshotWork snapshots;
    private final Runnable onChange;

    /** Asks whether a majority has had exceptions that this replica has not. */
    private @Nullable CountPoll inquiry;

    private long ownCount;
    private @Nullable CountPoll rollCall;
    private boolean isAskDue;
    private int ticks;
    /** Whether the replica must stop, and only waits until the others can do without its vote. */
    private boolean isStopOwed;

    /** An equal hash counts only after this index. */
    private long distrustedIndex;
    /** The index at which the whole state was equal again, 0 for none. */
    private long equalIndex;

    /** @param onChange called when the replica leaves or enters service */
    public Quarantine(
            final LocalReplica replica, final OwnedState state, final SnapshotWork snapshots, final Runnable onChange) {
        this.replica = replica;
        this.snapshots = snapshots;
        this.onChange = onChange;
        raft = replica.raft();
        mark = replica.store().quarantine();
        if (mark.isSet()) {
            report();
            enforce(state);
        }
    }

    /** Returns whether the replica serves nothing, and vouches for no state. */
    public boolean isOutOfService() {
        return mark.isSet() || rollCall != null || isStopOwed;
    }

    /** Returns the index at which the state differed if the quarantine is final, otherwise 0. */
    public long differentIndex() {
        return mark.index();
    }

    /**
     * Handles the verdict on a hash. Each index must be judged at most once, in ascending order.
     *
     * @param isWhole whether the hash covers the whole state
     */
    public void onHash(final Verdict verdict, final long index, final boolean isWhole) {
        if (verdict == Verdict.DIFFERS) {
            equalIndex = 0;
            beginRollCall(index);
        } else if (verdict == Verdict.AGREES && isWhole && mark.isSet() && index > distrustedIndex && equalIndex == 0) {
            equalIndex = index;
            snapshots.want(index);
        }
    }

    /** Handles a peer that had more exceptions than this replica in a range of entries. */
    public void onExceptionsMissed(
            final PeerPublisher peers, final long firstIndex, final long lastIndex, final long count) {
        if (!isOutOfService() && (inquiry == null || !isAwaiting(inquiry, peers))) {
            inquiry = new CountPoll(firstIndex, lastIndex);
            ownCount = count;
            isAskDue = true;
        }
    }

    /** Handles an exception that other members did not get, and that a restart may no longer undo. */
    public void onExceptionKept(final long index) {
        enter(index);
    }

    /** Sets whether an exception that other members did not get will stop the replica. */
    public void oweStop(final boolean isOwed) {
        isStopOwed = isOwed;
    }

    /** Handles a peer's number of exceptions. */
    public void onCount(final int peerId, final long firstIndex, final long lastIndex, final long count) {
        final CountPoll open = openPoll();
        if (open != null) {
            open.onAnswer(peerId, firstIndex, lastIndex, count);
        }
    }

    /** The peer may have restarted, and applied the entries again. */
    public void onPeerConnected(final int peerId) {
        if (inquiry != null) {
            inquiry.forget(peerId);
        }
    }

    public void tick() {
        ticks++;
        isAskDue |= ticks % raft.status().config().heartbeatTicks() == 0;
        if (!mark.isStored() && ticks % raft.status().config().electionTicks() == 0) {
            snapshots.storeQuarantine();
        }
    }

    /** Takes the next steps. */
    public void doWork(final OwnedState state, final PeerPublisher peers) {
        if (inquiry != null) {
            judge(state, inquiry);
        }
        if (rollCall != null) {
            count(rollCall);
        }
        final CountPoll open = openPoll();
        if (open != null && isAskDue) {
            isAskDue = false;
            open.ask(raft.membership(), peers);
        }
        // An earlier snapshot may contain the wrong state, and a restart or another member would load it.
        if (equalIndex != 0 && (snapshots.newestIndex() == 0 || snapshots.newestIndex() >= equalIndex)) {
            release();
        }
        enforce(state);
    }

    /** See {@link Part#quietTicks}. */
    public long quietTicks(final PeerPublisher peers) {
        final boolean isBusy = isOutOfService()
                || replica.apply().isQuarantined()
                || !mark.isStored()
                || (inquiry != null && isAwaiting(inquiry, peers));
        return isBusy ? 0 : Part.IDLE;
    }

    private @Nullable CountPoll openPoll() {
        return rollCall != null ? rollCall : inquiry;
    }

    private boolean isAwaiting(final CountPoll poll, final PeerPublisher peers) {
        return poll.awaitedMask(raft.membership(), peers) != 0;
    }

    private void judge(final OwnedState state, final CountPoll poll) {
        final boolean isReplaced = poll.firstIndex <= state.exceptions().restoredIndex();
        if (isReplaced) {
            inquiry = null;
        } else if (poll.judge(raft.membership(), ownCount) == Verdict.DIFFERS) {
            beginRollCall(poll.lastIndex);
        }
    }

    private void beginRollCall(final long index) {
        inquiry = null;
        if (!isOutOfService()) {
            rollCall = new CountPoll(index, index);
            isAskDue = true;
            log(
                    Level.WARNING,
                    "node {0} differs from a majority, and serves no client until the other voters have answered:"
                            + " index={1}",
                    nodeId(),
                    index);
        }
    }

    private void count(final CountPoll poll) {
        final Membership members = raft.membership();
        final int ownSlot = members.slotOf(nodeId());
        final long refusingMask = poll.answeredMask(members, false) | (ownSlot < 0 ? 0 : 1L << ownSlot);
        if (Verdict.isMajority(members, poll.answeredMask(members, true))) {
            enter(poll.lastIndex);
        } else if (!Verdict.isMajority(members, ~refusingMask)) {
            rollCall = null;
            log(
                    Level.ERROR,
                    "node {0} differs from a majority, but keeps serving, because too few other voters vouch for their"
                            + " own states: index={1}; see docs/operate/failures.md#replicas-that-differ",
                    nodeId(),
                    poll.lastIndex);
        }
    }

    private void enter(final long index) {
        inquiry = null;
        rollCall = null;
        mark.set(index);
        snapshots.storeQuarantine();
        report();
    }

    private void report() {
        distrustedIndex = raft.lastIndex();
        log(
                Level.ERROR,
                "node {0} is quarantined, because its state differs from that of the majority: index={1}, file={2}; it"
                        + " answers no client and does not lead, but still votes. Replace the replica while all other"
                        + " members run, see docs/operate/failures.md#replicas-that-differ",
                nodeId(),
                mark.index(),
                mark.path());
    }

    private void release() {
        log(
                Level.WARNING,
                "node {0} leaves its quarantine, because its whole state equals that of the majority again: index={1};"
                        + " check that the state machine is deterministic, and saves equal states as equal bytes",
                nodeId(),
                equalIndex);
        equalIndex = 0;
        mark.set(0);
        snapshots.storeQuarantine();
    }

    private void enforce(final OwnedState state) {
        final boolean isOut = isOutOfService();
        if (isOut == replica.apply().isQuarantined()) {
            return;
        }
        state.quarantine(isOut);
        raft.leadAsLastResort(isOut);
        if (!isOut) {
            // Clients repeat their unanswered commands only after a change of the leader.
            raft.stepDown();
        }
        onChange.run();
    }

    private int nodeId() {
        return raft.status().config().nodeId();
    }
}
