package io.balsa.consensus;

import io.balsa.consensus.progress.ProgressTracker;

/**
 * Confirms linearizable reads on the leader, both local reads and reads on followers. The leader uses either a lease or a <em>round</em>.
 * In a round, the leader sends one message to each follower and collects the answers (dissertation, 6.4).
 *
 * <p>The lease works as follows. If a quorum has answered a round, the members of that quorum still accepted this leader after the round
 * had started. After they receive the message, they do not vote until the minimum election timeout has passed. So no other node can
 * become leader until {@code leaseDurationNs} after the <em>start</em> of the round. The clocks must not drift apart too far: the drift
 * must be less than the election timeout minus the lease duration.
 *
 * <p>The leader compares the clock with the end of the lease each time a read is requested. So a process that was paused notices that its
 * lease has ended, and uses a round instead. After this leader has asked another node to start an election, there is no lease for the rest
 * of the term. That election may start much later, and its voters do not wait for the election timeout.
 *
 * <p>Threading: the owner of the {@link Raft}.
 */
final class LeaderReads {
    private final RaftState state;
    private final ReadIndexQueue own;
    private final PeerReads peers = new PeerReads();
    private final ReadRounds rounds = new ReadRounds();
    private boolean isLeaseWanted = true;
    private boolean isLeaseAllowed = true;
    private boolean leaseForfeited;
    private boolean leaseRoundDue;

    LeaderReads(final RaftState state, final ReadIndexQueue own) {
        this.state = state;
        this.own = own;
    }

    ReadRounds rounds() {
        return rounds;
    }

    void start() {
        leaseForfeited = false;
        leaseRoundDue = isLeaseOn();
    }

    void stop() {
        peers.clear();
    }

    /** Turns lease reads on or off. Turning them off ends the current lease: a new lease needs a read round that starts afterwards. */
    void wantLease(final boolean isWanted) {
        if (isLeaseWanted && !isWanted) {
            rounds.forgetTimes();
        }
        isLeaseWanted = isWanted;
    }

    /** Like {@link #wantLease}, but for safety: no wish for a lease overrides it. */
    void allowLease(final boolean isAllowed) {
        if (isLeaseAllowed && !isAllowed) {
            rounds.forgetTimes();
        }
        isLeaseAllowed = isAllowed;
    }

    /** Requests a round that renews the lease. Called for each heartbeat. */
    void onHeartbeatDue() {
        leaseRoundDue = isLeaseOn();
    }

    void skipLeaseRound() {
        leaseRoundDue = false;
    }

    /** Returns whether no read waits for a round or for its confirmation. */
    boolean isIdle() {
        return own.unansweredReadId() == 0 && !peers.isWaiting() && !peers.hasUnconfirmedRound();
    }

    void onPeerRequest(final int peerId, final long readId, final boolean unanimous) {
        peers.onRequest(peerId, readId, unanimous);
    }

    void onPeerUnreachable(final int peerId) {
        peers.onUnreachable(peerId);
    }

    void forfeitLease() {
        leaseForfeited = true;
    }

    boolean isLeaseForfeited() {
        return leaseForfeited;
    }

    /** Starts a round if reads are waiting. The leader must have committed an entry in its term, so that its commit index is up to date. */
    void beginRound() {
        if (!own.isWaiting() && !leaseRoundDue && !peers.isWaiting()) {
            return;
        }
        leaseRoundDue = false;
        if (isLeaseOn() && state.failover() != null) {
            rounds.mark();
        }
        final long round = rounds.begin(isLeaseOn());
        own.onRoundBegun(round, state.commitIndex());
        peers.onRoundBegun(round, state.commitIndex());
    }

    boolean drain(final RaftOutput output, final ProgressTracker tracker, final int ownSlot) {
        if (!own.hasUnconfirmedRound() && !peers.hasUnconfirmedRound()) {
            return false;
        }
        final long confirmed = confirmedRound(tracker, ownSlot);
        own.onConfirmed(confirmed);
        return peers.hasUnconfirmedRound() && peers.drain(output, state.term(), confirmed, tracker, ownSlot);
    }

    /** Adds a local read and returns its id. If the lease is valid, the read is confirmed immediately. */
    long addLeaseRead(final boolean leaseHolds) {
        final long readId = own.add();
        if (leaseHolds) {
            own.confirmAll(state.commitIndex());
        }
        return readId;
    }

    boolean holdsLease(final ProgressTracker tracker, final int ownSlot, final long nowNs) {
        return isLeaseOn()
                && !leaseForfeited
                && rounds.isWithin(
                        confirmedRound(tracker, ownSlot), state.config().leaseDurationNs(), nowNs);
    }

    private long confirmedRound(final ProgressTracker tracker, final int ownSlot) {
        return Math.min(rounds.newest(), tracker.confirmedReadRound(ownSlot, rounds.newest()));
    }

    private boolean isLeaseOn() {
        return isLeaseAllowed && isLeaseWanted && state.config().leaseDurationNs() > 0;
    }
}
