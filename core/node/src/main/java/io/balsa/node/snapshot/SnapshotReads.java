package io.balsa.node.snapshot;

import io.balsa.apply.OwnedState;
import io.balsa.client.ResponseStatus;
import io.balsa.disk.DiskFile;
import io.balsa.disk.StorageException;
import io.balsa.gateway.ring.EgressRing;
import io.balsa.snapshot.SnapshotFile;
import io.balsa.snapshot.SnapshotStore;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.TimeUnit;
import org.agrona.CloseHelper;
import org.agrona.concurrent.Agent;
import org.agrona.concurrent.NanoClock;
import org.agrona.concurrent.OneToOneConcurrentArrayQueue;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Sends the snapshot files of this node to clients, part by part. So an operator can store a backup on another machine.
 *
 * <p>The last requested file stays open for some time. So the client can read all of it even if newer snapshots replace it.
 *
 * <p>Threading: {@link #offer} and {@link #answer} run in the consensus duty cycle, and {@link #doWork} on the snapshot thread, which may
 * block on disk I/O. Allocates memory only for requests.
 */
final class SnapshotReads implements Agent {
    /** Maximum number of waiting requests. Each client has only one request at a time. */
    private static final int MOST_CLIENTS = 16;

    private static final int MAX_PIECE_BYTES = 64 << 10;
    private static final long KEEP_OPEN_NS = TimeUnit.SECONDS.toNanos(30);

    private record Request(long connectionId, long correlationId, long index, long offset, byte[] credentials) {}

    /** @param body the length of the file, followed by the bytes of the part; or the reason for a rejection */
    private record Answer(Request request, ResponseStatus status, byte[] body) {}

    private final SnapshotStore store;
    private final NanoClock clock;
    private final EgressRing egress;
    private final Runnable wakeReader;
    private final Runnable wakeConsensus;
    private final int pieceBytes;
    private final OneToOneConcurrentArrayQueue<Request> requests = new OneToOneConcurrentArrayQueue<>(MOST_CLIENTS);
    private final OneToOneConcurrentArrayQueue<Answer> answers = new OneToOneConcurrentArrayQueue<>(MOST_CLIENTS);
    private @Nullable DiskFile file;
    private long fileIndex;
    private long usedNs;

    SnapshotReads(
            final SnapshotStore store,
            final NanoClock clock,
            final EgressRing egress,
            final int maxResponseBytes,
            final Runnable wakeReader,
            final Runnable wakeConsensus) {
        this.store = store;
        this.clock = clock;
        this.egress = egress;
        this.wakeReader = wakeReader;
        this.wakeConsensus = wakeConsensus;
        pieceBytes = Math.min(maxResponseBytes, MAX_PIECE_BYTES) - Long.BYTES;
    }

    /**
     * Adds a request.
     *
     * @param index index of the snapshot
     * @param offset offset in the file in bytes
     * @param credentials the credentials that the client sent
     * @return false if there is no space for the request or for its rejection
     */
    boolean offer(
            final long connectionId,
            final long correlationId,
            final long index,
            final long offset,
            final byte[] credentials) {
        final Request request = new Request(connectionId, correlationId, index, offset, credentials);
        if (!requests.offer(request)) {
            return isSent(refusal(request, "too many clients are reading snapshots from this node; try again later"));
        }
        wakeReader.run();
        return true;
    }

    /** Returns whether an answer is ready. */
    boolean isPending() {
        return !answers.isEmpty();
    }

    /**
     * Sends the parts that the snapshot thread has read. A client without permission gets a rejection instead. Returns the number of
     * answered requests.
     */
    int answer(final OwnedState state) {
        int count = 0;
        for (Answer next = answers.peek(); next != null && isAnswered(next, state); next = answers.peek()) {
            answers.poll();
            wakeReader.run();
            count++;
        }
        return count;
    }

    /** Sends a part of a file, or the reason why the client may not read it. Returns false if the egress ring is full. */
    private boolean isAnswered(final Answer answer, final OwnedState state) {
        final Request request = answer.request();
        final String refusal = state.rights().areRightsTrusted()
                ? state.whyNoCopy(request.connectionId(), request.credentials())
                : "the node does not know the current rights; wait until it has caught up, or ask another node";
        return refusal == null
                ? isSent(answer)
                : egress.offerText(
                        request.connectionId(), request.correlationId(), ResponseStatus.CHANGE_REFUSED, refusal);
    }

    private boolean isSent(final Answer answer) {
        return egress.offerReply(
                answer.request().connectionId(),
                answer.request().correlationId(),
                answer.status().code(),
                new UnsafeBuffer(answer.body()),
                0,
                answer.body().length);
    }

    @Override
    public String roleName() {
        return "snapshot-reads";
    }

    @Override
    public int doWork() {
        final Request request = answers.remainingCapacity() > 0 ? requests.poll() : null;
        if (request == null) {
            if (file != null && clock.nanoTime() - usedNs > KEEP_OPEN_NS) {
                onClose();
            }
            return 0;
        }
        answers.offer(read(request));
        wakeConsensus.run();
        return 1;
    }

    /** Returns whether a file is open, or a request waits for room for its answer. */
    boolean isInUse() {
        return file != null || !requests.isEmpty();
    }

    private Answer read(final Request request) {
        try {
            final DiskFile source = open(request.index());
            if (source == null) {
                return refusal(
                        request, "the node does not have this snapshot, or has deleted it: index=" + request.index());
            }
            final long length = source.size();
            final long left = Math.max(0, length - Math.max(0, request.offset()));
            final ByteBuffer body = ByteBuffer.allocate(Long.BYTES + (int) Math.min(left, pieceBytes))
                    .order(ByteOrder.LITTLE_ENDIAN);
            source.read(Math.max(0, request.offset()), body.putLong(length));
            return new Answer(request, ResponseStatus.OK, body.array());
        } catch (final IOException | StorageException e) {
            return refusal(
                    request, "the snapshot cannot be read: index=" + request.index() + ", reason=" + e.getMessage());
        } catch (final OutOfMemoryError e) {
            // Java also throws this error when only direct memory has run out. The heap is then intact, so the node can
            // continue.
            return refusal(request, "too little direct memory to read a snapshot: bytes=" + pieceBytes);
        }
    }

    private @Nullable DiskFile open(final long index) throws IOException {
        usedNs = clock.nanoTime();
        if (file == null || fileIndex != index) {
            final SnapshotFile wanted = store.find(index);
            if (wanted == null) {
                return null;
            }
            onClose();
            file = store.open(wanted);
            fileIndex = index;
        }
        return file;
    }

    private static Answer refusal(final Request request, final String reason) {
        return new Answer(request, ResponseStatus.QUERY_FAILED, reason.getBytes(StandardCharsets.UTF_8));
    }

    @Override
    public void onClose() {
        CloseHelper.quietClose(file);
        file = null;
    }
}
