package io.balsa.node.groups;

import io.balsa.network.FrameHandler;
import io.balsa.network.ProtocolVersions;
import io.balsa.network.Transport;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.agrona.DirectBuffer;
import org.agrona.collections.Int2ObjectHashMap;

/**
 * The transport of a loop without sockets. It reaches each peer through a {@link PeerLane} to the {@link PeerRelay}.
 *
 * <p>Threading: that loop, except for {@link #open} and {@link #onPeerDown}.
 */
final class LaneTransport implements Transport {

    private final Queue<PeerLane> opened = new ConcurrentLinkedQueue<>();
    private final Queue<Integer> downs = new ConcurrentLinkedQueue<>();
    private final Int2ObjectHashMap<PeerLane> byPeer = new Int2ObjectHashMap<>();
    private final List<PeerLane> lanes = new ArrayList<>();
    private final FrameHandler handler;
    private final int limitBytes;
    private final Runnable wakeRelay;
    private boolean hasUnflushed;

    LaneTransport(final FrameHandler handler, final int limitBytes, final Runnable wakeRelay) {
        this.handler = handler;
        this.limitBytes = limitBytes;
        this.wakeRelay = wakeRelay;
    }

    void open(final PeerLane lane) {
        // This loop may hang while its peers connect again and again.
        opened.removeIf(earlier -> earlier.isClosed);
        opened.add(lane);
    }

    void onPeerDown(final int peerId) {
        downs.removeIf(earlier -> earlier == peerId);
        downs.add(peerId);
    }

    @Override
    public int doWork(final long nowNs) {
        // Take the report first. Its lane was closed before, so that lane ends below.
        final Integer down = downs.poll();
        int work = down == null ? 0 : 1;
        for (PeerLane lane = opened.poll(); lane != null; lane = opened.poll()) {
            end(lane.peerId);
            lanes.add(lane);
            byPeer.put(lane.peerId, lane);
            handler.onPeerConnected(lane.peerId);
            work++;
        }
        for (int i = lanes.size() - 1; i >= 0; i--) {
            work += receive(lanes.get(i));
        }
        if (down != null && !byPeer.containsKey(down.intValue())) {
            handler.onPeerDown(down);
        }
        return work;
    }

    private int receive(final PeerLane lane) {
        // Read the flag first, so that the last messages of a connection still arrive.
        boolean isOpen = !lane.isClosed;
        int count = 0;
        for (final RecordQueue records = lane.inbound.read(); !records.isEmpty(); records.removeFirst()) {
            final DirectBuffer buffer = records.buffer();
            final int offset = records.firstOffset();
            count++;
            if (records.firstType() == PeerLane.PART) {
                handler.onPartReceived(lane.peerId, buffer.getInt(offset), buffer.getInt(offset + Integer.BYTES));
            } else if (!handler.onFrame(lane.peerId, buffer, offset, records.firstLength())) {
                isOpen = false;
                break;
            }
        }
        if (!isOpen) {
            end(lane.peerId);
        }
        return count;
    }

    private void end(final int peerId) {
        final PeerLane lane = byPeer.remove(peerId);
        if (lane != null) {
            lane.isClosed = true;
            lanes.remove(lane);
            handler.onPeerDisconnected(peerId);
        }
    }

    @Override
    public boolean offer(
            final int peerId, final DirectBuffer message, final int offset, final int length, final ByteBuffer body) {
        final PeerLane lane = byPeer.get(peerId);
        if (lane == null || lane.outbound.filledBytes() >= limitBytes) {
            return false;
        }
        lane.outbound.add(PeerLane.MESSAGE, message, offset, length, body);
        hasUnflushed = true;
        return true;
    }

    @Override
    public void flush() {
        if (hasUnflushed) {
            hasUnflushed = false;
            wakeRelay.run();
        }
    }

    @Override
    public int queuedBytes(final int peerId) {
        final PeerLane lane = byPeer.get(peerId);
        return lane == null ? 0 : lane.outbound.filledBytes() + lane.unsentBytes;
    }

    @Override
    public int version(final int peerId) {
        final PeerLane lane = byPeer.get(peerId);
        return lane == null ? ProtocolVersions.NONE : lane.version;
    }

    @Override
    public void close() {
        // The first loop closes the sockets.
    }
}
