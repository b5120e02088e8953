package io.balsa.ranges;

import static io.balsa.ranges.Texts.bytes;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.client.ClientConfig;
import io.balsa.client.HostAdmin;
import io.balsa.client.HostSurvey;
import io.balsa.client.NoLeaderException;
import io.balsa.client.SnapshotRequest;
import io.balsa.monitoring.Metric;
import io.balsa.monitoring.MetricsText;
import io.balsa.node.NodeSetting;
import io.balsa.node.RaftHost;
import io.balsa.ranges.server.HostSettings;
import io.balsa.ranges.server.Machines;
import io.balsa.rig.Ports;
import io.balsa.rocksdb.SharedDatabase;
import io.balsa.testing.Slow;
import io.balsa.testing.Spin;
import io.balsa.testing.Thorough;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.agrona.IoUtil;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** How hosts found, join and watch a store. */
@Slow
class RangeServerTest {
    private static final RangeSettings SMALL = new RangeSettings(16 << 20, 4 << 10, 1_000_000, 600_000);
    private static final int KEYS = 200;

    @TempDir
    Path folder;

    private static void fill(final RangeStore store, final int ranges) {
        store.run(tx -> {
            IntStream.range(0, KEYS).forEach(i -> tx.put(bytes(i), new byte[20 * ranges]));
            return true;
        });
        Spin.poll(() -> store.ranges().size() >= ranges);
    }

    private static int keyCount(final LocalStore hosts) {
        try (RangeStore store = hosts.open()) {
            return store.run(tx -> tx.scan(new byte[0], null, 2 * KEYS).size());
        }
    }

    private static HostSurvey survey(final LocalStore hosts) {
        return HostAdmin.of(ClientConfig.of(hosts.addresses())).survey();
    }

    private static void awaitHealth(final LocalStore hosts) {
        Spin.poll(() -> {
            final HostSurvey survey = survey(hosts);
            return survey.groups().size() >= 2
                    && survey.groups().keySet().stream()
                            .allMatch(id -> survey.problemOf(id).isEmpty());
        });
    }

    private static void assertNoStore(final LocalStore hosts) {
        try (RangeStore store = RangeStore.open(ClientConfig.builder()
                .members(hosts.addresses())
                .requestTimeout(Duration.ofSeconds(2))
                .build())) {
            assertThatThrownBy(() -> store.get(bytes(0))).isInstanceOf(NoLeaderException.class);
        }
    }

    @Test
    @Thorough
    void shouldFoundTheStoreWhenTheLastHostComesUp() throws IOException {
        try (LocalStore hosts = LocalStore.unstarted(folder, 4, SMALL)) {
            hosts.start(3);
            hosts.start(1);
            hosts.start(4);
            assertNoStore(hosts);
            hosts.stop(1);
            hosts.start(1);
            assertThat(survey(hosts).groups()).isEmpty();

            hosts.start(2);

            awaitHealth(hosts);
            assertThat(keyCount(hosts)).isZero();
        }
    }

    @Test
    @Thorough
    void shouldCompleteAFoundingThatWasInterrupted() throws IOException {
        try (LocalStore hosts = LocalStore.unstarted(folder, 3, SMALL)) {
            try (SharedDatabase database = SharedDatabase.open(folder.resolve("unused"), 1 << 20);
                    RaftHost first = launch(hosts, 1, database);
                    RaftHost _ = launch(hosts, 2, database);
                    RaftHost _ = launch(hosts, 3, database)) {
                Spin.join(first.create(0, 1, 2, 3));
            }
            hosts.start(1);
            hosts.start(2);
            assertNoStore(hosts);

            hosts.start(3);

            awaitHealth(hosts);
            assertThat(keyCount(hosts)).isZero();
        }
    }

    /** Starts a host that creates no group by itself. */
    private static RaftHost launch(final LocalStore hosts, final int id, final SharedDatabase database) {
        return RaftHost.launch(HostSettings.adapt(hosts.configOf(id)), new Machines(database, 1 << 20)::create);
    }

    @ParameterizedTest
    @ValueSource(strings = {"0", "1"})
    @Thorough
    void shouldRefillEachHostThatHasLostItsDisk(final String placement) throws IOException {
        try (LocalStore hosts = LocalStore.unstarted(folder, 3, SMALL)) {
            hosts.changes.setProperty("placement", placement);
            for (int id = 1; id <= 3; id++) {
                hosts.start(id);
            }
            try (RangeStore store = hosts.open()) {
                fill(store, 3);
            }

            for (int id = 1; id <= 3; id++) {
                awaitHealth(hosts);
                hosts.stop(id);
                IoUtil.delete(hosts.folderOf(id).toFile(), false);
                hosts.start(id);
            }

            awaitHealth(hosts);
            assertThat(keyCount(hosts)).isEqualTo(KEYS);
        }
    }

    @Test
    @Thorough
    void shouldNotFoundAnotherStoreWhenTwoDisksAreLost() throws IOException {
        try (LocalStore hosts = new LocalStore(folder, 3, SMALL)) {
            awaitHealth(hosts);
            IntStream.of(1, 2, 3).forEach(hosts::stop);
            for (int id = 1; id <= 2; id++) {
                IoUtil.delete(hosts.folderOf(id).toFile(), false);
                hosts.start(id);
            }

            assertNoStore(hosts);

            assertThat(survey(hosts).groups()).isEmpty();
        }
    }

    @Test
    @Thorough
    void shouldGiveAFourthHostItsShare() throws IOException {
        try (LocalStore hosts = LocalStore.unstarted(folder, 3, SMALL)) {
            hosts.changes.setProperty("placement.replace.ms", "20000");
            for (int id = 1; id <= 3; id++) {
                hosts.start(id);
            }
            try (RangeStore store = hosts.open()) {
                fill(store, 8);
            }

            hosts.start(4);

            Spin.poll(() -> hosts.server(4).host().groups().length >= 5);
            awaitHealth(hosts);
            hosts.stop(1);
            assertThat(keyCount(hosts)).isEqualTo(KEYS);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    @Thorough
    void shouldGiveThreeCopiesToAStoreThatBeganWithFewerHosts(final int first) throws IOException {
        try (LocalStore hosts = new LocalStore(folder, first, SMALL)) {
            try (RangeStore store = hosts.open()) {
                fill(store, 3);
            }
            for (int id = first + 1; id <= 3; id++) {
                hosts.start(id);
            }

            Spin.poll(() -> survey(hosts).groups().values().stream()
                    .allMatch(replicas ->
                            replicas.size() == 3 && replicas.get(0).voters().size() == 3));

            hosts.stop(1);
            assertThat(keyCount(hosts)).isEqualTo(KEYS);
        }
    }

    @Test
    void shouldFailAClientAndItsSnapshotWhenAnotherStoreTakesTheAddress() throws IOException {
        try (LocalStore hosts = new LocalStore(folder, 1, SMALL);
                RangeStore forgotten = hosts.open()) {
            fill(forgotten, 0);
            final Snapshot moment = forgotten.snapshot();
            hosts.stop(1);
            IoUtil.delete(hosts.folderOf(1).toFile(), false);
            hosts.start(1);

            try (RangeStore fresh = hosts.open()) {
                // First the new range may not know its store yet.
                for (int round = 0; round < 2; round++) {
                    fill(fresh, 0);
                    assertThatThrownBy(() -> moment.get(bytes(1))).hasMessageContaining("another store has replaced");
                    assertThatThrownBy(() -> forgotten.get(bytes(1))).hasMessageContaining("open a new RangeStore");
                    assertThatThrownBy(() -> fill(forgotten, 0)).hasMessageContaining("open a new RangeStore");
                    LocalStore.awaitFormatTwo(fresh);
                }
            }
        }
    }

    @Test
    void shouldServeAProgramWithoutRocksDb() throws Exception {
        final List<URL> path = new ArrayList<>();
        for (final String entry : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
            if (!entry.contains("rocksdb")) {
                path.add(Path.of(entry).toUri().toURL());
            }
        }
        try (LocalStore hosts = new LocalStore(folder, 1, SMALL);
                URLClassLoader small =
                        new URLClassLoader(path.toArray(URL[]::new), ClassLoader.getPlatformClassLoader())) {
            assertThatThrownBy(() -> small.loadClass("org.rocksdb.RocksDB")).isInstanceOf(ClassNotFoundException.class);

            final Object shipped = small.loadClass(Shop.class.getName())
                    .getMethod("tour", String.class)
                    .invoke(null, hosts.addresses());

            assertThat(shipped).isEqualTo(List.of("[pen, ink]", "2", "ink", "pen", "null"));
        }
    }

    @Test
    void shouldShowTheShopOnThePage() throws IOException {
        final String source = Files.readString(Path.of("src/test/java/io/balsa/ranges/Shop.java"));
        final String shown = source.substring(source.indexOf("record Shop"), source.indexOf("    /** Uses each"));

        assertThat(Files.readString(Path.of("../../docs/build/ranges.md"))).contains(shown.strip() + "\n}");
    }

    @Test
    void shouldRefuseAdministrationAndShowItsMetricsByDefault() throws IOException {
        final int port = Ports.free();
        try (LocalStore hosts = LocalStore.unstarted(folder, 1, SMALL);
                RangeStore store = hosts.open()) {
            hosts.changes.setProperty("monitoring.port", Integer.toString(port));
            hosts.start(1);
            fill(store, 0);
            final RaftHost host = hosts.server(1).host();
            final ClientConfig config = ClientConfig.of(hosts.addresses());

            assertThat(host.config().isOn(NodeSetting.PLACEMENT)).isTrue();
            assertThatThrownBy(() -> HostAdmin.of(config).remove(1, 1)).hasMessageContaining("admin.users");
            assertThatThrownBy(() -> SnapshotRequest.send(config)).hasMessageContaining("admin.users");

            Spin.poll(() -> MetricsText.of(1, host.metrics()).contains("balsa_ranges_version{node_id=\"1\"} 1\n"));
            try (Snapshot open = store.snapshot()) {
                assertThat(open.version()).isOne();
                Spin.poll(
                        () -> MetricsText.of(1, host.metrics()).matches("(?s).*_oldest_snapshot_seconds\\S* [1-9].*"));
                assertThat(MetricsText.of(1, host.metrics())).contains("balsa_ranges_snapshots{node_id=\"1\"} 1\n");
            }
            try (InputStream page =
                    URI.create("http://127.0.0.1:" + port + "/metrics").toURL().openStream()) {
                assertThat(new String(page.readAllBytes(), StandardCharsets.UTF_8))
                        .contains("balsa_ranges_led{node_id=\"1\"} 1\n", "balsa_ranges_register_up{node_id=\"1\"} 1\n");
            }
            final List<String> names = host.metrics().stream().map(Metric::name).toList();
            assertThat(names).containsAll(metricsIn("dist/src/monitoring/ranges-alerts.yml"));
            assertThat(metricsIn("docs/build/ranges.md"))
                    .containsAll(names.stream()
                            .filter(name -> name.startsWith("balsa_ranges"))
                            .toList())
                    .isSubsetOf(names);
        }
    }

    private static List<String> metricsIn(final String file) throws IOException {
        return Pattern.compile("balsa_[a-z_]+")
                .matcher(Files.readString(Path.of("../..", file)))
                .results()
                .map(MatchResult::group)
                .toList();
    }
}
