package io.balsa.network.tcp;

import io.balsa.codec.FrameChecksum;
import io.balsa.codec.WireFrame;
import io.balsa.codec.sbe.peer.KeepAliveEncoder;
import io.balsa.codec.sbe.peer.MessageHeaderDecoder;
import io.balsa.monitoring.Logs;
import io.balsa.network.FrameHandler;
import io.balsa.network.NetworkCounter;
import io.balsa.network.NetworkCounters;
import io.balsa.network.PeerMessage;
import io.balsa.network.ProtocolVersions;
import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.SocketChannel;
import java.util.Objects;
import java.util.function.Consumer;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Sends messages to one member, receives its messages, and detects dead connections. The link continues to exist if the connection changes.
 *
 * <p>A message is written immediately if the queue is empty. Bytes that the socket does not accept are copied to the
 * queue, and written when the socket is writable again. If the connection breaks, the queue is cleared. The queued
 * messages are lost, but the next connection never starts in the middle of a message.
 *
 * <p>If the connection breaks while a message is offered, the connection is closed immediately. But the handler is
 * notified only later, in {@link #accept} or {@link #doWork}. The reason is that the core calls {@code offer}, and the handler must not
 * call the core before {@code offer} returns.
 *
 * <p>Threading: the transport's thread. Ownership: see {@link io.balsa.network.Transport} and {@link io.balsa.network.FrameHandler}.
 * While the connection is open, the link allocates only to enlarge its buffers.
 */
final class PeerLink implements Consumer<SelectionKey> {
    private static final Logger LOGGER = Logs.named("io.balsa.network");
    private static final ByteBuffer NO_BODY = ByteBuffer.allocateDirect(0);
    private static final int KEEP_ALIVE_LENGTH = PeerMessage.BLOCK_OFFSET + KeepAliveEncoder.BLOCK_LENGTH;

    /** Longest message that waits for a flush. Beyond this, the copy into the queue costs more than another write. */
    private static final int HELD_MESSAGE_BYTES = 32 << 10;

    /** Most bytes that wait for a flush. A longer queue would look to the groups like a full socket. */
    private static final int BATCH_BYTES = 63 << 10;

    private final int peerId;
    private final Handshake handshake;
    private final FrameHandler handler;
    private final TcpSettings settings;
    private final NetworkCounters counters;
    private final SendQueue queue;
    private final ReceiveQueue received;
    private final ConnectionLog log;
    private final FrameChecksum checksum = new FrameChecksum();

    private @Nullable SocketChannel channel;
    private @Nullable SelectionKey key;
    private int version;

    /** Up to this capacity, the queue grows instead of refusing a message. */
    private int fullQueueBytes;

    /** Whether the queue waits for {@link #flush}, and not for the socket. */
    private boolean isHeld;
    /** Why the connection was closed. Null if there is no closed connection to report to the handler. */
    private @Nullable String lossReason;

    /** Whether the handler knows that the connection has ended, but not that the peer is down. */
    private boolean mayBeDown;

    private boolean wasConnected;
    private long incarnation;
    private long attempt;

    /** Socket events have no timestamp. They only set these flags, and the next {@link #doWork} stores the time. */
    private boolean openedSinceWork;

    private boolean sentSinceWork;
    private boolean receivedSinceWork;
    private long openedAtNs;
    private long sentAtNs;
    private long receivedAtNs;

    /** @param firstBytes upper limit for the first size of each buffer */
    PeerLink(
            final int peerId,
            final int firstBytes,
            final Handshake handshake,
            final FrameHandler handler,
            final TcpSettings settings,
            final NetworkCounters counters) {
        this.peerId = peerId;
        this.handshake = handshake;
        this.handler = handler;
        this.settings = settings;
        this.counters = counters;
        log = new ConnectionLog(peerId);
        fullQueueBytes = settings.sendQueueBytes();
        queue = new SendQueue(Math.min(firstBytes, fullQueueBytes));
        received = new ReceiveQueue(
                Math.min(firstBytes, settings.receiveBufferBytes()),
                settings.receiveBufferBytes(),
                settings.maxMessageLength());
    }

    int peerId() {
        return peerId;
    }

    boolean isConnected() {
        return channel != null;
    }

    /** See {@link io.balsa.network.Transport#version}. */
    int version() {
        return channel == null ? ProtocolVersions.NONE : version;
    }

    /** Returns for how long the current connection has been open, in nanoseconds. */
    long connectedForNs(final long nowNs) {
        return openedSinceWork ? 0 : nowNs - openedAtNs;
    }

    /** Returns whether a connection with this attempt number is newer than the current one. */
    boolean isOlderThan(final long otherAttempt) {
        return channel == null || attempt < otherAttempt;
    }

    /** Returns whether the peer is connected from another machine than that of a new connection. */
    boolean isConnectedElsewhere(final SocketChannel other) {
        try {
            return channel != null
                    && channel.getRemoteAddress() instanceof InetSocketAddress current
                    && other.getRemoteAddress() instanceof InetSocketAddress next
                    && !Objects.equals(current.getAddress(), next.getAddress());
        } catch (final IOException e) {
            return false;
        }
    }

    /** Takes over a connection after its handshake. It replaces the current connection, if there is one. */
    void open(
            final SocketChannel newChannel,
            final SelectionKey newKey,
            final int newVersion,
            final long newIncarnation,
            final long newAttempt) {
        if (channel != null) {
            counters.increment(NetworkCounter.CONNECTIONS_REPLACED);
            close("the peer opened a new connection");
        }
        reportLoss();
        reportIncarnation(newIncarnation);
        mayBeDown = false;
        channel = newChannel;
        key = newKey;
        version = newVersion;
        attempt = newAttempt;
        openedSinceWork = true;
        isHeld = false;
        queue.clear();
        received.clear();
        newKey.attach(this);
        newKey.interestOps(SelectionKey.OP_READ);
        counters.increment(NetworkCounter.CONNECTIONS_OPENED);
        log.onConnected(newVersion, newChannel);
        handler.onPeerConnected(peerId);
    }

    /** See {@link io.balsa.network.Transport#offer}. */
    boolean offer(
            final DirectBuffer message,
            final int offset,
            final int length,
            final ByteBuffer body,
            final boolean mayHold) {
        if (isHeld && queue.free() < length + body.remaining()) {
            // Otherwise the short messages of each cycle could keep a long one out for ever.
            flush();
        }
        final SocketChannel current = channel;
        if (current == null) {
            return false;
        }
        final int totalLength = length + body.remaining();
        if (totalLength > settings.maxMessageLength()) {
            throw new IllegalArgumentException(
                    "message too long: length=" + totalLength + ", maxMessageLength=" + settings.maxMessageLength());
        }
        if (queue.free() < totalLength && !makeRoom(totalLength)) {
            counters.increment(NetworkCounter.BACK_PRESSURED);
            return false;
        }
        final boolean isNext = isHeld || queue.isEmpty();
        isHeld = isNext && mayHold && totalLength <= HELD_MESSAGE_BYTES && queue.length() + totalLength <= BATCH_BYTES;
        queue.put(message, offset, length);
        if (!isNext || isHeld) {
            queue.put(body);
        } else if (!write(current, body)) {
            return false;
        }
        counters.increment(NetworkCounter.MESSAGES_SENT);
        return true;
    }

    void flush() {
        if (isHeld && channel != null) {
            isHeld = false;
            write(channel, NO_BODY);
        }
    }

    int queuedBytes() {
        return queue.length();
    }

    long bufferBytes() {
        return (long) queue.capacity() + received.buffer().capacity();
    }

    /** Enlarges the queue up to its full capacity. Beyond that, only an empty queue grows, for a message that is longer than the queue. */
    private boolean makeRoom(final int length) {
        final int neededBytes = queue.length() + length;
        if (neededBytes <= fullQueueBytes) {
            if (queue.grow(Math.min(fullQueueBytes, Math.max(neededBytes, 2 * queue.capacity())))) {
                return true;
            }
            // Do not try again: each failed allocation blocks the thread.
            fullQueueBytes = queue.capacity();
        }
        if (length <= queue.capacity() || !queue.isEmpty()) {
            return false;
        }
        if (!queue.grow(length)) {
            closeForMemory(length);
            return false;
        }
        return true;
    }

    @Override
    @SuppressWarnings("ReferenceEquality")
    public void accept(final SelectionKey readyKey) {
        final SocketChannel current = channel;
        // An earlier event of the same selection may have closed or replaced this connection.
        if (current != null && readyKey == key && readyKey.isValid()) {
            if (readyKey.isWritable() && write(current, NO_BODY) && queue.isEmpty()) {
                readyKey.interestOps(SelectionKey.OP_READ);
            }
            if (channel != null && readyKey.isReadable()) {
                read(current);
            }
        }
        reportLoss();
    }

    /** Does all work that depends on time. Returns the number of actions. */
    int doWork(final long nowNs) {
        if (lossReason != null) {
            reportLoss();
            return 1;
        }
        final SocketChannel current = channel;
        if (current == null) {
            return 0;
        }
        stamp(nowNs);
        log.onHeld(nowNs - openedAtNs, version, current);
        if (nowNs - receivedAtNs >= settings.silenceTimeoutNs()) {
            counters.increment(NetworkCounter.CONNECTIONS_SILENT);
            close("nothing was received for " + (nowNs - receivedAtNs) / 1_000_000 + " ms");
            reportLoss();
            return 1;
        }
        if (nowNs - sentAtNs >= settings.keepAliveNs() && queue.isEmpty()) {
            write(current, handshake.keepAlive(version));
            return 1;
        }
        return 0;
    }

    /** Returns whether a connection has ended, and no new one has been opened or refused since. */
    boolean mayBeDown() {
        return mayBeDown;
    }

    /** Reports that the peer's machine has refused a connection. */
    void onRefused() {
        if (mayBeDown) {
            mayBeDown = false;
            handler.onPeerDown(peerId);
        }
    }

    /** Closes the connection without telling the handler. */
    void shutDown() {
        close("this node closed the transport");
        lossReason = null;
    }

    private void stamp(final long nowNs) {
        if (openedSinceWork) {
            openedAtNs = nowNs;
            sentAtNs = nowNs;
            receivedAtNs = nowNs;
            openedSinceWork = false;
        }
        if (sentSinceWork) {
            sentAtNs = nowNs;
            sentSinceWork = false;
        }
        if (receivedSinceWork) {
            receivedAtNs = nowNs;
            receivedSinceWork = false;
        }
    }

    /**
     * Writes the queued bytes and then a body. Any part of the body that the socket does not accept is added to the
     * queue. Returns false if the connection broke.
     */
    private boolean write(final SocketChannel current, final ByteBuffer body) {
        final int pendingLength = queue.length() + body.remaining();
        final int writtenLength;
        try {
            writtenLength = queue.writeTo(current, body);
        } catch (final IOException e) {
            close(String.valueOf(e.getMessage()));
            return false;
        }
        counters.increment(NetworkCounter.WRITES);
        counters.add(NetworkCounter.BYTES_SENT, writtenLength);
        sentSinceWork = true;
        if (writtenLength < pendingLength) {
            counters.increment(NetworkCounter.PARTIAL_WRITES);
            queue.put(body);
            watchForWritable();
        }
        return true;
    }

    private void watchForWritable() {
        final SelectionKey current = key;
        if (current != null) {
            current.interestOps(SelectionKey.OP_READ | SelectionKey.OP_WRITE);
        }
    }

    private void read(final SocketChannel current) {
        final int count;
        try {
            count = received.readFrom(current);
        } catch (final IOException e) {
            close(String.valueOf(e.getMessage()));
            return;
        }
        if (count < 0) {
            close("the peer closed the connection");
            return;
        }
        counters.increment(NetworkCounter.READS);
        counters.add(NetworkCounter.BYTES_RECEIVED, count);
        receivedSinceWork = true;
        if (!takeMessages(current)) {
            return;
        }
        if (!received.compact()) {
            closeForMemory(received.announcedLength());
        } else if (count > 0 && received.hasHeader()) {
            handler.onPartReceived(
                    peerId, PeerMessage.templateId(received.buffer(), received.offset()), received.groupId());
        }
    }

    /** Passes every complete message to the handler. Returns false if the connection was closed in the meantime. */
    @SuppressWarnings("ReferenceEquality")
    private boolean takeMessages(final SocketChannel current) {
        while (true) {
            final int length = received.messageLength();
            if (length == ReceiveQueue.INCOMPLETE) {
                return true;
            }
            if (length == ReceiveQueue.MALFORMED) {
                counters.increment(NetworkCounter.BAD_MESSAGES);
                close("invalid message length: length=" + received.announcedLength() + ", maxMessageLength="
                        + settings.maxMessageLength());
                return false;
            }
            counters.increment(NetworkCounter.MESSAGES_RECEIVED);
            if (!take(received.buffer(), received.offset(), length)) {
                close("invalid message");
                return false;
            }
            // The handler may have sent a message, and found that the connection is broken.
            if (channel != current) {
                return false;
            }
            received.take(length);
        }
    }

    private boolean take(final DirectBuffer buffer, final int offset, final int length) {
        // A longer message cannot be a keep-alive, so pass it on without reading its type.
        if (length > KEEP_ALIVE_LENGTH) {
            return handler.onFrame(peerId, buffer, offset, length);
        }
        final boolean isKeepAlive = PeerMessage.templateId(buffer, offset) == KeepAliveEncoder.TEMPLATE_ID
                && PeerMessage.schemaId(buffer, offset) == MessageHeaderDecoder.SCHEMA_ID
                && WireFrame.isValid(buffer, offset, length - WireFrame.HEADER_LENGTH, checksum);
        if (!isKeepAlive) {
            counters.increment(NetworkCounter.BAD_MESSAGES);
        }
        return isKeepAlive;
    }

    private void closeForMemory(final int length) {
        close("not enough direct memory for a message: length=" + length
                + "; raise -XX:MaxDirectMemorySize, or lower append.max.bytes and max.command.bytes on all nodes");
    }

    private void close(final String reason) {
        final SocketChannel current = channel;
        if (current != null) {
            PeerSockets.close(current);
            channel = null;
            key = null;
            lossReason = reason;
        }
    }

    private void reportIncarnation(final long newIncarnation) {
        if (wasConnected && incarnation != newIncarnation) {
            LOGGER.log(
                    Level.WARNING,
                    "a peer has reconnected with a different data directory: peer=" + peerId + ", incarnation="
                            + newIncarnation
                            + ", before=" + incarnation
                            + "; if the peer has lost its data, it does not vote until it has caught up");
        }
        wasConnected = true;
        incarnation = newIncarnation;
    }

    private void reportLoss() {
        final String reason = lossReason;
        if (reason != null) {
            lossReason = null;
            mayBeDown = true;
            counters.increment(NetworkCounter.CONNECTIONS_LOST);
            log.onDisconnected(reason);
            handler.onPeerDisconnected(peerId);
        }
    }
}
