package io.balsa.monitoring.micrometer;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.client.FreePorts;
import io.balsa.kv.KvStateMachine;
import io.balsa.monitoring.Metric;
import io.balsa.node.Member;
import io.balsa.node.NodeConfig;
import io.balsa.node.RaftHost;
import io.balsa.node.RaftNode;
import io.balsa.node.ThreadingMode;
import io.balsa.testing.EndToEnd;
import io.balsa.testing.Slow;
import io.balsa.testing.Spin;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NodeMetersTest {
    private final PrometheusMeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);

    @TempDir
    private Path directory;

    @EndToEnd("meters")
    @Test
    void shouldHaveTheOriginalNamesInPrometheus() {
        try (RaftNode node = RaftNode.launch(config(), new KvStateMachine())) {
            new NodeMeters(node).bindTo(registry);

            final String text = registry.scrape();

            for (final Metric metric : node.metrics()) {
                final boolean hasTimes = metric instanceof Metric.Times;
                assertThat(text).contains("\n" + metric.name() + (hasTimes ? "_count" : "") + "{node_id=\"1\"} ");
            }
            assertThat(text)
                    .contains("\nbalsa_commit_histogram{le=\"0.005\",node_id=\"1\"} 0")
                    .contains("\nbalsa_commit_histogram{le=\"+Inf\",node_id=\"1\"} 0");
        }
    }

    @Slow
    @Test
    void shouldHaveAllMetricsOfAHost() {
        try (RaftHost host = RaftHost.launch(config(), groupId -> new KvStateMachine());
                NodeMeters meters = new NodeMeters(host)) {
            meters.bindTo(registry);
            final CompletableFuture<Void> created = host.create(7, 1);
            Spin.stepUntil(host::doWork, created::isDone);

            final String text = registry.scrape();
            assertThat(host.metrics())
                    .allSatisfy(metric -> assertThat(text)
                            .contains("\n" + metric.name() + (metric instanceof Metric.Times ? "_count{" : "{")));
            assertThat(text).contains("\nbalsa_groups{node_id=\"1\"} 1", "\nbalsa_commit_histogram{");
        }
    }

    @Slow
    @Test
    void shouldShowARestartedNodeUntilItsOwnMetersAreClosed() {
        final NodeConfig config = config();
        final NodeMeters old;
        try (RaftNode node = RaftNode.launch(config, new KvStateMachine())) {
            old = new NodeMeters(node);
            old.bindTo(registry);
        }
        try (RaftNode node = RaftNode.launch(config, new KvStateMachine());
                NodeMeters meters = new NodeMeters(node)) {
            meters.bindTo(registry);
            old.close();
            Spin.stepUntil(node::doWork, () -> node.status().leaderId() == 1);

            assertThat(registry.scrape()).contains("balsa_is_leader{node_id=\"1\"} 1");
        }
        assertThat(registry.getMeters()).isEmpty();
    }

    private NodeConfig config() {
        final List<Integer> ports = FreePorts.find(12_000, 2);
        return NodeConfig.builder()
                .clusterId(7)
                .nodeId(1)
                .members(new Member(1, "127.0.0.1", ports.get(0), ports.get(1)))
                .dataDirectory(directory)
                .threadingMode(ThreadingMode.INVOKER)
                .build();
    }
}
