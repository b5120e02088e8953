package io.balsa.node.replica;

import io.balsa.apply.ApplyAgent;
import io.balsa.apply.OwnedState;
import io.balsa.apply.call.ThrownExceptions;
import io.balsa.consensus.Origins;
import io.balsa.consensus.Raft;
import io.balsa.consensus.membership.Membership;
import io.balsa.node.events.EventLog;
import io.balsa.node.events.NodeEvents;
import io.balsa.node.replica.peers.ExceptionCountHandler;
import io.balsa.node.replica.peers.PeerPublisher;
import io.balsa.node.replica.quarantine.Quarantine;
import io.balsa.node.replica.quarantine.Verdict;
import io.balsa.node.settings.ReplicaConfig;
import io.balsa.statemachine.ApplyException;
import java.util.Arrays;
import java.util.Objects;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/**
 * Asks the other members whether their state machines threw the {@linkplain ThrownExceptions exceptions} that this node's has thrown. Nothing
 * is sent while no state machine throws. The first rule that fits decides:
 *
 * <ol>
 *   <li>If a majority of the voters threw alike, the node continues. So a command cannot stop a majority that agrees.
 *   <li>The node waits for the answers of all connected peers, but only for a limited time. Without any connected peer, it keeps waiting.
 *   <li>If at least as many nodes threw fewer exceptions as threw alike, the node stops. It has taken no snapshot while it waited, so it
 *       applies the entries again after a restart. While the others need its vote, it only stays out of service.
 *   <li>Otherwise the node continues, because witnesses never know the answer. A late answer can still put it into {@link Quarantine}.
 * </ol>
 *
 * <p>A node that had fewer exceptions than a peer lets its {@link Quarantine} ask the others.
 *
 * <p>A peer that waits for the verdict of a split cannot answer, and a leader whose exception has prevented that split never writes one. So
 * a peer that reports a split which this node has missed counts as one with fewer exceptions.
 *
 * <p>Threading: the consensus duty cycle.
 */
final class ExceptionComparison implements ExceptionCountHandler {
    private static final long NO_ANSWER = -2;
    private static final int[] NO_IDS = {};
    private static final Peer[] NO_PEERS = {};

    /** The number of exceptions that a node had in a range of entries. */
    private record Question(long firstIndex, long lastIndex, long count) {}

    /** What this node has heard on its newest connection with a peer. */
    private static final class Peer {
        private final int nodeId;
        /** The question of the peer, until this node has applied the entries and answered. */
        private @Nullable Question question;
        /** The peer's count for the last question of this node. */
        private long answer = NO_ANSWER;
        /** Whether this node has waited in vain for the peer. It does not wait again until the peer has answered. */
        private boolean isOverdue;
        /** Start of the first range in which the counts differed, 0 for none. */
        private long differentIndex;
        /** Index of the last split at which the peer has waited, 0 for none. */
        private long splitIndex;

        Peer(final int nodeId) {
            this.nodeId = nodeId;
        }
    }

    private final int nodeId;
    private final boolean isWitness;
    private final int repeatTicks;
    private final int electionTicks;
    private final int mostWaitTicks;
    private final Raft raft;
    private final Origins origins;
    private final ApplyAgent apply;
    private final Quarantine quarantine;
    /** The peers that have ever connected. Most replicas never hear of an exception, and so need no {@link #peers}. */
    private int[] peerIds = NO_IDS;

    private Peer[] peers = NO_PEERS;
    private @Nullable PeerPublisher publisher;
    private LongPredicate hasMissedSplit = index -> false;

    /** The last question of this node. */
    private @Nullable Question question;
    /** The first exception of that question; null once a majority has confirmed it. */
    private @Nullable Exception unconfirmed;

    /** The error that stops this node as soon as the others can do without its vote. */
    private @Nullable ApplyException owedStop;

    private long ticks;
    private int waitedTicks;
    /** Ticks for which this node has waited without being the leader. */
    private int followerTicks;

    ExceptionComparison(
            final ReplicaConfig config, final Raft raft, final ApplyAgent apply, final Quarantine quarantine) {
        this.quarantine = quarantine;
        nodeId = config.nodeId();
        isWitness = config.isWitness();
        repeatTicks = config.timing().heartbeatTicks();
        electionTicks = config.timing().electionTicks();
        mostWaitTicks = config.timing().leaderWaitTicks();
        this.raft = raft;
        origins = raft.origins();
        this.apply = apply;
    }

    /** Sets the publisher for messages to the other nodes. Called before the first duty cycle. */
    void connect(final PeerPublisher newPublisher) {
        publisher = newPublisher;
    }

    /** @param hasMissed returns whether this node has neither completed nor refused a split at an applied index */
    void watchSplits(final LongPredicate hasMissed) {
        hasMissedSplit = hasMissed;
    }

    /** Records that the command at an index has split the state of a peer. */
    void onPeerSplit(final int peerId, final long index) {
        addPeers();
        final Peer peer = peer(peerId);
        if (peer != null && origins.isSame(peerId)) {
            peer.splitIndex = index;
        }
    }

    /**
     * Answers the questions of the peers, asks the question of this node, and judges the answers.
     *
     * @throws ApplyException if this node must stop
     */
    void doWork(final OwnedState state) {
        final ThrownExceptions own = state.exceptions();
        if (question != null && question.firstIndex <= own.restoredIndex()) {
            // A snapshot has replaced the state that the question was about.
            question = null;
            oweStop(null);
        }
        for (final Peer peer : peers) {
            answer(state, peer);
        }
        if (quarantine.differentIndex() != 0 && owedStop == null) {
            // A wrong state may well throw alone. A stop would only cost the group a vote.
            question = null;
            if (own.isWaiting()) {
                own.confirm(raft.commitIndex());
            }
            return;
        }
        if (own.isWaiting()
                && isFinal(state, apply.appliedIndex())
                && (question == null || question.lastIndex != apply.appliedIndex())) {
            begin(own);
        }
        if (owedStop == null
                && question != null
                && unconfirmed != null
                && mayContinue(state, question, unconfirmed)
                && own.isWaiting()) {
            own.confirm(raft.commitIndex());
        }
        if (owedStop != null && question != null) {
            if (isDispensable(state, question)) {
                throw owedStop;
            }
            if (!apply.isQuarantined()) {
                EventLog.log(
                        System.Logger.Level.ERROR,
                        "node {0} answers no client, and stops as soon as the others can do without its vote: {1}",
                        nodeId,
                        owedStop.getMessage());
            }
        }
    }

    private void oweStop(final @Nullable ApplyException error) {
        owedStop = error;
        quarantine.oweStop(error != null);
    }

    /** Returns whether the peers that have answered are a majority. */
    private boolean isDispensable(final OwnedState state, final Question asked) {
        final Membership members = raft.membership();
        long presentMask = 0;
        for (final Peer peer : peers) {
            final int slot = members.slotOf(peer.nodeId);
            final boolean hasAnswered = peer.answer != NO_ANSWER || hasSplitInstead(state, peer, asked);
            presentMask |= slot >= 0 && hasAnswered && publisher().isConnected(peer.nodeId) ? 1L << slot : 0;
        }
        return !members.isVoter(nodeId) || Verdict.isMajority(members, presentMask);
    }

    void tick(final ThrownExceptions own) {
        if (question == null) {
            return;
        }
        waitedTicks = hasPeer() ? Math.min(waitedTicks + 1, mostWaitTicks) : 0;
        for (final Peer peer : peers) {
            peer.isOverdue |= waitedTicks == mostWaitTicks && isAwaited(peer);
        }
        // The answer may need an election, and the election may need a later entry that changes the members. A follower
        // answers no commands, so it can apply that entry while in doubt.
        if (own.isWaiting() && !raft.isLeader() && ++followerTicks % electionTicks == 0) {
            own.continueTo(raft.commitIndex());
        }
        if (++ticks % repeatTicks == 0) {
            ask(question);
        }
    }

    /** Returns whether a peer has asked about entries that this node has not applied yet. */
    boolean owesAnswer() {
        for (final Peer peer : peers) {
            if (peer.question != null) {
                return true;
            }
        }
        return false;
    }

    /** Returns the index from which a peer had other exceptions than this node, 0 if no difference is known. */
    long differentIndex(final int peerId) {
        final Peer peer = peer(peerId);
        return peer == null ? 0 : peer.differentIndex;
    }

    private void begin(final ThrownExceptions own) {
        addPeers();
        if (!isAboutTheDoubt(own, question)) {
            waitedTicks = 0;
        }
        question = new Question(own.firstIndex(), apply.appliedIndex(), own.doubtCount());
        unconfirmed = own.first();
        followerTicks = 0;
        for (final Peer peer : peers) {
            peer.answer = NO_ANSWER;
        }
        ask(question);
        announceCommit();
    }

    /** Lets the followers apply what this leader has applied, without waiting for a heartbeat. A read sends them the commit index. */
    void announceCommit() {
        if (raft.isLeader()) {
            raft.requestRead();
        }
    }

    private static boolean isAboutTheDoubt(final ThrownExceptions own, final @Nullable Question asked) {
        return asked != null && own.isInDoubt() && asked.firstIndex == own.firstIndex();
    }

    private void ask(final Question asked) {
        for (final Peer peer : peers) {
            if (isAwaited(peer)) {
                publisher().sendExceptionCount(peer.nodeId, true, asked.firstIndex, asked.lastIndex, asked.count);
            }
        }
    }

    /** Returns whether an entry is applied for good. */
    private boolean isFinal(final OwnedState state, final long index) {
        return index <= apply.appliedIndex() - (state.splits().isTentative() ? 1 : 0);
    }

    private void answer(final OwnedState state, final Peer peer) {
        final Question asked = peer.question;
        if (asked != null && isFinal(state, asked.lastIndex)) {
            peer.question = null;
            final long count = isWitness || quarantine.isOutOfService()
                    ? ThrownExceptions.UNKNOWN
                    : state.exceptions().countIn(asked.firstIndex, asked.lastIndex);
            publisher().sendExceptionCount(peer.nodeId, false, asked.firstIndex, asked.lastIndex, count);
            compare(peer, asked, count, asked.count);
        }
    }

    private void compare(final Peer peer, final Question range, final long ownCount, final long peerCount) {
        if (ownCount >= 0 && peerCount >= 0 && ownCount != peerCount && peer.differentIndex == 0) {
            peer.differentIndex = range.firstIndex;
            NodeEvents.exceptionsDiffer(nodeId, peer.nodeId, range.firstIndex, range.lastIndex, ownCount, peerCount);
        }
        if (ownCount >= 0 && ownCount < peerCount) {
            quarantine.onExceptionsMissed(publisher(), range.firstIndex, range.lastIndex, ownCount);
        }
    }

    private boolean mayContinue(final OwnedState state, final Question asked, final Exception cause) {
        final Membership members = raft.membership();
        int alikeVoters = members.isVoter(nodeId) ? 1 : 0;
        int alike = 1;
        int fewer = 0;
        boolean isComplete = hasPeer();
        for (final Peer peer : peers) {
            if (hasSplitInstead(state, peer, asked)) {
                fewer++;
                continue;
            }
            if (peer.answer == asked.count) {
                alike++;
                alikeVoters += members.isVoter(peer.nodeId) ? 1 : 0;
            } else if (peer.answer >= 0 && peer.answer < asked.count) {
                fewer++;
            }
            isComplete &= peer.isOverdue || !isAwaited(peer);
        }
        if (2 * alikeVoters > Long.bitCount(members.incomingMask() | members.outgoingMask())) {
            unconfirmed = null;
            return true;
        }
        if (!isComplete || fewer < alike) {
            return isComplete;
        }
        if (isAboutTheDoubt(state.exceptions(), asked)) {
            oweStop(new ApplyException(
                    "the state machine threw an exception that other nodes did not get: firstIndex=" + asked.firstIndex
                            + ", lastIndex=" + asked.lastIndex + ", cause="
                            + cause.getClass().getName()
                            + "; the node stops, because its state differs from theirs. Remove the cause, and start the node "
                            + "again; it applies the entries again",
                    cause));
        } else {
            quarantine.onExceptionKept(asked.lastIndex);
        }
        return false;
    }

    private boolean hasSplitInstead(final OwnedState state, final Peer peer, final Question asked) {
        return peer.answer == NO_ANSWER
                && asked.firstIndex <= peer.splitIndex
                && peer.splitIndex <= asked.lastIndex
                && hasMissedSplit.test(peer.splitIndex)
                && !(state.splits().isUnderWay() && apply.appliedIndex() == peer.splitIndex);
    }

    private boolean hasPeer() {
        for (final Peer peer : peers) {
            if (publisher().isConnected(peer.nodeId)) {
                return true;
            }
        }
        return false;
    }

    /** Returns whether a peer can still answer. A removed node may never get the entries. */
    private boolean isAwaited(final Peer peer) {
        return peer.answer == NO_ANSWER
                && raft.membership().contains(peer.nodeId)
                && publisher().isConnected(peer.nodeId);
    }

    /** Forgets what the peer has said, because it may have restarted and applied the entries again. */
    @Override
    public void onPeerConnected(final int peerId) {
        int slot = 0;
        while (slot < peerIds.length && peerIds[slot] != peerId) {
            slot++;
        }
        peerIds = Arrays.copyOf(peerIds, Math.max(peerIds.length, slot + 1));
        peerIds[slot] = peerId;
        if (slot < peers.length) {
            peers[slot] = new Peer(peerId);
        } else if (question != null) {
            addPeers();
        }
    }

    private void addPeers() {
        final int known = peers.length;
        if (known < peerIds.length) {
            peers = Arrays.copyOf(peers, peerIds.length);
            for (int slot = known; slot < peers.length; slot++) {
                peers[slot] = new Peer(peerIds[slot]);
            }
        }
    }

    @Override
    public void onExceptionCount(
            final int from, final boolean isQuestion, final long firstIndex, final long lastIndex, final long count) {
        addPeers();
        final Peer peer = peer(from);
        if (peer == null || !origins.isSame(from)) {
            return;
        }
        if (isQuestion) {
            peer.question = new Question(firstIndex, lastIndex, count);
            return;
        }
        peer.isOverdue = false;
        quarantine.onCount(from, firstIndex, lastIndex, count);
        if (question != null && question.firstIndex == firstIndex && question.lastIndex == lastIndex) {
            peer.answer = count;
            compare(peer, question, question.count, count);
        }
    }

    private @Nullable Peer peer(final int peerId) {
        for (final Peer peer : peers) {
            if (peer.nodeId == peerId) {
                return peer;
            }
        }
        return null;
    }

    private PeerPublisher publisher() {
        return Objects.requireNonNull(publisher, "not connected");
    }
}
