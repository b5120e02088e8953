package io.balsa.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.client.BalsaClient;
import io.balsa.client.ClientConfig;
import io.balsa.client.ClientException;
import io.balsa.monitoring.Metric;
import io.balsa.node.host.BlockedCalls;
import io.balsa.statemachine.CommittedCommand;
import io.balsa.testing.SmallNode;
import io.balsa.testing.Spin;
import io.balsa.testing.Thorough;
import io.balsa.typed.Codec;
import io.balsa.typed.Codecs;
import io.balsa.typed.TypedClient;
import io.balsa.typed.TypedStateMachine;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Real nodes whose service blocks in one kind of call until the test releases it. */
@Thorough
class SlowServiceTest {
    private static final Codecs<String, String, String> TEXT = new Codecs<>(Codec.STRING, Codec.STRING, Codec.STRING);

    @TempDir
    private Path directory;

    private final List<RaftNode> nodes = new ArrayList<>();
    private final CompletableFuture<String> release = new CompletableFuture<>();
    private final AtomicInteger slowCalls = new AtomicInteger();

    @AfterEach
    void close() {
        release.complete("done");
        nodes.forEach(RaftNode::close);
    }

    @ParameterizedTest
    @CsvSource({"1,local", "3,remote", "3,reader", "3,rested"})
    void shouldExecuteASlowQueryOnce(final int size, final String way) {
        final ClientConfig.Builder config = start(size, "query");
        if (way.equals("reader")) {
            config.readFrom(nodes.get(1).config().self().clientAddress());
        }
        try (TypedClient<String, String, String> client = new TypedClient<>(
                way.equals("local") ? BalsaClient.of(nodes.get(0)) : BalsaClient.open(config.build()), TEXT)) {
            client.command("");
            if (way.equals("rested")) {
                awaitRest();
            }
            final CompletableFuture<String> answer = client.queryAsync("");

            awaitBlocked("query", 2);
            release.complete("done");

            assertThat(Spin.join(answer)).isEqualTo("done");
            assertThat(slowCalls).hasValue(1);
        }
    }

    @Test
    void shouldLeaveANodeWhoseQueryNeverEnds() {
        final ClientConfig config =
                start(3, "query").requestTimeout(Duration.ofSeconds(4)).build();
        try (TypedClient<String, String, String> client = new TypedClient<>(BalsaClient.open(config), TEXT)) {
            assertThatThrownBy(() -> client.query("")).isInstanceOf(ClientException.class);

            assertThat(client.command("")).isEqualTo("apply");
            assertThat(slowCalls).hasValue(1);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"apply", "batch_end", "snapshot", "hash", "listener"})
    void shouldCountTheTimeOfEachKindOfCall(final String kind) {
        start(1, kind);
        try (TypedClient<String, String, String> client = new TypedClient<>(BalsaClient.of(nodes.get(0)), TEXT)) {
            final CompletableFuture<String> answer = client.commandAsync("");

            awaitBlocked(kind, 0);
            release.complete("apply");

            assertThat(Spin.join(answer)).isEqualTo("apply");
        }
    }

    /** Waits until no watch thread has woken up for ten of its usual intervals. */
    private static void awaitRest() {
        final List<Thread> threads = Thread.getAllStackTraces().keySet().stream()
                .filter(thread -> thread.getName().startsWith("balsa-watch-"))
                .toList();
        final AtomicLong waits = new AtomicLong();
        final AtomicLong sinceNs = new AtomicLong();
        assertThat(threads).isNotEmpty();
        Spin.until(() -> {
            final long count = threads.stream()
                    .mapToLong(thread -> ManagementFactory.getThreadMXBean()
                            .getThreadInfo(thread.threadId())
                            .getWaitedCount())
                    .sum();
            if (waits.getAndSet(count) != count) {
                sinceNs.set(System.nanoTime());
            }
            return System.nanoTime() - sinceNs.get() > TimeUnit.MILLISECONDS.toNanos(10 * BlockedCalls.LOOK_MS);
        });
    }

    private void awaitBlocked(final String kind, final double seconds) {
        Spin.until(() -> nodes.stream()
                .flatMap(node -> node.metrics().stream())
                .anyMatch(metric -> metric.name().equals("balsa_blocked_" + kind + "_seconds_total")
                        && ((Metric.Counter) metric).value().getAsDouble() > seconds));
    }

    private ClientConfig.Builder start(final int size, final String slowKind) {
        final Member[] members = LocalCluster.membersOnFreePorts(size);
        for (int nodeId = 1; nodeId <= size; nodeId++) {
            final NodeConfig config = SmallNode.config()
                    .clusterId(42)
                    .nodeId(nodeId)
                    .members(members)
                    .dataDirectory(directory.resolve("node-" + nodeId))
                    .set(NodeSetting.SNAPSHOT_ENTRIES, 2)
                    .set(NodeSetting.STATE_COMPARE_ENTRIES, 2)
                    .build();
            final Service service = new Service(slowKind);
            nodes.add(RaftNode.launch(config, service));
            nodes.get(nodeId - 1).addLeadershipListener(service);
        }
        return ClientConfig.builder()
                .members(nodes.stream()
                        .map(node -> node.config().self().clientAddress())
                        .collect(Collectors.joining(",")));
    }

    private final class Service implements TypedStateMachine<String, String, String>, LeadershipListener {
        private final String slowKind;

        Service(final String slowKind) {
            this.slowKind = slowKind;
        }

        private String call(final String kind) {
            if (!kind.equals(slowKind)) {
                return kind;
            }
            slowCalls.incrementAndGet();
            return release.join();
        }

        @Override
        public Codecs<String, String, String> codecs() {
            return TEXT;
        }

        @Override
        public String apply(final String command, final CommittedCommand entry) {
            return call("apply");
        }

        @Override
        public void onBatchEnd(final long index) {
            call("batch_end");
        }

        @Override
        public String query(final String query) {
            return call("query");
        }

        @Override
        public long stateHash() {
            return call("hash").length();
        }

        @Override
        public byte[] save() {
            return Codec.STRING.encode(call("snapshot"));
        }

        @Override
        public void load(final byte[] state) {}

        @Override
        public void onLeading(final long term) {
            call("listener");
        }

        @Override
        public void onFollowing() {}
    }
}
