package io.balsa.gateway;

import io.balsa.client.ResponseStatus;
import io.balsa.codec.ClientFrame;
import io.balsa.codec.WireFrame;
import io.balsa.codec.sbe.client.ChannelSwitchEncoder;
import io.balsa.codec.sbe.client.ClientRefusedEncoder;
import io.balsa.codec.sbe.client.ClientWelcomeEncoder;
import io.balsa.codec.sbe.client.CommandReplyEncoder;
import io.balsa.codec.sbe.client.LeaderChangeEncoder;
import io.balsa.codec.sbe.client.MessageHeaderEncoder;
import io.balsa.codec.sbe.client.PongEncoder;
import io.balsa.codec.sbe.client.RefusalReason;
import io.balsa.codec.sbe.client.ReplyEncoder;
import io.balsa.codec.sbe.client.SessionOpenedEncoder;
import io.balsa.codec.sbe.client.StatusReplyEncoder;
import io.balsa.gateway.port.GatewayCounters;
import io.balsa.gateway.port.StatusSource;
import io.balsa.link.SendBuffer;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Encodes the messages of the gateway. It collects the messages of each connection, and writes them with one call at the next flush.
 *
 * <p>If a client leaves too many replies unread, the gateway disconnects it. The gateway cannot wait, because that would delay other
 * clients. It cannot drop a reply, because this client would keep waiting for it. Before the disconnect, the client gets time to read the
 * replies that are already buffered. It can then reconnect and send its unanswered requests again.
 *
 * <p>Threading: the gateway's thread. Ownership: bodies are borrowed and copied.
 */
final class ReplyWriter {
    private static final byte[] NO_BODY = {};
    private static final UnsafeBuffer DEFERRED = new UnsafeBuffer(new byte[] {ClientFrame.DEFERRED});

    private final GatewayConfig config;
    private final ClientAddresses addresses;
    private final ConnectionTable connections;
    private final GatewayCounters counters;

    /** The longest frame that the client accepts, according to the limits in the welcome message that it got. */
    private final int largestFrame;

    private final GatewayConnection[] toFlush;
    private int toFlushCount;

    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final ClientWelcomeEncoder welcome = new ClientWelcomeEncoder();
    private final ClientRefusedEncoder refused = new ClientRefusedEncoder();
    private final SessionOpenedEncoder sessionOpened = new SessionOpenedEncoder();
    private final CommandReplyEncoder commandReply = new CommandReplyEncoder();
    private final ReplyEncoder reply = new ReplyEncoder();
    private final LeaderChangeEncoder leaderChange = new LeaderChangeEncoder();
    private final StatusReplyEncoder statusReply = new StatusReplyEncoder();
    private final ChannelSwitchEncoder channelSwitch = new ChannelSwitchEncoder();
    private final PongEncoder pong = new PongEncoder();

    ReplyWriter(
            final GatewayConfig config,
            final ClientAddresses addresses,
            final ConnectionTable connections,
            final GatewayCounters counters) {
        this.config = config;
        this.addresses = addresses;
        this.connections = connections;
        this.counters = counters;
        largestFrame = ClientFrame.largestLength(config.maxCommandBytes(), config.maxResponseBytes());
        toFlush = new GatewayConnection[connections.capacity()];
    }

    void welcome(final GatewayChannel channel, final boolean hasGroups, final String foundingReason) {
        final GatewayGroup group = channel.group;
        final int leaderId = group == null ? 0 : group.leaderId();
        final int at = claim(channel, ClientFrame.MAX_CONTROL_LENGTH);
        if (at != SendBuffer.FULL) {
            welcome.wrapAndApplyHeader(bufferOf(channel), at + WireFrame.HEADER_LENGTH, header)
                    .clusterId(config.clusterId())
                    .nodeId(config.nodeId())
                    .leaderId(leaderId)
                    .maxCommandBytes(config.maxCommandBytes())
                    .maxResponseBytes(config.maxResponseBytes())
                    .hasGroups((short) (hasGroups ? 1 : 0))
                    .takesTimeouts((short) 1)
                    .streamsEvents((short) 1)
                    .logOrigin(group == null ? 0 : group.served().status().logOrigin())
                    .leaderAddress(addresses.of(leaderId))
                    .memberAddresses(
                            group == null
                                    ? addresses.otherMembers()
                                    : addresses.otherMembers(group.served().isMember()));
            // The reason may have the room of the leader's address, and that of absent members.
            if (!foundingReason.isEmpty()
                    && welcome.limit() - at + Short.BYTES + foundingReason.getBytes(StandardCharsets.UTF_8).length
                            <= ClientFrame.MAX_CONTROL_LENGTH) {
                welcome.foundingReason(foundingReason);
            }
            if (channel.isRoot()) {
                channel.connection().noteMemberList(addresses.listVersion());
            }
            commit(channel.connection(), welcome.limit() - at);
        }
    }

    /** Ends a channel, and tells the client why. */
    void refused(final GatewayChannel channel, final RefusalReason reason, final String text) {
        refused(channel, reason, text, "");
    }

    /** @param body follows the text; both together have at most {@link ClientFrame#MAX_TEXT_LENGTH} bytes */
    void refused(final GatewayChannel channel, final RefusalReason reason, final String text, final String body) {
        final int at = claim(channel, ClientFrame.MAX_CONTROL_LENGTH);
        if (at != SendBuffer.FULL) {
            refused.wrapAndApplyHeader(bufferOf(channel), at + WireFrame.HEADER_LENGTH, header)
                    .reason(reason)
                    .reasonText(text);
            final int bodyLength = bufferOf(channel).putStringWithoutLengthUtf8(refused.limit(), body);
            commit(channel.connection(), refused.limit() + bodyLength - at);
        }
        connections.end(channel);
    }

    /** Ends a channel because too many of its requests are waiting. */
    void shed(final GatewayChannel channel) {
        counters.onBackPressure();
        refused(channel, RefusalReason.OVERLOADED, "too many requests are waiting for the group");
    }

    /** Ends a channel that the client has replaced, or must replace. */
    void end(final GatewayChannel channel) {
        if (channel.isRoot()) {
            connections.end(channel);
        } else {
            refused(channel, RefusalReason.UNAVAILABLE, "the host has closed the channel");
        }
    }

    void sessionOpened(final GatewayChannel channel, final long correlationId, final long sessionId, final int window) {
        final int length = ClientFrame.HEAD_LENGTH + SessionOpenedEncoder.BLOCK_LENGTH;
        final int at = claim(channel, length);
        if (at != SendBuffer.FULL) {
            sessionOpened
                    .wrapAndApplyHeader(bufferOf(channel), at + WireFrame.HEADER_LENGTH, header)
                    .correlationId(correlationId)
                    .sessionId(sessionId)
                    .window(window);
            commit(channel.connection(), length);
        }
    }

    void commandReply(
            final GatewayChannel channel,
            final long sessionId,
            final long sequence,
            final int status,
            final DirectBuffer body,
            final int offset,
            final int bodyLength) {
        final int headLength = ClientFrame.HEAD_LENGTH + CommandReplyEncoder.BLOCK_LENGTH;
        if (headLength + bodyLength > largestFrame) {
            // The response limit in the log may be higher than the limit that this node has sent to the client. Send an
            // error instead. Otherwise the client would treat the long frame as damaged and repeat the command forever.
            commandReply(channel, sessionId, sequence, ResponseStatus.RESPONSE_TOO_LARGE.code(), body, offset, 0);
            return;
        }
        final int at = claim(channel, headLength + bodyLength);
        if (at != SendBuffer.FULL) {
            commandReply
                    .wrapAndApplyHeader(bufferOf(channel), at + WireFrame.HEADER_LENGTH, header)
                    .sessionId(sessionId)
                    .sequence(sequence)
                    .status((short) status);
            bufferOf(channel).putBytes(at + headLength, body, offset, bodyLength);
            commit(channel.connection(), headLength + bodyLength);
            counters.onReply();
        }
    }

    /** Tells the client to send a command again when it has its earlier answers. */
    void deferred(final GatewayChannel channel, final long sessionId, final long sequence) {
        counters.onBackPressure();
        commandReply(channel, sessionId, sequence, ResponseStatus.NOT_LEADER.code(), DEFERRED, 0, DEFERRED.capacity());
    }

    /** Tells the client to send a query again when it has another answer. */
    void deferredQuery(final GatewayChannel channel, final long correlationId) {
        counters.onBackPressure();
        reply(channel, correlationId, ResponseStatus.NOT_LEADER.code(), DEFERRED, 0, DEFERRED.capacity());
    }

    void reply(
            final GatewayChannel channel,
            final long correlationId,
            final int status,
            final DirectBuffer body,
            final int offset,
            final int bodyLength) {
        final int headLength = ClientFrame.HEAD_LENGTH + ReplyEncoder.BLOCK_LENGTH;
        final int at = claim(channel, headLength + bodyLength);
        if (at != SendBuffer.FULL) {
            reply.wrapAndApplyHeader(bufferOf(channel), at + WireFrame.HEADER_LENGTH, header)
                    .correlationId(correlationId)
                    .status((short) status);
            bufferOf(channel).putBytes(at + headLength, body, offset, bodyLength);
            commit(channel.connection(), headLength + bodyLength);
            counters.onReply();
        }
    }

    void leaderChange(final GatewayChannel channel, final int leaderId) {
        final int at = claim(channel, ClientFrame.MAX_CONTROL_LENGTH);
        if (at != SendBuffer.FULL) {
            leaderChange
                    .wrapAndApplyHeader(bufferOf(channel), at + WireFrame.HEADER_LENGTH, header)
                    .leaderId(leaderId)
                    .leaderAddress(addresses.of(leaderId));
            commit(channel.connection(), leaderChange.limit() - at);
        }
    }

    /** Makes the client reconnect. On the new connection, it sends all unanswered commands again, in order. */
    void reconnect(final GatewayChannel channel, final int leaderId) {
        leaderChange(channel, leaderId);
        end(channel);
    }

    void status(final GatewayChannel channel, final long correlationId, final StatusSource source) {
        final int at = claim(channel, ClientFrame.MAX_CONTROL_LENGTH);
        if (at != SendBuffer.FULL) {
            statusReply.wrapAndApplyHeader(bufferOf(channel), at + WireFrame.HEADER_LENGTH, header);
            commit(channel.connection(), fill(statusReply, correlationId, source) - at);
        }
    }

    /** Returns the message of {@link #status}, for {@link #encoded}. Any thread may call this. */
    byte[] encodeStatus(final long correlationId, final StatusSource source) {
        final byte[] bytes = new byte[ClientFrame.MAX_CONTROL_LENGTH];
        final StatusReplyEncoder encoder =
                new StatusReplyEncoder().wrapAndApplyHeader(new UnsafeBuffer(bytes), 0, new MessageHeaderEncoder());
        return Arrays.copyOf(bytes, fill(encoder, correlationId, source));
    }

    private int fill(final StatusReplyEncoder encoder, final long correlationId, final StatusSource source) {
        source.fill(encoder.correlationId(correlationId)
                .clusterId(config.clusterId())
                .nodeId(config.nodeId()));
        return encoder.limit();
    }

    void encoded(final GatewayChannel channel, final byte[] message) {
        final int at = claim(channel, WireFrame.HEADER_LENGTH + message.length);
        if (at != SendBuffer.FULL) {
            bufferOf(channel).putBytes(at + WireFrame.HEADER_LENGTH, message);
            commit(channel.connection(), WireFrame.HEADER_LENGTH + message.length);
        }
    }

    /**
     * Sends the list of members if it has changed since the client last got it. The client may need the list to find
     * another node if this node fails. The list is sent in a Pong.
     */
    void changedMembers(final GatewayConnection connection) {
        if (connection.noteMemberList(addresses.listVersion())) {
            pong(connection.channels().root(), 0, addresses.otherMembers().getBytes(StandardCharsets.UTF_8));
        }
    }

    void pong(final GatewayChannel channel, final long nonce) {
        pong(channel, nonce, NO_BODY);
    }

    private void pong(final GatewayChannel channel, final long nonce, final byte[] body) {
        final int headLength = ClientFrame.HEAD_LENGTH + PongEncoder.BLOCK_LENGTH;
        final int at = claim(channel, headLength + body.length);
        if (at != SendBuffer.FULL) {
            pong.wrapAndApplyHeader(bufferOf(channel), at + WireFrame.HEADER_LENGTH, header)
                    .nonce(nonce);
            bufferOf(channel).putBytes(at + headLength, body);
            commit(channel.connection(), headLength + body.length);
        }
    }

    /** Writes the messages collected since the last call; returns the number of connections written to. */
    int flushAll() {
        final int count = toFlushCount;
        for (int i = 0; i < count; i++) {
            final GatewayConnection connection = toFlush[i];
            connection.queueFlush(false);
            if (connection.isConnected() && !connection.isWritePending()) {
                flush(connection);
            }
        }
        toFlushCount = 0;
        return count;
    }

    /** Writes the messages of one connection. */
    void flush(final GatewayConnection connection) {
        try {
            connection.flush();
        } catch (final IOException e) {
            // The client reset the connection. It sends its unanswered requests again on its next connection.
            if (connection.state() == GatewayConnection.State.OPEN && !connection.isReadPaused()) {
                // Its last bytes may close its session. The reader closes the connection after them.
                connection.stopWriting();
            } else {
                connections.close(connection);
            }
        }
    }

    private static MutableDirectBuffer bufferOf(final GatewayChannel channel) {
        return channel.connection().sendBuffer().buffer();
    }

    private int claim(final GatewayChannel channel, final int length) {
        final GatewayConnection connection = channel.connection();
        if (connection.channels().writeTo(channel)) {
            final int switchLength = ClientFrame.HEAD_LENGTH + ChannelSwitchEncoder.BLOCK_LENGTH;
            final int at = claim(connection, switchLength);
            if (at == SendBuffer.FULL) {
                return at;
            }
            channelSwitch
                    .wrapAndApplyHeader(bufferOf(channel), at + WireFrame.HEADER_LENGTH, header)
                    .channel(channel.number());
            commit(connection, switchLength);
        }
        return claim(connection, length);
    }

    private int claim(final GatewayConnection connection, final int length) {
        if (!connection.takesReplies()) {
            return SendBuffer.FULL;
        }
        if (toFlushCount >= ConnectionBuffers.KEPT_SPARE
                && !connection.sendBuffer().isAttached()) {
            // Free the buffers for reuse. Otherwise a cycle that answers 1,000 clients would need 1,000 buffers.
            flushAll();
        }
        int at = connection.claim(length);
        if (at == SendBuffer.FULL) {
            if (connection.sendBuffer().isAttached()) {
                flush(connection);
            } else {
                // This connection got no send buffer. Flush all connections, which frees the buffers of clients that
                // have read their replies.
                flushAll();
            }
            at = connection.isConnected() ? connection.claimMore(length) : SendBuffer.FULL;
            if (at == SendBuffer.FULL && connection.isConnected()) {
                counters.onSlowReader();
                endAfterWhatFitted(connection);
            }
        }
        return at;
    }

    /**
     * Ends the connection after the client has read the buffered replies. If the connection were closed at once, a client with large
     * replies would lose them, send the same requests again, and never make progress.
     */
    private void endAfterWhatFitted(final GatewayConnection connection) {
        if (connection.isWritePending()) {
            connection.end();
        } else {
            connections.close(connection);
        }
    }

    private void commit(final GatewayConnection connection, final int length) {
        connection.sendBuffer().commit(length);
        if (!connection.queueFlush(true)) {
            toFlush[toFlushCount++] = connection;
        }
    }
}
