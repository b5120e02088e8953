package io.balsa.gateway;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.client.FakeCluster;
import io.balsa.client.FakeNode;
import io.balsa.client.ForeignFrames;
import io.balsa.client.ResponseStatus;
import io.balsa.codec.ClientFrame;
import io.balsa.codec.sbe.client.ClientRefusedDecoder;
import io.balsa.codec.sbe.client.ClientWelcomeDecoder;
import io.balsa.codec.sbe.client.CommandReplyDecoder;
import io.balsa.codec.sbe.client.LeaderChangeDecoder;
import io.balsa.codec.sbe.client.ReplyDecoder;
import io.balsa.codec.sbe.client.SessionOpenedDecoder;
import io.balsa.gateway.ring.EgressRing;
import io.balsa.gateway.ring.IngressRing;
import io.balsa.link.Link;
import io.balsa.rig.Ports;
import io.balsa.testing.ManualClock;
import io.balsa.testing.Slow;
import io.balsa.testing.Spin;
import io.balsa.testing.Thorough;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.ByteBuffer;
import java.nio.channels.Selector;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests how a gateway handles connections, sessions and changes of the leader. */
class ClientGatewayTest {
    private final GatewayDriver gateway = new GatewayDriver();
    private final FakeCluster cluster = gateway.cluster();

    @AfterEach
    void close() {
        gateway.close();
    }

    @Test
    void shouldWelcomeAClientThatNamesThisClusterOrNone() {
        final RawClient same = gateway.connect();
        final RawClient any = gateway.connect();

        same.send(ForeignFrames.hello(FakeCluster.CLUSTER_ID));
        any.send(ForeignFrames.hello(0));
        gateway.runUntil(() -> same.frameCount() == 1 && any.frameCount() == 1);

        assertThat(same.templateId(0)).isEqualTo(ClientWelcomeDecoder.TEMPLATE_ID);
        assertThat(any.templateId(0)).isEqualTo(ClientWelcomeDecoder.TEMPLATE_ID);
    }

    @Test
    void shouldRejectTheClientAndNameBothIdsWhenTheClusterIsWrong() {
        final RawClient client = gateway.connect();

        client.send(ForeignFrames.hello(5));
        gateway.runUntil(client::isEnded);

        assertThat(client.templateId(0)).isEqualTo(ClientRefusedDecoder.TEMPLATE_ID);
        assertThat(client.receivedText()).contains("client's clusterId=5", "node's clusterId=77", "nodeId=1");
        assertThat(gateway.counters().refused()).isEqualTo(1);
        assertThat(gateway.counters().badFrames()).isZero();
    }

    @Test
    void shouldAnswerNotLeaderWhenTheNodeIsAFollower() {
        cluster.elect(0);
        final RawClient client = gateway.connect();
        client.send(ForeignFrames.hello(0));
        client.send(ForeignFrames.command(1, 1, "x"));
        client.send(ForeignFrames.sessionOpen(-1));
        client.send(ForeignFrames.sessionClose(-2, 1));
        gateway.runUntil(() -> client.frameCount() == 4);

        assertThat(client.templateId(1)).isEqualTo(CommandReplyDecoder.TEMPLATE_ID);
        assertThat(client.templateId(2)).isEqualTo(ReplyDecoder.TEMPLATE_ID);
        assertThat(client.templateId(3)).isEqualTo(ReplyDecoder.TEMPLATE_ID);
        assertThat(gateway.counters().commands()).isZero();
    }

    @Test
    void shouldRejectLaterCommandsOfAConnectionWhenLeadershipWasLostAndRegained() {
        final RawClient client = gateway.openSession();

        cluster.elect(0);
        cluster.elect(1);
        gateway.runUntil(() -> client.frameCount() == 3);
        client.send(ForeignFrames.command(1, 1, "x"));
        gateway.runUntil(() -> client.frameCount() == 4);

        assertThat(client.templateId(2)).isEqualTo(LeaderChangeDecoder.TEMPLATE_ID);
        assertThat(client.templateId(3)).isEqualTo(CommandReplyDecoder.TEMPLATE_ID);
        assertThat(cluster.applied).isEmpty();
    }

    @Test
    void shouldServeOnlyTheNewestConnectionOfASession() {
        final RawClient first = gateway.openSession();
        final RawClient second = gateway.connect();
        second.send(ForeignFrames.hello(0));
        second.send(ForeignFrames.command(1, 1, "a"));
        gateway.runUntil(() -> second.frameCount() == 2);

        first.send(ForeignFrames.command(1, 2, "b"));
        second.send(ForeignFrames.command(1, 3, "c"));
        gateway.runUntil(() -> second.frameCount() == 3);
        gateway.step(10);

        assertThat(first.frameCount()).isEqualTo(2);
        assertThat(cluster.applied).containsExactly("a", "c");
    }

    @Test
    void shouldDropAReplyWhenItsConnectionIsClosed() {
        final RawClient gone = gateway.openSession();
        cluster.node(1).busy = true;
        gone.send(ForeignFrames.command(1, 1, "a"));
        gateway.runUntil(() -> gateway.counters().commands() == 1);
        gone.close();
        gateway.runUntil(() -> gateway.counters().connections() == 0);
        final RawClient next = gateway.connect();
        next.send(ForeignFrames.hello(0));
        gateway.runUntil(() -> next.frameCount() == 1);

        cluster.node(1).busy = false;
        gateway.runUntil(() -> cluster.applied.size() == 1);
        gateway.step(10);

        assertThat(next.frameCount()).isEqualTo(1);
    }

    /** A client accepts only frames up to the limit in the welcome. After a longer one, it would reconnect and request the same again. */
    @Test
    void shouldReportThatAResponseIsTooLargeWhenItExceedsTheLimitInTheWelcome() {
        cluster.replace(
                1, cluster.config(1).maxCommandBytes(100).maxResponseBytes(200).build());
        final RawClient client = gateway.openSession();
        cluster.node(1).busy = true;
        client.send(ForeignFrames.command(1, 1, "a"));
        gateway.runUntil(() -> gateway.counters().commands() == 1);
        final int longest =
                ClientFrame.largestLength(100, 200) - ClientFrame.HEAD_LENGTH - CommandReplyDecoder.BLOCK_LENGTH;
        final UnsafeBuffer response = new UnsafeBuffer(FakeCluster.bytes("z".repeat(longest + 1)));

        cluster.node(1).egress().offerCommandReply(1, 1, ResponseStatus.OK.code(), response, 0, longest);
        gateway.runUntil(() -> client.frameCount() == 3);
        final int received = client.receivedText().length();
        cluster.node(1).egress().offerCommandReply(1, 2, ResponseStatus.OK.code(), response, 0, longest + 1);
        gateway.runUntil(() -> client.frameCount() == 4);

        assertThat(received).isGreaterThan(longest);
        assertThat(client.receivedText().length() - received).isLessThan(100);
    }

    /** A client that waits too long assumes that the node is dead. It then connects again, and sends all its commands a second time. */
    @Test
    void shouldServeTheClientsInTurnWhenTheIngressRingIsFull() {
        final List<RawClient> clients =
                Stream.generate(gateway::openSession).limit(8).toList();
        for (int sequence = 1; sequence <= 40; sequence++) {
            for (int session = 1; session <= clients.size(); session++) {
                clients.get(session - 1).send(ForeignFrames.command(session, sequence, "y".repeat(4000)));
            }
        }

        // As in a real node, the gateway continues with the waiting requests before it reads new ones.
        cluster.runUntil(
                () -> {
                    cluster.node(1).gateway().doWork(System.nanoTime());
                    clients.forEach(RawClient::receive);
                },
                () -> clients.stream().anyMatch(client -> client.frameCount() == 42));

        assertThat(gateway.counters().backPressure()).isPositive();
        assertThat(clients).allMatch(client -> client.frameCount() > 20);
    }

    @Test
    void shouldIgnoreASessionWhenItWasOpenedForAnotherGateway() {
        final RawClient client = gateway.connect();
        client.send(ForeignFrames.hello(0));
        gateway.runUntil(() -> client.frameCount() == 1);

        cluster.node(1).egress().offerSessionOpened(4242, 1L << 16, 1, 9, 16);
        gateway.step(10);

        assertThat(client.frameCount()).isEqualTo(1);
    }

    @Thorough
    @Test
    void shouldDisconnectAClientWhenItDoesNotReadItsReplies() {
        final RawClient slow = gateway.openSession();
        final RawClient other = gateway.openSession();
        final byte[] command = ForeignFrames.command(1, 1, "y".repeat(4000));

        // Repeat the reply of 4000 bytes until socket and buffer are full; the client reads nothing.
        cluster.runUntil(() -> slow.send(command), () -> gateway.counters().slowReaders() == 1);
        other.send(ForeignFrames.command(2, 1, "b"));
        cluster.runUntil(other::receive, () -> other.frameCount() == 3);
        cluster.runUntil(() -> gateway.counters().connections() == 1);

        assertThat(cluster.applied).contains("b");
    }

    /** Otherwise, the client would get the same replies on its next connection, and again not read all of them. */
    @Slow
    @Test
    void shouldLetTheClientReadEarlierRepliesWhenTheNextOneDoesNotFit() {
        final RawClient slow = gateway.openSession();
        final int before = slow.frameCount();
        final byte[] command = ForeignFrames.command(1, 1, "y".repeat(4000));

        cluster.runUntil(() -> slow.send(command), () -> gateway.counters().slowReaders() == 1);
        gateway.runUntil(slow::isEnded);

        assertThat(slow.frameCount() - before)
                .isEqualTo((int) gateway.counters().replies());
    }

    /** Otherwise, a slow network would never transfer a long reply completely, and the client would request it again and again. */
    @Slow
    @Test
    void shouldKeepAnEndedConnectionWhileTheClientReadsItsLastReplies() throws IOException {
        assertThat(readLastReplies(64 << 10))
                .isGreaterThan(4000 * gateway.counters().replies());
    }

    /** Otherwise, a client could keep a rejected connection forever. */
    @Slow
    @Test
    void shouldCloseAnEndedConnectionWhenTheClientReadsTooSlowly() throws IOException {
        assertThat(readLastReplies(1)).isLessThan(4000);
    }

    /** Requests more than the node can keep, and reads the replies in parts. Returns the number of bytes received. */
    private long readLastReplies(final int partBytes) throws IOException {
        final ManualClock clock = new ManualClock();
        final Link client = openLocalSession(clock);
        while (gateway.counters().slowReaders() == 0) {
            client.write(ByteBuffer.wrap(ForeignFrames.command(1, 1, "y".repeat(4000))));
            cluster.node(1).step(clock.nanoTime());
        }
        final ByteBuffer part = ByteBuffer.allocate(partBytes);
        long received = 0;
        while (gateway.counters().connections() > 0) {
            received += Math.max(0, client.read(part.clear()));
            clock.advanceMillis(100);
            cluster.node(1).step(clock.nanoTime());
        }
        return received;
    }

    /**
     * Otherwise, a client that sends many requests at a time would have to connect again and again, and would send all other requests each
     * time.
     */
    @Slow
    @Test
    void shouldKeepAConnectionWhenManyLongRepliesComeAtOnce() throws IOException {
        final ManualClock clock = new ManualClock();
        final Link client = openLocalSession(clock);
        for (int i = 0; i < 1001; i++) {
            client.write(ByteBuffer.wrap(ForeignFrames.command(1, 1, "y".repeat(4000))));
            cluster.node(1).step(clock.nanoTime());
        }
        assertThat(gateway.counters().slowReaders()).isZero();

        final ByteBuffer part = ByteBuffer.allocate(1 << 20);
        long received = 0;
        while (received < 1000 * 4000) {
            received += client.read(part.clear());
            cluster.node(1).step(clock.nanoTime());
        }
    }

    private Link openLocalSession(final ManualClock clock) throws IOException {
        final FakeNode node = cluster.node(1);
        node.step(clock.nanoTime());
        final Link client = Objects.requireNonNull(node.localPort().connect(0, () -> {}));
        client.write(ByteBuffer.wrap(ForeignFrames.hello(0)));
        client.write(ByteBuffer.wrap(ForeignFrames.sessionOpen(-1)));
        return client;
    }

    @Test
    void shouldRejectAClientWithAReasonWhenTooManyAreConnected() {
        final Map<Integer, String> addresses = Map.of(1, "127.0.0.1:" + Ports.free());
        final FakeNode small = new FakeNode(
                cluster, 1, FakeNode.config(1, addresses).maxConnections(2).build());
        try (small;
                RawClient first = new RawClient(small.gateway().localAddress());
                RawClient second = new RawClient(small.gateway().localAddress());
                RawClient third = new RawClient(small.gateway().localAddress())) {
            for (final RawClient client : List.of(first, second, third)) {
                client.send(ForeignFrames.hello(0));
            }
            cluster.runUntil(
                    () -> {
                        small.step();
                        List.of(first, second, third).forEach(RawClient::receive);
                    },
                    third::isEnded);

            assertThat(first.templateId(0)).isEqualTo(ClientWelcomeDecoder.TEMPLATE_ID);
            assertThat(second.templateId(0)).isEqualTo(ClientWelcomeDecoder.TEMPLATE_ID);
            assertThat(third.receivedText()).contains("too many client connections: limit=2");
        }
    }

    @Slow
    @Test
    void shouldAcceptAnotherClientWhenOneHasLeft() {
        for (int i = 0; i < 600; i++) {
            final RawClient client = new RawClient(gateway.address());
            client.send(ForeignFrames.hello(0));
            cluster.runUntil(client::receive, () -> client.frameCount() == 1);
            client.close();
        }
        gateway.runUntil(() -> gateway.counters().connections() == 0);
        assertThat(gateway.counters().accepted()).isEqualTo(600);
    }

    @Test
    void shouldCloseAConnectionWithoutAHelloOrASignOfLife() {
        final ManualClock clock = new ManualClock();
        final FakeNode node = cluster.node(1);
        final RawClient mute = gateway.connect();
        final RawClient idle = gateway.connect();
        final Spin.Step<RuntimeException> step = () -> {
            node.step(clock.nanoTime());
            mute.receive();
            idle.receive();
        };
        idle.send(ForeignFrames.hello(0));
        Spin.stepUntil(step, () -> idle.frameCount() == 1 && gateway.counters().connections() == 2);

        final IntConsumer passMillisecond = count -> {
            clock.advanceMillis(1);
            node.gateway().doWork(clock.nanoTime());
        };
        IntStream.range(0, 2_100).forEach(passMillisecond);
        Spin.stepUntil(step, mute::isEnded);
        assertThat(idle.isEnded()).isFalse();

        IntStream.range(0, 60_000).forEach(passMillisecond);
        Spin.stepUntil(step, idle::isEnded);
        assertThat(gateway.counters().timeouts()).isEqualTo(2);
        assertThat(gateway.counters().badFrames()).isZero();
    }

    @Test
    void shouldOpenASessionOnlyForTheConnectionThatAsked() {
        final RawClient client = gateway.openSession();

        assertThat(client.templateId(1)).isEqualTo(SessionOpenedDecoder.TEMPLATE_ID);
        assertThat(cluster.sessions).containsOnlyKeys(1L);
    }

    /** A client without an answer asks for a session a second time. Both requests may succeed, and it uses the first session. */
    @Test
    void shouldAnswerACommandWhenItsConnectionGetsAnotherSession() {
        final RawClient client = gateway.openSession();
        cluster.node(1).busy = true;
        client.send(ForeignFrames.sessionOpen(-1));
        client.send(ForeignFrames.command(1, 1, "a"));
        gateway.runUntil(() -> gateway.counters().commands() == 1);

        cluster.node(1).busy = false;
        gateway.runUntil(() -> client.frameCount() == 4);

        assertThat(client.templateId(2)).isEqualTo(SessionOpenedDecoder.TEMPLATE_ID);
        assertThat(client.templateId(3)).isEqualTo(CommandReplyDecoder.TEMPLATE_ID);
    }

    @Test
    void shouldAnswerWhenASessionIsClosed() {
        final RawClient client = gateway.openSession();

        client.send(ForeignFrames.sessionClose(-2, 1));
        client.send(ForeignFrames.sessionClose(-3, 1));
        gateway.runUntil(() -> client.frameCount() == 4);

        assertThat(client.templateId(2)).isEqualTo(ReplyDecoder.TEMPLATE_ID);
        assertThat(client.replyStatus(2)).isEqualTo(ResponseStatus.OK);
        assertThat(client.replyStatus(3)).isEqualTo(ResponseStatus.SESSION_UNKNOWN);
    }

    @Test
    void shouldNameARemedyWhenThePortIsInUse() throws IOException {
        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                Selector selector = Selector.open()) {
            final GatewayConfig config = GatewayConfig.builder(
                            new InetSocketAddress("127.0.0.1", taken.getLocalPort()), 1, 1, 1)
                    .build();
            assertThatThrownBy(() -> new ClientGateway(
                            selector,
                            selector::wakeup,
                            config,
                            new IngressRing(1 << 20),
                            new EgressRing(1 << 20),
                            reply -> {}))
                    .isInstanceOf(GatewayException.class)
                    .hasMessageContaining("client port cannot be opened")
                    .hasMessageContaining(String.valueOf(taken.getLocalPort()))
                    .hasMessageContaining("Address already in use");
        }
    }

    @Test
    void shouldRejectARingThatIsTooSmallForTheLargestMessage() throws IOException {
        final GatewayConfig config = GatewayConfig.builder(new InetSocketAddress("127.0.0.1", 0), 1, 1, 1)
                .build();
        try (Selector selector = Selector.open()) {
            assertThatThrownBy(() -> new ClientGateway(
                            selector,
                            selector::wakeup,
                            config,
                            new IngressRing(1 << 16),
                            new EgressRing(1 << 20),
                            reply -> {}))
                    .isInstanceOf(IllegalArgumentException.class)
                    .hasMessageContaining("maxCommandBytes=65536 does not fit the ingress ring");
            assertThatThrownBy(() -> new ClientGateway(
                            selector,
                            selector::wakeup,
                            config,
                            new IngressRing(1 << 20),
                            new EgressRing(1 << 16),
                            reply -> {}))
                    .isInstanceOf(IllegalArgumentException.class)
                    .hasMessageContaining("maxResponseBytes=65536 does not fit the egress ring");
        }
    }
}
