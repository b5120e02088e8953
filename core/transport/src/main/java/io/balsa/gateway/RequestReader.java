package io.balsa.gateway;

import io.balsa.gateway.port.GatewayCounters;
import io.balsa.link.ReceiveBuffer;
import io.balsa.tls.TlsRecord;
import java.io.IOException;
import java.nio.ByteOrder;

/**
 * Reads the bytes from clients, splits them into frames and passes these to the {@link ChannelDispatcher}.
 *
 * <p>If the ingress ring is full, the gateway stops reading the connection and keeps its next frame. The socket buffer fills up, and TCP
 * slows the client down. Nothing is lost, and other clients do not wait.
 *
 * <p>All connections share one read buffer. If a frame is incomplete or has to wait, its bytes move to a separate buffer of the connection.
 *
 * <p>Threading: the gateway's thread.
 */
final class RequestReader implements GatewayConnection.Events {
    private final ConnectionTable connections;
    private final ChannelDispatcher dispatcher;
    private final ReplyWriter writer;
    private final GatewayCounters counters;
    private final RefusalLog refusalLog;
    private final ReceiveBuffer shared;

    private boolean someBlocked;
    private int firstToRetry;
    private long nowNs;

    /** Allocates the shared read buffer. */
    RequestReader(
            final int bufferBytes,
            final ConnectionTable connections,
            final ChannelDispatcher dispatcher,
            final ReplyWriter writer,
            final GatewayCounters counters,
            final RefusalLog refusalLog) {
        this.connections = connections;
        this.dispatcher = dispatcher;
        this.writer = writer;
        this.counters = counters;
        this.refusalLog = refusalLog;
        shared = new ReceiveBuffer(bufferBytes);
    }

    void time(final long currentNs) {
        nowNs = currentNs;
    }

    @Override
    public void onReadable(final GatewayConnection connection) {
        final ReceiveBuffer own = connection.receiveBuffer();
        final ReceiveBuffer received = own.isAttached() ? own : shared;
        final int count;
        try {
            count = connection.receive(received, nowNs);
        } catch (final IOException e) {
            // The client reset the connection, so no answer can reach it.
            connections.close(connection);
            return;
        }
        if (count < 0) {
            onEnd(connection);
        } else {
            takeFrames(connection, received);
        }
    }

    @Override
    public void onWritable(final GatewayConnection connection) {
        writer.flush(connection);
    }

    /**
     * Retries the frames that did not fit on the ingress ring. Starts with the first connection that was still blocked in the previous
     * call. This order makes the connections take turns. If a connection waited too long, its client would consider this node dead and send
     * everything again.
     *
     * @return number of frames handled
     */
    int retryBlocked() {
        if (!someBlocked) {
            return 0;
        }
        someBlocked = false;
        final int capacity = connections.capacity();
        final int first = firstToRetry;
        boolean hasRoom = true;
        int taken = 0;
        for (int i = 0; i < capacity; i++) {
            final int slot = (first + i) % capacity;
            final GatewayConnection connection = connections.at(slot);
            if (connection != null && connection.isReadPaused()) {
                connection.resumeReading(nowNs);
                taken += takeFrames(connection, connection.receiveBuffer());
                if (hasRoom && connection.isReadPaused()) {
                    hasRoom = false;
                    firstToRetry = slot;
                }
            }
        }
        return taken;
    }

    /** Returns the number of frames handled. */
    private int takeFrames(final GatewayConnection connection, final ReceiveBuffer received) {
        final int taken = dispatchFrames(connection, received);
        if (connection.state() == GatewayConnection.State.VISITING
                && received.isEmpty()
                && connection.channels().root().parked == null) {
            // A client that connected after the connection limit was reached may only ask for the status. This client
            // sent a hello without a status request, so reject the connection.
            dispatcher.refuseBeyondLimit(connection);
        }
        if (!connection.takesReplies()) {
            received.clear();
        }
        if (received.isEmpty()) {
            connection.releaseReceived();
        } else if (!connection.receiveBuffer().isAttached() && !connection.keep(received)) {
            received.clear();
            counters.onRefused();
            connections.close(connection);
        }
        return taken;
    }

    /** Returns the number of frames handled. */
    private int dispatchFrames(final GatewayConnection connection, final ReceiveBuffer received) {
        int taken = 0;
        while (connection.takesReplies()) {
            final int length = received.next();
            if (length <= 0) {
                if (length != ReceiveBuffer.INCOMPLETE) {
                    reportTls(connection, received);
                    onBadFrame(connection, length);
                }
                return taken;
            }
            switch (dispatcher.onFrame(connection, received.buffer(), received.offset(), length)) {
                case TAKEN -> {
                    received.consume(length);
                    taken++;
                }
                case BLOCKED, LATER -> {
                    block(connection);
                    return taken;
                }
                case BAD -> onBadFrame(connection, ReceiveBuffer.DAMAGED);
            }
        }
        return taken;
    }

    private void block(final GatewayConnection connection) {
        someBlocked = true;
        counters.onBackPressure();
        connection.pauseReading();
    }

    /** Closes the connection. The client is told the reason only if its frame is too long and the handshake is complete. */
    private void onBadFrame(final GatewayConnection connection, final int fault) {
        counters.onBadFrame();
        if (fault == ReceiveBuffer.OVERSIZED && connection.state() == GatewayConnection.State.OPEN) {
            dispatcher.refuseOversized(connection);
        } else {
            connections.close(connection);
        }
    }

    private void reportTls(final GatewayConnection connection, final ReceiveBuffer received) {
        if (connection.state() == GatewayConnection.State.GREETING
                && TlsRecord.isHandshake(received.buffer().getShort(received.offset(), ByteOrder.BIG_ENDIAN))) {
            refusalLog.onRefused("the client uses TLS, but tls.mode of this node is OFF");
        }
    }

    private void onEnd(final GatewayConnection connection) {
        if (!connection.receiveBuffer().isEmpty()) {
            counters.onBadFrame();
        }
        connections.close(connection);
    }
}
