package io.balsa.network;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.codec.FrameChecksum;
import io.balsa.codec.WireFrame;
import io.balsa.codec.sbe.peer.MessageHeaderEncoder;
import io.balsa.log.MemoryLogStore;
import io.balsa.node.replica.peers.PeerPublisher;
import io.balsa.testing.Seeds;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

class ListTransportTest {
    private static final int PEER = 2;

    private final List<UnsafeBuffer> wire = new ArrayList<>();
    /** The group of each received message. */
    private final List<Integer> received = new ArrayList<>();

    private final NetworkCounters counters = new NetworkCounters();
    private final Ends ends = new Ends();
    private final ListTransport lists = new ListTransport(ends, counters, handler -> ends);
    private int version = ProtocolVersions.SPOKEN.newest();
    private boolean isFull;

    ListTransportTest() {
        lists.batchWrites();
    }

    private boolean sendRow(final int groupId) {
        return publisher(groupId).sendRest(PEER, 1, 1);
    }

    private PeerPublisher publisher(final int groupId) {
        return new PeerPublisher(lists, new MemoryLogStore(1, 8), groupId, 1);
    }

    private boolean deliver(final UnsafeBuffer frame) {
        return lists.onFrame(PEER, frame, 0, frame.capacity());
    }

    @Test
    void shouldDeliverAllAcceptedMessagesInOrder() {
        Seeds.forEach(ListTransportTest.class, 20, seed -> {
            final Random random = new Random(seed);
            final List<Integer> accepted = new ArrayList<>();
            wire.clear();
            received.clear();
            for (int id = 0; id < 1000; id++) {
                isFull = random.nextInt(200) == 0 ? !isFull : isFull;
                if (random.nextInt(150) == 0 ? publisher(id).sendHeartbeat(PEER, 1, 1, 0) : sendRow(id)) {
                    accepted.add(id);
                }
            }
            isFull = false;
            lists.flush();

            assertThat(wire).allMatch(this::deliver).hasSizeLessThan(50);
            assertThat(received).isEqualTo(accepted);
        });
    }

    @Test
    void shouldSendNoRowOnALaterConnection() {
        sendRow(1);
        lists.onPeerConnected(PEER);
        sendRow(2);
        lists.flush();

        assertThat(wire).allMatch(this::deliver);
        assertThat(received).containsExactly(2);
    }

    @Test
    void shouldRejectADamagedOrCutListBeforeItsFirstRow() {
        sendRow(1);
        sendRow(2);
        lists.flush();
        final byte[] list = wire.get(0).byteArray();

        for (int at = MessageList.ROWS_OFFSET; at < list.length; at++) {
            final byte[] damaged = list.clone();
            damaged[at] ^= 1;
            assertThat(deliver(new UnsafeBuffer(damaged))).isFalse();
        }
        final UnsafeBuffer cut = new UnsafeBuffer(list, 0, list.length - Long.BYTES);
        new MessageHeaderEncoder()
                .wrap(cut, PeerMessage.HEADER_OFFSET)
                .blockLength(cut.capacity() - PeerMessage.BLOCK_OFFSET);
        WireFrame.seal(cut, 0, cut.capacity() - WireFrame.HEADER_LENGTH, 0, new FrameChecksum());

        assertThat(deliver(cut)).isFalse();
        assertThat(received).isEmpty();
        assertThat(counters.get(NetworkCounter.BAD_MESSAGES)).isEqualTo(list.length - MessageList.ROWS_OFFSET + 1);
    }

    /** The sockets below the lists, and the handler above them. */
    private final class Ends implements Transport, FrameHandler {
        @Override
        public boolean offer(
                final int peerId,
                final DirectBuffer message,
                final int offset,
                final int length,
                final ByteBuffer body) {
            final UnsafeBuffer frame = new UnsafeBuffer(new byte[length]);
            frame.putBytes(0, message, offset, length);
            return !isFull && wire.add(frame);
        }

        @Override
        public boolean onFrame(final int from, final DirectBuffer buffer, final int offset, final int length) {
            received.add(PeerMessage.groupId(buffer, offset, length));
            return WireFrame.isValid(buffer, offset, length - WireFrame.HEADER_LENGTH, new FrameChecksum());
        }

        @Override
        public int version(final int peerId) {
            return version;
        }

        @Override
        public int doWork(final long nowNs) {
            return 0;
        }

        @Override
        public void onPeerConnected(final int peerId) {}

        @Override
        public void onPeerDisconnected(final int peerId) {}

        @Override
        public void close() {}
    }
}
