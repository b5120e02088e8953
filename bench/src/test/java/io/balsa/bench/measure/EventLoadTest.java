package io.balsa.bench.measure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.bench.load.Arrivals;
import io.balsa.bench.load.WorkloadPort;
import io.balsa.bench.profile.BenchSettings;
import io.balsa.bench.stats.LatencyTrack;
import io.balsa.bench.workload.Operation;
import io.balsa.bench.workload.Workload;
import io.balsa.client.ClientConfig;
import io.balsa.client.FreePorts;
import io.balsa.node.Member;
import io.balsa.node.NodeConfig;
import io.balsa.node.RaftHost;
import io.balsa.node.RaftNode;
import io.balsa.statemachine.CommittedCommand;
import io.balsa.statemachine.Events;
import io.balsa.statemachine.ResponseWriter;
import io.balsa.statemachine.SessionEnd;
import io.balsa.statemachine.SessionStateMachine;
import io.balsa.testing.Slow;
import io.balsa.testing.Spin;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A workload with subscribers. */
@Slow
class EventLoadTest {
    private static final long SUBSCRIBE = -2;

    @TempDir
    private Path directory;

    /** With groups, each of the two groups has one of the two subscribers. */
    @ParameterizedTest
    @CsvSource({"0, 2", "2, 1"})
    void shouldTimeTheEventsOfEachLoadApartFromItsCommands(final int groups, final int subscribers) throws Exception {
        final LoadSpec closed = new LoadSpec("closed", 4, null, 0, 0.3);
        final LoadSpec open = new LoadSpec("open", 0, Arrivals.constant(200), 0, 0.3);

        final List<SentLoad> sent = send(groups, Orders.class, closed, open);

        for (final LoadSpec load : List.of(closed, open)) {
            final SentLoad result = sent.get(load.equals(closed) ? 0 : 1);
            // Whether a load reaches its rate depends on the machine.
            assertThat(result.failure()).matches(failure -> failure == null || failure.startsWith("rate missed"));
            assertThat(result.outcomes().receivedEvents()).isEqualTo(2L * subscribers * result.completed());
            assertThat(result.outcomes().missedEvents()).isZero();
            assertThat(result.latencies(LatencyTrack.kindTag(load.name(), WorkloadPort.EVENTS))
                            .getTotalCount())
                    .isEqualTo(subscribers * result.completed());
            assertThat(result.latencies(load.name()).getTotalCount()).isLessThanOrEqualTo(result.completed());
            assertThat(result.rateText()).endsWith("events received, 0 missed");
        }
    }

    @Test
    void shouldFailTheLoadWhenAnEventIsWrong() {
        assertThatThrownBy(() -> send(0, WrongTrades.class, new LoadSpec("closed", 1, null, 0, 10)))
                .hasMessageContaining("wrong trade");
    }

    private List<SentLoad> send(final int groups, final Class<? extends Workload> workload, final LoadSpec... loads)
            throws Exception {
        final List<Integer> ports = FreePorts.find(23_500, 2);
        final NodeConfig config = NodeConfig.builder()
                .clusterId(7)
                .nodeId(1)
                .members(new Member(1, "127.0.0.1", ports.get(0), ports.get(1)))
                .dataDirectory(directory)
                .build();
        try (AutoCloseable _ = launch(config, groups);
                LocalSender sender = LocalSender.open(
                        ClientConfig.builder().members(config.self().clientAddress()),
                        BenchSettings.of(Map.of("workload", workload.getName(), "cluster.groups", "" + groups)),
                        () -> {})) {
            final List<SentLoad> sent = new ArrayList<>();
            for (final LoadSpec load : loads) {
                sent.add(sender.send(load, directory.resolve(load.name() + ".hlog"), new CompletableFuture<>()));
            }
            return sent;
        }
    }

    private static AutoCloseable launch(final NodeConfig config, final int groups) {
        if (groups == 0) {
            return RaftNode.launch(config, new Trades());
        }
        final RaftHost host = RaftHost.launch(config, _ -> new Trades());
        IntStream.range(0, groups).forEach(groupId -> Spin.join(host.create(groupId, 1)));
        return host;
    }

    /** Has two subscribers. */
    public static class Orders implements Workload {
        private final UnsafeBuffer command = new UnsafeBuffer(new byte[Long.BYTES]);

        @Override
        public List<String> kinds() {
            return List.of("order");
        }

        @Override
        public int subscribers() {
            return 2;
        }

        @Override
        public void subscribe(final Operation operation) {
            command.putLong(0, SUBSCRIBE);
            operation.command(command, 0, Long.BYTES);
        }

        @Override
        public int next(final Operation operation) {
            command.putLong(0, operation.number());
            operation.command(command, 0, Long.BYTES);
            return 0;
        }

        @Override
        public long onEvent(final DirectBuffer buffer, final int offset, final int length) {
            return buffer.getLong(offset);
        }
    }

    /** Accepts no event. */
    public static final class WrongTrades extends Orders {
        @Override
        public long onEvent(final DirectBuffer buffer, final int offset, final int length) {
            throw new IllegalStateException("wrong trade");
        }
    }

    /** Sends each subscriber the command, and one event that is not timed. */
    private static final class Trades implements SessionStateMachine {
        private final List<Long> subscribers = new ArrayList<>();
        private final UnsafeBuffer untimed = new UnsafeBuffer(new byte[Long.BYTES]);
        private Events events;

        @Override
        public void useEvents(final Events newEvents) {
            events = newEvents;
            untimed.putLong(0, Workload.UNTIMED);
        }

        @Override
        public void apply(final CommittedCommand command, final ResponseWriter response) {
            if (command.buffer().getLong(command.offset()) == SUBSCRIBE) {
                subscribers.add(command.sessionId());
                return;
            }
            for (final long sessionId : subscribers) {
                events.send(sessionId, command.buffer(), command.offset(), Long.BYTES);
                events.send(sessionId, untimed, 0, Long.BYTES);
            }
        }

        @Override
        public void query(
                final DirectBuffer query, final int offset, final int length, final ResponseWriter response) {}

        @Override
        public void onSessionOpened(final long sessionId) {}

        @Override
        public void onSessionClosed(final long sessionId, final SessionEnd reason) {}

        @Override
        public void close() {}
    }
}
