package io.balsa.node.snapshot;

import io.balsa.apply.AdministratorCheck;
import io.balsa.apply.ApplyAgent;
import io.balsa.apply.ReadQueue;
import io.balsa.client.EgressRing;
import io.balsa.client.ResponseStatus;
import io.balsa.codec.ClientFrame;
import java.nio.ByteOrder;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Handles clients that request a snapshot for a backup. The snapshot must include everything that was acknowledged before the request.
 *
 * <p>The commit index of this node may be too low for that. For example, another node may have become leader without this node noticing. Or
 * this node may be a new leader that has not committed an entry yet. So each request waits like a linearizable read (dissertation, 6.4). A
 * follower asks its leader to confirm the read. After the read is confirmed and its index is applied, the client gets the applied index,
 * and the node takes a snapshot. The client can then request parts of the file, which {@link SnapshotReads} reads.
 *
 * <p>A snapshot contains the whole state. So the state machine decides which clients may get a snapshot; see {@link AdministratorCheck}.
 *
 * <p>Threading: the consensus duty cycle.
 */
public final class SnapshotRequests {
    /** Size of the queue for waiting requests, in bytes. Only operators send them, so there are few. */
    private static final int CAPACITY_BYTES = 4096;

    private static final UnsafeBuffer EMPTY = new UnsafeBuffer(0, 0);

    private final ApplyAgent apply;
    private final SnapshotKeeper keeper;
    private final SnapshotJobs jobs;
    private final AdministratorCheck administrators;
    private final EgressRing egress;
    private final ReadQueue pending;
    private @Nullable SnapshotReads reads;

    SnapshotRequests(
            final ApplyAgent apply, final SnapshotKeeper keeper, final SnapshotJobs jobs, final EgressRing egress) {
        this.apply = apply;
        this.keeper = keeper;
        this.jobs = jobs;
        administrators = apply.state().administrators();
        this.egress = egress;
        pending = apply.memory().newReadQueue(CAPACITY_BYTES, ClientFrame.MAX_CREDENTIALS_LENGTH);
    }

    /**
     * Adds a request.
     *
     * @param readId id of the read that was requested from the core
     * @param credentials the credentials that the client sent
     * @return false if too many requests are waiting
     */
    public boolean offer(
            final long readId, final long connectionId, final long correlationId, final byte[] credentials) {
        return pending.offer(readId, connectionId, correlationId, new UnsafeBuffer(credentials), 0, credentials.length);
    }

    /** Adds a request for a part of a file, like {@link SnapshotReads#offer}. */
    public boolean read(
            final long connectionId,
            final long correlationId,
            final long index,
            final long offset,
            final byte[] credentials) {
        if (reads == null) {
            reads = jobs.openReads(egress);
        }
        return reads.offer(connectionId, correlationId, index, offset, credentials);
    }

    /** Returns whether the snapshot thread has read a part for a client. */
    boolean isPending() {
        return reads != null && administrators.isPossible() && reads.isPending();
    }

    /** Returns whether an answer waits, for example for room in the egress ring. */
    boolean needsTicks() {
        return (reads != null && reads.isPending()) || pending.next(apply.appliedIndex());
    }

    /** Confirms the requests up to a read id; see {@link ReadQueue#onReady}. */
    public void onReady(final long readId, final long index) {
        pending.onReady(readId, index);
    }

    /** Rejects the requests up to a read id. */
    public void onRefused(final long readId) {
        pending.onRefused(readId);
    }

    /**
     * Rejects requests that wait for entries after {@code index}, because these entries may never arrive; see
     * {@link ReadQueue#refuseBeyond}.
     */
    public void refuseBeyond(final long index) {
        pending.refuseBeyond(index);
    }

    /** Rejects requests that no leader confirms; see {@link ReadQueue#refuseOverdue}. */
    public boolean refuseOverdue() {
        return pending.refuseOverdue();
    }

    /** Answers all requests that are ready. Returns their number. */
    int doWork() {
        int count = reads == null ? 0 : reads.answer(administrators);
        final long index = apply.appliedIndex();
        while (pending.next(index) && answer(index)) {
            pending.remove();
            count++;
        }
        pending.trim();
        return count;
    }

    void close() {
        pending.clear();
    }

    private boolean answer(final long index) {
        if (pending.isRefused()) {
            return egress.offerReply(
                    pending.connectionId(), pending.correlationId(), ResponseStatus.NOT_LEADER.code(), EMPTY, 0, 0);
        }
        if (!administrators.isPossible()) {
            return false;
        }
        final byte[] credentials = new byte[pending.length()];
        pending.buffer().getBytes(pending.offset(), credentials);
        final String refusal = administrators.whyNot(pending.connectionId(), credentials);
        if (refusal != null) {
            return egress.offerText(
                    pending.connectionId(), pending.correlationId(), ResponseStatus.CHANGE_REFUSED, refusal);
        }
        keeper.request(index);
        final UnsafeBuffer body = new UnsafeBuffer(new byte[Long.BYTES]);
        body.putLong(0, index, ByteOrder.LITTLE_ENDIAN);
        return egress.offerReply(
                pending.connectionId(), pending.correlationId(), ResponseStatus.OK.code(), body, 0, Long.BYTES);
    }
}
