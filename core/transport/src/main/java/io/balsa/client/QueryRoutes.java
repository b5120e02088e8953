package io.balsa.client;

import io.balsa.client.request.WaitReason;
import io.balsa.codec.sbe.client.MessageHeaderDecoder;
import java.util.function.Consumer;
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
    private final LeaderConnection leader;
    private final ClientWiring wiring;
    /** In a {@link GroupClient} without nodes for reads, null until the first query. */
    private @Nullable QueryRequests current;

    private @Nullable QueryRequests local;

    QueryRoutes(
            final ClientConfig config,
            final ReplyHandler handler,
            final LeaderConnection leader,
            final ClientWiring wiring,
            final long nowNs) {
        this.config = config;
        this.handler = handler;
        this.leader = leader;
        this.wiring = wiring;
        if (!wiring.isShared() || !config.readers().isEmpty()) {
            current(nowNs);
        }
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
        return (mode.isLocal() ? local(nowNs) : current(nowNs)).offer(buffer, offset, length, mode, deadlineNs);
    }

    private QueryRequests current(final long nowNs) {
        if (current == null) {
            current = new QueryRequests(config, handler, leader, wiring, nowNs);
        }
        return current;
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
        return (current == null ? 0 : current.size()) + (local == null ? 0 : local.size());
    }

    /** Returns the largest number of unsent bytes on any one connection. */
    int unsentBytes() {
        return Math.max(current == null ? 0 : current.unsentBytes(), local == null ? 0 : local.unsentBytes());
    }

    /**
     * Returns why queries most recently went to the leader, although other nodes were configured for reads. Returns an empty string if that
     * never happened.
     */
    String problem() {
        return current == null ? "" : current.problem();
    }

    /** See {@link QueryRequests#whyUnsent}. */
    @Nullable
    WaitReason whyUnsent() {
        final WaitReason reason = current == null ? null : current.whyUnsent();
        return reason != null || local == null ? reason : local.whyUnsent();
    }

    void poll(final long nowNs) {
        if (current != null) {
            current.poll(nowNs);
        }
        if (local != null) {
            local.poll(nowNs);
        }
    }

    void flush(final long nowNs) {
        if (current != null) {
            current.flush(nowNs);
        }
        if (local != null) {
            local.flush(nowNs);
        }
    }

    long untilDueNs(final long mostNs) {
        final long dueNs = current == null ? mostNs : current.untilDueNs(mostNs);
        return local == null ? dueNs : local.untilDueNs(dueNs);
    }

    void updateInterest() {
        if (current != null) {
            current.updateInterest();
        }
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
        final QueryRequests requests = sequence < FIRST_LOCAL || local == null ? current(leader.nowNs()) : local;
        return requests.onLeaderReply(buffer, offset, length, header);
    }

    /** See {@link QueryRequests#postponed}. */
    long postponed(final ReadMode mode, final long deadlineNs) {
        final QueryRequests requests = mode.isLocal() ? local : current;
        return requests == null ? deadlineNs : requests.postponed(deadlineNs);
    }

    /** Passes on a notice of the leader. An action for {@link #forEach} would be allocated each time. */
    void onBacklog(final long nowNs) {
        if (current != null) {
            current.onBacklog(nowNs);
        }
        if (local != null) {
            local.onBacklog(nowNs);
        }
    }

    /** Runs an action for each kind of query that the client has used. */
    void forEach(final Consumer<QueryRequests> action) {
        if (current != null) {
            action.accept(current);
        }
        if (local != null) {
            action.accept(local);
        }
    }

    @Override
    public void close() {
        forEach(QueryRequests::close);
    }
}
