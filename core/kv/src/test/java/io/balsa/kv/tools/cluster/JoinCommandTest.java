package io.balsa.kv.tools.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import io.balsa.client.ClusterChange;
import io.balsa.client.StatusReport;
import io.balsa.codec.sbe.client.ClusterOperation;
import io.balsa.kv.InProcessNodes;
import io.balsa.kv.tools.StoreUser;
import io.balsa.kv.tools.nodes.ClusterFolder;
import io.balsa.kv.tools.nodes.ClusterMembers;
import io.balsa.kv.tools.nodes.NodeProcess;
import io.balsa.node.Member;
import io.balsa.testing.Slow;
import io.balsa.testing.Spin;
import io.balsa.testing.Thorough;
import io.balsa.tools.ClusterException;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Properties;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

/** Tests the mistakes that {@code join} must find before it changes the cluster. */
class JoinCommandTest {
    private static final List<String> MEMBERS = List.of("10.0.0.1:7401", "10.0.0.2:7401");

    @Slow
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "--at   | --node-id=-2             | out of range: --node-id=-2",
                "--seed | --set=cluster.id=seven   | setting is not a number: cluster.id=seven",
                "--seed | --set=archive.dir=~/copy | not a plain path: archive.dir=~/copy",
                "--seed | --set=archive.dir=       | setting is empty: archive.dir",
                "--seed | --set=segmnt.bytes=1m    | did you mean segment.bytes?",
            })
    void shouldNameAWrongSettingBeforeItAsksTheSeeds(
            final String seed, final String option, final String expected, @TempDir final Path folder) {
        final StringWriter errors = new StringWriter();

        final int exitCode = ClusterProgram.commandLine(System.out)
                .setErr(new PrintWriter(errors, true))
                .execute("join", seed, "127.0.0.1:1", option, "--dir", folder.toString());

        assertThat(errors.toString()).contains(expected).hasLineCount(1);
        assertThat(exitCode).isEqualTo(2);
    }

    @Slow
    @Test
    void shouldRefuseAPlainPortBeyondLoopbackBeforeItAddsALearner(@TempDir final Path folder) {
        try (InProcessNodes nodes = new InProcessNodes(folder.resolve("cluster"), 11, 1)) {
            final StringWriter errors = new StringWriter();

            final int exitCode = ClusterProgram.commandLine(System.out)
                    .setErr(new PrintWriter(errors, true))
                    .execute("join", "--at", nodes.clientAddresses(), "--set=bind=0.0.0.0", "--dir", folder + "/new");

            assertThat(errors.toString()).contains("network.trusted=1").hasLineCount(1);
            assertThat(exitCode).isEqualTo(2);
            assertThat(folder.resolve("new")).isDirectoryNotContaining(file -> !file.endsWith("LOCK"));
        }
    }

    /** The node runs in another working directory than the command. */
    @Test
    void shouldStoreAnAbsolutePathWhenAFileHasAnUnusualName() {
        assertThat(Path.of(JoinCommand.absolute("tls.key", "certs #2/node.key")).normalize())
                .isEqualTo(Path.of("certs #2/node.key").toAbsolutePath());
    }

    @Test
    void shouldNotTakeQuotesForAPartOfAFileName() {
        assertThat(JoinCommand.absolute("tls.key", "\"/etc/balsa/node.key\" ")).isEqualTo("/etc/balsa/node.key");
    }

    @Test
    void shouldNotTakeTheZoneOfAnotherMember(@TempDir final Path folder) throws IOException {
        final String config = "--config=" + Files.writeString(folder.resolve("other"), "zone=1\ntick.ms=20\n");

        assertThat(settings(folder, "--seed=unused", config)).containsOnlyKeys("tick.ms");
        assertThat(settings(folder, "--seed=unused", config, "--set=zone=2")).containsEntry("zone", "2");
    }

    @Test
    void shouldTakeTheAddressZoneAndKindFromTheFileOfTheNewNodeOnly(@TempDir final Path folder) throws IOException {
        final String text = "node.id=8\nadvertise=10.0.0.8:7400:7401\nzone=2\nwitness=1\n";
        final String config = "--config=" + Files.writeString(folder.resolve("own"), text);

        assertThat(settings(folder, "--seed=unused", config, "--node-id=8"))
                .containsEntry("advertise", "10.0.0.8:7400:7401")
                .containsEntry("zone", "2")
                .containsEntry("witness", "1");
        assertThat(settings(folder, "--seed=unused", config, "--node-id=8", "--advertise=10.0.1.8"))
                .containsEntry("advertise", "10.0.1.8");
        assertThat(settings(folder, "--seed=unused", config, "--node-id=9")).isEmpty();
        assertThat(settings(folder, "--seed=unused", config)).isEmpty();
    }

    @Test
    void shouldTakeTheAddressFromTheMembersInTheFileOfTheNewNode(@TempDir final Path folder) throws IOException {
        final Path own = Files.writeString(folder.resolve("own"), "node.id=2\nmembers=1=a:1:2,2=b:3:4\n");

        assertThat(settings(folder, "--seed=unused", "--config=" + own, "--node-id=2"))
                .containsEntry("advertise", "b:3:4");
    }

    @Test
    void shouldGiveAWitnessNoSettingsThatNeedData(@TempDir final Path folder) throws IOException {
        final Path other = Files.writeString(folder.resolve("other"), "archive.dir=a\netcd.port=2379\ntick.ms=20\n");

        assertThat(settings(folder, "--seed=unused", "--config=" + other, "--witness"))
                .containsOnlyKeys("tick.ms", "witness");
    }

    @ParameterizedTest
    @CsvSource({"1, true", "TRUE, true", "\"1\", true", "01, true", "0, false", "false, false"})
    void shouldReadTheKindOfANodeAsTheNodeDoes(final String value, final boolean isWitness, @TempDir final Path folder)
            throws IOException {
        Files.writeString(folder.resolve("node.properties"), "witness=" + value);

        assertThat(new NodeProcess(new Member(1, "127.0.0.1", 7400, 7401), 0, folder).isWitness())
                .isEqualTo(isWitness);
    }

    @Thorough
    @Test
    void shouldNotCountALearnerAsAFullNodeBesideAWitness(@TempDir final Path folder) {
        try (InProcessNodes nodes = new InProcessNodes(folder, 11, 2)) {
            final ClusterMembers members = new ClusterMembers(nodes.clientAddresses(), 0, new StoreUser(), System.out);
            members.remove(2);
            ClusterChange.send(members.clientConfig().build(), ClusterOperation.ADD_LEARNER, 2);

            assertThatThrownBy(members::checkRoomForWitness).hasMessageContaining("full nodes=1, witnesses including");
        }
    }

    @Thorough
    @Test
    void shouldFindRoomForAWitnessWithoutWritingToTheLog(@TempDir final Path folder) {
        try (InProcessNodes nodes = new InProcessNodes(folder, 11, 2)) {
            final ClusterMembers members = new ClusterMembers(nodes.clientAddresses(), 0, new StoreUser(), System.out);
            Spin.until(() -> nodes.node(1).status().commitIndex() > 0);

            // The cluster may add entries for other reasons, but not each time.
            Spin.until(() -> {
                final long lastIndex = nodes.node(1).status().lastIndex();
                members.checkRoomForWitness();
                return members.survey().reports().stream().allMatch(report -> report.lastIndex() == lastIndex);
            });

            assertThat(members.survey().reports())
                    .extracting(StatusReport::voterCount, StatusReport::witnessCount)
                    .containsOnly(tuple(2, 0));
        }
    }

    private static Properties settings(final Path folder, final String... options) {
        final JoinCommand command = new JoinCommand(() -> folder, new StoreUser(), Duration.ZERO, System.out);
        return CommandLine.populateCommand(command, options).givenSettings();
    }

    @ParameterizedTest
    @ValueSource(strings = {"localhost", "127.0.1.1", "[::1]", "[0:0:0:0:0:0:0:1]"})
    void shouldRejectALoopbackAddressWhenAMemberIsElsewhere(final String host) {
        final Member node = new Member(4, host, 7400, 7401);

        assertThatThrownBy(() -> JoinCommand.requireOwnAddress(node, MEMBERS))
                .hasMessageStartingWith("other machines cannot connect to this address: advertise=" + host);
        assertThatCode(() -> JoinCommand.requireOwnAddress(node, List.of("127.0.0.1:7403", "localhost:7405")))
                .doesNotThrowAnyException();
    }

    @Slow
    @Test
    void shouldAddNoLearnerWhenTheAdvertisedAddressDoesNotLeadToTheBoundOne(@TempDir final Path folder) {
        try (InProcessNodes nodes = new InProcessNodes(folder.resolve("old"), 11, 1)) {
            final Member free = InProcessNodes.onFreePorts(1).get(0);
            final String address = "127.0.0.2:" + free.peerPort() + ":" + free.clientPort();
            final StringWriter errors = new StringWriter();

            final int exitCode = ClusterProgram.commandLine(System.out)
                    .setErr(new PrintWriter(errors, true))
                    .execute(
                            "join",
                            "--seed=" + nodes.clientAddresses(),
                            "--advertise=" + address,
                            "--set=bind=127.0.0.1",
                            "--dir=" + folder.resolve("new"));

            assertThat(errors.toString())
                    .contains("the new node could not be reached: advertise=" + address)
                    .hasLineCount(1);
            assertThat(exitCode).isEqualTo(1);
            assertThat(nodes.node(1).status().membership().contains(2)).isFalse();
        } finally {
            ClusterFolder.in(folder.resolve("new")).ifPresent(ClusterFolder::close);
        }
    }

    /** The first run ends at its first line. It then has a learner, but has not stored the id. */
    @Thorough
    @ParameterizedTest(name = "{0}")
    @ValueSource(strings = {"same leader", "other leader", "restart", "learner removed"})
    void shouldLeaveNoLearnerWhenAnInterruptedJoinIsRepeated(final String event, @TempDir final Path folder) {
        try (InProcessNodes nodes = new InProcessNodes(folder.resolve("old"), 11, 2)) {
            final ClusterMembers members = new ClusterMembers(nodes.clientAddresses(), 0, new StoreUser(), System.out);
            members.lead(1);
            final Member free = InProcessNodes.onFreePorts(1).get(0);
            final String[] join = {
                "join",
                "--seed=" + nodes.clientAddresses(),
                "--advertise=" + free.address(),
                "--dir=" + folder.resolve("new")
            };
            final PrintStream broken = new PrintStream(OutputStream.nullOutputStream()) {
                @Override
                public void println(final String line) {
                    throw new ClusterException("killed");
                }
            };
            assertThat(ClusterProgram.commandLine(broken).execute(join)).isOne();
            assertThat(nodes.node(1).status().membership().learners()).containsExactly(3);
            switch (event) {
                case "other leader" -> members.lead(2);
                case "restart" -> nodes.restart(1, 2);
                case "learner removed" -> members.remove(3);
                default -> {}
            }
            // The learner of another machine, which has not started yet.
            assertThat(ClusterChange.join(members.clientConfig().build(), 0)).containsEntry("node.id", "4");

            assertThat(ClusterProgram.commandLine(System.out).execute(join)).isZero();

            assertThat(ClusterChange.send(members.clientConfig().build(), ClusterOperation.LEAD, 1))
                    .isEqualTo("voters=(1 2 3) learners=(4)");
        } finally {
            ClusterFolder.in(folder.resolve("new")).ifPresent(ClusterFolder::close);
        }
    }

    @Test
    void shouldRejectTheAddressOfAMember() {
        assertThatThrownBy(() -> JoinCommand.requireOwnAddress(new Member(4, "10.0.0.2", 7400, 7401), MEMBERS))
                .hasMessageStartingWith("another member already has this address: advertise=10.0.0.2:7400:7401");
        assertThatCode(() -> JoinCommand.requireOwnAddress(new Member(4, "10.0.0.2", 7402, 7403), MEMBERS))
                .doesNotThrowAnyException();
    }
}
