package io.balsa.bench;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.bench.peers.PeersPlan;
import io.balsa.bench.peers.SamplePeers;
import io.balsa.testing.OnlyOnLinux;
import io.balsa.testing.Slow;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

/** Tests which options are rejected before anything is built or started. */
@Slow
class PeersCommandTest {
    private final StringWriter said = new StringWriter();

    @TempDir
    private Path place;

    private int run(final String... arguments) {
        return Main.run(Main.commandLine().setErr(new PrintWriter(said)), arguments);
    }

    private static PeersPlan plan(final String arguments) throws IOException {
        final CommandLine command = Main.commandLine()
                .parseArgs(Main.withDefaultCommand(arguments.split(" ", -1)))
                .subcommand()
                .commandSpec()
                .commandLine();
        return command.<PeersCommand>getCommand().plan(Path.of(".."));
    }

    @Test
    void shouldMeasureEachSystemWithAndWithoutAFeed() throws IOException {
        assertThat(plan("peers --feed").systems()).containsExactly("balsa+feed", "balsa", "aeron+feed", "aeron");
        assertThat(plan("peers --feed --with balsa").systems()).containsExactly("balsa+feed", "balsa");
    }

    @Test
    void shouldRunTheProfileOfGroups() throws IOException {
        assertThat(plan("--profile groups --profiles ../profiles --rounds 1"))
                .isEqualTo(plan("peers --rounds 1 --groups 1,100,10000"));
        assertThat(plan("run --groups=5 --profile=groups --profiles ../profiles"))
                .isEqualTo(plan("peers --groups=5"));
        assertThat(Main.withDefaultCommand("--profile=groups", "--profiles=mine"))
                .startsWith("run");
    }

    @Test
    void shouldTakeTheOptionsOfAnOwnProfileAsGiven() throws IOException {
        final Path file = Files.createDirectory(place.resolve("mine")).resolve("peers.properties");
        Files.writeString(file, "ycsb = 9\nbytes = 64\nrounds = 7\n");
        assertThat(plan("--profile mine --rounds 2 --profiles " + place))
                .isEqualTo(plan("peers --ycsb 9 --bytes 64 --rounds 2"));

        Files.writeString(file, "round = 7\n");
        assertThat(run("peers", "--profile", "mine", "--profiles", place.toString()))
                .isEqualTo(Main.EXIT_USAGE);
        assertThat(said.toString()).contains("unknown key: key=round");
    }

    @Test
    void shouldStartANewClusterForEachRoundOnHosts() throws IOException {
        assertThat(plan("peers --hosts a,b,c,d,e --rounds 2"))
                .extracting(PeersPlan::nodes, PeersPlan::starts)
                .containsExactly(5, 2);
    }

    @Test
    void shouldListTheSystemsWhenOneIsUnknown() {
        assertThat(run("peers", "--with", "zookeeper")).isEqualTo(Main.EXIT_USAGE);

        assertThat(said.toString()).contains("unknown system: name=zookeeper; there are balsa");
    }

    @Test
    void shouldRefuseNumbersThatNoRunCanHave() {
        assertThat(run("peers", "--bytes", "15")).isEqualTo(Main.EXIT_USAGE);
        assertThat(run("peers", "--bytes", "65537")).isEqualTo(Main.EXIT_USAGE);
        assertThat(run("peers", "--nodes", "2")).isEqualTo(Main.EXIT_USAGE);
        assertThat(run("peers", "--clients", "1001")).isEqualTo(Main.EXIT_USAGE);
        assertThat(run("peers", "--recovery", "-1")).isEqualTo(Main.EXIT_USAGE);
        assertThat(run("peers", "--recovery", "1", "--failover")).isEqualTo(Main.EXIT_USAGE);
        assertThat(run("peers", "--outstanding", "0", "--rates", "0")).isEqualTo(Main.EXIT_USAGE);

        assertThat(said.toString())
                .contains("--bytes: expected=16 to 65536", "--nodes: expected=3 to 9", "--clients: expected=1 to 1000")
                .contains("--recovery: expected=0 to 16384", "--failover, --recovery: give only one of them")
                .contains("give at least one load");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "--delay 41",
                "--delay soon",
                "--delay 0,1 --failover",
                "--starts 0",
                "--starts 4",
                "--starts 1 --recovery 1",
                "--warmup-limit 0",
                "--ycsb 0",
                "--greedy --clients 2",
                "--rates 1,2 --greedy",
                "--groups 0",
                "--cases kill",
                "--cases kill,melt --groups 9",
                "--base pom.xml",
                "--base missing.jar --groups 9",
                "--groups 9 --failover",
                "--groups 9 --rates 1,2",
                "--with aeron --groups 9",
                "--ranges ycsb-g",
                "--ranges ycsb-a,transfers",
                "--ranges transfers --failover",
                "--records 9",
                "--records 1 --ranges transfers",
                "--hot 9 --records 9 --ranges conflicts",
                "--memory 511 --ranges ycsb-c",
                "--with aeron --ranges transfers",
                "--with ignite --ranges ycsb-a",
                "--with ignite",
                "--with postgres --ranges kill",
                "--with postgres",
                "--outstanding 1,2 --ranges ycsb-a",
                "--ycsb 9 --etcd-api",
                "--kubernetes --rounds 2",
                "--bytes 64 --etcd-api --kubernetes",
                "--ycsb 9 --clients 2",
                "--ycsb 9 --outstanding 1,2",
                "--ycsb 9 --outstanding 0",
                "--ycsb 9 --bytes 1025",
                "--hosts a --delay 1",
                "--hosts a;b",
                "--hosts a,b,c,d --nodes 3",
                "--hosts a --ranges transfers --with postgres",
                "--placement --nodes 3",
                "--large-state 0",
                "--set a=1",
                "--set a=1 --large-state 1"
            })
    void shouldRefuseImpossibleOptions(final String options) {
        assertThat(run(("peers " + options).split(" ", -1))).isEqualTo(Main.EXIT_USAGE);

        assertThat(said.toString()).contains(options.substring(0, options.indexOf(' ')));
    }

    @Test
    void shouldRefuseOptionsThatDoNotApplyToEtcdsApi() {
        assertThat(run("peers", "--etcd-api", "--rates", "5")).isEqualTo(Main.EXIT_USAGE);
        assertThat(run("peers", "--etcd-api", "--bytes", "1025")).isEqualTo(Main.EXIT_USAGE);

        assertThat(said.toString()).contains("--etcd-api, --rates: give only one of them", "one size, at most 1024");
    }

    @Test
    void shouldRunVariantsOnlyBesidePostgres() throws IOException {

        assertThat(plan("peers --ranges transfers --with ignite").systems()).containsExactly("ranges", "ignite");
        assertThat(plan("peers --ranges transfers --with postgres").systems())
                .containsExactly(
                        "ranges+default",
                        "ranges+clients",
                        "ranges+default+8",
                        "ranges+split",
                        "ranges+split+8",
                        "postgres+client",
                        "postgres+statement");
    }

    @Test
    void shouldFailIfOnlyVariantsOfBalsaWereMeasured() throws IOException {
        assertThat(PeersCommand.tell(SamplePeers.writeVariants(place, 2))).isEqualTo(Main.EXIT_INVALID);
        assertThat(PeersCommand.tell(SamplePeers.writeVariants(place, 3))).isZero();
    }

    /** {@code scripts/campaign} reads this line. One system of the sample is not installed, and one fails in every round. */
    @Test
    void shouldCountOnlyTheSystemsThatHaveRunALoad() throws IOException {
        final PrintStream usual = System.out;
        final ByteArrayOutputStream printed = new ByteArrayOutputStream();
        System.setOut(new PrintStream(printed, true, UTF_8));
        try {
            PeersCommand.tell(SamplePeers.write(place));
        } finally {
            System.setOut(usual);
        }

        assertThat(printed.toString(UTF_8).lines()).contains("systems measured: 3 of 5");
    }

    @Test
    @OnlyOnLinux("/dev/shm")
    void shouldRefuseAPlaceThatBreaksThePromise() {
        assertThat(run("peers", "--output", place.toString(), "--data-dir", "/dev/shm"))
                .isEqualTo(Main.EXIT_USAGE);

        assertThat(said.toString()).contains("--mode durable: the data would be in memory: folder=/dev/shm");
    }
}
