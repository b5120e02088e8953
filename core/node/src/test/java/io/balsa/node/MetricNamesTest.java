package io.balsa.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.monitoring.MetricsText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares the metrics that the alerts, the dashboard and the pages name with those of a real node and a real host. */
class MetricNamesTest {
    /** The tests of the gateway check its own metric. */
    private static final Pattern METRIC = Pattern.compile("balsa_(?!etcd_)[a-z_]+");

    private static final Set<String> OF_NODE = new HashSet<>();
    private static final Set<String> OF_HOST = new HashSet<>();

    @BeforeAll
    static void readMetrics(@TempDir final Path directory) {
        try (LocalCluster cluster = new LocalCluster(directory, 1, ThreadingMode.INVOKER);
                TestHosts hosts = new TestHosts(
                        directory.resolve("hosts"),
                        1,
                        (hostId, groupId) -> new CountingMachine(),
                        config -> config.set(NodeSetting.PLACEMENT, 1))) {
            OF_NODE.addAll(namesIn(MetricsText.of(1, cluster.node(1).metrics())));
            OF_HOST.addAll(namesIn(MetricsText.of(1, hosts.host(1).metrics())));
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "dist/src/monitoring/alerts-test.yml",
                "dist/src/monitoring/dashboard.json",
                "docs/operate/backups.md",
                "docs/operate/failures.md",
                "docs/operate/hosts.md",
                "docs/operate/monitoring.md",
                "docs/operate/troubleshooting.md"
            })
    void shouldHaveEachMetricThatAFileNames(final String file) throws IOException {
        assertThat(namesIn(read(file))).isNotEmpty().allMatch(name -> OF_NODE.contains(name) || OF_HOST.contains(name));
    }

    @Test
    void shouldHaveAllMetricsOfAnAlertInOneProcess() throws IOException {
        final String[] sections = read("dist/src/monitoring/alerts.yml").split("- name: balsa-hosts", -1);

        assertThat(OF_NODE).containsAll(namesIn(sections[0]));
        assertThat(OF_HOST).containsAll(namesIn(sections[1])).containsAll(namesIn(dashboardLine("label_values")));
        assertThat(OF_NODE).containsAll(namesIn(dashboardLine("label_values")));
    }

    private static String dashboardLine(final String word) throws IOException {
        return read("dist/src/monitoring/dashboard.json")
                .lines()
                .filter(line -> line.contains(word))
                .findFirst()
                .orElseThrow();
    }

    private static String read(final String file) throws IOException {
        return Files.readString(Path.of("../..", file));
    }

    private static List<String> namesIn(final String text) {
        return METRIC.matcher(text).results().map(MatchResult::group).toList();
    }
}
