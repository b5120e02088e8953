package io.balsa.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.client.Replies.Told;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests a client in the same process as node 1. It reaches that node through memory, and the others through sockets. */
class LocalClientTest {
    private final FakeCluster cluster = new FakeCluster(3);
    private final Replies replies = new Replies();
    private final ClientDriver driver = new ClientDriver(cluster, replies);

    @AfterEach
    void close() {
        driver.close();
        cluster.close();
    }

    @Test
    void shouldUseMemoryWhenTheLocalNodeIsTheLeader() {
        final PipelinedClient client = connect();

        command(0, 200);
        driver.query("q");
        driver.runUntil(() -> replies.commands.size() == 200 && replies.queries.size() == 1);

        assertThat(client.nodeId()).isEqualTo(1);
        assertThat(cluster.node(1).socketCount()).isZero();
        assertThat(cluster.applied).isEqualTo(commands(200));
        assertThat(replies.order)
                .isEqualTo(LongStream.rangeClosed(1, 200).boxed().toList());
        assertThat(replies.commands.get(8L)).isEqualTo(new Told(ResponseStatus.OK, "applied c7"));
    }

    /** The node does not know the time before its first cycle. */
    @Test
    void shouldKeepTheConnectionOfAClientThatConnectsBeforeTheFirstCycle() {
        final PipelinedClient client = driver.open(ClientConfig.of(cluster.node(1)));
        driver.pollOnce();

        driver.runUntil(client::isConnected);

        assertThat(cluster.node(1).gateway().counters().timeouts()).isZero();
    }

    @Test
    void shouldConnectToTheLeaderWhenTheLocalNodeIsAFollower() {
        cluster.elect(2);

        final PipelinedClient client = connect();
        command(0, 1);
        driver.runUntil(() -> replies.commands.size() == 1);

        assertThat(client.nodeId()).isEqualTo(2);
        assertThat(cluster.node(2).socketCount()).isEqualTo(1);
        assertThat(cluster.node(1).gateway().counters().connections()).isZero();
    }

    /** The local node is the leader, loses its leadership and the commands it accepted, and becomes leader again. */
    @Test
    void shouldApplyEachCommandOnceWhenTheLeaderChangesBeforeTheAnswers() {
        final PipelinedClient client = connect();
        cluster.node(1).mute = true;
        command(0, 30);
        driver.runUntil(() -> cluster.applied.size() == 30);
        cluster.node(2).forgetful = true;
        cluster.elect(2);
        driver.runUntil(() -> client.nodeId() == 2 && client.isConnected());
        command(30, 60);
        driver.runUntil(() -> cluster.node(2).received.size() == 60);

        cluster.node(1).mute = false;
        cluster.elect(1);
        driver.runUntil(() -> replies.commands.size() == 60);

        assertThat(client.nodeId()).isEqualTo(1);
        assertThat(cluster.node(1).socketCount()).isZero();
        assertThat(cluster.applied).isEqualTo(commands(60));
        assertThat(replies.commands.values()).allMatch(told -> told.status() == ResponseStatus.OK);
    }

    @Test
    void shouldUseTheOtherNodesWhenTheLocalNodeIsClosed() {
        final PipelinedClient client = connect();
        cluster.node(1).mute = true;
        command(0, 50);
        driver.runUntil(() -> cluster.applied.size() == 50);

        cluster.kill(1);
        cluster.elect(3);
        driver.runUntil(() -> replies.commands.size() == 50);

        assertThat(client.nodeId()).isEqualTo(3);
        assertThat(cluster.applied).isEqualTo(commands(50));
    }

    /** The local port of the closed node stays closed. So the client uses the network to reach the new node at the same address. */
    @Test
    void shouldReachTheNodeAgainAfterARestart() {
        final PipelinedClient client = connect();
        cluster.replace(1, cluster.config(1).build());
        driver.runUntil(() -> client.leadersFound() == 2 && client.isConnected());

        command(0, 1);
        driver.runUntil(() -> replies.commands.size() == 1);

        assertThat(client.nodeId()).isEqualTo(1);
        assertThat(cluster.node(1).socketCount()).isEqualTo(1);
    }

    @Test
    void shouldLoseNothingWhenTheIngressRingIsFull() {
        connect();
        cluster.node(1).busy = true;
        final String text = "x".repeat(1000);
        IntStream.range(0, 250).forEach(i -> driver.command(text + i));
        driver.runUntil(() -> cluster.node(1).gateway().counters().backPressure() > 0);
        driver.step(50);

        cluster.node(1).busy = false;
        driver.runUntil(() -> replies.commands.size() == 250);

        assertThat(cluster.applied)
                .isEqualTo(IntStream.range(0, 250).mapToObj(i -> text + i).toList());
        assertThat(cluster.node(1).received).hasSize(250);
    }

    /** The test's thread runs the node. If it waited for an answer, there would never be one. */
    @Test
    void shouldAllowBlockingCallsFromTheNodesThreadOnlyAfterTheNodeIsClosed() {
        final ClientConfig config = ClientConfig.builder()
                .node(cluster.node(1))
                .requestTimeout(Duration.ofMillis(20))
                .build();
        IntStream.range(0, 2).forEach(i -> cluster.step());
        try (BalsaClient client = BalsaClient.open(config)) {
            assertThatThrownBy(() -> client.query(new byte[0])).isInstanceOf(IllegalStateException.class);

            cluster.kill(1);

            assertThatThrownBy(() -> client.query(new byte[0])).isInstanceOf(NoLeaderException.class);
        }
    }

    private PipelinedClient connect() {
        return driver.connect(ClientConfig.of(cluster.node(1)));
    }

    private void command(final int from, final int until) {
        IntStream.range(from, until).forEach(i -> driver.command("c" + i));
    }

    private static List<String> commands(final int count) {
        return IntStream.range(0, count).mapToObj(i -> "c" + i).toList();
    }
}
