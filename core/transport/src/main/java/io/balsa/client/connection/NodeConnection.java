package io.balsa.client.connection;

import io.balsa.client.ClientException;
import io.balsa.client.LocalPort;
import io.balsa.codec.BufferAccess;
import io.balsa.codec.WireFrame;
import io.balsa.codec.sbe.peer.MessageHeaderDecoder;
import io.balsa.link.Link;
import io.balsa.link.ReceiveBuffer;
import io.balsa.link.SendBuffer;
import io.balsa.link.SocketLink;
import io.balsa.tls.NodeCertificate;
import io.balsa.tls.TlsRecord;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteOrder;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.nio.channels.UnresolvedAddressException;
import java.nio.channels.UnsupportedAddressTypeException;
import java.util.Objects;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;

/**
 * A client's connection to a node, with its buffers. It uses a socket, or memory if the node runs in the same process. The object is reused
 * for the next node.
 *
 * <p>Threading: one owner.
 */
public final class NodeConnection implements AutoCloseable {
    /** Reason to report if the other side closes a new connection without a message. */
    public static final String NO_GREETING =
            "closed without any message; check that this is the client port, and not the peer port";

    private static final int SCHEMA_ID_OFFSET = WireFrame.HEADER_LENGTH + MessageHeaderDecoder.schemaIdEncodingOffset();

    private final Selector selector;
    private final ReceiveBuffer receiveBuffer;
    private final SendBuffer sendBuffer;
    /** Null if there is no connection, or if it is not a socket. */
    private @Nullable SocketChannel channel;

    private @Nullable Link link;

    /** @param bufferBytes size of each buffer */
    public NodeConnection(final Selector selector, final int bufferBytes) {
        BufferAccess.check();
        this.selector = selector;
        receiveBuffer = new ReceiveBuffer(bufferBytes);
        sendBuffer = new SendBuffer(bufferBytes);
    }

    /** Starts to connect; {@link #finishConnect} returns true once the connection is open. */
    public void open(final InetSocketAddress address) throws IOException {
        close();
        final SocketChannel socket = selector.provider().openSocketChannel();
        channel = socket;
        socket.configureBlocking(false);
        socket.setOption(StandardSocketOptions.TCP_NODELAY, true);
        use(new SocketLink(socket, socket.register(selector, SelectionKey.OP_CONNECT)));
        try {
            socket.connect(address);
        } catch (final UnresolvedAddressException e) {
            throw new IOException("unknown host: " + address.getHostString(), e);
        } catch (final UnsupportedAddressTypeException e) {
            throw new IOException("this machine does not support addresses of this kind: " + address, e);
        }
    }

    /**
     * Connects to a node that runs in the same process.
     *
     * @return false if the node has closed its port
     */
    public boolean open(final LocalPort port) {
        close();
        final Link opened = port.connect(sendBuffer.capacity(), selector::wakeup);
        if (opened != null) {
            use(opened);
        }
        return opened != null;
    }

    private void use(final Link opened) {
        link = opened;
        receiveBuffer.useChecksums(opened.needsChecksums());
        sendBuffer.useChecksums(opened.needsChecksums());
    }

    public boolean finishConnect() throws IOException {
        final SocketChannel socket = Objects.requireNonNull(channel, "not open");
        return socket.isConnected() || socket.finishConnect();
    }

    /**
     * Checks the identity of the node against its certificate. Without TLS, there is nothing to check.
     *
     * @throws IOException if the certificate belongs to another node or to a client
     */
    public void checkCertificate(final long clusterId, final int nodeId) throws IOException {
        final String mismatch = NodeCertificate.mismatch(channel, clusterId, nodeId);
        if (mismatch != null) {
            throw new IOException(mismatch);
        }
    }

    /** Reads the available bytes; returns their number, or -1 at the end of the stream. */
    public int receive() throws IOException {
        return receiveBuffer.fill(link());
    }

    /**
     * Returns why the port cannot serve this client, or null if the received bytes show no such problem. Valid only before the first
     * message of a connection.
     */
    public @Nullable WrongPort wrongPort() {
        final DirectBuffer bytes = receiveBuffer.buffer();
        final int offset = receiveBuffer.offset();
        final int length = receiveBuffer.available();
        if (length >= Integer.BYTES && TlsRecord.isRejection(bytes.getInt(offset, ByteOrder.BIG_ENDIAN))) {
            return WrongPort.NEEDS_TLS;
        }
        final boolean isPeerMessage = length >= SCHEMA_ID_OFFSET + Short.BYTES
                && bytes.getShort(offset + SCHEMA_ID_OFFSET, ByteOrder.LITTLE_ENDIAN) == MessageHeaderDecoder.SCHEMA_ID;
        return isPeerMessage ? WrongPort.FOR_NODES : null;
    }

    /** Writes as many bytes as the socket or the in-memory pipe accepts. */
    public void flush() throws IOException {
        sendBuffer.flush(link());
    }

    /** Sets the events that the selector waits for: connect or read, and also write if there are unsent bytes. */
    public void updateInterest() {
        final Link current = link;
        if (current != null) {
            final int write = sendBuffer.isEmpty() ? 0 : SelectionKey.OP_WRITE;
            final boolean isConnecting = channel != null && !channel.isConnected();
            current.interest(isConnecting ? SelectionKey.OP_CONNECT : SelectionKey.OP_READ | write);
        }
    }

    public ReceiveBuffer receiveBuffer() {
        return receiveBuffer;
    }

    public SendBuffer sendBuffer() {
        return sendBuffer;
    }

    /** Closes the socket or the in-memory pipe if there is one, and clears the buffers. */
    @Override
    public void close() {
        CloseHelper.quietClose(link);
        link = null;
        if (channel != null) {
            CloseHelper.quietClose(channel);
            channel = null;
            try {
                // The selector keeps the file descriptor open until it has processed the cancelled keys.
                selector.selectNow();
                // selectNow may have consumed the wakeup from a thread that has queued a request. So repeat the wakeup.
                selector.wakeup();
            } catch (final IOException e) {
                throw new ClientException("selector failed: " + e.getMessage(), e);
            }
        }
        receiveBuffer.clear();
        sendBuffer.clear();
    }

    private Link link() {
        return Objects.requireNonNull(link, "not open");
    }
}
