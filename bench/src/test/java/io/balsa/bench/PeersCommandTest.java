package io.balsa.bench;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.bench.peers.SamplePeers;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

/** Tests which options are rejected before anything is built or started. */
class PeersCommandTest {
    private final StringWriter said = new StringWriter();

    @TempDir
    private Path place;

    private int run(final String... arguments) {
        return Main.run(Main.commandLine().setErr(new PrintWriter(said)), arguments);
    }

    @Test
    void shouldRunTheProfileOfGroups() {
        assertThat(Main.withDefaultCommand("--profile", "groups", "--rounds", "1"))
                .containsExactly("peers", "--rounds", "1", "--groups=1,100,10000");
        assertThat(Main.withDefaultCommand("run", "--groups=5", "--profile=groups"))
                .containsExactly("peers", "--groups=5");
        assertThat(Main.withDefaultCommand("--profile=groups", "--profiles=mine"))
                .startsWith("run");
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
                "--ycsb 9 --bytes 1025"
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
    void shouldRunVariantsOnlyBesidePostgres() {
        final RangeOptions options = CommandLine.populateCommand(new RangeOptions(), "--ranges", "transfers");

        assertThat(options.systems(List.of("ignite"))).containsExactly("ranges", "ignite");
        assertThat(options.systems(List.of("postgres")))
                .containsExactly(
                        "ranges+default",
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

    @Test
    void shouldRefuseAPlaceThatBreaksThePromise() {
        assertThat(run("peers", "--output", place.toString(), "--data-dir", "/dev/shm"))
                .isEqualTo(Main.EXIT_USAGE);

        assertThat(said.toString()).contains("--mode durable: the data would be in memory: folder=/dev/shm");
    }
}
