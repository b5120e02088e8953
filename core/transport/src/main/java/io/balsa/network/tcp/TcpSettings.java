package io.balsa.network.tcp;

import java.util.concurrent.TimeUnit;

/**
 * The buffer sizes and timeouts of a {@link TcpTransport}. Create the settings with {@link #forMessagesUpTo}. The
 * {@code with} methods return copies with other values.
 *
 * @param maxMessageLength length of the longest message in bytes, sent or received; must be equal on every node. If a peer starts to send a
 *     longer message, its connection is closed
 * @param sendQueueBytes size of the queue for each peer. The queue grows if a single message is longer
 * @param receiveBufferBytes size of the receive buffer for each peer. The buffer grows if a single message is longer
 * @param socketSendBufferBytes SO_SNDBUF; 0 for the operating system's default, which adapts to the traffic
 * @param socketReceiveBufferBytes SO_RCVBUF; 0 for the operating system's default
 * @param maxPendingHandshakes maximum number of connections whose handshake is not complete, at least 1
 * @param handshakeTimeoutNs longest time from the start of a connection to the end of its handshake, which takes three round trips with TLS
 * @param reconnectMinNs shortest pause before the next attempt to connect; it doubles with each failure
 * @param reconnectMaxNs longest pause
 * @param keepAliveNs a keep-alive is sent if no message was sent for this time
 * @param silenceTimeoutNs a connection is closed if nothing is received for this time; must be more than {@code keepAliveNs}
 */
public record TcpSettings(
        int maxMessageLength,
        int sendQueueBytes,
        int receiveBufferBytes,
        int socketSendBufferBytes,
        int socketReceiveBufferBytes,
        int maxPendingHandshakes,
        long handshakeTimeoutNs,
        long reconnectMinNs,
        long reconnectMaxNs,
        long keepAliveNs,
        long silenceTimeoutNs) {

    private static final int SEND_QUEUE_BYTES = 1024 * 1024;
    private static final int RECEIVE_BUFFER_BYTES = 256 * 1024;
    private static final int MAX_PENDING_HANDSHAKES = 16;
    private static final long HANDSHAKE_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(5);
    private static final long RECONNECT_MIN_NS = TimeUnit.MILLISECONDS.toNanos(10);
    private static final long RECONNECT_MAX_NS = TimeUnit.MILLISECONDS.toNanos(250);
    private static final long KEEP_ALIVE_NS = TimeUnit.MILLISECONDS.toNanos(500);
    private static final long SILENCE_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(3);

    /**
     * Checks all values.
     *
     * @throws IllegalArgumentException if a value is out of range; the message names it
     */
    public TcpSettings {
        atLeast("maxMessageLength", maxMessageLength, Handshake.MAX_LENGTH);
        atLeast("sendQueueBytes", sendQueueBytes, Handshake.MAX_LENGTH);
        atLeast("receiveBufferBytes", receiveBufferBytes, Handshake.MAX_LENGTH);
        atLeast("socketSendBufferBytes", socketSendBufferBytes, 0);
        atLeast("socketReceiveBufferBytes", socketReceiveBufferBytes, 0);
        atLeast("maxPendingHandshakes", maxPendingHandshakes, 1);
        atLeast("handshakeTimeoutNs", handshakeTimeoutNs, 1);
        atLeast("reconnectMinNs", reconnectMinNs, 1);
        atLeast("reconnectMaxNs", reconnectMaxNs, reconnectMinNs);
        atLeast("keepAliveNs", keepAliveNs, 1);
        atLeast("silenceTimeoutNs", silenceTimeoutNs, keepAliveNs + 1);
    }

    /**
     * Returns the default settings. The pause between connection attempts is 10 to 250 ms. The defaults are meant for networks with a
     * round-trip time far below that pause.
     *
     * @param maxMessageLength length of the longest message in bytes
     */
    public static TcpSettings forMessagesUpTo(final int maxMessageLength) {
        return new TcpSettings(
                maxMessageLength,
                SEND_QUEUE_BYTES,
                RECEIVE_BUFFER_BYTES,
                0,
                0,
                MAX_PENDING_HANDSHAKES,
                HANDSHAKE_TIMEOUT_NS,
                RECONNECT_MIN_NS,
                RECONNECT_MAX_NS,
                KEEP_ALIVE_NS,
                SILENCE_TIMEOUT_NS);
    }

    /** Returns a copy with other buffer sizes per peer. */
    public TcpSettings withBuffers(final int newSendQueueBytes, final int newReceiveBufferBytes) {
        return new TcpSettings(
                maxMessageLength,
                newSendQueueBytes,
                newReceiveBufferBytes,
                socketSendBufferBytes,
                socketReceiveBufferBytes,
                maxPendingHandshakes,
                handshakeTimeoutNs,
                reconnectMinNs,
                reconnectMaxNs,
                keepAliveNs,
                silenceTimeoutNs);
    }

    /** Returns a copy with other values for SO_SNDBUF and SO_RCVBUF; 0 for the operating system's default. */
    public TcpSettings withSocketBuffers(final int newSocketSendBufferBytes, final int newSocketReceiveBufferBytes) {
        return new TcpSettings(
                maxMessageLength,
                sendQueueBytes,
                receiveBufferBytes,
                newSocketSendBufferBytes,
                newSocketReceiveBufferBytes,
                maxPendingHandshakes,
                handshakeTimeoutNs,
                reconnectMinNs,
                reconnectMaxNs,
                keepAliveNs,
                silenceTimeoutNs);
    }

    /** Returns a copy with other limits for handshakes. */
    public TcpSettings withHandshakes(final int newMaxPendingHandshakes, final long newHandshakeTimeoutNs) {
        return new TcpSettings(
                maxMessageLength,
                sendQueueBytes,
                receiveBufferBytes,
                socketSendBufferBytes,
                socketReceiveBufferBytes,
                newMaxPendingHandshakes,
                newHandshakeTimeoutNs,
                reconnectMinNs,
                reconnectMaxNs,
                keepAliveNs,
                silenceTimeoutNs);
    }

    /** Returns a copy with other pauses between attempts to connect. */
    public TcpSettings withReconnect(final long newReconnectMinNs, final long newReconnectMaxNs) {
        return new TcpSettings(
                maxMessageLength,
                sendQueueBytes,
                receiveBufferBytes,
                socketSendBufferBytes,
                socketReceiveBufferBytes,
                maxPendingHandshakes,
                handshakeTimeoutNs,
                newReconnectMinNs,
                newReconnectMaxNs,
                keepAliveNs,
                silenceTimeoutNs);
    }

    /**
     * Returns a copy with another keep-alive interval and silence timeout, which are used to detect dead connections.
     */
    public TcpSettings withLiveness(final long newKeepAliveNs, final long newSilenceTimeoutNs) {
        return new TcpSettings(
                maxMessageLength,
                sendQueueBytes,
                receiveBufferBytes,
                socketSendBufferBytes,
                socketReceiveBufferBytes,
                maxPendingHandshakes,
                handshakeTimeoutNs,
                reconnectMinNs,
                reconnectMaxNs,
                newKeepAliveNs,
                newSilenceTimeoutNs);
    }

    private static void atLeast(final String name, final long value, final long bound) {
        if (value < bound) {
            throw new IllegalArgumentException("setting out of range: " + name + "=" + value + ", atLeast=" + bound);
        }
    }
}
