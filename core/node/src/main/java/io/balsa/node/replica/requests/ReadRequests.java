package io.balsa.node.replica.requests;

import io.balsa.apply.ApplyAgent;
import io.balsa.apply.OwnedState;
import io.balsa.apply.ReadQueue;
import io.balsa.apply.WitnessMachine;
import io.balsa.client.ReadMode;
import io.balsa.client.ResponseStatus;
import io.balsa.client.request.WaitReason;
import io.balsa.consensus.Raft;
import io.balsa.gateway.ring.EgressRing;
import io.balsa.node.replica.turn.Agenda;
import io.balsa.node.replica.turn.Topic;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Handles the requests that only read: queries, and requests for events and snapshots. The methods are those of
 * {@link io.balsa.gateway.ring.IngressHandler}, and return false if the request must wait.
 *
 * <p>Threading: the consensus duty cycle.
 */
final class ReadRequests {
    private static final UnsafeBuffer EMPTY = new UnsafeBuffer(0, 0);
    private static final UnsafeBuffer NO_STATE =
            new UnsafeBuffer(WitnessMachine.NO_STATE.getBytes(StandardCharsets.UTF_8));
    private static final UnsafeBuffer TOO_OLD = new UnsafeBuffer(ReadQueue.TOO_OLD.getBytes(StandardCharsets.UTF_8));
    private static final UnsafeBuffer QUARANTINED =
            new UnsafeBuffer(OwnedState.QUARANTINED.getBytes(StandardCharsets.UTF_8));

    private final Raft raft;
    private final ReadQueue reads;
    private final WaitingReads waitingReads;
    private final Agenda agenda;
    private final StateProof proof;
    private final EgressRing egress;
    private final ApplyAgent apply;
    private final CommandGate gate;

    /** The error text for rejected reads if this node is a witness or is closing; otherwise null. */
    private @Nullable UnsafeBuffer whyNoReads;

    private boolean closing;

    ReadRequests(
            final boolean isWitness,
            final Raft raft,
            final WaitingReads reads,
            final EgressRing egress,
            final ApplyAgent apply,
            final CommandGate gate) {
        whyNoReads = isWitness ? NO_STATE : null;
        this.raft = raft;
        this.reads = reads.queries();
        waitingReads = reads;
        agenda = reads.agenda();
        proof = reads.proof();
        this.egress = egress;
        this.apply = apply;
        this.gate = gate;
    }

    /** Rejects all further reads. */
    void close() {
        closing = true;
        whyNoReads = EMPTY;
    }

    boolean onQuery(
            final long connectionId,
            final long correlationId,
            final long deadlineNs,
            final DirectBuffer buffer,
            final int offset,
            final int length) {
        if (!canRead()) {
            return refuseRead(connectionId, correlationId);
        }
        agenda.mark(Topic.APPLY);
        // If the read queue is full, the query stays in the ingress ring and gets a new read id at the next attempt.
        // The unused id does no harm.
        final boolean isQueued = apply.takesQueries()
                && reads.offer(raft.requestRead(), connectionId, correlationId, deadlineNs, buffer, offset, length);
        if (!isQueued) {
            gate.onWait(WaitReason.QUERIES);
        }
        return isQueued;
    }

    boolean onRelaxedQuery(
            final long connectionId,
            final long correlationId,
            final long deadlineNs,
            final long maxAgeNs,
            final DirectBuffer buffer,
            final int offset,
            final int length) {
        if (whyNoReads() != null) {
            return refuseRead(connectionId, correlationId);
        }
        final OwnedState state = apply.tryState();
        if (state == null && !apply.isLoading()) {
            gate.onWait(WaitReason.SERVICE);
            return false;
        }
        agenda.mark(Topic.APPLY);
        if (state != null && proof.covers(state, maxAgeNs, buffer, offset, length)) {
            return apply.takesQueries()
                    && state.tryAnswer(connectionId, correlationId, deadlineNs, buffer, offset, length);
        }
        if (maxAgeNs < 0 || (maxAgeNs == ReadMode.ANY_AGE && !proof.canAsk() && proof.awaitsFirstLeader())) {
            return onQuery(connectionId, correlationId, deadlineNs, buffer, offset, length);
        }
        final boolean canBeProven = state != null && proof.canAsk();
        return canBeProven
                ? apply.takesQueries()
                        && reads.offerLocal(
                                raft.requestRead(), connectionId, correlationId, deadlineNs, buffer, offset, length)
                : egress.offerReply(
                        connectionId, correlationId, ResponseStatus.TOO_OLD.code(), TOO_OLD, 0, TOO_OLD.capacity());
    }

    boolean onReceiveEvents(
            final long connectionId, final long correlationId, final DirectBuffer buffer, final int offset) {
        agenda.mark(Topic.APPLY);
        if (!canRead()) {
            return refuseRead(connectionId, correlationId);
        }
        final OwnedState state = apply.tryState();
        if (state == null && !apply.isLoading()) {
            gate.onWait(WaitReason.SERVICE);
            return false;
        }
        return (state != null && state.tryContinueEvents(connectionId, correlationId, buffer, offset))
                || reads.offerEventRequest(raft.requestRead(), connectionId, correlationId, buffer, offset);
    }

    /** Followers accept this request, too, so an operator can make a backup of any node except a witness. */
    boolean onTakeSnapshot(final long connectionId, final long correlationId, final byte[] credentials) {
        return canRead()
                ? waitingReads.snapshots().offer(raft.requestRead(), connectionId, correlationId, credentials)
                : refuseRead(connectionId, correlationId);
    }

    boolean onReadSnapshot(
            final long connectionId,
            final long correlationId,
            final long index,
            final long offset,
            final byte[] credentials) {
        return waitingReads.snapshots().read(connectionId, correlationId, index, offset, credentials);
    }

    /** Returns whether this node can serve reads. A follower asks its leader to confirm reads (dissertation, 6.4). */
    private boolean canRead() {
        return whyNoReads() == null && proof.canAsk();
    }

    private @Nullable UnsafeBuffer whyNoReads() {
        return whyNoReads == null && apply.isQuarantined() ? QUARANTINED : whyNoReads;
    }

    private boolean refuseRead(final long connectionId, final long correlationId) {
        final UnsafeBuffer reason = Objects.requireNonNullElse(whyNoReads(), EMPTY);
        // A leader that cannot confirm reads also answers NOT_LEADER. The client then tries another node.
        final ResponseStatus status = closing ? ResponseStatus.SHUTTING_DOWN : ResponseStatus.NOT_LEADER;
        return egress.offerReply(connectionId, correlationId, status.code(), reason, 0, reason.capacity());
    }
}
