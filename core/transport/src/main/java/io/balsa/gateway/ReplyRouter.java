package io.balsa.gateway;

import io.balsa.client.ResponseStatus;
import io.balsa.codec.ClientFrame;
import io.balsa.gateway.ring.EgressHandler;
import java.util.function.Consumer;
import org.agrona.DirectBuffer;
import org.agrona.collections.Int2ObjectHashMap;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Passes each answer from the egress ring to its connection. Answers for closed connections are dropped: the client sends its request again
 * on the next connection.
 *
 * <p>Threading: the gateway's thread.
 */
final class ReplyRouter implements EgressHandler {
    private static final UnsafeBuffer NOTHING = new UnsafeBuffer(new byte[0]);

    private final long gatewayId;
    private final ConnectionTable connections;
    private final Int2ObjectHashMap<GatewayGroup> groups;
    private final ReplyWriter writer;
    private final SessionCloses closes;
    private final Consumer<GatewayChannel> backlogNotice;
    private int groupId;

    ReplyRouter(
            final long gatewayId,
            final ConnectionTable connections,
            final Int2ObjectHashMap<GatewayGroup> groups,
            final ReplyWriter writer,
            final SessionCloses closes) {
        this.closes = closes;
        this.gatewayId = gatewayId;
        this.connections = connections;
        this.groups = groups;
        this.writer = writer;
        backlogNotice = channel -> writer.pong(channel, ClientFrame.BACKLOG_NONCE);
    }

    @Override
    public void onGroup(final int id) {
        groupId = id;
    }

    @Override
    public void onCommandReply(
            final long sessionId,
            final long sequence,
            final int status,
            final DirectBuffer buffer,
            final int offset,
            final int length) {
        final GatewayGroup group = groups.get(groupId);
        final GatewayChannel channel = group == null ? null : group.find(sessionId);
        if (channel != null) {
            writer.commandReply(channel, sessionId, sequence, status, buffer, offset, length);
        }
    }

    @Override
    public void onCommandRefusal(final long connectionId, final long sessionId, final long sequence, final int status) {
        final GatewayChannel channel = connections.find(connectionId);
        if (channel != null && status == ResponseStatus.WINDOW_EXCEEDED.code()) {
            writer.deferred(channel, sessionId, sequence);
        } else if (channel != null) {
            writer.commandReply(channel, sessionId, sequence, status, NOTHING, 0, 0);
        }
    }

    @Override
    public void onBacklog() {
        final GatewayGroup group = groups.get(groupId);
        if (group != null) {
            group.forEachChannelInTurn(backlogNotice);
        }
    }

    @Override
    public void onSessionOpened(
            final long openerGatewayId,
            final long connectionId,
            final long correlationId,
            final long sessionId,
            final int window) {
        final GatewayGroup group = groups.get(groupId);
        if (openerGatewayId != gatewayId || group == null) {
            return;
        }
        final boolean isNew = group.noteOpened(connectionId, sessionId);
        final GatewayChannel channel = connections.find(connectionId);
        if (channel != null && !channel.wantsNoSession) {
            // If the client has repeated its request, it keeps the first session and closes the second.
            if (channel.heldSessionId == GatewayChannel.NO_SESSION || channel.openCorrelationId != correlationId) {
                group.hold(channel, sessionId);
            }
            channel.openCorrelationId = correlationId;
            channel.openedSessionId = sessionId;
            writer.sessionOpened(channel, correlationId, sessionId, window);
        } else if (isNew) {
            closes.onUnclaimed(group, sessionId);
        }
    }

    @Override
    public void onReply(
            final long connectionId,
            final long correlationId,
            final int status,
            final DirectBuffer buffer,
            final int offset,
            final int length) {
        final GatewayChannel channel = connections.find(connectionId);
        if (channel != null && status == ResponseStatus.WINDOW_EXCEEDED.code()) {
            writer.deferredQuery(channel, correlationId);
        } else if (channel != null) {
            writer.reply(channel, correlationId, status, buffer, offset, length);
        }
    }

    @Override
    public void onLeaderChanged(final int leaderId, final boolean self) {
        final GatewayGroup group = groups.get(groupId);
        if (group == null) {
            return;
        }
        group.onLeaderChanged(leaderId, self);
        for (final GatewayChannel channel : group.channels()) {
            writer.leaderChange(channel, leaderId);
            if (channel.isRoot()) {
                // Flush each connection immediately; otherwise, every connection would need a buffer at the same time.
                writer.flushAll();
            }
        }
    }
}
