package io.balsa.kv.tools;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.disk.DiskLock;
import io.balsa.disk.FileDisk;
import io.balsa.disk.PathText;
import io.balsa.kv.tools.cluster.ClusterProgram;
import io.balsa.kv.tools.data.StoreBackup;
import io.balsa.kv.tools.data.StoreLog;
import io.balsa.kv.tools.nodes.ClusterProcesses;
import io.balsa.kv.tools.server.ServerProgram;
import io.balsa.rig.Ports;
import io.balsa.tools.CommandLines;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

/** Tests messages and exit codes of the programs for invalid arguments. */
class CommandLineTest {
    @TempDir
    Path folder;

    private final StringWriter errors = new StringWriter();
    private final StringWriter help = new StringWriter();
    private final ByteArrayOutputStream output = new ByteArrayOutputStream();

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "                          | Missing required subcommand",
                "frobnicate                | Unmatched argument at index 0: 'frobnicate'",
                "start three               | 'three' is not an int",
                "start 0                   | a cluster on one machine has 1 to 9 nodes: wanted=0",
                "start 10                  | a cluster on one machine has 1 to 9 nodes: wanted=10",
                "start --base-port 0       | not a port: --base-port=0; use 1 to 65535",
                "start --base-port 65536   | not a port: --base-port=65536; use 1 to 65535",
                "start --profile nope      | unknown profile: name=nope",
                "start --fast              | Unknown option: '--fast'",
                "kill                      | Missing required parameter: 'I'",
                "put a                     | Missing required parameter: 'VALUE'",
                "put a b c                 | Unmatched argument",
                "put -- a -5 --at b:1      | write options before it",
                "get                       | Missing required parameter: 'KEY'",
                "cas a b                   | exactly one condition is needed; write one of",
                "delete a b --version 1    | write one of: delete KEY EXPECTED, delete KEY --version N",
                "cas a b c --absent        | exactly one condition is needed; write one of",
                "cas a b --absent --version 1 | exactly one condition is needed; write one of",
                "stop --at b:1             | it works only on this machine: start and stop other nodes on their own",
                "start --at=b:1            | it works only on this machine",
                "--at b:1 get a            | write --at after the command",
                "lead                      | Missing required parameter: 'I'",
                "status --at no/file       | the settings cannot be read: file=no/file",
                "join                      | Missing required option",
                "lead 1 --at nowhere       | not an address: \"nowhere\"",
                "status --at a:1;b:2       | not an address: \"a:1;b:2\"",
                "status --at http://a:1    | not an address: \"http://a:1\"",
                "status --at 1=a:1:2       | not an address: \"1=a:1:2\"",
                "get a --at a:7400:7401    | not an address: \"a:7400:7401\"; write only the host and the client port",
                "get a --at [::1]:1:2      | write only the host and the client port",
                "lead 0 --at localhost:1   | not a node id: nodeId=0; ids begin at 1",
                "remove                    | Missing required parameter: 'I'",
                "add 4                     | give both the node id and --at, or neither",
                "add --at localhost:1      | give both the node id and --at, or neither",
                "scan --limit -1           | the limit is negative: --limit=-1",
                "scan --limit x            | 'x' is not an int",
            })
    void shouldPrintOneLineAndReturnTwoWhenClusterArgumentsAreInvalid(final String line, final String expected) {
        final int exitCode = cluster(line == null ? "" : line);

        assertThat(errors.toString()).startsWith("cluster").contains(expected);
        assertThat(errors.toString().lines()).hasSize(1);
        assertThat(exitCode).isEqualTo(2);
        assertThat(folder).isEmptyDirectory();
    }

    @ParameterizedTest
    @CsvSource({"status", "stop", "kill 1", "restart 1", "lead 1", "add", "remove 1", "get a", "put a b", "scan"})
    void shouldExplainHowToStartAClusterWhenThereIsNone(final String line) {
        final int exitCode = cluster(line);

        assertThat(errors.toString())
                .contains("no cluster here: dir=" + folder)
                .contains("start one with: cluster start", "systemctl");
        assertThat(exitCode).isEqualTo(1);
    }

    /** The scripts create such a link in /tmp if the path contains a colon. It can be deleted while nodes are running. */
    @Test
    void shouldUseTheRealPathWhenTheWorkTreeIsALink() throws IOException {
        final String home = System.setProperty(
                "balsa.home",
                Files.createSymbolicLink(folder.resolve("link"), Files.createDirectory(folder.resolve("tree")))
                        .toString());
        try {
            assertThat(run(ClusterProgram.commandLine(System.out), "status")).isEqualTo(1);

            assertThat(errors.toString()).contains("dir=" + folder.toRealPath().resolve("tree/data/cluster"));
        } finally {
            if (home == null) {
                System.clearProperty("balsa.home");
            } else {
                System.setProperty("balsa.home", home);
            }
        }
    }

    @Test
    void shouldNameTheFileWhenTheClusterDescriptionIsInvalid() throws IOException {
        Files.writeString(folder.resolve("cluster.properties"), "members=1=here\ncluster.id=1\n");

        assertThat(cluster("status")).isEqualTo(1);
        assertThat(errors.toString())
                .contains("the cluster's description cannot be read: file=" + folder.resolve("cluster.properties"));
    }

    /** A port with TLS does this, too. The node may be healthy. */
    @ParameterizedTest
    @CsvSource({"status", "add 4"})
    void shouldSayWhyANodeDoesNotAnswerWhenItClosesTheConnection(final String line) throws Exception {
        try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            final Thread closing = new Thread(() -> acceptAndClose(server), "closing-port");
            closing.setDaemon(true);
            closing.start();

            assertThat(cluster(line + " --at 127.0.0.1:" + server.getLocalPort()))
                    .isEqualTo(1);

            assertThat(errors.toString()).contains("closed without any message", "the peer port");
        }
    }

    /** Closes each connection, until the port is closed. */
    private static void acceptAndClose(final ServerSocket server) {
        while (!server.isClosed()) {
            try (Socket connection = server.accept()) {
                connection.shutdownOutput();
                connection.getInputStream().readAllBytes();
            } catch (final IOException e) {
                // The client has closed the connection, or the test has ended.
            }
        }
    }

    @Test
    void shouldReportThatNoNodeIsRunningWhenAllAreDown() throws IOException {
        ClusterProcesses.create(folder, 2, 20_000, NodeProfile.ofDefaults());

        assertThat(cluster("get a")).isEqualTo(1);
        assertThat(errors.toString()).contains("no node is running: dir=" + folder);
        assertThat(cluster("kill 1")).isEqualTo(1);
        assertThat(cluster("kill 3")).isEqualTo(2);
        assertThat(errors.toString())
                .contains("the node is not running: node=1")
                .contains("use one of 1,2");
        assertThat(cluster("stop")).isZero();
        assertThat(cluster("status")).isZero();
        assertThat(output.toString(UTF_8)).contains("node 2 was not running").contains("down");
    }

    @Test
    void shouldKeepTheDataWhenAnotherSizeIsRequested() {
        ClusterProcesses.create(folder, 2, 20_000, NodeProfile.ofDefaults());

        assertThat(cluster("start 3")).isEqualTo(1);
        assertThat(errors.toString()).contains("another size", "nodes=2, wanted=3", "cluster add");
    }

    @Test
    void shouldNotKillAnotherProcessWhenItHasTheIdOfANode() throws IOException {
        final ClusterProcesses cluster = ClusterProcesses.create(folder, 1, 20_000, NodeProfile.ofDefaults());
        final ProcessHandle self = ProcessHandle.current();
        final long otherStart = self.info().startInstant().orElseThrow().toEpochMilli() - 3_600_000;
        Files.writeString(
                folder.resolve("node-1").resolve("process.properties"),
                "pid=" + self.pid() + "\nstart.epoch.ms=" + otherStart + "\n");

        assertThat(cluster.node(1).isRunning()).isFalse();
        assertThat(cluster.node(1).kill()).isFalse();
        assertThat(cluster("kill 1")).isEqualTo(1);
    }

    /** A node that joins with a wrong address runs well, so its log shows no cause. */
    @Test
    void shouldNameTheAddressWhenARunningNodeDoesNotAnswer() throws IOException {
        final ClusterProcesses cluster = ClusterProcesses.create(folder, 1, Ports.free(), NodeProfile.ofDefaults());
        final ProcessHandle self = ProcessHandle.current();
        Files.writeString(
                folder.resolve("node-1").resolve("process.properties"),
                "pid=" + self.pid() + "\nstart.epoch.ms="
                        + self.info().startInstant().orElseThrow().toEpochMilli() + "\n");

        assertThatThrownBy(() -> cluster.awaitAnswer(cluster.node(1), Duration.ZERO))
                .hasMessageContaining("address=" + cluster.node(1).member().clientAddress())
                .hasMessageContaining("check that the node is reachable at this address");
    }

    @Test
    void shouldQuoteAPathWhenAShellWouldChangeIt() {
        assertThat(PathText.quoted(Path.of("/srv/balsa-1.0_b"))).isEqualTo("/srv/balsa-1.0_b");
        assertThat(PathText.quoted(Path.of("/srv/ann's copy"))).isEqualTo("'/srv/ann'\\''s copy'");
    }

    @Test
    void shouldKeepAValueWhenItLooksLikeAnArgumentFile() throws IOException {
        final Path file = Files.writeString(folder.resolve("arguments"), "a b c d");

        assertThat(cluster("put owner @" + file)).isEqualTo(1);
        assertThat(errors.toString()).contains("no cluster here");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "stat              | did you mean",
                "put temperature -x | write -- before a key or value that begins with -",
                "put greeting hello world | if a key or value contains spaces, put it in quotes",
            })
    void shouldSuggestACorrectionWhenAnArgumentIsUnknown(final String line, final String advice) {
        assertThat(cluster(line)).isEqualTo(2);
        assertThat(errors.toString()).contains(advice);
    }

    @Test
    void shouldNotTalkAboutStartingNodesWhenACommandForFilesGetsAddresses() {
        assertThat(run(StoreLog.commandLine(System.out, () -> 0), "who dir key --at a:1"))
                .isEqualTo(2);
        assertThat(run(StoreBackup.commandLine(System.out), "recover dir --to file --at 2026-12-24T17:30:00Z"))
                .isEqualTo(2);

        assertThat(errors.toString().lines())
                .satisfiesExactly(
                        who -> assertThat(who).contains("it reads files: run it on the machine that has the files"),
                        recover -> assertThat(recover)
                                .contains("to choose a point in time, write --until or --until-index"));
    }

    @Test
    void shouldReturnAFailureWhenOutputIsLost() {
        final PrintStream full = new PrintStream(
                new OutputStream() {
                    @Override
                    public void write(final int b) throws IOException {
                        throw new IOException("no room");
                    }
                },
                true,
                UTF_8);
        ClusterProcesses.create(folder, 1, 20_000, NodeProfile.ofDefaults());
        final CommandLine commandLine = ClusterProgram.commandLine(full).setErr(new PrintWriter(errors, true));

        assertThat(CommandLines.run(commandLine, full, "status", "--dir", folder.toString()))
                .isEqualTo(3);
    }

    @Test
    void shouldFailWhenAnotherCommandIsChangingTheCluster() throws IOException {
        try (DiskLock other = new FileDisk().lock(folder.resolve("LOCK"), "17")) {
            assertThat(other).isNotNull();
            assertThat(cluster("start 1")).isEqualTo(1);
        }

        assertThat(errors.toString())
                .contains("another command is changing this cluster")
                .contains("pid=17");
        assertThat(folder.resolve("cluster.properties")).doesNotExist();
    }

    @Test
    void shouldPrintTheVersionWhenRequested() {
        final CommandLine commandLine = ClusterProgram.commandLine(System.out).setOut(new PrintWriter(help, true));

        assertThat(commandLine.execute("--version")).isZero();
        assertThat(help.toString()).startsWith("Balsa ").contains(", Java " + Runtime.version());
    }

    @Test
    void shouldPrintHelpWhenRequested() {
        assertThat(cluster("--help")).isZero();
        assertThat(cluster("start --help")).isZero();

        assertThat(help.toString()).contains("restart").contains("Usage: cluster start");
        assertThat(errors.toString()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "                                     | setting missing: data.dir",
                "--node-id one                        | 'one' is not an int",
                "--config /nonexistent                | the settings cannot be read: file=/nonexistent",
                "--set tick.millis=1                  | unknown setting: tick.millis",
                "--set tick.ms=fast                   | setting is not a number: tick.ms=fast",
                "--set tick.ms=0                      | setting out of range: tick.ms=0",
                "--data-dir d --cluster-id 0          | cluster.id=0",
                "--data-dir d --cluster-id 1          | setting missing: members",
                "--data-dir d --cluster-id 1 --members 1=h:1:2             | setting missing: node.id",
                "--data-dir d --cluster-id 1 --members 1=h:1:2 --node-id 2 | this node is not among the members",
                "--members x                          | not a member: \"x\"",
                "--data-dir d --cluster-id 1 --node-id 1 --members 1=h:1:2 --set max.response.bytes=4127 "
                        + "| max.response.bytes=4127; use at least 4128",
                "--advertise h:1:2                    | write --set advertise=VALUE",
                "--archive-dir=d                      | write --set archive.dir=VALUE",
                "--config /nonexistent                | name a file that this user may read",
                "--set ;=comment                      | a comment begins with #, and there are no sections",
                "--set [node]=                        | a comment begins with #, and there are no sections",
                "--verbose                            | Unknown option: '--verbose'",
            })
    void shouldPrintOneLineAndReturnTwoWhenServerSettingsAreInvalid(final String line, final String expected) {
        final int exitCode = run(ServerProgram.commandLine(), line == null ? "" : line);

        assertThat(errors.toString()).startsWith("KvServer: ").contains(expected);
        assertThat(errors.toString().lines()).hasSize(1);
        assertThat(exitCode).isEqualTo(2);
    }

    private int cluster(final String line) {
        final PrintStream printed = new PrintStream(output, true, UTF_8);
        return run(ClusterProgram.commandLine(printed, line.split(" ", -1)), (line + " --dir " + folder).strip());
    }

    private int run(final CommandLine commandLine, final String line) {
        commandLine.setErr(new PrintWriter(errors, true));
        commandLine.setOut(new PrintWriter(help, true));
        return commandLine.execute(line.isEmpty() ? new String[0] : line.split(" +", -1));
    }
}
