package io.balsa.node.groups;

import io.balsa.network.Announcement;
import io.balsa.network.FrameHandler;
import io.balsa.network.PeerMessage;
import io.balsa.node.replica.peers.PeerRouter;
import io.balsa.pool.BufferPool;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.function.IntUnaryOperator;
import org.agrona.DirectBuffer;
import org.agrona.collections.Int2ObjectHashMap;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Shares the connections of the first loop with the further loops. It passes each message to the loop of its group, and sends theirs.
 *
 * <p>Threading: the first loop.
 */
final class PeerRelay implements FrameHandler {
    /** A connection ends if a loop leaves this much of it unread. Waiting for that loop would block the groups of all other loops. */
    private static final int MOST_UNREAD_BYTES = 32 << 20;

    /** Below this length, a router lets every message into the queue for a peer. */
    private static final int SHORT_QUEUE_BYTES = 64 << 10;

    private static final class Target {
        private final Int2ObjectHashMap<PeerLane> lanes = new Int2ObjectHashMap<>();
        private final LaneTransport transport;
        private final Runnable wake;
        private boolean hasNews;

        Target(final LaneTransport transport, final Runnable wake) {
            this.transport = transport;
            this.wake = wake;
        }
    }

    private final ByteBuffer noBody = ByteBuffer.allocateDirect(0);
    private final UnsafeBuffer part = new UnsafeBuffer(new byte[2 * Integer.BYTES]);
    private final BufferPool pool = new BufferPool(MOST_UNREAD_BYTES);
    private final List<Target> targets = new ArrayList<>();
    private final PeerRouter first;
    private final IntUnaryOperator loopOf;

    /** @param loopOf returns the number of the loop of a group */
    PeerRelay(final PeerRouter first, final IntUnaryOperator loopOf) {
        this.first = first;
        this.loopOf = loopOf;
    }

    /** Adds the loop with the next number. */
    void add(final LaneTransport transport, final Runnable wake) {
        targets.add(new Target(transport, wake));
    }

    @Override
    public boolean onFrame(final int from, final DirectBuffer buffer, final int offset, final int length) {
        final int groupId = PeerMessage.groupId(buffer, offset, length);
        if (groupId < 0) {
            boolean isTaken = first.onFrame(from, buffer, offset, length);
            for (int loop = 1; loop <= targets.size() && isTaken; loop++) {
                isTaken = pass(loop, from, PeerLane.MESSAGE, buffer, offset, length);
            }
            return isTaken;
        }
        final int loop = loopOf.applyAsInt(groupId);
        return loop == 0
                ? first.onFrame(from, buffer, offset, length)
                : pass(loop, from, PeerLane.MESSAGE, buffer, offset, length);
    }

    @Override
    public void onPartReceived(final int from, final int templateId, final int groupId) {
        final int loop = groupId < 0 ? 0 : loopOf.applyAsInt(groupId);
        if (loop == 0) {
            first.onPartReceived(from, templateId, groupId);
        } else {
            part.putInt(0, templateId);
            part.putInt(Integer.BYTES, groupId);
            pass(loop, from, PeerLane.PART, part, 0, part.capacity());
        }
    }

    private boolean pass(
            final int loop,
            final int from,
            final int type,
            final DirectBuffer buffer,
            final int offset,
            final int length) {
        final Target target = targets.get(loop - 1);
        final PeerLane lane = target.lanes.get(from);
        if (lane == null || lane.isClosed || lane.inbound.filledBytes() >= MOST_UNREAD_BYTES) {
            return false;
        }
        lane.inbound.add(type, buffer, offset, length, noBody);
        target.hasNews = true;
        return true;
    }

    @Override
    public boolean onIntroduction(final Announcement announcement) {
        return first.onIntroduction(announcement);
    }

    @Override
    public void onPeerConnected(final int peerId) {
        closeLanes(peerId);
        for (final Target target : targets) {
            final PeerLane lane = new PeerLane(peerId, first.version(peerId), pool);
            target.lanes.put(peerId, lane);
            target.transport.open(lane);
        }
        first.onPeerConnected(peerId);
    }

    @Override
    public void onPeerDisconnected(final int peerId) {
        closeLanes(peerId);
        first.onPeerDisconnected(peerId);
    }

    @Override
    public void onPeerDown(final int peerId) {
        for (final Target target : targets) {
            target.transport.onPeerDown(peerId);
            target.hasNews = true;
        }
        first.onPeerDown(peerId);
    }

    private void closeLanes(final int peerId) {
        for (final Target target : targets) {
            final PeerLane lane = target.lanes.get(peerId);
            if (lane != null) {
                lane.isClosed = true;
            }
            target.hasNews = true;
        }
    }

    /** Sends the messages of the further loops, and wakes those that have news. Returns the amount of work. */
    int doWork() {
        int work = 0;
        for (int i = 0; i < targets.size(); i++) {
            final Target target = targets.get(i);
            for (final Iterator<PeerLane> lanes = target.lanes.values().iterator(); lanes.hasNext(); ) {
                final PeerLane lane = lanes.next();
                // The transport does not report the connections that it closes for a new list of peers.
                if (lane.isClosed || !first.isConnected(lane.peerId)) {
                    lane.isClosed = true;
                    lanes.remove();
                } else {
                    work += send(target, lane);
                }
            }
            if (target.hasNews) {
                target.hasNews = false;
                target.wake.run();
            }
        }
        return work;
    }

    private int send(final Target target, final PeerLane lane) {
        final boolean wasLong = lane.unsentBytes + lane.outbound.filledBytes() >= SHORT_QUEUE_BYTES;
        final RecordQueue records = lane.outbound.read();
        int count = 0;
        while (!records.isEmpty()
                && first.offer(lane.peerId, records.buffer(), records.firstOffset(), records.firstLength(), noBody)) {
            records.removeFirst();
            count++;
        }
        lane.unsentBytes = records.bytes() + first.queuedBytes(lane.peerId);
        // Groups of that loop may be waiting for a short queue.
        target.hasNews |= wasLong && lane.unsentBytes < SHORT_QUEUE_BYTES;
        return count;
    }
}
