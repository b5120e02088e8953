package io.balsa.node.replica.peers;

import io.balsa.codec.sbe.peer.PlacementCallDecoder;
import io.balsa.codec.sbe.peer.PlacementCallEncoder;
import io.balsa.network.PeerMessage;
import io.balsa.network.Transport;
import java.nio.ByteBuffer;
import java.util.Objects;
import java.util.function.IntFunction;
import java.util.zip.CRC32C;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Carries calls and their answers between hosts. Without a handler, it drops them.
 *
 * <p>Threading: the first loop.
 */
public final class PlacementMessages implements HostWire {
    /** The status of a call, as opposed to an answer. */
    public static final int CALL = -1;

    /** Half of the shortest queue for a peer. */
    public static final int MAX_BODY_BYTES = 32 << 10;

    /** Takes the messages of other hosts. */
    public interface Handler {
        void onMessage(int from, long callId, int status, byte[] body);
    }

    private final Transport transport;
    private final MessageSender sender;
    private final IntFunction<@Nullable PeerHost> hosts;
    private @Nullable Handler handler;
    private @Nullable ByteBuffer outgoing;

    PlacementMessages(
            final Transport transport, final MessageSender sender, final IntFunction<@Nullable PeerHost> hosts) {
        this.hosts = hosts;
        this.transport = transport;
        this.sender = sender;
    }

    public void connect(final Handler calls) {
        handler = calls;
        outgoing = ByteBuffer.allocateDirect(MAX_BODY_BYTES);
    }

    @Override
    public boolean reaches(final int hostId) {
        final PeerHost host = hosts.apply(hostId);
        return host != null && host.isHeard(0);
    }

    /** Returns whether a host is heard, and exchanges its inventory. */
    public boolean hasInventory(final int hostId) {
        final PeerHost host = hosts.apply(hostId);
        return host != null && host.isHeard(0) && host.hasGroups() && transport.isConnected(hostId);
    }

    /** Returns whether a peer is heard, but is a {@code RaftNode}. */
    public boolean lacksInventory(final int hostId) {
        final PeerHost host = hosts.apply(hostId);
        return host != null && host.isHeard(0) && (host.hasGroups() || host.hasSpoken) && !hasInventory(hostId);
    }

    @Override
    public void send(final int hostId, final long callId, final int status, final byte[] body) {
        new PlacementCallEncoder()
                .wrap(
                        sender.begin(0, PlacementCallEncoder.TEMPLATE_ID, PlacementCallEncoder.BLOCK_LENGTH),
                        PeerMessage.BLOCK_OFFSET)
                .status(status)
                .callId(callId)
                .checksum(checksumOf(body));
        sender.send(
                transport,
                hostId,
                Objects.requireNonNull(outgoing).clear().put(body).flip());
    }

    /** Returns what is wrong with the message, or null. */
    @Nullable
    String onMessage(final int from, final DirectBuffer buffer, final int offset, final int length) {
        if (handler == null) {
            return null;
        }
        final PlacementCallDecoder message = new PlacementCallDecoder()
                .wrap(buffer, offset + PeerMessage.BLOCK_OFFSET, PlacementCallDecoder.BLOCK_LENGTH, 0);
        final byte[] body = new byte[length - PeerMessage.BLOCK_OFFSET - PeerMessage.blockLength(buffer, offset)];
        buffer.getBytes(offset + length - body.length, body);
        if (checksumOf(body) != message.checksum()) {
            return "wrong checksum";
        }
        handler.onMessage(from, message.callId(), message.status(), body);
        return null;
    }

    private static long checksumOf(final byte[] body) {
        final CRC32C checksum = new CRC32C();
        checksum.update(body);
        return checksum.getValue();
    }
}
