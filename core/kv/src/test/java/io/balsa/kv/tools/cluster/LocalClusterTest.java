package io.balsa.kv.tools.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.client.ClientConfig;
import io.balsa.client.ClusterChange;
import io.balsa.client.ConnectionRefusedException;
import io.balsa.kv.ClusterCommand;
import io.balsa.kv.KvClient;
import io.balsa.kv.KvServer;
import io.balsa.kv.KvWrite;
import io.balsa.kv.tools.NodeProfile;
import io.balsa.kv.tools.nodes.ClusterFolder;
import io.balsa.kv.tools.nodes.ClusterProcesses;
import io.balsa.kv.tools.nodes.NodeProcess;
import io.balsa.log.directory.LocationMark;
import io.balsa.node.NodeSetting;
import io.balsa.node.replica.LaterMembers;
import io.balsa.rig.Ports;
import io.balsa.testing.ChildJvm;
import io.balsa.testing.EndToEnd;
import io.balsa.testing.Folders;
import io.balsa.testing.Slow;
import io.balsa.testing.Spin;
import io.balsa.testing.Thorough;
import io.balsa.tls.TlsConfig;
import io.balsa.tools.ClusterException;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

/** Tests {@code scripts/cluster} with real processes. */
class LocalClusterTest {
    private static final Duration PATIENCE = Spin.LIMIT;

    @TempDir
    Path folder;

    private final int firstPort = Ports.free();
    private final StringWriter errors = new StringWriter();
    private final ByteArrayOutputStream output = new ByteArrayOutputStream();

    @AfterEach
    void killWhatIsLeft() {
        ClusterProcesses.find(folder).ifPresent(ClusterProcesses::close);
        // A cluster with TLS has set its certificates for all clients of this process.
        TlsConfig.KEYS.forEach(key -> System.clearProperty(TlsConfig.SYSTEM_PREFIX + key));
    }

    @Thorough
    @Test
    void shouldKeepAcknowledgedWritesWhenNodesAreKilledAndRestarted() {
        assertThat(cluster("start 3 --base-port " + firstPort))
                .as(errors.toString())
                .isZero();
        assertThat(output.toString(UTF_8))
                .contains("node 3  clients 127.0.0.1:")
                .contains("leads after");
        assertThat(cluster("start")).isEqualTo(1);
        assertThat(errors.toString()).contains("a cluster of 3 nodes is already running");

        assertThat(printed("put city Lisbon")).startsWith("OK version=");
        final ClusterProcesses processes = ClusterProcesses.find(folder).orElseThrow();
        final int first = processes.awaitLeader(PATIENCE);
        assertThat(ProcessHandle.of(processes.node(first).pid())
                        .flatMap(node -> node.info().commandLine()))
                .hasValueSatisfying(line -> assertThat(line).contains("IntegerCache.high="));
        assertThat(printed("kill " + first)).startsWith("node " + first + " killed: pid=");
        assertThat(printed("get city")).isEqualTo("Lisbon" + System.lineSeparator());
        assertThat(printed("cas city Lisbon Porto")).startsWith("OK");
        assertThat(printed("status")).contains("down").contains("leader");
        assertThat(cluster("lead " + first)).isEqualTo(1);
        assertThat(errors.toString())
                .contains("the node is down, or does not answer: node=" + first, "The transfer ended with: ");
        assertThat(printed("top --count 1")).contains("2 of 3 nodes answer").contains("no answer");
        assertThat(printed("restart " + first)).startsWith("node " + first + " is running");
        final int second = processes.awaitLeader(PATIENCE);
        assertThat(second).isNotEqualTo(first);
        assertThat(printed("kill " + second)).contains("killed");
        assertThat(printed("get city")).isEqualTo("Porto" + System.lineSeparator());

        assertThat(printed("stop"))
                .contains("node " + first + " stopped")
                .contains("node " + second + " was not running");
        assertThat(processes.isRunning()).isFalse();
        assertThat(cluster("start")).as(errors.toString()).isZero();
        assertThat(printed("scan ci")).isEqualTo("city\tPorto" + System.lineSeparator());
        assertThat(cluster("get town")).isEqualTo(1);
        assertThat(errors.toString()).contains("no such key: town");
        assertThat(cluster("cas city Lisbon Faro")).isEqualTo(1);
    }

    @Thorough
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldNotBeFoundedAgainAfterItHasGrown(final boolean joinsFromElsewhere) throws IOException {
        startOne("");
        final ClusterProcesses processes = ClusterProcesses.find(folder).orElseThrow();
        final NodeProcess first = processes.node(1);
        printed("kill 1");
        Files.move(first.dataDirectory(), folder.resolve("lost-alone"));
        printed("restart 1");
        assertThat(printed("put city Lisbon")).as("a single node starts afresh").startsWith("OK");
        if (joinsFromElsewhere) {
            ClusterChange.join(ClientConfig.of(processes.clientAddresses()), 0);
            Spin.poll(first.growthMark()::isSet);
        } else {
            printed("add");
        }
        printed("stop");
        Files.move(first.dataDirectory(), folder.resolve("lost"));

        printed("restart 1");

        Spin.poll(() -> processes
                .status(first)
                .filter(report -> report.uptimeMs() > 2 * LaterMembers.MAX_WAIT_MS)
                .isPresent());
        assertThat(processes.status(first).orElseThrow().lastIndex()).isZero();
    }

    @Thorough
    @Test
    void shouldKeepAWitnessThroughRestarts() {
        startOne("");
        assertThat(cluster("add --witness")).isEqualTo(1);
        assertThat(errors.toString()).contains("a cluster needs more full nodes than witnesses");
        assertThat(printed("add")).contains("node 2 votes: voters=(1 2)");
        assertThat(printed("add --witness")).contains("node 3 votes as a witness: voters=(1 2 3) witnesses=(3)");
        assertThat(cluster("add --witness")).isEqualTo(1);
        assertThat(errors.toString()).contains("full nodes=2, witnesses including the new node=2");
        printed("stop");

        assertThat(printed("start")).contains("leads after");
        assertThat(printed("status")).containsPattern("3 +witness");
        assertThat(cluster("prefer 3")).isEqualTo(2);
        assertThat(errors.toString()).contains("a witness never leads: node=3");
        assertThat(printed("remove 3")).contains("voters=(1 2)");
    }

    @Slow
    @Test
    void shouldKeepThePreferredNodeInTheSettingsOfAStoppedCluster() {
        final ClusterProcesses stopped = ClusterProcesses.create(folder, 3, firstPort, profile());

        assertThat(printed("prefer 3,1")).startsWith("preferred leaders: 3,1;");
        assertThat(printed("prefer 2 1")).startsWith("preferred leaders: 2,1;");
        for (final String wrong : List.of("4", "2 2", "2 0", "")) {
            assertThat(cluster("prefer " + wrong)).as(wrong).isEqualTo(2);
        }
        assertThat(stopped.profile().nodeProperties()).containsEntry("leader.preferred", "2,1");
        assertThat(printed("prefer 0")).startsWith("no node is preferred");
        assertThat(stopped.profile()).isEqualTo(profile());
    }

    @Slow
    @ParameterizedTest
    @ValueSource(strings = {"prefer 1", "restart 1", "add"})
    void shouldLeaveAFolderWithoutAClusterAsItIs(final String line) {
        assertThat(cluster(line)).isEqualTo(1);

        assertThat(errors.toString()).contains("no cluster here");
        assertThat(folder).isEmptyDirectory();
    }

    @Thorough
    @Test
    void shouldGiveTheLeadershipBackToThePreferredNode() {
        ClusterProcesses.create(folder, 3, firstPort, profile());
        printed("start");
        // Read the addresses only now, because the start chooses the free ports again.
        final ClusterProcesses processes = ClusterProcesses.find(folder).orElseThrow();

        assertThat(printed("prefer 2 3")).contains("node 1 restarted", "node 2 restarted", "node 3 restarted");
        printed("kill 2");
        Spin.until(() -> processes.awaitLeader(PATIENCE) == 3);
        printed("restart 2");

        Spin.until(() -> processes.awaitLeader(PATIENCE) == 2);
    }

    @Thorough
    @Test
    void shouldUseTlsForAllCommandsAfterAStartWithTls() {
        startOne("--tls");
        assertThat(printed("put city Lisbon")).startsWith("OK version=");
        assertThat(printed("add")).contains("node 2 votes: voters=(1 2)");
        assertThat(printed("lead 2")).contains("node 2 leads");
        assertThat(printed("top --count 1")).contains("2 of 2 nodes answer");
        printed("stop");

        assertThat(printed("start")).contains("leads after");

        final ClientConfig plain = ClientConfig.builder()
                .members(ClusterProcesses.find(folder).orElseThrow().clientAddresses())
                .tls(TlsConfig.OFF)
                .build();
        assertThatThrownBy(() -> KvClient.connect(plain).close()).isInstanceOf(ConnectionRefusedException.class);
    }

    @Thorough
    @Test
    void shouldKeepItsDataWhenAllFirstNodesAreReplaced() {
        startOne("");
        printed("put city Lisbon");

        assertThat(printed("add"))
                .contains("node 2 is a learner", "node 2 votes: voters=(1 2)")
                .doesNotContain("node 1 started");
        assertThat(printed("lead 1")).contains("node 1 leads");
        assertThat(printed("remove 1")).contains("node 1 is not a member now: voters=(2)", "node 1 stopped");
        assertThat(cluster("remove 2")).isEqualTo(1);
        assertThat(errors.toString()).contains("reason=NO_VOTERS");

        printed("stop");
        assertThat(printed("start")).contains("node 2 leads").doesNotContain("node 1");
        assertThat(printed("get city")).isEqualTo("Lisbon" + System.lineSeparator());
    }

    @Thorough
    @Test
    void shouldJoinFromAnotherFolderAndMoveToOtherPorts() throws IOException {
        startOne("");
        printed("put city Lisbon");
        final String seed = ClusterProcesses.find(folder).orElseThrow().clientAddresses();
        final Path other = folder.resolve("other");
        final String there = " --dir " + other;
        final String join = "join --seed " + seed + " --set segment.bytes=1m" + there + " --advertise 127.0.0.1:";
        final String before = Ports.free() + ":" + Ports.free();
        final int newClientPort = Ports.free();
        assertThat(cluster(join + Ports.free() + ":" + seed.substring(seed.indexOf(':') + 1)))
                .isEqualTo(1);
        assertThat(errors.toString()).contains("the new node could not listen");
        assertThat(cluster(join + before + " --set segmnt.bytes=1m")).isEqualTo(2);
        try {
            assertThat(printed(join + before)).contains("node 2 is a learner", "node 2 votes: voters=(1 2)");
            assertThat(printed(join + before)).as("repeated").contains("node 2 votes: voters=(1 2)");
            assertThat(cluster(join + Ports.free() + ":" + newClientPort)).isEqualTo(2);
            assertThat(errors.toString()).contains("has already joined, with different settings");
            final Path settings = other.resolve("node-2/node.properties");
            Files.writeString(
                    settings,
                    "advertise=127.0.0.1:" + Ports.free() + ":" + newClientPort + "\n",
                    StandardOpenOption.APPEND);
            Files.delete(LocationMark.pathIn(NodeProcess.dataDirectory(other.resolve("node-2"))));
            printed("restart 2" + there);

            assertThat(printed("lead 2 --at " + seed)).contains("node 2 leads");
            assertThat(printed("status --at " + seed))
                    .contains("127.0.0.1:" + newClientPort)
                    .doesNotContain("no answer");
            assertThat(printed("status")).as("in the first folder").contains("127.0.0.1:" + newClientPort);
            assertThat(printed("lead 2")).contains("node 2 leads");
            assertThat(cluster("lead 9")).isEqualTo(2);
            assertThat(errors.toString()).contains("no such node: node=9; use one of 1,2");
            assertThat(printed("prefer 0")).contains("node 1 restarted", "node 2 is not in this folder");
            assertThat(printed("add")).as("the first folder has no node 2").contains("node 3 votes: voters=(1 2 3)");
            assertThat(printed("remove 1" + there)).contains("voters=(2 3)").doesNotContain("stopped");
            assertThat(printed("remove 1" + there)).as("repeated").contains("voters=(2 3)");
            assertThat(printed("get city" + there)).isEqualTo("Lisbon" + System.lineSeparator());
            assertThat(cluster("add" + there)).isEqualTo(1);
            assertThat(errors.toString()).contains("this folder contains only one node");
            Files.writeString(settings, "segmnt.bytes=1m\n", StandardOpenOption.APPEND);
            assertThat(printed("stop" + there)).contains("node 2 stopped");
            assertThat(printed("status" + there)).containsPattern("2 +down");
            assertThat(printed("status"))
                    .as("another folder cannot tell whether the process runs")
                    .containsPattern("2 +no answer");
            assertThat(cluster("start --etcd" + there)).isEqualTo(1);
            assertThat(other.resolve("etcd.properties")).doesNotExist();
            assertThat(cluster("start" + there)).isEqualTo(2);
        } finally {
            ClusterFolder.in(other).ifPresent(ClusterFolder::close);
        }
    }

    /** The copy has the same cluster id, ports and process ids, so a command could change or stop the other cluster. */
    @Thorough
    @Test
    void shouldLeaveTheRunningClusterAloneWhenItsFolderWasCopied() throws IOException {
        final Path original = folder.resolve("original");
        final Path copy = folder.resolve("copy");
        try (ClusterProcesses cluster = ClusterProcesses.create(original, 1, firstPort, profile())) {
            cluster.start();
            cluster.awaitLeader(PATIENCE);
            Folders.copy(original, copy);

            for (final String line : List.of("put city Faro", "status", "start", "restart 1", "kill 1", "stop")) {
                assertThat(cluster(line + " --dir " + copy)).as(line).isEqualTo(1);
                assertThat(errors.toString())
                        .as(line)
                        .contains("another copy of this folder is in use", "running in=" + original);
                errors.getBuffer().setLength(0);
            }
            assertThat(cluster.node(1).isRunning()).isTrue();
        }
    }

    @Thorough
    @ParameterizedTest
    @ValueSource(strings = {"segmnt.bytes=1m", "segment.bytes=all"})
    void shouldNotStopANodeThatCouldNotStartAgain(final String setting) throws IOException {
        try (ClusterProcesses cluster = ClusterProcesses.create(folder, 1, firstPort, profile())) {
            cluster.start();
            cluster.awaitLeader(PATIENCE);
            Files.writeString(folder.resolve("node-1/node.properties"), setting + "\n", StandardOpenOption.APPEND);

            assertThat(cluster("restart 1")).isEqualTo(2);
            assertThat(errors.toString()).contains(setting.substring(0, setting.indexOf('=')));
            assertThat(cluster.node(1).isRunning()).isTrue();
        }
    }

    /** The settings contain the path of the data. A node that used the old path would start without its data. */
    @Thorough
    @Test
    void shouldKeepItsDataWhenItsFolderWasMoved() throws IOException {
        final Path before = folder.resolve("before");
        final Path after = folder.resolve("after");
        assertThat(cluster("start 1 --tls --base-port " + firstPort + " --dir " + before))
                .as(errors.toString())
                .isZero();
        printed("put city Lisbon --dir " + before);
        printed("stop --dir " + before);
        Files.move(before, after);

        try (ClusterProcesses cluster = ClusterProcesses.find(after).orElseThrow()) {
            printed("restart 1 --dir " + after);

            cluster.awaitLeader(PATIENCE);
            assertThat(printed("get city --dir " + after)).isEqualTo("Lisbon" + System.lineSeparator());
            assertThat(before).doesNotExist();
        }
    }

    @Thorough
    @Test
    void shouldFinishAnInterruptedAddWhenRunAgain() {
        final ClusterProcesses interrupted =
                ClusterProcesses.create(folder, 1, firstPort, profile()).withJoining(1, false);
        assertThat(cluster("start")).as(errors.toString()).isZero();
        assertThat(interrupted.node(2).isRunning()).isFalse();

        assertThat(printed("add")).contains("node 2 votes: voters=(1 2)").doesNotContain("node 3");
    }

    @Thorough
    @Test
    void shouldRestartNoNodeWhenTheUserMayNotAddOne() {
        startOne("");
        Spin.until(() -> cluster("users put admin --password strong --role root") == 0);
        printed("users enable");
        output.reset();

        assertThat(cluster("add")).isEqualTo(1);

        assertThat(errors.toString()).contains("administration needs a user with the role root");
        assertThat(output.toString(UTF_8)).doesNotContain("started");
    }

    /** For example by Ctrl-C. An unrecorded node would keep running, and keep the data directory locked. */
    @Slow
    @Test
    void shouldRecordEveryStartedNodeWhenTheStartIsInterrupted() throws Exception {
        final ClusterProcesses cluster = ClusterProcesses.create(folder, 3, firstPort, profile());
        final Process starter = new ProcessBuilder(
                        ChildJvm.command(List.of(), LocalClusterTest.class, folder.toString()))
                .inheritIO()
                .start();
        Spin.until(() -> Files.exists(cluster.node(2).logFile()));
        starter.destroy();
        starter.waitFor();

        assertThat(cluster.nodes())
                .filteredOn(node -> Files.exists(node.logFile()))
                .hasSizeGreaterThan(1)
                .allMatch(NodeProcess::isRunning);
    }

    @Thorough
    @Test
    void shouldSayHowToStopTheNodesWhenTheStartIsInterrupted() throws Exception {
        final NodeProfile profile = profile();
        // No node starts an election, so the program waits until it is interrupted.
        profile.nodeProperties().setProperty(NodeSetting.ELECTION_TICKS.key(), "100000");
        final ClusterProcesses cluster = ClusterProcesses.create(folder, 2, firstPort, profile);
        final Process starter = new ProcessBuilder(
                        ChildJvm.command(List.of(), ClusterCommand.class, "start", "--dir", folder.toString()))
                .redirectErrorStream(true)
                .start();
        Spin.until(cluster.node(2)::isRunning);
        // Process.destroy would also close the stream.
        starter.toHandle().destroy();

        assertThat(starter.getInputStream())
                .asString(UTF_8)
                .contains("interrupted, but the nodes keep running", "cluster stop");
    }

    /** Starts the nodes of a folder. */
    public static void main(final String[] arguments) {
        ClusterProcesses.find(Path.of(arguments[0])).orElseThrow().start();
    }

    @EndToEnd("key-value store")
    @Test
    void shouldServeTypedCallsWhenStartedFromAProgram() {
        try (ClusterProcesses cluster = ClusterProcesses.create(folder, 1, firstPort, profile())) {
            cluster.start();
            assertThat(cluster.awaitLeader(PATIENCE)).isEqualTo(1);
            final ClientConfig config = ClientConfig.builder()
                    .members(cluster.clientAddresses())
                    .clusterId(cluster.clusterId())
                    .build();
            try (KvClient client = KvClient.connect(config)) {
                final KvWrite write = client.put("k".getBytes(UTF_8), new byte[30_000]);
                assertThat(client.compareAndSet("k".getBytes(UTF_8), write.version(), "v".getBytes(UTF_8)))
                        .matches(KvWrite::isApplied);
            }
            final NodeProcess node = cluster.node(1);
            final long pid = node.pid();
            assertThat(node.kill()).isTrue();
            node.start();
            cluster.awaitLeader(PATIENCE);
            assertThat(node.pid()).isNotIn(pid, 0L);
            assertThat(cluster.stop(cluster.nodes())).isEmpty();
        }
    }

    @Thorough
    @Test
    void shouldServeWithTheOtherNodesWhenOneCannotStart() throws IOException {
        final Path damaged =
                ClusterProcesses.create(folder, 3, firstPort, profile()).node(2).dataDirectory();
        assertThat(cluster("start")).isZero();
        assertThat(printed("put city Porto")).startsWith("OK");
        assertThat(cluster("stop")).isZero();
        Files.write(Files.createDirectories(damaged).resolve("node.id"), new byte[8]);

        assertThat(cluster("start")).isEqualTo(1);

        assertThat(errors.toString()).contains("a node stopped: node=2", "these nodes are still running: [1, 3]");
        assertThat(printed("put city Lisbon")).startsWith("OK");
    }

    @Slow
    @Test
    void shouldShowTheEndOfTheLogWhenANodeCannotStart() throws IOException {
        final ClusterProcesses cluster = ClusterProcesses.create(folder, 1, firstPort, profile());
        Files.writeString(cluster.node(1).dataDirectory(), "a file where a folder should be");

        cluster.start();

        assertThatThrownBy(() -> cluster.awaitLeader(PATIENCE))
                .isInstanceOf(ClusterException.class)
                .hasMessageContaining("a node stopped: node=1")
                .hasMessageContaining("KvServer: ");
    }

    @Test
    void shouldNotWaitForALeaderWhenJavaRejectsItsFlags() {
        final ClusterProcesses cluster = ClusterProcesses.create(folder, 1, firstPort, profile("-Xmx1x"));
        cluster.start();
        assertThat(cluster.node(1).awaitEnd(PATIENCE)).isTrue();

        assertThatThrownBy(() -> cluster.awaitLeader(PATIENCE))
                .hasMessageContaining("no node is running")
                .hasMessageContaining("Invalid maximum heap size: -Xmx1x");
    }

    @Thorough
    @Test
    void shouldStopWhenTheParentProcessHasEnded() throws IOException {
        final Process parent = new ProcessBuilder("sleep", "600").start();
        try (ClusterProcesses cluster = ClusterProcesses.create(
                folder, 1, firstPort, profile("-D" + KvServer.PARENT_PROPERTY + "=" + parent.pid()))) {
            cluster.start();
            cluster.awaitLeader(PATIENCE);

            parent.destroyForcibly();

            assertThat(cluster.node(1).awaitEnd(PATIENCE)).isTrue();
        } finally {
            parent.destroyForcibly();
        }
    }

    private void startOne(final String options) {
        ClusterProcesses.create(folder, 1, firstPort, profile());
        assertThat(cluster("start " + options)).as(errors.toString()).isZero();
    }

    /** Returns a profile whose nodes start quickly, and end if this JVM is killed. */
    private static NodeProfile profile(final String... more) {
        final List<String> arguments = new ArrayList<>(List.of(
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-Xmx128m",
                "-D" + KvServer.PARENT_PROPERTY + "=" + ProcessHandle.current().pid()));
        arguments.addAll(List.of(more));
        final Properties settings = new Properties();
        settings.setProperty("segment.bytes", "1048576");
        return new NodeProfile(arguments, settings);
    }

    private String printed(final String line) {
        output.reset();
        assertThat(cluster(line)).as("%s: %s", line, errors).isZero();
        return output.toString(UTF_8);
    }

    private int cluster(final String line) {
        final CommandLine commandLine = ClusterProgram.commandLine(new PrintStream(output, true, UTF_8));
        commandLine.setErr(new PrintWriter(errors, true));
        final String place = line.contains(" --dir ") ? "" : " --dir " + folder;
        return commandLine.execute((line + place).split(" +", -1));
    }
}
