package io.balsa.consensus.raw;

import io.balsa.consensus.RaftStatus;
import io.balsa.consensus.Role;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Queue;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Translates between the numbers with which the core identifies reads, and the <em>contexts</em> that callers and messages use instead. A
 * context is any series of bytes. Only its creator understands it; other nodes return it unchanged.
 */
final class Reads {
    /** Limit of each queue. A leader without a quorum may keep its reads for a long time. */
    static final int MAX_WAITING = 1 << 16;

    private static final int REQUEST_BYTES = 3 * Long.BYTES;

    private record Read(long id, int peerId, byte[] context) {}

    private final Queue<Read> own = new ArrayDeque<>(0);
    private final List<Read> forwarded = new ArrayList<>();
    private final List<byte[]> heartbeatContexts = new ArrayList<>();
    private long forwardedCount;
    private long heartbeatTerm;
    private long appendTerm;
    private byte[] appendContext = Entry.NO_BYTES;
    private long newestRound;
    private long startId;
    private long requestCount;

    /** Returns the number of unconfirmed reads of this node and of its followers. */
    int pendingCount() {
        return own.size() + forwarded.size();
    }

    // ---- Reads of this node

    boolean isFull() {
        return own.size() == MAX_WAITING;
    }

    void addOwn(final long readId, final byte[] context) {
        own.add(new Read(readId, 0, context));
    }

    void endOwn(final long lastReadId, final Consumer<byte[]> action) {
        while (!own.isEmpty() && own.element().id <= lastReadId) {
            action.accept(own.remove().context);
        }
    }

    /**
     * Returns the context of a request to the leader. It has a random number, so that an answer from before a restart confirms no read. It
     * also differs in each retry, because a leader of etcd would count old confirmations of an equal context.
     */
    byte[] requestContext(final long readId) {
        if (requestCount == 0) {
            startId = UUID.randomUUID().getLeastSignificantBits();
        }
        return ByteBuffer.allocate(REQUEST_BYTES)
                .putLong(startId)
                .putLong(readId)
                .putLong(++requestCount)
                .array();
    }

    /** Returns the read id in a {@link #requestContext}, or 0 if this object has not created the context. */
    long readIdOf(final byte[] context) {
        final ByteBuffer bytes = ByteBuffer.wrap(context);
        return requestCount > 0 && context.length == REQUEST_BYTES && bytes.getLong() == startId ? bytes.getLong() : 0;
    }

    // ---- Reads that followers have sent to this leader

    /** Returns the id of the read, or 0 if too many reads wait. */
    long addForwarded(final int peerId, final byte[] context) {
        if (forwarded.size() == MAX_WAITING) {
            return 0;
        }
        forwarded.add(new Read(++forwardedCount, peerId, context));
        return forwardedCount;
    }

    void endForwarded(final int peerId, final long lastReadId, final Consumer<byte[]> action) {
        final Predicate<Read> isEnded = read -> read.peerId == peerId && read.id <= lastReadId;
        forwarded.stream().filter(isEnded).forEach(read -> action.accept(read.context));
        forwarded.removeIf(isEnded);
    }

    /** Discards the reads that the core will never answer. */
    void trimForwarded(final RaftStatus status) {
        forwarded.removeIf(
                read -> status.role() != Role.LEADER || !status.membership().contains(read.peerId));
    }

    // ---- Heartbeats, and appends with a round

    void onAppend(final long term, final byte[] context) {
        if (context.length > 0 && term >= appendTerm) {
            appendTerm = term;
            appendContext = context;
        }
    }

    /** Returns the context that shows the leader how new a rejection is. */
    byte[] rejectionContext(final long term) {
        return term == appendTerm ? appendContext : Entry.NO_BYTES;
    }

    byte[] roundContext(final long round) {
        newestRound = round;
        return round == 0
                ? Entry.NO_BYTES
                : ByteBuffer.allocate(Long.BYTES).putLong(round).array();
    }

    /** Returns the round in a {@link #roundContext}, or a negative number if this object has not created the context. */
    long roundOf(final byte[] context) {
        if (context.length != Long.BYTES) {
            return context.length == 0 ? 0 : -1;
        }
        final long round = ByteBuffer.wrap(context).getLong();
        return round <= newestRound ? round : -1;
    }

    void onHeartbeat(final long term, final byte[] context) {
        if (term > heartbeatTerm || heartbeatContexts.size() == MAX_WAITING) {
            heartbeatContexts.clear();
            heartbeatTerm = Math.max(heartbeatTerm, term);
        }
        final int count = heartbeatContexts.size();
        if (term == heartbeatTerm && (count == 0 || !Arrays.equals(heartbeatContexts.get(count - 1), context))) {
            heartbeatContexts.add(context);
        }
    }

    /** The core answers several heartbeats at once. But a follower cannot tell which context is the newest, so it returns them all. */
    void endHeartbeats(final Consumer<byte[]> action) {
        heartbeatContexts.forEach(action);
        heartbeatContexts.clear();
    }
}
