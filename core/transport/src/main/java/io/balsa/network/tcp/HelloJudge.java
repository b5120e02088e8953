package io.balsa.network.tcp;

import io.balsa.codec.ClientFrame;
import io.balsa.codec.RestoreTag;
import io.balsa.codec.WireFrame;
import io.balsa.codec.sbe.client.ClientHelloDecoder;
import io.balsa.codec.sbe.client.MessageHeaderDecoder;
import io.balsa.codec.sbe.peer.HelloDecoder;
import io.balsa.codec.sbe.peer.IntroductionDecoder;
import io.balsa.monitoring.LoggedReasons;
import io.balsa.monitoring.Logs;
import io.balsa.network.Announcement;
import io.balsa.network.FrameHandler;
import io.balsa.network.NetworkCounter;
import io.balsa.network.NetworkCounters;
import io.balsa.network.NodeIdentity;
import io.balsa.network.PeerMessage;
import io.balsa.network.ProtocolVersions;
import io.balsa.tls.NodeCertificate;
import io.balsa.tls.TlsRecord;
import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.SelectionKey;
import java.nio.channels.SocketChannel;
import org.agrona.collections.Int2ObjectHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Decides which connections are accepted. The other node must be a member of the same cluster, and must have a higher
 * id. It must support a common protocol version, and must name this node as its target. If a member is already
 * connected, only a newer connection from it is accepted.
 *
 * <p>The newer connection replaces the older one, which may be dead: the other node may have restarted without this
 * node noticing. An older connection must not replace a newer one. Otherwise the delayed Hello of an old connection
 * would break the current connection. Another machine must wait until the current connection has ended or timed out, because it may
 * run a copy of the node.
 *
 * <p>An Introduction is a message with the sender's own address. Any node of the cluster may send one, even if this node does not know the
 * sender yet. The Introduction is ignored while the sender has a connection. So a copy of a running node cannot use an Introduction to
 * replace the address of the original.
 *
 * <p>Threading: the transport's thread.
 */
final class HelloJudge {
    private static final Logger LOGGER = Logs.named("io.balsa.network");
    private static final String CLIENT = "a client has connected to the port for other nodes; give it the client port";
    /** Upper limit for the bytes that a client sends before it waits for an answer. */
    private static final int CLIENT_GREETING_BYTES = 1024;

    private final Handshake handshake;
    private final Int2ObjectHashMap<PeerLink> links;
    private final FrameHandler handler;
    private final NetworkCounters counters;
    private final HelloDecoder hello = new HelloDecoder();
    private final LoggedReasons refusals = new LoggedReasons();

    HelloJudge(
            final Handshake handshake,
            final Int2ObjectHashMap<PeerLink> links,
            final FrameHandler handler,
            final NetworkCounters counters) {
        this.handshake = handshake;
        this.links = links;
        this.handler = handler;
        this.counters = counters;
    }

    /** Accepts or rejects a connection, after its first message has arrived. */
    void onHello(final SocketChannel channel, final SelectionKey key, final HandshakeReader message)
            throws IOException {
        if (message.is(IntroductionDecoder.TEMPLATE_ID, IntroductionDecoder.BLOCK_LENGTH)) {
            onIntroduction(channel, message);
            return;
        }
        if (!message.is(HelloDecoder.TEMPLATE_ID, HelloDecoder.BLOCK_LENGTH)) {
            counters.increment(NetworkCounter.BAD_HANDSHAKES);
            PeerSockets.close(channel);
            return;
        }
        hello.wrap(message.buffer(), PeerMessage.BLOCK_OFFSET, HelloDecoder.BLOCK_LENGTH, message.version());
        final PeerLink link = links.get(hello.nodeId());
        final ProtocolVersions spoken = new ProtocolVersions(hello.oldestVersion(), hello.newestVersion());
        final int version = handshake.versions().highestCommon(spoken);
        final String refusal = version == ProtocolVersions.NONE ? noCommonVersion(spoken) : refusal(channel, link);
        if (refusal != null || link == null) {
            refuse(channel, String.valueOf(refusal));
        } else {
            welcome(channel, key, link, version);
        }
    }

    private void onIntroduction(final SocketChannel channel, final HandshakeReader message) throws IOException {
        final IntroductionDecoder from = new IntroductionDecoder()
                .wrap(message.buffer(), PeerMessage.BLOCK_OFFSET, IntroductionDecoder.BLOCK_LENGTH, message.version());
        final String refusal = refusal(channel, from);
        if (refusal != null) {
            refuse(channel, refusal);
            return;
        }
        PeerSockets.close(channel);
        final Announcement announcement = new Announcement(from.nodeId(), from.generation(), from.address());
        final PeerLink link = links.get(from.nodeId());
        final boolean isConnected = link != null && link.isConnected();
        if (!isConnected && !(announcement.isInRange() && handler.onIntroduction(announcement))) {
            counters.increment(NetworkCounter.BAD_HANDSHAKES);
        }
    }

    private @Nullable String refusal(final SocketChannel channel, final IntroductionDecoder from) {
        final String misdirected = misdirected(from.clusterId(), from.nodeId(), from.targetId());
        if (misdirected != null) {
            return misdirected;
        }
        return NodeCertificate.mismatch(channel, from.clusterId(), from.nodeId());
    }

    /** Called if a connection did not begin with a valid Hello or Introduction. */
    void onNoHello(final SocketChannel channel, final HandshakeReader message) throws IOException {
        if (TlsRecord.isHandshake(message.buffer().getShort(0, ByteOrder.BIG_ENDIAN))) {
            report(channel, "the other side uses TLS, but tls.mode of this node is OFF");
        } else if (isClient(channel, message)) {
            // Tell the client that it uses the wrong port. Otherwise it could assume that the node is stopping.
            report(channel, CLIENT);
            write(channel, handshake.refused(CLIENT));
        }
    }

    /**
     * Returns whether the first message comes from a client. Reads that whole message, because closing a socket with unread bytes sends a
     * TCP reset. The client could then miss the answer.
     */
    private static boolean isClient(final SocketChannel channel, final HandshakeReader message) throws IOException {
        if (WireFrame.length(message.buffer(), 0) != ClientFrame.HEAD_LENGTH + ClientHelloDecoder.BLOCK_LENGTH) {
            return false;
        }
        final ByteBuffer rest = ByteBuffer.allocate(CLIENT_GREETING_BYTES).order(ByteOrder.LITTLE_ENDIAN);
        channel.read(rest);
        return rest.getShort(MessageHeaderDecoder.schemaIdEncodingOffset()) == ClientHelloDecoder.SCHEMA_ID;
    }

    private String noCommonVersion(final ProtocolVersions spoken) {
        return "no common protocol version: node " + hello.nodeId() + " supports versions=" + spoken + ", node "
                + handshake.identity().nodeId() + " supports versions=" + handshake.versions()
                + (spoken.newest() < ProtocolVersions.FIRST
                        ? "; node " + hello.nodeId() + " is too old: " + ProtocolVersions.UPGRADE_ADVICE
                        : "; start the older node without peer.version, or first upgrade it to an intermediate release");
    }

    /** Returns why a message is not meant for this node, or null. */
    private @Nullable String misdirected(final long clusterId, final int from, final int targetId) {
        final NodeIdentity self = handshake.identity();
        if (clusterId != self.clusterId()) {
            return "another cluster: node " + from + " belongs to clusterId=" + clusterId + ", node " + self.nodeId()
                    + " to clusterId=" + self.clusterId() + "; check cluster.id and the members list."
                    + " After a restore, stop the nodes of the old cluster";
        }
        if (targetId != self.nodeId()) {
            return "connected to the wrong node: node " + from + " expects nodeId=" + targetId + ", this is nodeId="
                    + self.nodeId() + "; check the members list";
        }
        return null;
    }

    private @Nullable String refusal(final SocketChannel channel, final @Nullable PeerLink link) {
        final NodeIdentity self = handshake.identity();
        final int from = hello.nodeId();
        final String misdirected = misdirected(hello.clusterId(), from, hello.targetId());
        if (misdirected != null) {
            return misdirected;
        }
        if (link == null) {
            return "not a member: nodeId=" + from + " is not among the members that nodeId=" + self.nodeId()
                    + " knows; check node.id and the members list";
        }
        if (RestoreTag.differ(self.incarnation(), hello.incarnation())) {
            return "hosts " + from + " and " + self.nodeId()
                    + " were restored from different backups or with different options;"
                    + " restore all hosts in the same way";
        }
        if (from < self.nodeId()) {
            return "wrong direction: the node with the higher id must connect, but nodeId=" + from
                    + " connected to nodeId=" + self.nodeId();
        }
        if (link.isConnectedElsewhere(channel)) {
            return "nodeId=" + from + " is connected to nodeId=" + self.nodeId() + " from another machine"
                    + "; unless the node has just moved, two machines use its id: stop the copy";
        }
        if (!link.isOlderThan(hello.attempt())) {
            return "there is a newer connection from nodeId=" + from + " at nodeId=" + self.nodeId()
                    + "; if this happens repeatedly, two processes use the same node id";
        }
        return NodeCertificate.mismatch(channel, self.clusterId(), from);
    }

    private void welcome(final SocketChannel channel, final SelectionKey key, final PeerLink link, final int version)
            throws IOException {
        write(channel, handshake.welcome(version));
        link.open(channel, key, version, hello.incarnation(), hello.attempt());
    }

    private void refuse(final SocketChannel channel, final String reason) throws IOException {
        counters.increment(NetworkCounter.HANDSHAKES_REFUSED);
        report(channel, reason);
        try {
            write(channel, handshake.refused(reason));
        } finally {
            PeerSockets.close(channel);
        }
    }

    private void report(final SocketChannel channel, final String reason) {
        if (refusals.add(reason)) {
            LOGGER.log(
                    Level.WARNING,
                    "rejected a connection: address=" + PeerSockets.remoteAddress(channel) + ", reason=" + reason);
        }
    }

    /** Writes the first bytes to a connection. The socket of a new connection always has space for them. */
    private static void write(final SocketChannel channel, final ByteBuffer message) throws IOException {
        channel.write(message);
        if (message.hasRemaining()) {
            throw new IOException("could not write the whole handshake answer to the socket");
        }
    }
}
