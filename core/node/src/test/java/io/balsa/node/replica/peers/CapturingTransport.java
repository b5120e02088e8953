package io.balsa.node.replica.peers;

import io.balsa.network.ProtocolVersions;
import io.balsa.network.Transport;
import java.nio.ByteBuffer;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** A transport that keeps a copy of the last offered message. */
final class CapturingTransport implements Transport {
    private UnsafeBuffer message = new UnsafeBuffer(new byte[0]);
    private int peerId;
    private boolean isConnected = true;
    private int version = ProtocolVersions.SPOKEN.newest();
    private boolean isFull;

    UnsafeBuffer message() {
        return message;
    }

    int peerId() {
        return peerId;
    }

    void setConnected(final boolean newIsConnected) {
        isConnected = newIsConnected;
    }

    void setFull(final boolean newIsFull) {
        isFull = newIsFull;
    }

    @Override
    public boolean offer(
            final int toPeerId, final DirectBuffer head, final int offset, final int length, final ByteBuffer body) {
        if (!isConnected || isFull) {
            return false;
        }
        peerId = toPeerId;
        final int bodyLength = body.remaining();
        message = new UnsafeBuffer(ByteBuffer.allocateDirect(length + bodyLength));
        message.putBytes(0, head, offset, length);
        message.putBytes(length, body, bodyLength);
        return true;
    }

    @Override
    public int version(final int toPeerId) {
        return isConnected ? version : ProtocolVersions.NONE;
    }

    @Override
    public int doWork(final long nowNs) {
        return 0;
    }

    @Override
    public void close() {
        isConnected = false;
    }
}
