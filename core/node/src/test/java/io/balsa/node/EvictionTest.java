package io.balsa.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.client.BalsaClient;
import io.balsa.client.ClientConfig;
import io.balsa.client.ManualClients;
import io.balsa.client.PipelinedClient;
import io.balsa.monitoring.Metric;
import io.balsa.statemachine.CommittedCommand;
import io.balsa.statemachine.Events;
import io.balsa.statemachine.ResponseWriter;
import io.balsa.statemachine.SessionEnd;
import io.balsa.statemachine.SessionStateMachine;
import io.balsa.testing.Slow;
import io.balsa.testing.SmallNode;
import io.balsa.testing.Spin;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The sessions of crashed clients are evicted before those of connected clients, however idle these are. */
@Slow
class EvictionTest extends SteppedHosts {
    private static final int REPLY_BYTES = 30_000;

    private final ManualClients clients = new ManualClients(() -> nowNs);
    private final SortedSet<Long> opened = new ConcurrentSkipListSet<>();
    private final SortedSet<Long> evicted = new ConcurrentSkipListSet<>();

    @AfterEach
    void closeClients() {
        stopAll();
        clients.close();
    }

    /** With 40 sessions, most new ones find enough abandoned sessions at the old end. */
    @ParameterizedTest
    @CsvSource({"4, 0, 3", "40, 0, 10", "1000, " + REPLY_BYTES + ", 3"})
    void shouldEvictOnlyCrashedClients(final int maxSessions, final int replyBytes, final int idleCount) {
        launch(maxSessions);
        final List<Long> idleIds = new ArrayList<>();
        for (int i = 0; i < idleCount; i++) {
            connect(i % 2 == 0 ? remote() : ClientConfig.builder().node(hosts.get(leaderId(0))));
            idleIds.add(opened.last());
        }

        crash(80, replyBytes);

        assertThat(evicted).hasSizeGreaterThan(40).doesNotContainAnyElementsOf(idleIds);
    }

    @ParameterizedTest
    @CsvSource({"4, 0", "1000, " + REPLY_BYTES})
    void shouldKeepIdleClientsOfAllKindsWhenTheLeaderChanges(final int maxSessions, final int replyBytes) {
        launch(maxSessions);
        final int leaderId = leaderId(0);
        connect(remote());
        connect(ClientConfig.builder().node(hosts.get(leaderId % 3 + 1)));
        final CompletableFuture<byte[]> answer =
                clients.groups(remote().build()).group(0).commandAsync(new byte[Integer.BYTES]);
        ticksUntil(answer::isDone);
        final List<Long> idleIds = List.copyOf(opened);
        crash(1, replyBytes);

        kill(leaderId);
        crash(20, replyBytes);

        assertThat(evicted).hasSizeGreaterThan(5).doesNotContainAnyElementsOf(idleIds);
    }

    @Test
    void shouldKeepAnIdleClientWhenThereWasNoLeaderForLong() {
        launch(2);
        connect(remote());
        crash(1, 0);
        stopAll();
        run(6_000);

        IntStream.of(1, 2, 3).forEach(this::start);
        crash(2, 0);

        assertThat(evicted).hasSize(2).doesNotContain(opened.first());
    }

    @Test
    void shouldEvictTheLeastRecentlyUsedClientWhenAllAreConnected() {
        launch(2);
        final PipelinedClient first = connect(remote());
        connect(remote());
        final long secondId = opened.last();
        command(first, 0);

        connect(remote());

        assertThat(evicted).containsExactly(secondId);
    }

    @Test
    void shouldAppendNothingForIdleClientsUnlessAnotherOneHasCrashed() {
        launch(4);
        connect(remote());
        crash(4, 0);
        clients.close(connect(remote()));
        run(ELECTION_TICKS);
        final long before = lastIndex();

        run(2_000);
        for (int i = 0; i < 5; i++) {
            clients.close(connect(remote()));
            run(1);
        }

        assertThat(lastIndex() - before)
                .as("five sessions have opened and closed")
                .isEqualTo(10);
    }

    @Test
    void shouldLetANewClientInAtOnceWhenTheLeaderHasLedForLong() {
        launch(2);
        crash(2, 0);
        kill(leaderId(0));
        run(600);
        final PipelinedClient client = clients.pipelined(remote().group(0).build());

        assertThat(ticksUntil(client::isConnected)).isLessThan(ELECTION_TICKS);
    }

    @Test
    void shouldKeepAClientInTheProcessOfANode(@TempDir final Path directory) {
        final NodeConfig config = SmallNode.config()
                .clusterId(42)
                .nodeId(1)
                .members(LocalCluster.membersOnFreePorts(1))
                .dataDirectory(directory)
                .set(NodeSetting.MAX_SESSIONS, 2)
                .set(NodeSetting.APPLY_THREAD, 1)
                .build();
        try (RaftNode node = RaftNode.launch(config, new Sessions());
                BalsaClient idle = BalsaClient.of(node);
                ManualClients others = new ManualClients(System::nanoTime)) {
            idle.command(new byte[Integer.BYTES]);
            for (int i = 0; i < 4; i++) {
                final PipelinedClient other =
                        others.pipelined(ClientConfig.of(config.self().clientAddress()));
                other.awaitConnected();
                others.crash(other);
                Spin.until(() -> node.metrics().stream()
                        .anyMatch(metric -> metric instanceof Metric.Gauge gauge
                                && gauge.name().equals("balsa_client_connections")
                                && gauge.value().getAsDouble() == 1));
            }

            assertThat(evicted).hasSize(3).doesNotContain(opened.first());
        }
    }

    private void launch(final int maxSessions) {
        machines = _ -> new Sessions();
        settings = config -> config.set(NodeSetting.MAX_SESSIONS, maxSessions)
                .set(NodeSetting.MAX_RESPONSE_BYTES, REPLY_BYTES)
                .set(NodeSetting.SESSION_REPLY_BYTES, 10 * REPLY_BYTES);
        otherWork = clients::doWork;
        create(1, 1, 2, 3);
        ticksUntil(this::areAllLed);
    }

    private long lastIndex() {
        return hosts.get(leaderId(0)).group(0).status().lastIndex();
    }

    private ClientConfig.Builder remote() {
        return ClientConfig.builder()
                .members(Stream.of(members).map(Member::clientAddress).collect(Collectors.joining(",")));
    }

    private PipelinedClient connect(final ClientConfig.Builder config) {
        final PipelinedClient client = clients.pipelined(config.group(0).build());
        ticksUntil(client::isConnected);
        return client;
    }

    private void command(final PipelinedClient client, final int replyBytes) {
        final UnsafeBuffer command = new UnsafeBuffer(new byte[Integer.BYTES]);
        command.putInt(0, replyBytes);
        assertThat(client.offerCommand(command, 0, Integer.BYTES)).isPositive();
        ticksUntil(() -> client.outstandingCommands() == 0);
    }

    /** Each of these clients leaves one reply behind. */
    private void crash(final int count, final int replyBytes) {
        for (int i = 0; i < count; i++) {
            final PipelinedClient client = connect(remote());
            command(client, replyBytes);
            clients.crash(client);
            run(1);
        }
    }

    /** Answers with as many bytes as the command says. */
    private final class Sessions implements SessionStateMachine {
        @Override
        public void apply(final CommittedCommand command, final ResponseWriter response) {
            response.length(command.buffer().getInt(command.offset()));
        }

        @Override
        public void query(
                final DirectBuffer query, final int offset, final int length, final ResponseWriter response) {}

        @Override
        public void useEvents(final Events events) {}

        @Override
        public void onSessionOpened(final long sessionId) {
            opened.add(sessionId);
        }

        @Override
        public void onSessionClosed(final long sessionId, final SessionEnd reason) {
            if (reason == SessionEnd.EVICTED) {
                evicted.add(sessionId);
            }
        }

        @Override
        public void close() {}
    }
}
