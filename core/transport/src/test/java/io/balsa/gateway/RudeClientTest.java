package io.balsa.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.client.FakeCluster;
import io.balsa.client.FakeNode;
import io.balsa.client.ForeignFrames;
import io.balsa.codec.ClientFrame;
import io.balsa.codec.sbe.client.ClientRefusedDecoder;
import io.balsa.codec.sbe.client.StatusReplyDecoder;
import io.balsa.gateway.port.GatewayCounters;
import io.balsa.link.SendBuffer;
import io.balsa.link.SocketLink;
import io.balsa.rig.Ports;
import io.balsa.testing.ManualClock;
import io.balsa.testing.Slow;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import org.agrona.collections.Int2ObjectHashMap;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Clients that violate the protocol or do not read lose their connection. Other clients keep theirs, even while the node is busy. */
class RudeClientTest {
    private static final int MAX_STEPS = 1_000_000;

    private final ManualClock clock = new ManualClock();
    private final FakeCluster cluster = new FakeCluster(1);
    private final List<RawClient> clients = new ArrayList<>();
    private FakeNode node = cluster.node(1);

    @AfterEach
    void close() {
        clients.forEach(RawClient::close);
        node.close();
        cluster.close();
    }

    @Slow
    @Test
    void shouldCloseTheConnectionOnceWhenTheClientDoesNotReadTheReason() throws IOException {
        final GatewayConfig config = FakeNode.config(1, Map.of(1, "127.0.0.1:" + Ports.free()))
                .maxConnections(2)
                .build();
        final GatewayCounters counters = new GatewayCounters();
        final ConnectionTable table =
                new ConnectionTable(2, new ConnectionBuffers(32 * 1024, Long.MAX_VALUE), counters);
        final ReplyWriter writer = new ReplyWriter(config, new ClientAddresses(config), table, counters);
        final ChannelDispatcher dispatcher = new ChannelDispatcher(
                config,
                new Int2ObjectHashMap<>(),
                table,
                writer,
                counters,
                new RefusalLog(),
                new HostRequests(config, new ClientAddresses(config), table, writer, () -> {}));
        final GatewayConnection.Events nothing = new NoEvents();
        try (Selector selector = Selector.open();
                ServerSocketChannel listener = ServerSocketChannel.open().bind(new InetSocketAddress("127.0.0.1", 0));
                RawClient mute = new RawClient((InetSocketAddress) listener.getLocalAddress())) {
            final GatewayConnection connection = open(table, listener.accept(), selector, nothing);
            connection.welcome(0, 1);
            while (!connection.isWritePending()
                    || connection.claim(ClientFrame.MAX_CONTROL_LENGTH) != SendBuffer.FULL) {
                writer.pong(connection.channels().root(), 1);
                writer.flushAll();
            }

            dispatcher.refuseOversized(connection);
            table.close(connection);

            assertThat(connection.isConnected()).isFalse();
            assertThat(table.openCount()).isZero();
            assertThat(mute.isEnded()).isFalse();
        }
    }

    @Slow
    @Test
    void shouldSpreadTheNoticesOfABacklogOverManyClients() {
        node.close();
        node = new FakeNode(
                cluster,
                1,
                FakeNode.config(1, Map.of(1, "127.0.0.1:" + Ports.free()))
                        .maxConnections(300)
                        .build());
        for (int i = 0; i < 300; i++) {
            open();
        }

        node.egress().offerBacklog();
        stepUntil(() -> clients.stream().filter(each -> each.frameCount() == 2).count() == 150);
        node.egress().offerBacklog();

        stepUntil(() -> clients.stream().allMatch(each -> each.frameCount() == 2));
    }

    @Test
    void shouldKeepTheConnectionUntilTheClientHasReadTheReasonWhenAnAnswerFollows() {
        final RawClient client = open();
        node.busy = true;
        client.send(ForeignFrames.query(1, new byte[8]));
        final byte[] tooLong = new byte[64];
        new UnsafeBuffer(tooLong).putInt(0, 1 << 20);
        client.send(tooLong);
        stepUntil(client::isEnded);

        node.busy = false;
        stepUntil(() -> node.queries == 1);
        stepOnce();

        assertThat(client.templateId(1)).isEqualTo(ClientRefusedDecoder.TEMPLATE_ID);
        assertThat(client.receivedText()).contains("frame too large");
        assertThat(node.gateway().counters().connections()).isEqualTo(1);
    }

    @Test
    void shouldKeepClientsWhenTheNodeItselfDidNotRead() {
        final RawClient client = open();
        node.busy = true;
        final byte[] commands = repeat(ForeignFrames.command(1, 1, "y".repeat(4000)), 30);
        client.send(commands);
        stepUntil(() -> node.gateway().counters().backPressure() > 0);

        runForMillis(61_000);
        node.busy = false;
        stepOnce();
        clock.advanceMillis(200);
        stepOnce();

        assertThat(node.gateway().counters().timeouts()).isZero();
        assertThat(node.gateway().counters().connections()).isEqualTo(1);
    }

    /** If the node does not read for a while, a client assumes that it is dead, reconnects and sends everything again. */
    @Test
    void shouldDropTheRequestsOfAnOldConnectionWhenItsSessionHasANewOne() {
        final RawClient before = open();
        node.busy = true;
        before.send(repeat(ForeignFrames.command(1, 1, "y".repeat(4000)), 30));
        stepUntil(() -> node.gateway().counters().backPressure() > 0);
        final long onTheRing = node.gateway().counters().commands();

        before.close();
        open().send(ForeignFrames.command(1, 2, "later"));
        stepUntil(() -> node.gateway().counters().connections() == 1);
        node.busy = false;
        stepUntil(() -> node.received.contains("1/2 later"));

        assertThat(node.received).hasSize((int) onTheRing + 1);
    }

    @Test
    void shouldNotBlameClientsForLongCyclesOfTheNode() {
        open();
        final RawClient late = connect();
        stepUntil(() -> node.gateway().counters().connections() == 2);
        // A TLS handshake needs several cycles before the hello.
        for (int i = 0; i < 8; i++) {
            clock.advanceMillis(70_000);
            stepOnce();
        }
        assertThat(node.gateway().counters().timeouts()).isZero();

        late.send(ForeignFrames.hello(0));

        stepUntil(() -> late.frameCount() == 1);
    }

    @Test
    void shouldCloseAConnectionWhenItsHelloTakesTooLong() {
        final RawClient slow = connect();
        final byte[] length = new byte[4];
        new UnsafeBuffer(length).putInt(0, 20_000);
        slow.send(length);
        for (int i = 0; i < 3; i++) {
            slow.send(new byte[1]);
            runForMillis(900);
        }

        stepUntil(slow::isEnded);

        assertThat(node.gateway().counters().connections()).isZero();
    }

    @Test
    void shouldCloseARejectedConnectionWhenTheClientContinuesToSend() {
        final RawClient refused = connect();
        refused.send(ForeignFrames.hello(5));
        stepUntil(refused::isEnded);
        for (int i = 0; i < 3; i++) {
            refused.send(new byte[1]);
            runForMillis(900);
        }

        stepOnce();

        assertThat(node.gateway().counters().connections()).isZero();
    }

    @Test
    void shouldSpreadStatusRepliesOverSeveralCyclesWhenThousandsAreRequested() {
        final RawClient client = open();
        client.send(ForeignFrames.statusRequests(1000));

        int most = 0;
        for (int i = 0; i < MAX_STEPS && client.frameCount() < 1001; i++) {
            final int before = node.statusReplies;
            stepOnce();
            most = Math.max(most, node.statusReplies - before);
        }

        assertThat(node.statusReplies).isEqualTo(1000);
        assertThat(most).isLessThanOrEqualTo(128);
    }

    @Test
    void shouldAnswerOnlyStatusRequestsWhenTooManyAreConnected() {
        node.close();
        final Map<Integer, String> addresses = Map.of(1, "127.0.0.1:" + Ports.free());
        node = new FakeNode(
                cluster, 1, FakeNode.config(1, addresses).maxConnections(1).build());
        open();
        final RawClient asking = connect();
        final RawClient other = connect();

        asking.send(ForeignFrames.hello(0));
        asking.send(ForeignFrames.statusRequests(1));
        other.send(ForeignFrames.hello(0));
        stepUntil(() -> asking.isEnded() && other.isEnded());

        assertThat(asking.templateId(0)).isEqualTo(StatusReplyDecoder.TEMPLATE_ID);
        assertThat(other.receivedText()).contains("too many client connections: limit=1");
    }

    private static GatewayConnection open(
            final ConnectionTable table,
            final SocketChannel channel,
            final Selector selector,
            final GatewayConnection.Events events)
            throws IOException {
        channel.configureBlocking(false);
        return Objects.requireNonNull(
                table.open(new SocketLink(channel, channel.register(selector, SelectionKey.OP_READ)), events, 0));
    }

    private RawClient connect() {
        final RawClient client = new RawClient(node.gateway().localAddress());
        clients.add(client);
        return client;
    }

    private RawClient open() {
        final RawClient client = connect();
        client.send(ForeignFrames.hello(0));
        for (int i = 0; i < MAX_STEPS && client.frameCount() == 0; i++) {
            node.step(clock.nanoTime());
            client.receive();
        }
        return client;
    }

    private void runForMillis(final int millis) {
        for (int passed = 0; passed < millis; passed += 100) {
            stepOnce();
            clock.advanceMillis(100);
        }
    }

    private void stepOnce() {
        node.step(clock.nanoTime());
        clients.forEach(RawClient::receive);
    }

    private void stepUntil(final BooleanSupplier condition) {
        for (int i = 0; i < MAX_STEPS && !condition.getAsBoolean(); i++) {
            stepOnce();
        }
        assertThat(condition.getAsBoolean()).isTrue();
    }

    private static byte[] repeat(final byte[] frame, final int times) {
        final ByteArrayOutputStream all = new ByteArrayOutputStream();
        for (int i = 0; i < times; i++) {
            all.writeBytes(frame);
        }
        return all.toByteArray();
    }

    /** This test has no selector. */
    private static final class NoEvents implements GatewayConnection.Events {
        @Override
        public void onReadable(final GatewayConnection connection) {
            throw new AssertionError("not selected");
        }

        @Override
        public void onWritable(final GatewayConnection connection) {
            throw new AssertionError("not selected");
        }
    }
}
