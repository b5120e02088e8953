package io.balsa.network.tcp;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.network.NetworkCounter;
import io.balsa.network.PeerAddress;
import io.balsa.testing.CapturedLog;
import io.balsa.testing.Seeds;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Accepted messages arrive complete and in order while the connection exists, and the transport detects dead connections. */
class TcpTransportTest {
    private static final int MAX_MESSAGE_LENGTH = 64 * 1024;

    @RegisterExtension
    private final CapturedLog log = new CapturedLog("io.balsa.network");

    /** With such small buffers, a few messages fill everything between two nodes. */
    private final TcpSettings settings = TcpSettings.forMessagesUpTo(MAX_MESSAGE_LENGTH)
            .withReconnect(1, 1)
            .withSocketBuffers(4096, 4096)
            .withBuffers(2 * MAX_MESSAGE_LENGTH, MAX_MESSAGE_LENGTH);

    private final List<AutoCloseable> open = new ArrayList<>();
    private final RecordingHandler handler1 = new RecordingHandler();
    private final RecordingHandler handler2 = new RecordingHandler();
    private final TcpNode node1 = opened(new TcpNode(1, settings, handler1, TcpNode.member(2), TcpNode.member(3)));
    private final TcpNode node2 = opened(new TcpNode(2, settings, handler2, node1.address()));

    private long nextNumber = 1;

    @AfterEach
    void closeAll() throws Exception {
        for (final AutoCloseable closeable : open) {
            closeable.close();
        }
    }

    @Test
    void shouldTakeALongMessageBehindABatch() {
        final TcpNode node3 = opened(new TcpNode(
                3,
                settings.withBuffers(MAX_MESSAGE_LENGTH, MAX_MESSAGE_LENGTH),
                new RecordingHandler(),
                node1.address()));
        TcpNode.await("a connection", () -> node3.transport().isConnected(1), node1, node3);
        node3.transport().batchWrites();

        assertThat(offer(node3, 1, TestFrames.MIN_LENGTH, 0)).isTrue();
        assertThat(offer(node3, 1, TestFrames.MIN_LENGTH, MAX_MESSAGE_LENGTH - TestFrames.MIN_LENGTH))
                .isTrue();
    }

    @Test
    void shouldWriteABatchWithOneCall() {
        awaitConnected();
        node2.transport().batchWrites();
        final long writes = node2.count(NetworkCounter.WRITES);

        for (int i = 0; i < 10; i++) {
            offer(node2, 1, TestFrames.MIN_LENGTH, 8);
        }
        assertThat(node2.transport().queuedBytes(1)).isEqualTo(10 * (TestFrames.MIN_LENGTH + 8));
        node2.transport().flush();

        assertThat(node2.count(NetworkCounter.WRITES)).isEqualTo(writes + 1);
        TcpNode.await("all messages", () -> handler1.numbers().size() == 10, node1);
    }

    @Test
    void shouldHoldShortMessagesUntilTheQueueWouldLookFull() {
        awaitConnected();
        node2.transport().batchWrites();
        final long writes = node2.count(NetworkCounter.WRITES);

        for (int i = 0; i < 63; i++) {
            offer(node2, 1, TestFrames.MIN_LENGTH, 1024 - TestFrames.MIN_LENGTH);
        }
        assertThat(node2.count(NetworkCounter.WRITES)).isEqualTo(writes);
        offer(node2, 1, TestFrames.MIN_LENGTH, 0);

        assertThat(node2.count(NetworkCounter.WRITES)).isEqualTo(writes + 1);
    }

    @Test
    void shouldWriteALongMessageAtOnce() {
        awaitConnected();
        node2.transport().batchWrites();
        final long writes = node2.count(NetworkCounter.WRITES);

        offer(node2, 1, TestFrames.MIN_LENGTH, 32 << 10);

        assertThat(node2.count(NetworkCounter.WRITES)).isEqualTo(writes + 1);
    }

    @Test
    void shouldDeliverMessagesOfAllLengthsInOrder() {
        awaitConnected();
        node2.transport().batchWrites();
        Seeds.forEach(TcpTransportTest.class, 10, seed -> {
            final Random random = new Random(seed);
            handler1.numbers().clear();
            handler2.numbers().clear();
            final List<Long> sentTo1 = new ArrayList<>();
            final List<Long> sentTo2 = new ArrayList<>();
            for (int i = 0; i < 300; i++) {
                final boolean isTo1 = random.nextBoolean();
                offerRandom(random, isTo1 ? node2 : node1, isTo1 ? 1 : 2, isTo1 ? sentTo1 : sentTo2);
                TcpNode.run(random.nextInt(4) == 0 ? 1 : 0, random.nextBoolean() ? node1 : node2);
                if (random.nextInt(20) == 0) {
                    node2.transport().flush();
                }
            }
            node2.transport().flush();

            TcpNode.await(
                    "all messages",
                    () -> handler1.numbers().size() >= sentTo1.size()
                            && handler2.numbers().size() >= sentTo2.size(),
                    node1,
                    node2);

            assertThat(handler1.numbers()).isEqualTo(sentTo1);
            assertThat(handler2.numbers()).isEqualTo(sentTo2);
            assertThat(handler1.isAnyDamaged() || handler2.isAnyDamaged()).isFalse();
        });
    }

    @Test
    void shouldGrowOnlyTheBuffersOfABusyPeerAmongMany() {
        final TcpSettings usual = TcpSettings.forMessagesUpTo(MAX_MESSAGE_LENGTH);
        // The node with the lowest id opens no connections.
        final TcpNode hub = opened(new TcpNode(
                1,
                usual,
                handler1,
                IntStream.rangeClosed(2, 100).mapToObj(TcpNode::member).toArray(PeerAddress[]::new)));
        final TcpNode busy = opened(new TcpNode(2, usual, handler2, hub.address()));
        TcpNode.await("a connection", () -> busy.transport().isConnected(1), hub, busy);
        final long firstBytes = hub.transport().bufferBytes();
        assertThat(firstBytes).isLessThan(4 << 20);

        final long sent = LongStream.iterate(0, i -> offer(hub, 2, 1000, 3000), i -> i + 1)
                .count();
        assertThat(hub.transport().queuedBytes(2)).isBetween(usual.sendQueueBytes() - 4000, usual.sendQueueBytes());
        final long received = LongStream.iterate(0, i -> offer(busy, 1, 1000, 3000), i -> i + 1)
                .count();
        TcpNode.await(
                "all messages",
                () -> handler2.numbers().size() == sent && handler1.numbers().size() == received,
                hub,
                busy);

        assertThat(handler1.isAnyDamaged() || handler2.isAnyDamaged()).isFalse();
        assertThat(hub.transport().bufferBytes() - firstBytes)
                .isBetween((long) usual.sendQueueBytes(), (long) usual.sendQueueBytes() + usual.receiveBufferBytes());
    }

    @Test
    void shouldRejectMessagesUntilThePeerReads() {
        awaitConnected();
        long taken = 0;
        while (offer(node2, 1, 1000, 3000)) {
            taken++;
        }
        assertThat(node2.transport().isConnected(1)).isTrue();
        assertThat(offer(node2, 1, 1000, 3000)).isFalse();
        assertThat(node2.count(NetworkCounter.BACK_PRESSURED)).isEqualTo(2);
        assertThat(node2.count(NetworkCounter.PARTIAL_WRITES)).isPositive();
        final long expected = taken;

        TcpNode.await("all messages", () -> handler1.numbers().size() == expected, node1, node2);
        assertThat(offer(node2, 1, 1000, 3000)).isTrue();
        TcpNode.await("one more", () -> handler1.numbers().size() == expected + 1, node1, node2);

        assertThat(handler1.numbers())
                .isEqualTo(LongStream.rangeClosed(1, taken + 1).boxed().toList());
        assertThat(handler1.isAnyDamaged()).isFalse();
        assertThat(node2.count(NetworkCounter.MESSAGES_SENT)).isEqualTo(taken + 1);
    }

    @Test
    void shouldAcceptMessagesUntilTheQueueIsExactlyFull() {
        awaitConnected();
        fillSocket();
        long queued = node2.count(NetworkCounter.MESSAGES_SENT);

        // The socket is full, so all further messages go to the queue, which is already partly filled.
        while (offer(node2, 1, 64, 0)) {
            queued++;
        }

        assertThat(queued).isGreaterThan(MAX_MESSAGE_LENGTH / 64);
        final long expected = queued;
        TcpNode.await("all messages", () -> handler1.numbers().size() == expected, node1, node2);
        assertThat(handler1.numbers())
                .isEqualTo(LongStream.rangeClosed(1, expected).boxed().toList());
    }

    @Test
    void shouldNotDisturbOthersWhenOnePeerReadsNothing() {
        awaitConnected();
        final RawPeer deaf = opened(RawPeer.connectAs(3, 1, node1, 1));
        fill(node1, 3);

        nextNumber = 1;
        for (int i = 0; i < 100; i++) {
            assertThat(offer(node1, 2, 100, 1000)).isTrue();
            final int expected = i + 1;
            TcpNode.await("message", () -> handler2.numbers().size() == expected, node2, node1);
        }

        assertThat(deaf.isEnded()).isFalse();
        assertThat(node1.transport().isConnected(3)).isTrue();
    }

    @Test
    void shouldAcceptTheLongestMessageAndThrowWhenItIsLonger() {
        awaitConnected();

        assertThat(offer(node2, 1, 64, MAX_MESSAGE_LENGTH - 64)).isTrue();
        assertThatThrownBy(() -> offer(node2, 1, 64, MAX_MESSAGE_LENGTH - 63))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("length=" + (MAX_MESSAGE_LENGTH + 1));

        TcpNode.await("the message", () -> handler1.numbers().size() == 1, node1, node2);
        assertThat(handler1.isAnyDamaged()).isFalse();
    }

    @Test
    void shouldDeliverWhenAMessageIsLongerThanTheBuffersOnBothSides() {
        final TcpSettings narrow = settings.withBuffers(Handshake.MAX_LENGTH, Handshake.MAX_LENGTH);
        final RecordingHandler handler = new RecordingHandler();
        final TcpNode listener = opened(new TcpNode(1, narrow, handler, TcpNode.member(5)));
        final TcpNode sender = opened(new TcpNode(5, narrow, new RecordingHandler(), listener.address()));
        TcpNode.await("a connection", () -> sender.transport().isConnected(1), listener, sender);

        for (final int length : new int[] {100, 600, 700, 5_000, 300, MAX_MESSAGE_LENGTH, 64}) {
            TcpNode.await("room", () -> offer(sender, 1, 64, length - 64), listener, sender);
        }

        TcpNode.await("all messages", () -> handler.numbers().size() == 7, listener, sender);
        assertThat(handler.numbers()).containsExactly(1L, 2L, 3L, 4L, 5L, 6L, 7L);
        assertThat(handler.isAnyDamaged()).isFalse();
        assertThat(handler.events()).containsExactly("connected 5");
    }

    @Test
    void shouldReportAMessageWhileItArrives() {
        awaitConnected();
        final RawPeer peer = opened(RawPeer.connectAs(3, 1, node1, 1));
        final ByteBuffer message = frameBytes(1, 1000);

        peer.send(RawPeer.bytes(message.slice(0, 600)));
        TcpNode.await("a part", () -> handler1.parts() == 1, node1);
        assertThat(handler1.numbers()).isEmpty();
        peer.send(RawPeer.bytes(message.slice(600, 400)));
        TcpNode.await("the message", () -> handler1.numbers().size() == 1, node1);

        assertThat(handler1.parts()).isEqualTo(1);
    }

    @Test
    void shouldNotChangeTheOfferedBuffers() {
        awaitConnected();
        final UnsafeBuffer whole = TestFrames.frame(1, 5000);
        final UnsafeBuffer message = new UnsafeBuffer(new byte[100]);
        message.putBytes(10, whole, 0, 60);
        final ByteBuffer body = ByteBuffer.allocateDirect(6000);
        whole.getBytes(60, body, 500, 4940);
        body.limit(5440).position(500);

        assertThat(node2.transport().offer(1, message, 10, 60, body)).isTrue();
        message.setMemory(0, 100, (byte) 0);
        body.clear().put(new byte[6000]);

        TcpNode.await("the message", () -> handler1.numbers().size() == 1, node1, node2);
        assertThat(handler1.isAnyDamaged()).isFalse();
    }

    @Test
    void shouldReturnFalseWhenThePeerIsNotConnectedOrUnknown() {
        assertThat(offer(node1, 2, 100, 0)).isFalse();
        assertThat(offer(node1, 77, 100, 0)).isFalse();
    }

    @Test
    void shouldReconnectWhenTheOtherSideCloses() {
        try (RawPeer.Listener listener = new RawPeer.Listener()) {
            final RecordingHandler handler = new RecordingHandler();
            final TcpNode node = opened(new TcpNode(4, settings, handler, listener.address(1)));
            opened(listener.awaitAndWelcome(node, 1)).close();
            opened(listener.awaitAndWelcome(node, 1)).reset();
            final RawPeer third = opened(listener.awaitAndWelcome(node, 1));
            TcpNode.await("the third connection", () -> node.transport().isConnected(1), node);

            third.send(RawPeer.bytes(frameBytes(9, 100)));
            TcpNode.await("a message", () -> handler.numbers().contains(9L), node);

            assertThat(handler.events())
                    .containsExactly("connected 1", "disconnected 1", "connected 1", "disconnected 1", "connected 1");
            assertThat(node.count(NetworkCounter.CONNECTIONS_LOST)).isEqualTo(2);
        }
    }

    @Test
    void shouldStartWithACompleteMessageAfterAReconnect() {
        try (RawPeer.Listener listener = new RawPeer.Listener()) {
            final TcpNode node = opened(new TcpNode(4, settings, new RecordingHandler(), listener.address(1)));
            final RawPeer deaf = opened(listener.awaitAndWelcome(node, 1));
            TcpNode.await("a connection", () -> node.transport().isConnected(1), node);
            fill(node, 1);
            deaf.reset();

            final RawPeer next = opened(listener.awaitAndWelcome(node, 1));
            TcpNode.await("a connection", () -> node.transport().isConnected(1), node);
            nextNumber = 12345;
            assertThat(offer(node, 1, 100, 0)).isTrue();
            TcpNode.await("bytes", () -> next.receivedLength() >= 100, node);

            assertThat(TestFrames.number(next.received(), 0)).isEqualTo(12345);
            assertThat(next.receivedLength()).isEqualTo(100);
        }
    }

    @Test
    void shouldTellTheHandlerOnlyLaterWhenTheConnectionBreaksDuringAnOffer() {
        awaitConnected();
        final RawPeer peer = opened(RawPeer.connectAs(3, 1, node1, 1));
        peer.reset();

        fill(node1, 3);

        assertThat(node1.transport().isConnected(3)).isFalse();
        assertThat(handler1.events()).doesNotContain("disconnected 3");
        node1.step();
        assertThat(handler1.events()).containsOnlyOnce("disconnected 3");
    }

    @Test
    void shouldLogRepeatedLossesForTheSameReasonOnlyOnce() {
        awaitConnected();
        for (int attempt = 1; attempt <= 10; attempt++) {
            opened(RawPeer.connectAs(3, attempt, node1, 1)).close();
            TcpNode.await("the loss", () -> !node1.transport().isConnected(3), node1);
        }
        assertThat(log.linesWith("disconnected: peer=3"))
                .hasSize(2)
                .last()
                .asString()
                .contains("not logged again");
        assertThat(log.linesWith("connected: peer=3, version")).hasSize(2);

        final RawPeer steady = opened(RawPeer.connectAs(3, 11, node1, 1));
        TcpNode.await(
                "the line that it holds",
                () -> {
                    steady.send(RawPeer.keepAlive());
                    node1.advance(TimeUnit.MILLISECONDS.toNanos(100));
                    return log.linesWith("connected: peer=3, version").size() == 3;
                },
                node1);
    }

    @Test
    void shouldStayConnectedWhenNoMessagesAreSent() {
        awaitConnected();

        for (int i = 0; i < 10; i++) {
            node1.advance(settings.keepAliveNs());
            node2.advance(settings.keepAliveNs());
            final long sent1 = node1.count(NetworkCounter.WRITES);
            final long received1 = node1.count(NetworkCounter.MESSAGES_RECEIVED);
            final long received2 = node2.count(NetworkCounter.MESSAGES_RECEIVED);
            TcpNode.await(
                    "keep-alives both ways",
                    () -> node1.count(NetworkCounter.WRITES) > sent1
                            && node1.count(NetworkCounter.MESSAGES_RECEIVED) > received1
                            && node2.count(NetworkCounter.MESSAGES_RECEIVED) > received2,
                    node1,
                    node2);
        }

        assertThat(handler1.events()).containsExactly("connected 2");
        assertThat(handler1.numbers()).isEmpty();
        assertThat(node1.count(NetworkCounter.CONNECTIONS_SILENT)).isZero();
    }

    @Test
    void shouldReconnectWhenThePeerIsSilent() {
        awaitConnected();

        node2.advance(settings.silenceTimeoutNs());
        TcpNode.await("the drop", () -> node2.count(NetworkCounter.CONNECTIONS_SILENT) == 1, node2);
        assertThat(handler2.events()).containsExactly("connected 1", "disconnected 1");
        assertThat(log.linesWith("nothing was received for")).hasSize(1);

        awaitConnected();
        assertThat(handler1.events()).startsWith("connected 2", "disconnected 2", "connected 2");
    }

    @Test
    void shouldCloseTheConnectionWhenThePeerIsSilentDespiteSentMessages() {
        awaitConnected();
        opened(RawPeer.connectAs(3, 1, node1, 1));
        final long stepNs = settings.silenceTimeoutNs() / 10;

        for (int i = 0; i < 11; i++) {
            offer(node1, 3, 100, 0);
            node1.advance(stepNs);
            TcpNode.run(1, node1);
        }

        assertThat(node1.transport().isConnected(3)).isFalse();
        assertThat(handler1.events()).contains("disconnected 3");
    }

    @Test
    void shouldReadWaitingMessagesBeforeDetectingSilence() {
        awaitConnected();
        assertThat(offer(node2, 1, 100, 0)).isTrue();

        node1.advance(10 * settings.silenceTimeoutNs());
        TcpNode.await("the message", () -> handler1.numbers().size() == 1, node1);

        assertThat(node1.count(NetworkCounter.CONNECTIONS_SILENT)).isZero();
        assertThat(node1.transport().isConnected(2)).isTrue();
    }

    private void offerRandom(final Random random, final TcpNode from, final int to, final List<Long> sent) {
        final int length = TestFrames.MIN_LENGTH + random.nextInt(1 << (4 + random.nextInt(11)));
        final int bodyLength = random.nextInt(length - TestFrames.MIN_LENGTH + 1);
        if (offer(from, to, length - bodyLength, bodyLength)) {
            sent.add(nextNumber - 1);
        }
    }

    /** Offers the message with the next number, in two parts. The number increases only if the message is accepted. */
    private boolean offer(final TcpNode from, final int to, final int headLength, final int bodyLength) {
        final ByteBuffer body = frameBytes(nextNumber, headLength + bodyLength);
        final UnsafeBuffer head = new UnsafeBuffer(body.duplicate());
        body.position(headLength);
        final boolean isTaken = from.transport().offer(to, head, 0, headLength, body);
        nextNumber += isTaken ? 1 : 0;
        return isTaken;
    }

    private static ByteBuffer frameBytes(final long number, final int length) {
        final ByteBuffer bytes = ByteBuffer.allocateDirect(length);
        TestFrames.fill(new UnsafeBuffer(bytes), number, length);
        return bytes;
    }

    /** Offers messages until one is rejected. */
    private void fill(final TcpNode from, final int to) {
        boolean isTaken = true;
        while (isTaken) {
            isTaken = offer(from, to, 1000, 0);
        }
    }

    private void fillSocket() {
        while (node2.count(NetworkCounter.PARTIAL_WRITES) == 0) {
            assertThat(offer(node2, 1, 64, 0)).isTrue();
        }
    }

    private void awaitConnected() {
        TcpNode.await(
                "a connection",
                () -> node1.transport().isConnected(2) && node2.transport().isConnected(1),
                node1,
                node2);
    }

    private <T extends AutoCloseable> T opened(final T closeable) {
        open.add(closeable);
        return closeable;
    }
}
