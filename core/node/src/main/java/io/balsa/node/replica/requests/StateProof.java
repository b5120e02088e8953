package io.balsa.node.replica.requests;

import io.balsa.apply.ApplyAgent;
import io.balsa.apply.OwnedState;
import io.balsa.apply.RightsGuard;
import io.balsa.client.ReadMode;
import io.balsa.consensus.Raft;
import io.balsa.network.Transport;
import io.balsa.node.replica.peers.LeaseLimits;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.NanoClock;

/**
 * Decides whether the state of this node is fresh enough to answer a query without sending messages; see {@link ReadMode}.
 *
 * <p>A query without a maximum age needs a state that is {@linkplain Rebuild rebuilt}. All other proofs are newer than the start of the node.
 *
 * <p>For queries with a maximum age, this node must know how old its state is. So it records the current time and requests a read from
 * the core, as for a linearizable query. When the node has applied the confirmed index, its state contains everything that was committed
 * before the recorded time. This recorded time is called the <em>proof</em>. All queries use the proof until it is too old. The node
 * renews the proof when the proof's age reaches half the maximum age, so queries normally do not wait.
 *
 * <p>Threading: the consensus duty cycle.
 */
public final class StateProof {
    private static final long FIRST_LEADER_NS = 3_000_000_000L;
    private static final long NONE = -1;

    private final NanoClock clock;
    private final Raft raft;
    private final Transport transport;
    private final ApplyAgent apply;
    private final LeaseLimits limits;
    private final Rebuild rebuild;
    private final long startNs;

    /** Whether {@code provenAtNs} has been set since this node started. */
    private boolean isProven;
    /** The proof: the state contains everything that was committed up to this time. */
    private long provenAtNs;
    /** Id of the pending read whose confirmation will prove that the state is fresh; {@link #NONE} if no read is pending. */
    private long askedReadId = NONE;

    private long askedAtNs;
    /** Index that must be applied before the next proof is valid, {@link #NONE} if it is not known yet. */
    private long awaitedIndex = NONE;
    /** True if the current leader has confirmed no reads for a long time. */
    private boolean isOverdue;

    public StateProof(
            final NanoClock clock,
            final Raft raft,
            final Transport transport,
            final ApplyAgent apply,
            final LeaseLimits limits,
            final Rebuild rebuild) {
        this.rebuild = rebuild;
        this.limits = limits;
        this.clock = clock;
        this.raft = raft;
        this.transport = transport;
        this.apply = apply;
        startNs = clock.nanoTime();
    }

    /** Returns whether the replica has just started, and its first leader may still come. A local query should then be repeated. */
    boolean awaitsFirstLeader() {
        return !rebuild.isDone() && clock.nanoTime() - startNs < FIRST_LEADER_NS;
    }

    /**
     * Returns whether the leader, which may be this node, can confirm reads. The result is false in these cases:
     *
     * <ul>
     *   <li>This node knows no leader, or has no connection to it.
     *   <li>The peer protocol of that connection is too old for follower reads.
     *   <li>This follower has lost entries, and waits until all other voters have confirmed the leader. That can take long, so clients
     *       should use another node.
     *   <li>The leader has confirmed no reads for a long time, for example because full disks keep it from committing an entry of its term.
     * </ul>
     */
    boolean canAsk() {
        return !isOverdue
                && (raft.isLeader()
                        || (transport.isConnected(raft.leaderId())
                                && raft.status().mayAnswer()));
    }

    /**
     * Records that the leader has not confirmed reads for a long time. The core still asks the leader, so that this node notices when the
     * leader confirms reads again.
     */
    void onOverdue() {
        isOverdue = true;
    }

    /**
     * Returns whether the current state is fresh enough.
     *
     * @param maxAgeNs maximum age in nanoseconds; negative for a linearizable query that accepts the lease of the leader
     */
    boolean covers(
            final OwnedState state, final long maxAgeNs, final DirectBuffer query, final int offset, final int length) {
        if (state.exceptions().isInDoubt()) {
            return false;
        }
        if (maxAgeNs == ReadMode.ANY_AGE) {
            final RightsGuard rights = state.rights();
            // An operator needs a salt to prove a password, also to a leader that cannot commit. An old one only fails
            // the proof.
            return (rebuild.isDone() && rights.areRightsTrusted())
                    || (rights.machine() != null && rights.needsNoRights(query, offset, length));
        }
        // Read the clock again: the process may have been paused since the start of the duty cycle.
        final long nowNs = clock.nanoTime();
        return maxAgeNs < 0 ? isLeaseEnough(nowNs) : isWithin(maxAgeNs, nowNs);
    }

    /**
     * Returns whether the leader's lease allows an answer now. The first query that accepts a lease enables lease renewal. From then on,
     * each heartbeat renews the lease, so queries need no messages of their own.
     */
    private boolean isLeaseEnough(final long nowNs) {
        return raft.tryLease(nowNs + limits.shortfallNs(raft.membership()))
                && apply.appliedIndex() >= raft.commitIndex();
    }

    private boolean isWithin(final long maxAgeNs, final long nowNs) {
        if (awaitedIndex != NONE && apply.appliedIndex() >= awaitedIndex) {
            isProven = true;
            provenAtNs = askedAtNs;
            askedReadId = NONE;
            awaitedIndex = NONE;
        }
        final long ageNs = isProven ? nowNs - provenAtNs : Long.MAX_VALUE;
        if (ageNs > maxAgeNs / 2 && askedReadId == NONE && canAsk()) {
            askedAtNs = nowNs;
            askedReadId = Math.max(NONE, raft.requestRead());
        }
        return ageNs <= maxAgeNs;
    }

    /** Called when the core has confirmed all reads up to an id. */
    void onReady(final long readId, final long index) {
        isOverdue = false;
        if (askedReadId != NONE && awaitedIndex == NONE && readId >= askedReadId) {
            awaitedIndex = index;
        }
    }

    /** Called when the core has rejected all unconfirmed reads up to an id. */
    void onRefused(final long readId) {
        isOverdue = false;
        if (awaitedIndex == NONE && readId >= askedReadId) {
            askedReadId = NONE;
        }
    }
}
