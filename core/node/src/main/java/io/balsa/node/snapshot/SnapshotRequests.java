package io.balsa.node.snapshot;

import io.balsa.apply.ApplyAgent;
import io.balsa.apply.OwnedState;
import io.balsa.apply.ReadQueue;
import io.balsa.client.ResponseStatus;
import io.balsa.codec.ClientFrame;
import io.balsa.gateway.ring.EgressRing;
import java.nio.ByteOrder;
import java.util.function.Supplier;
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
 * <p>A snapshot contains the whole state. So the state machine decides which clients may get one; see {@link OwnedState#whyNoAdministrator}.
 *
 * <p>Threading: the consensus duty cycle.
 */
public final class SnapshotRequests {
    /** Size of the queue for waiting requests, in bytes. Only operators send them, so there are few. */
    private static final int CAPACITY_BYTES = 4096;

    private static final UnsafeBuffer EMPTY = new UnsafeBuffer(0, 0);

    private final ApplyAgent apply;
    private final SnapshotSchedule schedule;
    private final Supplier<SnapshotJobs> jobs;
    private final EgressRing egress;
    private final Runnable wakeReplica;
    /** Null until the first request. */
    private @Nullable ReadQueue pending;

    private int openCount;
    private @Nullable SnapshotReads reads;

    SnapshotRequests(
            final ApplyAgent apply,
            final SnapshotSchedule schedule,
            final Supplier<SnapshotJobs> jobs,
            final EgressRing egress,
            final Runnable wakeReplica) {
        this.apply = apply;
        this.schedule = schedule;
        this.jobs = jobs;
        this.egress = egress;
        this.wakeReplica = wakeReplica;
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
        if (pending == null) {
            pending = apply.memory().newReadQueue(CAPACITY_BYTES, ClientFrame.MAX_CREDENTIALS_LENGTH);
        }
        if (!pending.offer(readId, connectionId, correlationId, new UnsafeBuffer(credentials), 0, credentials.length)) {
            return false;
        }
        openCount++;
        wakeReplica.run();
        return true;
    }

    /** Adds a request for a part of a file, like {@link SnapshotReads#offer}. */
    public boolean read(
            final long connectionId,
            final long correlationId,
            final long index,
            final long offset,
            final byte[] credentials) {
        if (reads == null) {
            reads = jobs.get().openReads(egress);
        }
        return reads.offer(connectionId, correlationId, index, offset, credentials);
    }

    /** Returns whether the snapshot thread has read a part for a client. */
    boolean isPending() {
        return reads != null && reads.isPending() && apply.tryState() != null;
    }

    /** Returns whether a request for a snapshot has no answer yet. */
    boolean isOpen() {
        return openCount > 0;
    }

    /** Returns whether a request or an answer waits, for example for room in the egress ring. */
    boolean needsTicks() {
        return (reads != null && reads.isPending()) || isOpen();
    }

    /** Confirms the requests up to a read id; see {@link ReadQueue#onReady}. */
    public void onReady(final long readId, final long index) {
        if (pending != null && isOpen()) {
            pending.onReady(readId, index);
            wakeReplica.run();
        }
    }

    /** Rejects the requests up to a read id. */
    public void onRefused(final long readId) {
        if (pending != null && isOpen()) {
            pending.onRefused(readId);
            wakeReplica.run();
        }
    }

    /**
     * Rejects requests that wait for entries after {@code index}, because these entries may never arrive; see
     * {@link ReadQueue#refuseBeyond}.
     */
    public void refuseBeyond(final long index) {
        if (pending != null) {
            pending.refuseBeyond(index);
        }
    }

    /** Rejects requests that no leader confirms; see {@link ReadQueue#refuseOverdue}. */
    public boolean refuseOverdue() {
        return pending != null && pending.refuseOverdue();
    }

    /** Answers all requests that are ready. Returns their number. */
    int doWork() {
        final OwnedState state = apply.tryState();
        int count = reads != null && state != null ? reads.answer(state) : 0;
        if (pending != null) {
            final long index = apply.appliedIndex();
            while (pending.next(index) && answer(state, pending, index)) {
                pending.remove();
                openCount--;
                count++;
            }
            pending.trim();
        }
        return count;
    }

    void close() {
        if (pending != null) {
            pending.clear();
        }
    }

    private boolean answer(final @Nullable OwnedState state, final ReadQueue request, final long index) {
        if (request.isRefused()) {
            return egress.offerReply(
                    request.connectionId(), request.correlationId(), ResponseStatus.NOT_LEADER.code(), EMPTY, 0, 0);
        }
        if (state == null) {
            return false;
        }
        final byte[] credentials = new byte[request.length()];
        request.buffer().getBytes(request.offset(), credentials);
        final String refusal = state.whyNoCopy(request.connectionId(), credentials);
        if (refusal != null) {
            return egress.offerText(
                    request.connectionId(), request.correlationId(), ResponseStatus.CHANGE_REFUSED, refusal);
        }
        schedule.request(index);
        final UnsafeBuffer body = new UnsafeBuffer(new byte[Long.BYTES]);
        body.putLong(0, index, ByteOrder.LITTLE_ENDIAN);
        return egress.offerReply(
                request.connectionId(), request.correlationId(), ResponseStatus.OK.code(), body, 0, Long.BYTES);
    }
}
