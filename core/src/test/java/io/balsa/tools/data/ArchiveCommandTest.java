package io.balsa.tools.data;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.archive.ArchiveSpan;
import io.balsa.backup.ArchiveBackup;
import io.balsa.client.ClientConfig;
import io.balsa.disk.FileDisk;
import io.balsa.example.ReplicatedCounter;
import io.balsa.kv.InProcessNodes;
import io.balsa.kv.KvClient;
import io.balsa.kv.KvStateMachine;
import io.balsa.kv.tools.data.StoreBackup;
import io.balsa.kv.tools.data.StoreLog;
import io.balsa.node.Member;
import io.balsa.node.NodeSetting;
import io.balsa.node.RaftNode;
import io.balsa.statemachine.StateMachine;
import io.balsa.testing.Slow;
import io.balsa.testing.SmallNode;
import io.balsa.testing.Spin;
import io.balsa.testing.Thorough;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Objects;
import org.agrona.concurrent.SystemNanoClock;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** Runs {@code scripts/backup verify} and {@code restore} on the archive of a node. */
@Slow
class ArchiveCommandTest {
    private static final byte[] KEY = "key".getBytes(UTF_8);
    private static final int STEP_MS = new KvStateMachine().timeStepMs();

    private final StringWriter errors = new StringWriter();
    private final ByteArrayOutputStream output = new ByteArrayOutputStream();

    @TempDir
    Path folder;

    private Path archive;
    private Instant between = Instant.EPOCH;
    private long firstIndex;
    private int restoredCount;

    @BeforeEach
    void createArchive() throws IOException {
        archive = Files.createDirectory(folder.resolve("archive"));
    }

    @Thorough
    @Test
    void shouldRestoreATimeAnIndexAndTheNewestState() {
        writeTwoValues();

        assertThat(exitCode("verify " + archive)).isZero();
        assertThat(output.toString(UTF_8))
                .matches(
                        "whole: archive=.*node-1, bytes=\\d+, cluster=77, .*\n  covers .*Z to .*Z, index 1 to \\d+, last term 1\n");
        assertThat(restored(" --at " + between)).isEqualTo("first");
        assertThat(restored(" --at " + between.atOffset(ZoneOffset.ofHours(-7))))
                .isEqualTo("first");
        assertThat(restored(" --at-index " + firstIndex)).isEqualTo("first");
        assertThat(restored(" --bump-revision 1000 --at-index " + firstIndex)).isEqualTo("first");
        assertThat(output.toString(UTF_8)).contains("index=" + firstIndex + ";");
        assertThat(restored("")).isEqualTo("second");
        assertThat(errors.toString()).contains("the last write in this state is from 2");
        assertThat(folder).isDirectoryNotContaining("glob:**.restoring*");
    }

    @Thorough
    @Test
    void shouldSayHowToLeaveOutWritesThatMayBeLaterThanTheMoment() {
        writeTwoValues();
        final ArchiveSpan span = ArchiveBackup.of(new FileDisk(), archive, bytes -> {})
                .nodes()
                .get(0)
                .spans()
                .get(0);

        assertThat(exitCode(restore(archive) + " --at " + Instant.ofEpochMilli(span.firstClockMs())))
                .isZero();

        final String advice = errors.toString();
        assertThat(advice).contains("some may be later than --at");
        assertThat(Long.parseLong(advice.replaceAll("(?s).*use --at-index (\\d+).*", "$1")))
                .isBetween(1L, firstIndex - 1);
    }

    @Test
    void shouldRejectWhatTheArchiveDoesNotHave() throws IOException {
        writeTwoValues();
        final Path file = Files.createFile(folder.resolve("file"));

        assertRejected(restore(archive) + " --at 2001-01-01T00:00:00Z", "does not have this state", "choose from 2");
        assertRejected(restore(archive) + " --at " + between.plusSeconds(3600), "does not have this state");
        assertRejected(restore(archive) + " --at-index 1000", "does not have this state");
        assertRejected(restore(archive) + " --at-index 0", "not the index of an entry");
        assertRejected(restore(archive) + " --at-index 1 --at " + between, "give only one");
        assertRejected(restore(archive) + " --at 2026-12-24T17:30:00", "the time has no zone");
        assertRejected(restore(archive).replace("id 99", "id 77"), "needs an id of its own");
        assertRejected(restore(file) + " --at " + between, "a backup contains the state of only one point in time");
        assertRejected(restore(folder), "no archive in this folder");
        assertThat(folder).isDirectoryNotContaining("glob:**new-*");
    }

    @Thorough
    @Test
    void shouldNameDamageAndRestoreOnlyEarlierStates() throws IOException {
        writeTwoValues();
        final Path file = archive.resolve("node-1/00000000000000000001.entries");
        final byte[] bytes = Files.readAllBytes(file);
        bytes[bytes.length - 1] ^= 1;
        Files.write(file, bytes);

        assertThat(exitCode("verify --json " + archive)).isEqualTo(CommandLine.ExitCode.SOFTWARE);
        assertThat(output.toString(UTF_8)).contains("\"whole\":false", "storage is damaged: file=" + file, "gap: ");
        assertThat(exitCode(restore(archive))).isEqualTo(CommandLine.ExitCode.SOFTWARE);
        assertThat(errors.toString()).contains("the newest entries in the archive are damaged");
        assertThat(restored(" --at-index " + firstIndex)).isEqualTo("first");
    }

    @Test
    void shouldShowEntriesAndChangesOfAKeyUpToDamage() throws IOException {
        writeTwoValues();

        assertThat(log("who", archive.toString(), "key")).matches("(?s)0 .*\"first\".*\"second\"\n");
        assertThat(errors.toString()).contains("whole: archive=" + archive.resolve("node-1"), "index 1 to ");
        assertThat(log("dump", archive.resolve("node-1").toString(), "--from=" + firstIndex, "--to=" + firstIndex))
                .matches("0 +index .*\n +" + firstIndex + " .*\n");

        final Path file = archive.resolve("node-1/00000000000000000001.entries");
        final byte[] bytes = Files.readAllBytes(file);
        bytes[bytes.length - 1] ^= 1;
        Files.write(file, bytes);

        assertThat(log("dump", archive.toString())).startsWith("1 ").contains("\"first\"");
        assertThat(errors.toString()).contains("storage is damaged: file=" + file);
    }

    /** Returns the exit code and the output. */
    private String log(final String... arguments) {
        output.reset();
        final int exitCode = StoreLog.commandLine(new PrintStream(output, true, UTF_8), SystemNanoClock.INSTANCE)
                .setErr(new PrintWriter(errors, true))
                .execute(arguments);
        return exitCode + " " + output.toString(UTF_8);
    }

    @Test
    void shouldRejectTheArchiveOfAnotherStateMachine() {
        try (RaftNode node = launch(InProcessNodes.onFreePorts(1).get(0), new ReplicatedCounter())) {
            Spin.until(() -> node.status().appliedIndex() > 0);
        }

        assertRejected(restore(archive), "state machine=" + ReplicatedCounter.class.getName(), "ArchiveBackup");
    }

    private void writeTwoValues() {
        final Member self = InProcessNodes.onFreePorts(1).get(0);
        try (RaftNode node = launch(self, new KvStateMachine());
                KvClient client = KvClient.connect(ClientConfig.of(self.clientAddress()))) {
            Spin.until(() -> node.status().commandVersion() > 0);
            client.put(KEY, "first".getBytes(UTF_8));
            firstIndex = node.appliedIndex();
            between = Instant.now();
            Spin.until(() -> System.currentTimeMillis() > between.toEpochMilli() + STEP_MS);
            client.put(KEY, "second".getBytes(UTF_8));
        }
    }

    private RaftNode launch(final Member self, final StateMachine stateMachine) {
        return RaftNode.launch(
                SmallNode.config()
                        .clusterId(77)
                        .nodeId(1)
                        .members(self)
                        .dataDirectory(folder.resolve("data"))
                        .archiveDirectory(archive)
                        .set(NodeSetting.TICK_MS, 1)
                        .build(),
                stateMachine);
    }

    private String restore(final Path source) {
        return "restore " + source + " --to " + folder.resolve("new-" + ++restoredCount) + " --cluster-id 99 --nodes 1";
    }

    private String restored(final String moment) {
        assertThat(exitCode(restore(archive) + moment)).as("%s", errors).isZero();
        try (InProcessNodes nodes = new InProcessNodes(folder.resolve("new-" + restoredCount), 99, 1);
                KvClient client = nodes.connect()) {
            return new String(Objects.requireNonNull(client.get(KEY)).value(), UTF_8);
        }
    }

    private void assertRejected(final String line, final String... expected) {
        errors.getBuffer().setLength(0);
        assertThat(exitCode(line)).as("%s: %s", line, errors).isEqualTo(CommandLine.ExitCode.USAGE);
        assertThat(errors.toString()).contains(expected);
    }

    private int exitCode(final String line) {
        final CommandLine commandLine = StoreBackup.commandLine(new PrintStream(output, true, UTF_8));
        commandLine.setErr(new PrintWriter(errors, true));
        return commandLine.execute(line.split(" ", -1));
    }
}
