package io.balsa.tools.data;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.disk.FileDisk;
import io.balsa.kv.InProcessNodes;
import io.balsa.kv.KvClient;
import io.balsa.kv.KvStateMachine;
import io.balsa.kv.tools.data.StoreService;
import io.balsa.snapshot.SnapshotCopy;
import io.balsa.testing.Slow;
import io.balsa.testing.Spin;
import io.balsa.testing.Thorough;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** Runs {@code scripts/backup recover} on the data directories of stopped nodes. */
@Slow
class RecoverCommandTest {
    private static final long OLD_CLUSTER = 77;
    private static final long NEW_CLUSTER = 99;
    private static final byte[] KEY = "key".getBytes(UTF_8);
    private static final byte[] FIRST = "first".getBytes(UTF_8);
    private static final byte[] SECOND = "second".getBytes(UTF_8);
    /** The store notes the time in the log at most this often. */
    private static final int STEP_MS = new KvStateMachine().timeStepMs();
    /** The command version from which on writes have a time. */
    private static final int TIMED_SINCE = new KvStateMachine().timedSince();

    private final StringWriter errors = new StringWriter();
    private final ByteArrayOutputStream output = new ByteArrayOutputStream();
    /** What the operator types. */
    private String typed = "";

    @TempDir
    Path folder;

    private Path old;

    @BeforeEach
    void nameTheOldCluster() {
        old = folder.resolve("old");
    }

    @Thorough
    @Test
    void shouldContainAllWritesWhenOnlySomeNodesAreLeft() throws IOException {
        try (InProcessNodes nodes = new InProcessNodes(old, OLD_CLUSTER, 3);
                KvClient client = nodes.connect()) {
            client.put(KEY, FIRST);
            run("create --to " + folder.resolve("earlier") + " --at " + nodes.clientAddresses());
            client.put(KEY, SECOND);
            final long lastIndex = nodes.node(nodes.leaderId()).appliedIndex();
            Spin.until(() -> nodes.node(1).status().appliedIndex() >= lastIndex
                    && nodes.node(3).status().appliedIndex() >= lastIndex);
        }
        final Map<Path, Integer> before = contentOf(old);

        run("recover --yes " + data(1) + " " + data(3) + " --to " + folder.resolve("all"));

        assertThat(errors.toString()).contains("node 1: last index=", "node 3: last index=");
        assertThat(output.toString(UTF_8)).contains("backup: file=").doesNotContain("voters=(1)", "voters=(3)");
        assertThat(contentOf(old)).as("nothing was changed").isEqualTo(before);
        assertThat(valueIn("all")).isEqualTo(SECOND);
    }

    @Thorough
    @Test
    void shouldContainAnEarlierStateWhenAnIndexOrATimeIsGiven() {
        final long firstIndex;
        final Instant between;
        try (InProcessNodes nodes = new InProcessNodes(old, OLD_CLUSTER, 1);
                KvClient client = nodes.connect()) {
            Spin.until(() -> nodes.node(1).status().commandVersion() >= TIMED_SINCE);
            client.put(KEY, FIRST);
            awaitNextTime();
            firstIndex = nodes.node(1).appliedIndex();
            between = Instant.now();
            awaitNextTime();
            client.put(KEY, SECOND);
        }
        final String recover = "recover --yes " + data(1) + " --to " + folder + "/";

        run(recover + "at-index --until-index " + firstIndex);
        run(recover + "at-time --until " + between);

        assertThat(valueIn("at-index")).isEqualTo(FIRST);
        assertThat(valueIn("at-time")).isEqualTo(FIRST);
        assertRejected(recover + "none --until 2001-01-01T00:00:00Z", "nothing to back up");
        assertRejected(recover + "none --until yesterday", "write it as 2026-12-24T17:30:00");
        assertThat(folder)
                .isDirectoryNotContaining(
                        file -> String.valueOf(file.getFileName()).startsWith("none"));
    }

    @Test
    void shouldListTheLossesAndWriteOnlyWhenTheyAreConfirmed() {
        final long firstIndex;
        try (InProcessNodes nodes = new InProcessNodes(old, OLD_CLUSTER, 1);
                KvClient client = nodes.connect()) {
            client.put(KEY, FIRST);
            firstIndex = nodes.node(1).appliedIndex();
            client.put(KEY, SECOND);
            client.put(KEY, SECOND);
        }
        final Path backup = folder.resolve("backup");
        final String recover = "recover " + data(1) + " --until-index " + firstIndex + " --to " + backup;

        for (final String refusal : List.of("", "\n", "no\n")) {
            typed = refusal;
            assertThat(exitCode(recover)).isEqualTo(CommandLine.ExitCode.SOFTWARE);
            assertThat(folder).isDirectoryNotContaining("glob:**backup*");
        }
        assertThat(errors.toString())
                .contains("ends with entry " + firstIndex, "left out, as you requested", "second", "add --yes")
                .containsPattern("commands left out\n +\\d+ +- +1 +2\n");
        typed = "yes\n";
        run(recover + " --json");

        assertThat(output.toString(UTF_8))
                .contains("\"afterIndex\":" + firstIndex, "\"lastSequence\":1,\"commandsLeftOut\":2");
        assertThat(valueIn("backup")).isEqualTo(FIRST);
    }

    @Test
    void shouldNotReplaceALinkWhoseTargetIsMissing() throws IOException {
        final Path link = Files.createSymbolicLink(folder.resolve("link"), folder.resolve("unmounted"));
        try (InProcessNodes nodes = new InProcessNodes(old, OLD_CLUSTER, 1)) {
            run("create --to " + folder.resolve("backup") + " --at " + nodes.clientAddresses());

            assertThat(exitCode("create --to " + link + " --at " + nodes.clientAddresses()))
                    .isEqualTo(CommandLine.ExitCode.USAGE);
            assertThat(errors.toString()).contains("backup create: the backup cannot be written to this path");
        }
        assertRejected("recover --yes " + data(1) + " --to " + link, "the backup cannot be written to this path");
        assertThat(exitCode("restore " + folder.resolve("backup") + " --to " + link + " --cluster-id 1"))
                .isEqualTo(CommandLine.ExitCode.SOFTWARE);
        assertThat(errors.toString()).contains("a link to a directory that does not exist");
        assertThatThrownBy(() -> SnapshotCopy.copy(new FileDisk(), folder.resolve("backup"), link, bytes -> {}))
                .hasMessageContaining("is not replaced");

        assertThat(errors.toString()).contains("a link to a directory that does not exist");
        assertThat(link).isSymbolicLink();
        assertThat(folder).isDirectoryNotContaining("glob:**link.*");
    }

    @Thorough
    @Test
    void shouldRejectDirectoriesThatDoNotBelongTogether() {
        final Path other = folder.resolve("other");
        final Path again = folder.resolve("again");
        startAndWrite(old, OLD_CLUSTER);
        startAndWrite(other, NEW_CLUSTER);
        startAndWrite(again, OLD_CLUSTER);

        assertRejected(
                "recover " + data(1) + " " + InProcessNodes.dataDirectory(other, 1) + " --to " + folder.resolve("b"),
                "the directories belong to different clusters");
        assertRejected(
                "recover " + data(1) + " " + InProcessNodes.dataDirectory(again, 1) + " --to " + folder.resolve("b"),
                "the cluster was started twice");
    }

    private static void startAndWrite(final Path cluster, final long clusterId) {
        try (InProcessNodes nodes = new InProcessNodes(cluster, clusterId, 1);
                KvClient client = nodes.connect()) {
            client.put(KEY, FIRST);
        }
    }

    /** Waits until the next write gets a later time. */
    private static void awaitNextTime() {
        final long laterMs = System.currentTimeMillis() + 2L * STEP_MS;
        Spin.until(() -> System.currentTimeMillis() >= laterMs);
    }

    private Path data(final int nodeId) {
        return InProcessNodes.dataDirectory(old, nodeId);
    }

    private byte[] valueIn(final String backup) {
        final Path cluster = folder.resolve("from-" + backup);
        run("restore " + folder.resolve(backup) + " --to " + cluster + " --cluster-id " + NEW_CLUSTER + " --nodes 1");
        try (InProcessNodes nodes = new InProcessNodes(cluster, NEW_CLUSTER, 1);
                KvClient client = nodes.connect()) {
            return Objects.requireNonNull(client.get(KEY)).value();
        }
    }

    private void run(final String line) {
        assertThat(exitCode(line)).as("%s: %s", line, errors).isZero();
    }

    private void assertRejected(final String line, final String expected) {
        errors.getBuffer().setLength(0);
        assertThat(exitCode(line)).isEqualTo(CommandLine.ExitCode.USAGE);
        assertThat(errors.toString()).startsWith("backup recover").contains(expected);
    }

    private int exitCode(final String line) {
        final CommandLine commandLine = BackupProgram.commandLine(
                new StoreService(),
                new ByteArrayInputStream(typed.getBytes(UTF_8)),
                new PrintStream(output, true, UTF_8));
        commandLine.setErr(new PrintWriter(errors, true));
        return commandLine.execute(line.split(" ", -1));
    }

    /** Returns a hash of each file. */
    private static Map<Path, Integer> contentOf(final Path directory) throws IOException {
        final Map<Path, Integer> content = new TreeMap<>();
        try (Stream<Path> files = Files.walk(directory)) {
            for (final Path file : files.filter(Files::isRegularFile).toList()) {
                content.put(file, Arrays.hashCode(Files.readAllBytes(file)));
            }
        }
        return content;
    }
}
