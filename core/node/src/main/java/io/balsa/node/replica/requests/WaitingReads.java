package io.balsa.node.replica.requests;

import io.balsa.apply.ReadQueue;
import io.balsa.node.replica.turn.Agenda;
import io.balsa.node.replica.turn.Topic;
import io.balsa.node.snapshot.SnapshotRequests;

/**
 * Holds all requests that wait until the core confirms a read index: queries, requests for a snapshot, and the request of
 * {@link StateProof}.
 *
 * <p>Threading: the consensus duty cycle.
 */
public final class WaitingReads {
    private final ReadQueue queries;
    private final SnapshotRequests snapshots;
    private final StateProof proof;
    private final Agenda agenda;

    public WaitingReads(
            final ReadQueue queries, final SnapshotRequests snapshots, final StateProof proof, final Agenda agenda) {
        this.agenda = agenda;
        this.queries = queries;
        this.snapshots = snapshots;
        this.proof = proof;
    }

    ReadQueue queries() {
        return queries;
    }

    /** Returns the receiver for a request about snapshots, and marks it. */
    SnapshotRequests snapshots() {
        agenda.mark(Topic.SNAPSHOTS);
        return snapshots;
    }

    Agenda agenda() {
        return agenda;
    }

    StateProof proof() {
        return proof;
    }

    /** Confirms the requests up to a read id; see {@link ReadQueue#onReady}. */
    public void onReady(final long readId, final long index) {
        queries.onReady(readId, index);
        snapshots.onReady(readId, index);
        proof.onReady(readId, index);
        agenda.mark(Topic.APPLY);
    }

    /** Rejects the requests up to a read id; see {@link ReadQueue#onRefused}. */
    public void onRefused(final long readId) {
        queries.onRefused(readId);
        snapshots.onRefused(readId);
        proof.onRefused(readId);
        agenda.mark(Topic.APPLY);
    }

    /** Rejects requests that wait for entries after {@code index}, because these may never arrive; see {@link ReadQueue#refuseBeyond}. */
    public void refuseBeyond(final long index) {
        queries.refuseBeyond(index);
        snapshots.refuseBeyond(index);
    }

    /**
     * Rejects overdue requests; see {@link ReadQueue#refuseOverdue}. A request is overdue if it was already waiting for a leader's
     * confirmation at the previous call of this method. After a rejection, the node accepts no new reads until a leader confirms a read.
     */
    void refuseOverdue() {
        if (queries.refuseOverdue() | snapshots.refuseOverdue()) {
            proof.onOverdue();
        }
    }
}
