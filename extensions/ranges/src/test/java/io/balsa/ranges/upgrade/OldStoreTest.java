package io.balsa.ranges.upgrade;

import static io.balsa.ranges.Texts.bytes;
import static io.balsa.ranges.Texts.texts;
import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.client.ClientConfig;
import io.balsa.client.ClientException;
import io.balsa.client.HostAdmin;
import io.balsa.client.HostSurvey;
import io.balsa.ranges.RangeBackup;
import io.balsa.ranges.RangeStore;
import io.balsa.ranges.Snapshot;
import io.balsa.ranges.Transaction;
import io.balsa.ranges.tools.RangesCommand;
import io.balsa.rig.Child;
import io.balsa.rig.JavaProgram;
import io.balsa.rig.Ports;
import io.balsa.testing.Spin;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Upgrades a store of the last release host by host, and takes it back, under clients of both releases. {@code .ci/full upgrade} builds the jars. */
@Tag("releases")
@Timeout(value = 10, unit = TimeUnit.MINUTES)
class OldStoreTest {
    private static final List<Path> TODAY = List.of();
    private static final Duration PATIENCE = Duration.ofMinutes(2);

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path folder;

    private final int[] ports = IntStream.range(0, 6).map(i -> Ports.free()).toArray();
    private final String addresses =
            IntStream.range(3, 6).mapToObj(i -> "127.0.0.1:" + ports[i]).collect(Collectors.joining(","));
    private final List<Child> processes = new ArrayList<>();
    private final List<Child> clients = new ArrayList<>();

    @AfterEach
    void stop() {
        processes.forEach(Child::close);
    }

    /** @param first jars that stand before today's class path */
    private Child java(final List<Path> first, final Class<?> main, final String... arguments) throws IOException {
        final JavaProgram program = JavaProgram.of(main, arguments);
        final List<String> command = program.withClassPath(Stream.concat(first.stream(), program.classPath().stream())
                        .toList())
                .lightCommand("-Xmx256m", "-Djava.io.tmpdir=" + folder);
        processes.add(Child.listenTo(command, folder.resolve(processes.size() + ".log"), line -> false));
        return processes.get(processes.size() - 1);
    }

    private Child host(final List<Path> path, final int id) throws IOException {
        final String members = IntStream.range(0, 3)
                .mapToObj(i -> (i + 1) + "=127.0.0.1:" + ports[i] + ":" + ports[3 + i])
                .collect(Collectors.joining(","));
        final Path settings = Files.writeString(
                folder.resolve(id + ".properties"),
                String.join(
                        "\n",
                        "cluster.id=1",
                        "node.id=" + id,
                        "members=" + members,
                        "data.dir=" + folder.resolve("data-" + id),
                        "segment.bytes=4m",
                        "state.compare.entries=16",
                        "ranges.memory.bytes=33554432",
                        "ranges.split.bytes=2048",
                        "ranges.quiet.ms=1000"));
        return java(path, RangesCommand.class, "serve", "--config", settings.toString());
    }

    private boolean isHealthy() {
        try {
            final HostSurvey survey = HostAdmin.of(ClientConfig.of(addresses)).survey();
            return survey.hosts().size() == 3
                    && survey.groups().keySet().stream()
                            .allMatch(id -> survey.problemOf(id).isEmpty());
        } catch (final ClientException noHostRunsYet) {
            return false;
        }
    }

    private void awaitHealthUnderLoad() {
        Spin.poll(this::isHealthy);
        for (final Child client : clients) {
            client.discardLines();
            for (int fresh = 0; fresh < 5; fresh++) {
                assertThat(client.awaitLine("", PATIENCE))
                        .as("see the logs in " + folder)
                        .startsWith("version");
            }
        }
    }

    @Test
    void shouldUpgradeAndGoBackHostByHostUnderLoad() throws Exception {
        final List<Path> old = List.of(Path.of(System.getProperty("balsa.releases"), "1f54746-ranges.jar"));
        final List<Child> hosts = new ArrayList<>(List.of(host(old, 1), host(old, 2), host(old, 3)));
        awaitHealthUnderLoad();
        for (final List<Path> path : List.of(old, TODAY)) {
            clients.add(java(path, Transfers.class, addresses));
        }
        awaitHealthUnderLoad();
        final Path backup = folder.resolve("backup");
        java(old, RangesCommand.class, "backup", backup.toString(), "--at", addresses)
                .awaitSuccess(PATIENCE);
        assertThat(RangeBackup.verify(backup, line -> {}).keys()).isPositive();
        try (RangeStore store = RangeStore.open(addresses);
                Snapshot before = store.snapshot()) {
            final List<String> content = texts(before.scan(new byte[0], null, Integer.MAX_VALUE));
            for (final List<Path> path : List.of(TODAY, old, TODAY)) {
                for (int id = 1; id <= 3; id++) {
                    addOne(store);
                    hosts.get(id - 1).terminate().awaitSuccess(PATIENCE);
                    hosts.set(id - 1, host(path, id));
                    awaitHealthUnderLoad();
                }
            }

            addOne(store);
            awaitHealthUnderLoad();

            assertThat(Transaction.numberOf(store.get(bytes("count")))).isEqualTo(10);
            assertThat(texts(before.scan(new byte[0], null, Integer.MAX_VALUE))).isEqualTo(content);
            assertThat(store.ranges()).hasSizeGreaterThan(1);
        }
        awaitHealthUnderLoad();
    }

    private static void addOne(final RangeStore store) {
        store.run(tx -> {
            tx.add(bytes("count"), 1);
            return null;
        });
    }
}
