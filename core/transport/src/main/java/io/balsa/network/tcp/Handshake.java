package io.balsa.network.tcp;

import io.balsa.codec.FrameChecksum;
import io.balsa.codec.WireFrame;
import io.balsa.codec.sbe.peer.HelloEncoder;
import io.balsa.codec.sbe.peer.IntroductionEncoder;
import io.balsa.codec.sbe.peer.KeepAliveEncoder;
import io.balsa.codec.sbe.peer.MessageHeaderEncoder;
import io.balsa.codec.sbe.peer.RefusedEncoder;
import io.balsa.codec.sbe.peer.WelcomeEncoder;
import io.balsa.network.Announcement;
import io.balsa.network.NodeIdentity;
import io.balsa.network.PeerMessage;
import io.balsa.network.ProtocolVersions;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Encodes the messages that open and maintain a connection: Hello, Welcome, Refused, Introduction and KeepAlive.
 *
 * <pre>
 *   node 3 (connects)                          node 1
 *     |---- Hello(cluster, 3, target 1, attempt) -->|   checks: layout, versions, cluster, target, member, newest
 *     |<------------ Welcome(cluster, 1, version) --|   now both may send
 *     |                        or Refused(reason) --|   then closes
 * </pre>
 *
 * <p>Threading: one thread. Ownership: a returned buffer is borrowed until the next call on the same object.
 */
final class Handshake {
    /** Maximum number of bytes of text in a Refused message. */
    static final int MAX_REASON_LENGTH = 512;
    /** Length of a Hello in bytes. */
    static final int HELLO_LENGTH = PeerMessage.BLOCK_OFFSET + HelloEncoder.BLOCK_LENGTH;
    /** Length of an Introduction in bytes. This is the longest message that can start a connection. */
    static final int INTRODUCTION_LENGTH = PeerMessage.BLOCK_OFFSET + IntroductionEncoder.BLOCK_LENGTH;
    /** Length in bytes of the longest handshake message, which is a Refused. */
    static final int MAX_LENGTH = PeerMessage.BLOCK_OFFSET
            + RefusedEncoder.BLOCK_LENGTH
            + RefusedEncoder.reasonHeaderLength()
            + MAX_REASON_LENGTH;

    private final NodeIdentity identity;
    private final ProtocolVersions versions;
    private final ByteBuffer bytes = ByteBuffer.allocateDirect(MAX_LENGTH);
    private final UnsafeBuffer message = new UnsafeBuffer(bytes);
    private final FrameChecksum checksum = new FrameChecksum();
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final HelloEncoder hello = new HelloEncoder();
    private final WelcomeEncoder welcome = new WelcomeEncoder();
    private final RefusedEncoder refused = new RefusedEncoder();
    private final KeepAliveEncoder keepAlive = new KeepAliveEncoder();
    private @Nullable Announcement announcement;

    Handshake(final NodeIdentity identity, final ProtocolVersions versions) {
        this.identity = identity;
        this.versions = versions;
    }

    NodeIdentity identity() {
        return identity;
    }

    /** Returns the versions that this node supports. */
    ProtocolVersions versions() {
        return versions;
    }

    ByteBuffer hello(final int targetId, final long attempt) {
        message.setMemory(0, MAX_LENGTH, (byte) 0);
        hello.wrapAndApplyHeader(message, PeerMessage.HEADER_OFFSET, header)
                .clusterId(identity.clusterId())
                .incarnation(identity.incarnation())
                .attempt(attempt)
                .nodeId(identity.nodeId())
                .targetId(targetId)
                .oldestVersion(versions.oldest())
                .newestVersion(versions.newest());
        return seal(hello.encodedLength());
    }

    /** Sets the address with which this node introduces itself. */
    void announce(final Announcement own) {
        announcement = own;
    }

    /** Returns whether this node introduces itself to peers that are not connected. */
    boolean isAnnouncing() {
        return announcement != null;
    }

    ByteBuffer introduction(final int targetId) {
        final Announcement own = Objects.requireNonNull(announcement, "call announce() before introduction()");
        message.setMemory(0, MAX_LENGTH, (byte) 0);
        new IntroductionEncoder()
                .wrapAndApplyHeader(message, PeerMessage.HEADER_OFFSET, header)
                .clusterId(identity.clusterId())
                .nodeId(identity.nodeId())
                .targetId(targetId)
                .generation(own.generation())
                .address(own.address());
        return seal(IntroductionEncoder.BLOCK_LENGTH);
    }

    ByteBuffer welcome(final int version) {
        message.setMemory(0, MAX_LENGTH, (byte) 0);
        welcome.wrapAndApplyHeader(message, PeerMessage.HEADER_OFFSET, header)
                .clusterId(identity.clusterId())
                .incarnation(identity.incarnation())
                .nodeId(identity.nodeId())
                .version(version);
        return seal(welcome.encodedLength());
    }

    ByteBuffer refused(final String reason) {
        final byte[] text = reason.getBytes(StandardCharsets.UTF_8);
        refused.wrapAndApplyHeader(message, PeerMessage.HEADER_OFFSET, header)
                .putReason(text, 0, Math.min(text.length, MAX_REASON_LENGTH));
        return seal(refused.encodedLength());
    }

    /** Returns a keep-alive in the protocol version of the connection. */
    ByteBuffer keepAlive(final int version) {
        keepAlive.wrapAndApplyHeader(message, PeerMessage.HEADER_OFFSET, header);
        header.version(version);
        return seal(keepAlive.encodedLength());
    }

    private ByteBuffer seal(final int bodyLength) {
        final int coveredLength = MessageHeaderEncoder.ENCODED_LENGTH + bodyLength;
        WireFrame.seal(message, 0, coveredLength, 0, checksum);
        return bytes.limit(WireFrame.HEADER_LENGTH + coveredLength).position(0);
    }
}
