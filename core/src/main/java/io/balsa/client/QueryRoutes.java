package io.balsa.client;

import io.balsa.codec.sbe.client.MessageHeaderDecoder;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Sends each query to a node that can answer it in its {@link ReadMode}. Most modes need the leader, or a node that can reach the leader.
 *
 * <p>Local queries go to the nearest node and need no leader, so they must never wait for other queries. They have their own connection,
 * memory and sequence numbers. The client creates these resources at the first local query.
 *
 * <p>Threading: one owner.
 */
final class QueryRoutes implements AutoCloseable {
    /** Sequence number of the first local query. All other queries have lower numbers. */
    static final long FIRST_LOCAL = 1L << 62;

    private final ClientConfig config;
    private final ReplyHandler handler;
    private final MemberConnection leader;
    private final ClientWiring wiring;
    private final QueryRequests current;
    private @Nullable QueryRequests local;

    QueryRoutes(
            final ClientConfig config,
            final ReplyHandler handler,
            final MemberConnection leader,
            final ClientWiring wiring,
            final long nowNs) {
        this.config = config;
        this.handler = handler;
        this.leader = leader;
        this.wiring = wiring;
        current = new QueryRequests(config, handler, leader, wiring, nowNs);
    }

    /**
     * See {@link PipelinedClient#offerQuery(DirectBuffer, int, int, ReadMode)}. The deadline must not be earlier than the deadline of the
     * previous query.
     */
    long offer(
            final DirectBuffer buffer,
            final int offset,
            final int length,
            final ReadMode mode,
            final long deadlineNs,
            final long nowNs) {
        return (mode.isLocal() ? local(nowNs) : current).offer(buffer, offset, length, mode, deadlineNs);
    }

    private QueryRequests local(final long nowNs) {
        QueryRequests requests = local;
        if (requests == null) {
            requests = new QueryRequests(config, handler, leader, wiring, nowNs, config.nearestNodes(), FIRST_LOCAL);
            local = requests;
        }
        return requests;
    }

    /** Returns the number of unanswered queries. */
    int size() {
        return current.size() + (local == null ? 0 : local.size());
    }

    /** Returns the largest number of unsent bytes on any one connection. */
    int unsentBytes() {
        return Math.max(current.unsentBytes(), local == null ? 0 : local.unsentBytes());
    }

    /**
     * Returns why queries most recently went to the leader, although other nodes were configured for reads. Returns an empty string if that
     * never happened.
     */
    String problem() {
        return current.problem();
    }

    void poll(final long nowNs) {
        current.poll(nowNs);
        if (local != null) {
            local.poll(nowNs);
        }
    }

    void flush(final long nowNs) {
        current.flush(nowNs);
        if (local != null) {
            local.flush(nowNs);
        }
    }

    long untilDueNs(final long mostNs) {
        final long dueNs = current.untilDueNs(mostNs);
        return local == null ? dueNs : local.untilDueNs(dueNs);
    }

    void trim() {
        current.trim();
        if (local != null) {
            local.trim();
        }
    }

    void updateInterest() {
        current.updateInterest();
        if (local != null) {
            local.updateInterest();
        }
    }

    /** Handles an answer from the leader. */
    boolean onLeaderReply(
            final long sequence,
            final DirectBuffer buffer,
            final int offset,
            final int length,
            final MessageHeaderDecoder header) {
        final QueryRequests requests = sequence < FIRST_LOCAL || local == null ? current : local;
        return requests.onLeaderReply(buffer, offset, length, header);
    }

    void onLeaderLost() {
        current.onLeaderLost();
        if (local != null) {
            local.onLeaderLost();
        }
    }

    @Override
    public void close() {
        current.close();
        if (local != null) {
            local.close();
        }
    }
}
