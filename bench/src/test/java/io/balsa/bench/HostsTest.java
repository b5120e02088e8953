package io.balsa.bench;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.balsa.bench.peers.PeersDirectory;
import io.balsa.bench.peers.trial.PeerTrial;
import io.balsa.bench.result.RunDirectory;
import io.balsa.bench.result.RunRecord;
import io.balsa.bench.stats.HistogramLog;
import io.balsa.bench.stats.LatencySummary;
import io.balsa.testing.Thorough;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.HdrHistogram.Histogram;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs the program against {@link SshHosts}. After each test, no JVM may be left on any host. */
@Thorough
@Timeout(value = 5, unit = TimeUnit.MINUTES)
class HostsTest {
    private static final String JAVA =
            Path.of(System.getProperty("java.home"), "bin", "java").toString();
    private static final String DIRECTORY = "it's a $dir; *";
    private static final String ENDLESS = "closed.seconds=200";

    private static SshHosts hosts;

    @TempDir
    private Path home;

    private Process bench;

    @BeforeAll
    static void boot(@TempDir final Path folder) throws IOException {
        hosts = new SshHosts(folder, 2);
    }

    @AfterAll
    static void shutDown() {
        CloseHelper.close(hosts);
    }

    @AfterEach
    void checkThatNoProcessIsLeft() throws IOException {
        bench.destroyForcibly();
        try {
            for (final int host : List.of(1, 2)) {
                assertThat(hosts.jvms(host))
                        .allSatisfy(jvm -> assertThat(jvm.onExit()).succeedsWithin(Duration.ofMinutes(1)));
            }
        } finally {
            hosts.plug(2, true);
        }
    }

    @Test
    void shouldBringBackLatenciesStagesAndLogs() throws Exception {
        start(
                "failover.kills=1\nopen.rates=401",
                "run --hosts h1,h2 --nodes 3 --load-hosts h1,h2 --delay 2ms --slow-follower 9ms");

        assertThat(finish(0)).contains("3 nodes on h1, h2, 2 ms apart");
        final RunDirectory files =
                RunDirectory.open(home.resolve("results/runs/latest").toRealPath());
        final RunRecord run = files.readRun();
        assertThat(run.loads()).hasSize(2).allSatisfy(load -> {
            final Histogram raw = HistogramLog.sum(files.readHistograms(load.hlog(), load.name()));
            assertThat(LatencySummary.of(raw)).isEqualTo(load.numbers().response());
            assertThat(raw.getMinValue()).as("no commit bypasses the relays").isGreaterThan(4_000_000);
            assertThat(load.numbers().compilerShare()).isBetween(0.0, 1.0);
            assertThat(load.numbers().limitMultipleP50()).isNull();
            assertThat(load.numbers().refusedShare()).isNull();
        });
        assertThat(run.loads().get(1).numbers().commandsPerSecond()).isCloseTo(401, within(10.0));
        assertThat(files.path().resolve("stages.json")).content().contains("open-401");
        assertThat(run.failovers())
                .singleElement()
                .satisfies(kill -> assertThat(List.of(kill.killedNodeId(), kill.newLeaderId()))
                        .containsExactlyInAnyOrder(1, 2));
        assertThat(files.nodes().resolve("node-2.log")).content().contains("node 2 serves: clients=10.0.0.2:");
        assertThat(hosts.home(2).resolve(DIRECTORY).toFile().list()).containsExactly("balsa-jars");
    }

    /** Needs the adapter of Aeron, which {@code -Ppeers} builds. Without it, only Balsa runs. */
    @Test
    void shouldCompareSystemsOnHosts() throws Exception {
        final Path aeron = Path.of("../bench/peers/aeron/target/classpath.txt");
        final List<String> systems = Files.exists(aeron) ? List.of("balsa", "aeron") : List.of("balsa");
        if (Files.exists(aeron)) {
            final Path target = Files.createDirectories(home.resolve("bench/peers/aeron/target"));
            Files.createFile(target.resolveSibling("pom.xml"));
            Files.copy(aeron, target.resolve("classpath.txt"));
            Files.createFile(
                    Files.createDirectories(home.resolve(".mvn/modules")).resolve("pom.xml"));
        }
        start(
                "",
                "peers --hosts h1,h2 --rounds 1 --seconds 1 --warmup-limit 1 --outstanding 4 --rates 0 --hosts-java "
                        + JAVA);

        assertThat(finish(0)).contains("3 nodes on h1, h2");
        final Path run = home.resolve("results/peers")
                .toFile()
                .listFiles(file -> PeersDirectory.isPeers(file.toPath()))[0]
                .toPath();
        assertThat(PeersDirectory.open(run).read().trials())
                .allSatisfy(trial -> {
                    assertThat(trial.loads().get(0).commandsPerSecond()).isPositive();
                    assertThat(trial.loads().get(0).nodeMicrosPerCommand()).isPositive();
                    assertThat(trial.loads().get(0).refusedShare()).isNull();
                })
                .extracting(PeerTrial::system)
                .containsExactlyInAnyOrderElementsOf(systems);
        assertThat(run.resolve("nodes/balsa-1-node-1.log")).content().contains("10.0.0.2:");
        assertThat(hosts.home(2).resolve(DIRECTORY).toFile().list()).containsExactly("balsa-jars");
    }

    @Test
    void shouldBringBackFlameGraphsOfTheSlowestCommits() throws Exception {
        start("", "flame --tail 50 --event wall --seconds 1 --hosts h1 --nodes 1");

        assertThat(finish(0)).containsPattern("leader-wall.*html");
    }

    @ParameterizedTest
    @CsvSource({
        "closed, '', Connection refused",
        "stranger, '', Host key verification failed",
        "h1, hosts.java=/none/java, no Java: /none/java"
    })
    void shouldSayWhyAHostCannotBeUsed(final String host, final String setting, final String cause) throws Exception {
        start(setting, "flame --load --hosts " + host);

        assertThat(finish(Main.EXIT_INVALID)).contains("host=" + host, cause);
    }

    @Test
    void shouldNameAHostThatIsCutOff() throws Exception {
        start(ENDLESS, "run --hosts h2 --nodes 1 --load-hosts h2");
        awaitLoad(3);

        hosts.plug(2, false);

        assertThat(finish(Main.EXIT_INVALID)).contains("a host has failed: host=h2, cause=no answer");
    }

    @Test
    void shouldNameAHostWhoseAgentDies() throws Exception {
        start(ENDLESS, "run --hosts h2 --nodes 1");
        awaitLoad(2);

        hosts.jvms(2).stream()
                .filter(jvm -> jvm.children().findAny().isPresent())
                .forEach(ProcessHandle::destroyForcibly);

        assertThat(finish(Main.EXIT_INVALID)).contains("a host has failed: host=h2, cause=the connection ended");
    }

    @Test
    void shouldLeaveOnlyJarsWhenTheControllerIsKilled() throws Exception {
        start(ENDLESS, "run --hosts h2 --nodes 1");
        awaitLoad(2);

        checkThatNoProcessIsLeft();

        assertThat(hosts.home(2).resolve(DIRECTORY).toFile().list()).containsExactly("balsa-jars");
    }

    private void start(final String settings, final String arguments) throws IOException {
        final Path profile = Files.createDirectories(home.resolve("profiles/quick"));
        Files.createDirectories(home.resolve("results"));
        Files.writeString(profile.resolve("jvm.args"), "-XX:TieredStopAtLevel=1\n-XX:+UseSerialGC\n");
        Files.writeString(profile.resolve("bench.properties"), """
            probe.seconds=0.05
            hiccup.seconds=0.05
            warmup.seconds=0.5
            closed.outstanding=3
            closed.warmup.seconds=0.1
            closed.seconds=0.5
            open.rates=
            open.warmup.seconds=0.5
            open.seconds=2
            stages.every=1
            failover.rate=100
            failover.before.seconds=0.3
            failover.after.seconds=3
            hosts.java=%s
            %s
            """.formatted(JAVA, settings));
        final List<String> command = new ArrayList<>(hosts.onController());
        command.addAll(List.of(
                JAVA,
                "-XX:TieredStopAtLevel=1",
                "--add-opens=java.base/jdk.internal.misc=ALL-UNNAMED",
                "-Dbalsa.home=" + home));
        command.addAll(List.of("-cp", System.getProperty("java.class.path"), Main.class.getName()));
        command.addAll(List.of(arguments.split(" ", -1)));
        command.addAll(List.of("--ssh-config", hosts.config().toString(), "--hosts-dir", DIRECTORY));
        bench = new ProcessBuilder(command).redirectErrorStream(true).start();
    }

    private void awaitLoad(final int jvms) {
        assertThat(bench.inputReader(UTF_8)
                        .lines()
                        .peek(System.out::println)
                        .anyMatch(line -> line.contains("closed-3: 3 outstanding")))
                .isTrue();
        assertThat(hosts.jvms(2)).hasSize(jvms);
    }

    private String finish(final int exitCode) throws InterruptedException {
        final String output = bench.inputReader(UTF_8).lines().collect(Collectors.joining("\n"));
        System.out.println(output);
        assertThat(bench.waitFor()).as("%s", output).isEqualTo(exitCode);
        return output;
    }
}
