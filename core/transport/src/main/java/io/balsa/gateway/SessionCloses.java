package io.balsa.gateway;

import io.balsa.codec.sbe.entry.MessageHeaderEncoder;
import io.balsa.codec.sbe.entry.SessionCloseEntryEncoder;
import io.balsa.gateway.port.ReplicaLoop;
import io.balsa.gateway.port.SessionGuard;
import io.balsa.gateway.port.SessionGuard.Decision;
import java.util.ArrayDeque;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Puts the requests that close sessions on the ingress ring. A client leaves right after such a request, and never repeats it. So a request
 * that must wait does so here, where it outlives its channel.
 *
 * <p>Threading: the gateway's thread.
 */
final class SessionCloses {
    private static final int MOST_WAITING = 1 << 16;
    private static final int RETRIES_PER_CYCLE = 256;

    private final ArrayDeque<Close> waiting = new ArrayDeque<>();
    private final long gatewayId;
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final SessionCloseEntryEncoder encoder = new SessionCloseEntryEncoder();
    private final UnsafeBuffer entry =
            new UnsafeBuffer(new byte[MessageHeaderEncoder.ENCODED_LENGTH + SessionCloseEntryEncoder.BLOCK_LENGTH]);

    SessionCloses(final long gatewayId) {
        this.gatewayId = gatewayId;
    }

    /**
     * Takes the request of a client. Returns false if too many are waiting.
     *
     * @param onForbidden is called if the session belongs to another user, and the channel is still open
     */
    boolean offer(
            final GatewayChannel channel, final long correlationId, final long sessionId, final Runnable onForbidden) {
        final Close close = new Close(channel.group(), channel.id(), correlationId, sessionId);
        if (channel.sessionId != sessionId && channel.openedSessionId != sessionId) {
            close.checkOwner(channel.connection().user(), () -> {
                if (channel.hasGroup()) {
                    onForbidden.run();
                }
            });
        }
        return offer(close);
    }

    /** Closes a session whose client has left before it learned the id. */
    void onUnclaimed(final GatewayGroup group, final long sessionId) {
        offer(new Close(group, 0, 0, sessionId));
    }

    private boolean offer(final Close close) {
        if (close.tryEnd() || (waiting.size() < MOST_WAITING && waiting.add(close))) {
            return true;
        }
        close.cancel();
        return false;
    }

    /** Returns the number of requests that have left. */
    int retry() {
        final int before = waiting.size();
        for (int left = Math.min(before, RETRIES_PER_CYCLE); left > 0; left--) {
            final Close close = waiting.remove();
            if (!close.group.isLeader()) {
                close.cancel();
            } else if (!close.tryEnd()) {
                waiting.add(close);
            }
        }
        return before - waiting.size();
    }

    private final class Close {
        private final GatewayGroup group;
        private final long channelId;
        private final long correlationId;
        private final long sessionId;
        private Supplier<@Nullable Decision> decision = () -> Decision.YES;
        private Runnable refuse = () -> {};
        private @Nullable CompletableFuture<Decision> asked;

        Close(final GatewayGroup group, final long channelId, final long correlationId, final long sessionId) {
            this.group = group;
            this.channelId = channelId;
            this.correlationId = correlationId;
            this.sessionId = sessionId;
        }

        void checkOwner(final String user, final Runnable onForbidden) {
            final SessionGuard guard = group.served().guard();
            final ReplicaLoop loop = group.served().loop();
            if (guard.hasOwners()) {
                refuse = onForbidden;
                decision = () -> {
                    final Decision now = guard.mayUse(sessionId, user);
                    return now == Decision.LATER ? null : now;
                };
                asked = loop == null ? null : loop.ask(decision);
            }
        }

        boolean tryEnd() {
            final Decision now = asked == null ? decision.get() : asked.getNow(null);
            if (now == Decision.NO) {
                refuse.run();
                return true;
            }
            encoder.wrapAndApplyHeader(entry, 0, header)
                    .sessionId(sessionId)
                    .gatewayId(gatewayId)
                    .connectionId(channelId)
                    .correlationId(correlationId);
            return now != null
                    && group.ingress().offerSessionClose(channelId, correlationId, entry, 0, encoder.limit());
        }

        void cancel() {
            if (asked != null) {
                asked.cancel(false);
            }
        }
    }
}
