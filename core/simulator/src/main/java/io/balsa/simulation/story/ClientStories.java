package io.balsa.simulation.story;

import static io.balsa.client.ResponseStatus.OK;
import static io.balsa.client.ResponseStatus.OUTCOME_UNKNOWN;
import static io.balsa.simulation.story.StoryClients.HOST;
import static io.balsa.simulation.story.StoryClients.SHORT_BYTES;
import static io.balsa.simulation.story.StoryCluster.MOMENT_MS;

import io.balsa.client.BalsaClient;
import io.balsa.client.ClientConfig;
import io.balsa.client.PipelinedClient;
import io.balsa.node.NodeSetting;
import io.balsa.simulation.SimViolation;
import io.balsa.simulation.settings.SimSettings;
import io.balsa.simulation.tcp.SimTcp;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

/** Stories in which a real client uses the cluster. {@link StoryClients#check} judges the commands at the end of each one. */
final class ClientStories {
    private static final String CALLERS_PROPERTY = "the mistake of one caller does not affect others";
    private static final String DEADLINE_PROPERTY = "a call ends at its deadline";

    /** Longer than the client's connect timeout. */
    private static final int WHILE_MS = 600;
    /** Longer than the client needs to give up two silent connections. */
    private static final long DETOUR_NS = 4_000_000_000L;

    /** A buffer for the longest message within the usual limits of a {@link StoryNode}. */
    private static final int USUAL_BUFFER_BYTES = 9 << 10;

    private static final int RAISED_LIMIT_BYTES = 16 << 10;
    private static final int RAISED_RING_BYTES = 512 << 10;

    private ClientStories() {}

    /**
     * Code that is chained to a future makes a blocking call. The call throws an exception, so its command must have no effect. The client
     * lives inside a node, because it then knows that the simulator's only thread must not wait.
     */
    static void callbackBlocks(final StoryCluster cluster) {
        final StoryClients clients = new StoryClients(cluster);
        begin(cluster);
        final BalsaClient client = clients.openInside(1, ClientConfig.builder());

        final CompletableFuture<byte[]> blocked = client.commandAsync(clients.newCommand(SHORT_BYTES))
                .thenApply(response -> client.command(clients.newCommand(SHORT_BYTES)));
        cluster.await("the blocking call fails", blocked::isCompletedExceptionally);
        clients.onRefused(2);

        awaitAnswer(cluster, client.commandAsync(clients.newCommand(SHORT_BYTES)));
        clients.check();
    }

    /** A caller passes null while the command of another caller is outstanding. */
    @SuppressWarnings("NullAway") // The caller breaks the contract on purpose.
    static void callerPassesNull(final StoryCluster cluster) {
        final StoryClients clients = new StoryClients(cluster);
        begin(cluster);
        final BalsaClient client = clients.openInside(1, ClientConfig.builder());
        final CompletableFuture<byte[]> earlier = client.commandAsync(clients.newCommand(SHORT_BYTES));
        cluster.pass(cluster.random().between(0, MOMENT_MS));

        final CompletableFuture<byte[]> mistake =
                CompletableFuture.completedFuture(client).thenCompose(same -> same.commandAsync(null));

        awaitAnswer(cluster, earlier);
        awaitAnswer(cluster, client.commandAsync(clients.newCommand(SHORT_BYTES)));
        cluster.await("the call with null fails", mistake::isCompletedExceptionally);
        clients.check();
    }

    /** The leader loses its majority, and more calls arrive than the client's queue holds. No call may wait for the deadline of a later one. */
    static void callsWaitForAPlace(final StoryCluster cluster) {
        final StoryClients clients = new StoryClients(cluster);
        begin(cluster);
        final BalsaClient client = clients.openInside(
                1, ClientConfig.builder().maxOutstanding(1).requestTimeout(Duration.ofMillis(WHILE_MS)));
        awaitAnswer(cluster, client.commandAsync(clients.newCommand(SHORT_BYTES)));
        cluster.connectOnly(1);

        final List<CompletableFuture<Long>> durationsMs = new ArrayList<>();
        for (int i = 0; i < 6; i++) {
            final long startNs = cluster.nowNs();
            durationsMs.add(client.commandAsync(clients.newCommand(SHORT_BYTES))
                    .handle((response, failure) ->
                            Duration.ofNanos(cluster.nowNs() - startNs).toMillis()));
            cluster.pass(cluster.random().between(0, WHILE_MS / 4));
        }

        for (final CompletableFuture<Long> durationMs : durationsMs) {
            cluster.await("the call has a result", durationMs::isDone);
            final long ms = durationMs.join();
            SimViolation.require(ms <= WHILE_MS + MOMENT_MS, DEADLINE_PROPERTY, "timeoutMs=%d, ms=%d", WHILE_MS, ms);
        }
        clients.check();
    }

    private static void awaitAnswer(final StoryCluster cluster, final CompletableFuture<byte[]> answer) {
        cluster.await("the call has a result", answer::isDone);
        SimViolation.require(!answer.isCompletedExceptionally(), CALLERS_PROPERTY, "%s", answer);
    }

    /** The handler closes a client that reads from a follower. More answers have arrived already, and a query is not sent yet. */
    static void handlerCloses(final StoryCluster cluster) {
        final StoryClients clients = new StoryClients(cluster);
        begin(cluster);
        clients.connect(ClientConfig.builder().readFrom(StoryClients.addressOf(2)));
        clients.ask(1);
        cluster.pass(WHILE_MS);
        for (long left = cluster.random().between(2, 8); left > 0; left--) {
            clients.send(SHORT_BYTES);
        }
        clients.pause(true);
        cluster.pass(MOMENT_MS);

        clients.closeInHandler();
        clients.pause(false);

        clients.awaitResult(1, OK);
        cluster.await("the session is closed", () -> cluster.node(1).running().sessionCount() == 0);
        clients.check();
    }

    /**
     * Only node 2 has raised limits, beyond the buffers of the client and of node 1. It leads for a while. A long and a short command are
     * unanswered when node 1 leads again.
     */
    static void limitsDifferBetweenLeaders(final StoryCluster cluster) {
        final StoryClients clients = new StoryClients(cluster);
        final StoryNode raised = cluster.node(2);
        raised.set(NodeSetting.MAX_COMMAND_BYTES, RAISED_LIMIT_BYTES);
        raised.set(NodeSetting.MAX_RESPONSE_BYTES, RAISED_LIMIT_BYTES);
        raised.set(NodeSetting.INGRESS_RING_BYTES, RAISED_RING_BYTES);
        raised.set(NodeSetting.EGRESS_RING_BYTES, RAISED_RING_BYTES);
        raised.set(NodeSetting.READ_QUEUE_BYTES, RAISED_RING_BYTES);
        cluster.node(1).set(NodeSetting.CONNECTION_BUFFER_BYTES, USUAL_BUFFER_BYTES);
        final int longBytes = (int) cluster.random().between(USUAL_BUFFER_BYTES, RAISED_LIMIT_BYTES);
        cluster.start(4);
        begin(cluster);
        final PipelinedClient client = clients.connect(
                ClientConfig.builder().connectionBufferBytes(USUAL_BUFFER_BYTES).retainedBytes(4 * USUAL_BUFFER_BYTES));

        cluster.elect(2, 1, 3, 4);
        cluster.await("the client finds node 2", () -> client.isConnected() && client.nodeId() == 2);
        clients.ask(longBytes);
        clients.awaitResult(clients.send(longBytes), OK);
        cluster.commit(2, 1, 1, 3, 4);

        cluster.connectOnly(1, 3, 4);
        final long tooLong = clients.send(longBytes);
        final long behind = clients.send(SHORT_BYTES);
        cluster.elect(1, 3, 4);

        clients.awaitResult(behind, OK);
        clients.awaitResult(tooLong, OUTCOME_UNKNOWN);
        clients.check();
    }

    /**
     * Three commands are delayed on one connection. On the next one, the leader has no room for the second command, and the client gives it
     * up while the first one is unanswered. The delayed copies arrive after the third command was applied. The leader reads them because
     * no newer connection serves the session at that moment.
     */
    static void abandonedCommandArrivesLate(final StoryCluster cluster) {
        final StoryClients clients = new StoryClients(cluster);
        final String leaderHost = SimSettings.hostOf(1);
        final SimTcp tcp = cluster.tcp();
        IntStream.of(1, 2, 3).forEach(id -> cluster.node(id).set(NodeSetting.ELECTION_TICKS, StoryNode.PATIENT_TICKS));
        begin(cluster);
        final PipelinedClient client = clients.connect(ClientConfig.builder());
        // The leader would close the connection that has opened the session, as soon as another one uses it.
        tcp.reset(HOST, leaderHost);
        cluster.await("the client has a new connection", () -> client.leadersFound() == 2);

        tcp.slowDown(HOST, leaderHost, DETOUR_NS, Long.MAX_VALUE);
        final long first = clients.send(SHORT_BYTES);
        final long abandoned = clients.send((int) cluster.random().between(SHORT_BYTES + 1, 1 << 10));
        final long third = clients.send(SHORT_BYTES);
        tcp.slowDown(HOST, leaderHost, 0, Long.MAX_VALUE);
        clients.limitRoom(SHORT_BYTES);
        cluster.await("the client gives up the connection", () -> !client.isConnected());
        cluster.connectOnly(1);
        cluster.await(
                "the client stays on its next connection", () -> client.isConnected() && client.leadersFound() == 3);
        // The refusal of the second command arrives meanwhile, and waits for the result of the first.
        cluster.pass(MOMENT_MS);
        cluster.connectOnly(1, 2, 3);
        clients.awaitResult(first, OK);
        clients.awaitResult(abandoned, OUTCOME_UNKNOWN);
        clients.awaitResult(third, OK);

        clients.limitRoom(Integer.MAX_VALUE);
        tcp.deafen(HOST, leaderHost, true);
        final long index = cluster.node(1).raft().lastIndex();
        cluster.await("the delayed copies arrive", () -> cluster.node(1).raft().lastIndex() > index);
        cluster.commit(1, 1, 2, 3);
        clients.check();
    }

    /** A time entry takes the last place for uncommitted entries. The command after it waits, and another command arrives later. */
    static void commandWaitsBehindItsTime(final StoryCluster cluster) {
        final StoryClients clients = new StoryClients(cluster);
        cluster.node(1).set(NodeSetting.UNCOMMITTED_MAX, 3);
        begin(cluster);
        clients.connect(ClientConfig.builder());

        for (int round = 0; round < 5; round++) {
            cluster.connectOnly(1);
            long last = 0;
            for (int i = 0; i < 3; i++) {
                last = clients.send(SHORT_BYTES);
                cluster.pass(cluster.random().between(4, MOMENT_MS / 2));
            }
            cluster.connectOnly(1, 2, 3);
            clients.awaitResult(last, OK);
        }

        clients.check();
    }

    /** Lets node 1 lead nodes 2 and 3. */
    private static void begin(final StoryCluster cluster) {
        cluster.tcp().widen();
        cluster.start(1, 2, 3);
        cluster.elect(1, 2, 3);
        cluster.commit(1, cluster.random().between(1, 10), 2, 3);
    }
}
