package io.balsa.network.inprocess;

import io.balsa.network.ProtocolVersions;
import io.balsa.network.Transport;
import java.nio.ByteBuffer;
import org.agrona.DirectBuffer;
import org.agrona.collections.Int2ObjectHashMap;

/**
 * A node's connection to an {@link InProcessNetwork}. {@link #doWork} delivers received messages, and ignores its time argument.
 *
 * <p>Threading: one thread per node. Ownership: see {@link Transport}. Allocates nothing after construction.
 */
public final class InProcessTransport implements Transport {
    private final InProcessLink[] links;
    private final Int2ObjectHashMap<InProcessLink> linkById = new Int2ObjectHashMap<>();
    private final int maxMessageLength;
    private boolean isClosed;

    InProcessTransport(final InProcessLink[] links, final int maxMessageLength) {
        this.links = links;
        this.maxMessageLength = maxMessageLength;
        for (final InProcessLink link : links) {
            linkById.put(link.peerId(), link);
        }
    }

    @Override
    public boolean offer(
            final int peerId, final DirectBuffer message, final int offset, final int length, final ByteBuffer body) {
        final int totalLength = length + body.remaining();
        if (totalLength > maxMessageLength) {
            throw new IllegalArgumentException(
                    "message too long: length=" + totalLength + ", maxMessageLength=" + maxMessageLength);
        }
        final InProcessLink link = linkById.get(peerId);
        return link != null && link.offer(message, offset, length, body);
    }

    /** Returns the newest version, because all nodes in a process run the same release, and none is limited to an older version. */
    @Override
    public int version(final int peerId) {
        final InProcessLink link = linkById.get(peerId);
        return link != null && link.isConnected() ? ProtocolVersions.SPOKEN.newest() : ProtocolVersions.NONE;
    }

    @Override
    public int doWork(final long nowNs) {
        int workCount = 0;
        for (int i = 0; i < links.length && !isClosed; i++) {
            workCount += links[i].doWork();
        }
        return workCount;
    }

    @Override
    public void close() {
        if (!isClosed) {
            isClosed = true;
            for (final InProcessLink link : links) {
                link.shutDown();
            }
        }
    }
}
