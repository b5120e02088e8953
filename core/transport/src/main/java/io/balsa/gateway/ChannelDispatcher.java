package io.balsa.gateway;

import io.balsa.codec.ClientFrame;
import io.balsa.codec.WireFrame;
import io.balsa.codec.sbe.client.ChannelCloseDecoder;
import io.balsa.codec.sbe.client.ChannelSwitchDecoder;
import io.balsa.codec.sbe.client.ClientHelloDecoder;
import io.balsa.codec.sbe.client.HostRequestDecoder;
import io.balsa.codec.sbe.client.MessageHeaderDecoder;
import io.balsa.codec.sbe.client.PingDecoder;
import io.balsa.codec.sbe.client.RefusalReason;
import io.balsa.codec.sbe.client.SessionCloseDecoder;
import io.balsa.codec.sbe.client.StatusRequestDecoder;
import io.balsa.gateway.RequestDispatcher.Verdict;
import io.balsa.gateway.port.GatewayCounters;
import java.nio.ByteOrder;
import org.agrona.DirectBuffer;
import org.agrona.collections.Int2ObjectHashMap;

/**
 * Opens and closes the channels of connections, and passes each request to the {@link RequestDispatcher} together with its channel.
 *
 * <p>Threading: the gateway's thread. Ownership: messages are borrowed.
 */
final class ChannelDispatcher {
    private static final long ANY_CLUSTER = 0;
    private static final int OTHER_SCHEMA = -1;

    private final GatewayConfig config;
    private final Int2ObjectHashMap<GatewayGroup> groups;
    private final ConnectionTable connections;
    private final ReplyWriter writer;
    private final GatewayCounters counters;
    private final RefusalLog refusalLog;
    private final RequestDispatcher requests;
    private final HostRequests host;
    private final ParkedFrames parked;
    private final SessionCloses closes;
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final ClientHelloDecoder hello = new ClientHelloDecoder();
    private final ChannelSwitchDecoder channelSwitch = new ChannelSwitchDecoder();
    private long nowNs;

    ChannelDispatcher(
            final GatewayConfig config,
            final Int2ObjectHashMap<GatewayGroup> groups,
            final ConnectionTable connections,
            final ReplyWriter writer,
            final GatewayCounters counters,
            final RefusalLog refusalLog,
            final HostRequests host) {
        this.host = host;
        parked = new ParkedFrames(this::retry, writer::shed);
        this.config = config;
        this.groups = groups;
        this.connections = connections;
        this.writer = writer;
        this.counters = counters;
        this.refusalLog = refusalLog;
        closes = new SessionCloses(config.gatewayId());
        requests = new RequestDispatcher(config, writer, counters, refusalLog, closes);
    }

    SessionCloses closes() {
        return closes;
    }

    /** Starts a duty cycle. Returns the amount of work. */
    int beginCycle(final long currentNs) {
        nowNs = currentNs;
        requests.beginCycle();
        return parked.retry(nowNs) + closes.retry() + host.beginCycle();
    }

    /** Handles a complete, undamaged frame of at least {@link ClientFrame#MIN_LENGTH} bytes. */
    Verdict onFrame(final GatewayConnection connection, final DirectBuffer buffer, final int offset, final int length) {
        header.wrap(buffer, offset + WireFrame.HEADER_LENGTH);
        if (length < ClientFrame.HEAD_LENGTH + header.blockLength()) {
            return Verdict.BAD;
        }
        final int templateId = header.schemaId() == MessageHeaderDecoder.SCHEMA_ID ? header.templateId() : OTHER_SCHEMA;
        final GatewayChannel root = connection.channels().root();
        if (connection.state() == GatewayConnection.State.GREETING) {
            return templateId == ClientHelloDecoder.TEMPLATE_ID ? onHello(root, buffer, offset, length) : Verdict.BAD;
        }
        if (connection.state() == GatewayConnection.State.VISITING && templateId != StatusRequestDecoder.TEMPLATE_ID) {
            return refuseBeyondLimit(connection);
        }
        if ((root.hasGroup() && !host.hasGroups()) || templateId == PingDecoder.TEMPLATE_ID) {
            return requests.onFrame(root, buffer, offset, length);
        }
        if (root.hasGroup()) {
            return onRequest(root, buffer, offset, length);
        }
        if (templateId == ChannelSwitchDecoder.TEMPLATE_ID) {
            return onSwitch(connection, buffer, offset);
        }
        final GatewayChannel channel = connection.channels().reading();
        if (channel == null) {
            // Any other message was sent before the client learned that the channel has ended.
            return templateId == ClientHelloDecoder.TEMPLATE_ID
                    ? onHello(connections.openChannel(connection), buffer, offset, length)
                    : Verdict.TAKEN;
        }
        if (channel.isRoot()) {
            return templateId == HostRequestDecoder.TEMPLATE_ID
                    ? host.onFrame(root, header, buffer, offset, length)
                    : Verdict.BAD;
        }
        if (templateId == ChannelCloseDecoder.TEMPLATE_ID) {
            connections.end(channel);
            return Verdict.TAKEN;
        }
        return onRequest(channel, buffer, offset, length);
    }

    private Verdict onSwitch(final GatewayConnection connection, final DirectBuffer buffer, final int offset) {
        if (header.blockLength() < ChannelSwitchDecoder.BLOCK_LENGTH) {
            return Verdict.BAD;
        }
        channelSwitch.wrap(buffer, offset + ClientFrame.HEAD_LENGTH, header.blockLength(), header.version());
        connection.channels().readFrom(channelSwitch.channel());
        return Verdict.TAKEN;
    }

    private Verdict onRequest(
            final GatewayChannel channel, final DirectBuffer buffer, final int offset, final int length) {
        channel.usedNs = nowNs;
        // The close of a session must not be parked, because the channel is about to end.
        if (header.schemaId() == SessionCloseDecoder.SCHEMA_ID
                && header.templateId() == SessionCloseDecoder.TEMPLATE_ID
                && requests.onFrame(channel, buffer, offset, length) == Verdict.TAKEN) {
            return Verdict.TAKEN;
        }
        final Verdict verdict = channel.parked != null ? Verdict.LATER : dispatch(channel, buffer, offset, length);
        // Only the ring of this thread is sure to have room again in the next cycle.
        if (verdict == Verdict.LATER
                || (verdict == Verdict.BLOCKED
                        && channel.hasGroup()
                        && channel.group().isOnOtherLoop())) {
            parked.add(channel, buffer, offset, length);
            return Verdict.TAKEN;
        }
        return verdict;
    }

    private Verdict dispatch(
            final GatewayChannel channel, final DirectBuffer buffer, final int offset, final int length) {
        final Verdict verdict = requests.onFrame(channel, buffer, offset, length);
        if (verdict == Verdict.TAKEN) {
            channel.endQuestion();
        }
        return verdict;
    }

    private boolean retry(final GatewayChannel channel, final DirectBuffer buffer, final int offset, final int length) {
        final Verdict verdict = dispatch(channel, buffer, offset, length);
        if (verdict == Verdict.BAD) {
            counters.onBadFrame();
            connections.close(channel.connection());
        }
        return verdict == Verdict.TAKEN;
    }

    /** Handles a ClientHello of any version. A client with an unsupported version must be told why it is rejected. */
    private Verdict onHello(
            final GatewayChannel channel, final DirectBuffer buffer, final int offset, final int length) {
        if (header.blockLength() != ClientHelloDecoder.BLOCK_LENGTH) {
            return Verdict.BAD;
        }
        final int version = header.version();
        final long clusterId = hello.wrap(buffer, offset + ClientFrame.HEAD_LENGTH, header.blockLength(), version)
                .clusterId();
        if (version > ClientFrame.GROUPS_VERSION) {
            return refuse(
                    channel,
                    RefusalReason.VERSION_MISMATCH,
                    "client protocol version not supported: client=" + version + ", node=0 to "
                            + ClientFrame.GROUPS_VERSION + "; use a client from the same release as the node");
        }
        if (clusterId != ANY_CLUSTER && clusterId != config.clusterId()) {
            return refuse(
                    channel,
                    RefusalReason.CLUSTER_MISMATCH,
                    "client of another cluster: client's clusterId=" + clusterId + ", node's clusterId="
                            + config.clusterId() + ", nodeId=" + config.nodeId()
                            + "; check the addresses and the cluster id of the client");
        }
        if (version > 0 && hello.limit() + Integer.BYTES > offset + length) {
            return Verdict.BAD;
        }
        final int sessionOffset = hello.limit() + (version == 0 ? 0 : Integer.BYTES);
        final long sessionId = sessionOffset + Long.BYTES > offset + length
                ? GatewayChannel.NO_SESSION
                : buffer.getLong(sessionOffset, ByteOrder.LITTLE_ENDIAN);
        final Verdict verdict =
                open(channel, version, version == 0 ? 0 : buffer.getInt(hello.limit(), ByteOrder.LITTLE_ENDIAN));
        if (sessionId > 0 && channel.hasGroup()) {
            channel.group().onReturnOrLoss(channel, sessionId);
        }
        return verdict;
    }

    private Verdict open(final GatewayChannel channel, final int version, final int groupId) {
        final GatewayConnection connection = channel.connection();
        channel.usedNs = nowNs;
        final GatewayChannel idle = connections.findChannelToClose(connection, nowNs);
        if (idle != null) {
            writer.refused(idle, RefusalReason.TOO_MANY_CONNECTIONS, "the host has closed the idle channel");
            if (!connection.takesReplies()) {
                return Verdict.TAKEN;
            }
        }
        if (connections.hasTooManyChannels(connection)) {
            return refuse(
                    channel,
                    RefusalReason.TOO_MANY_CONNECTIONS,
                    "too many channels: limit of a connection=" + ConnectionTable.MAX_CONNECTION_CHANNELS
                            + ", limit of a host=" + ConnectionTable.MAX_CHANNELS + ", nodeId=" + config.nodeId()
                            + "; close the clients of unused groups");
        }
        final GatewayGroup group = groups.get(groupId);
        if (group != null) {
            group.add(channel);
        } else if (groupId != ClientFrame.HOST || !channel.isRoot()) {
            refuseGroup(channel, version, groupId);
            return Verdict.TAKEN;
        }
        if (connection.isOverLimit()) {
            connection.visit();
            return Verdict.TAKEN;
        }
        if (channel.isRoot()) {
            connection.welcome(version, config.clusterId());
        }
        writer.welcome(channel, host.hasGroups(), host.foundingReason());
        return Verdict.TAKEN;
    }

    /** This refusal is not logged, because a client finds a group by asking any host. */
    private void refuseGroup(final GatewayChannel channel, final int version, final int groupId) {
        if (version > 0) {
            writer.changedMembers(channel.connection());
        }
        final String reason = host.whyNotServed(groupId);
        if (reason != null) {
            writer.refused(
                    channel,
                    RefusalReason.UNAVAILABLE,
                    "the replica does not run: groupId=" + groupId + ", nodeId=" + config.nodeId() + ", reason="
                            + reason);
            return;
        }
        final String foundingReason = host.foundingReason();
        if (version > 0 && host.hasGroups() && !foundingReason.isEmpty()) {
            // This host may have had the group.
            writer.refused(channel, RefusalReason.UNAVAILABLE, foundingReason);
            return;
        }
        writer.refused(
                channel,
                RefusalReason.UNKNOWN_GROUP,
                "the host has no replica of the group: groupId=" + groupId + ", nodeId=" + config.nodeId()
                        + (version == 0 ? "; this host runs many groups, so the client must name one" : ""),
                version == 0 ? "" : host.whereabouts(groupId));
    }

    /**
     * Rejects a frame that is too long, and tells the client the limit. Ends the connection, because the rest of the frame cannot be read.
     */
    void refuseOversized(final GatewayConnection connection) {
        refuse(
                connection.channels().root(),
                RefusalReason.FRAME_TOO_LARGE,
                "frame too large: limit of a command=" + config.maxCommandBytes() + " bytes, limit of a frame="
                        + config.connectionBufferBytes() + " bytes, nodeId=" + config.nodeId()
                        + "; send a smaller request");
    }

    /**
     * Rejects a client that connected after the connection limit was reached. Called as soon as that client requests
     * anything other than the status.
     */
    Verdict refuseBeyondLimit(final GatewayConnection connection) {
        return refuse(
                connection.channels().root(),
                RefusalReason.TOO_MANY_CONNECTIONS,
                "too many client connections: limit=" + config.maxConnections() + ", nodeId=" + config.nodeId()
                        + "; close some connections or raise connection.max");
    }

    private Verdict refuse(final GatewayChannel channel, final RefusalReason reason, final String text) {
        counters.onRefused();
        refusalLog.onRefused(text);
        writer.refused(channel, reason, text);
        return Verdict.TAKEN;
    }
}
