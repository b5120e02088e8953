package io.balsa.tools.data;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.balsa.backup.CommandReplay;
import io.balsa.backup.ReplayedState;
import io.balsa.client.RequestRejectedException;
import io.balsa.client.StatusProbe;
import io.balsa.disk.Disk;
import io.balsa.disk.FileDisk;
import io.balsa.disk.Folders;
import io.balsa.kv.InProcessNodes;
import io.balsa.kv.KvClient;
import io.balsa.kv.KvEntry;
import io.balsa.kv.KvRights;
import io.balsa.kv.KvStateMachine;
import io.balsa.kv.protocol.KvLeaseLayout;
import io.balsa.kv.tools.data.StoreBackup;
import io.balsa.kv.tools.data.StoreService;
import io.balsa.kv.tools.nodes.ClusterProcesses;
import io.balsa.log.directory.DataDirectory;
import io.balsa.log.directory.DirectoryInspector;
import io.balsa.log.format.LogConfig;
import io.balsa.log.segment.SegmentedLog;
import io.balsa.log.state.OriginMark;
import io.balsa.node.Member;
import io.balsa.node.NodeConfig;
import io.balsa.node.RaftNode;
import io.balsa.node.restore.Numbering;
import io.balsa.rig.Background;
import io.balsa.snapshot.SnapshotCopy;
import io.balsa.snapshot.SnapshotFile;
import io.balsa.testing.CapturedLog;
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
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

/** Runs {@code scripts/backup} against clusters in this process. */
@Slow
class BackupProgramTest {
    private static final long OLD_CLUSTER = 77;
    private static final long NEW_CLUSTER = 99;
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    @TempDir
    Path folder;

    @RegisterExtension
    private final CapturedLog network = new CapturedLog("io.balsa.network");

    private final StringWriter errors = new StringWriter();
    private final StringWriter help = new StringWriter();
    private final ByteArrayOutputStream output = new ByteArrayOutputStream();

    @Thorough
    @Test
    void shouldContainAllAcknowledgedWritesWhenTakenUnderLoadAndRestored() {
        final int acknowledged;
        try (InProcessNodes old = new InProcessNodes(folder.resolve("old"), OLD_CLUSTER, 3);
                Load load = new Load(old)) {
            Spin.until(() -> load.acknowledged() >= 300);
            acknowledged = load.acknowledged();

            final Member follower = old.members().get(old.leaderId() % 3);
            assertThat(printed("create --to " + backup() + " --at " + follower.clientAddress()))
                    .startsWith("backup: file=" + backup() + ", index=")
                    .contains("cluster=77", "written by node " + follower.nodeId(), "voters=(1 2 3)");

            final int during = load.acknowledged();
            Spin.until(() -> load.acknowledged() > during);
        }
        assertThat(printed("verify " + backup())).startsWith("whole: file=" + backup());

        assertThat(restored(3)).contains("balsa cluster start --dir " + target());

        assertThat(ClusterProcesses.find(target()).orElseThrow().nodes()).hasSize(3);
        try (InProcessNodes renewed = new InProcessNodes(target(), NEW_CLUSTER, 3);
                KvClient client = renewed.connect()) {
            for (int i = 0; i < acknowledged; i++) {
                final KvEntry entry = client.get(Load.key(i));
                assertThat(entry).as("key %d of %d", i, acknowledged).isNotNull();
                assertThat(entry.value()).isEqualTo(Load.value(i));
            }
            assertThat(client.put("new".getBytes(UTF_8), "life".getBytes(UTF_8)).isApplied())
                    .isTrue();
        }
    }

    @Thorough
    @Test
    void shouldBeRejectedByTheOldNodesWhenARestoredNodeConnects() {
        try (InProcessNodes old = new InProcessNodes(folder.resolve("old"), OLD_CLUSTER, 3)) {
            takeBackup(old);
            assertThat(restored(3)).contains("restored");
            final long oldTerm = old.node(1).status().term();
            final Member[] members = old.members().toArray(Member[]::new);
            members[2] = InProcessNodes.onFreePorts(3).get(2);
            final NodeConfig config = SmallNode.config()
                    .clusterId(NEW_CLUSTER)
                    .nodeId(3)
                    .members(members)
                    .dataDirectory(InProcessNodes.dataDirectory(target(), 3))
                    .build();

            try (RaftNode stray = RaftNode.launch(config, new KvStateMachine())) {
                Spin.until(() -> network.linesWith("node 3 belongs to clusterId=99, node 1 to clusterId=77")
                                        .size()
                                > 0
                        && network.linesWith("node 3 belongs to clusterId=99, node 2 to clusterId=77")
                                        .size()
                                > 0);
                assertThat(stray.status().leaderId()).isZero();
                assertThat(old.node(1).status().term()).isEqualTo(oldTerm);
            }
            assertThatThrownBy(() ->
                            StatusProbe.ask(old.members().get(0).clientAddress(), NEW_CLUSTER, Duration.ofSeconds(10)))
                    .hasMessageContaining("client of another cluster");
        }
    }

    @Thorough
    @Test
    void shouldFormAClusterOnlyOfNodesFromTheSameBackup() throws IOException {
        Files.createDirectory(target());
        for (int id = 1; id <= 3; id++) {
            final Path restored = restoreLease(id < 3 ? 5 : 6, "");
            Files.move(restored.resolve("node-" + id), target().resolve("node-" + id));
        }

        try (InProcessNodes nodes = new InProcessNodes(target(), NEW_CLUSTER, 3);
                KvClient client = nodes.connect()) {
            client.put("key", "value");
            Spin.until(() -> !network.linesWith("different starts of the cluster: node=3")
                    .isEmpty());
            assertThat(nodes.node(3).status().leaderId()).isZero();
        }

        Folders.delete(new FileDisk(), InProcessNodes.dataDirectory(target(), 3));
        try (InProcessNodes nodes = new InProcessNodes(target(), NEW_CLUSTER, 3)) {
            final long written = nodes.node(1).status().lastIndex();
            Spin.until(() -> nodes.node(3).status().appliedIndex() >= Math.max(1, written));
        }
    }

    @Thorough
    @Test
    void shouldKeepServingWhenANodeOfAnEarlierRestoreStarts() throws IOException {
        final Path first = restoreLease(5, "");
        final Path second = restoreLease(5, "");
        try (InProcessNodes nodes = new InProcessNodes(first, NEW_CLUSTER, 3);
                KvClient client = nodes.connect()) {
            IntStream.range(0, 20).forEach(i -> client.put("key", "first"));
            Spin.until(() -> nodes.node(1).status().appliedIndex() > 20);
        }
        try (InProcessNodes nodes = new InProcessNodes(second, NEW_CLUSTER, 3);
                KvClient client = nodes.connect()) {
            client.put("key", "second");
            final long written = IntStream.of(1, 2, 3)
                    .mapToLong(id -> nodes.node(id).status().commitIndex())
                    .max()
                    .orElseThrow();
            Spin.until(() ->
                    IntStream.of(2, 3).allMatch(id -> nodes.node(id).status().appliedIndex() >= written));
        }
        Folders.delete(new FileDisk(), second.resolve("node-1"));
        Files.move(first.resolve("node-1"), second.resolve("node-1"));

        try (InProcessNodes nodes = new InProcessNodes(second, NEW_CLUSTER, 3);
                KvClient client = nodes.connect()) {
            Spin.until(() -> !network.linesWith("different starts of the cluster: node=1")
                    .isEmpty());
            client.put("later", "write");
            assertThat(client.get("key").value()).asString(UTF_8).isEqualTo("second");
        }
    }

    @Thorough
    @ParameterizedTest
    @CsvSource({"5, true", "6, false"})
    void shouldAcceptALateNodeOnlyFromTheSameBackup(final long leaseId, final boolean joins) throws IOException {
        final Path cluster = restoreLease(5, "");
        try (InProcessNodes nodes = new InProcessNodes(cluster, NEW_CLUSTER, 3);
                KvClient client = nodes.connect()) {
            client.put("key", "value");
        }
        Folders.delete(new FileDisk(), cluster.resolve("node-3"));
        Files.move(restoreLease(leaseId, "").resolve("node-3"), cluster.resolve("node-3"));

        try (InProcessNodes nodes = new InProcessNodes(cluster, NEW_CLUSTER, 3);
                KvClient client = nodes.connect()) {
            final long written = nodes.node(1).status().lastIndex();
            client.put("later", "write");
            Spin.until(() -> joins
                    ? nodes.node(3).status().appliedIndex() > written
                    : !network.linesWith("different starts of the cluster: node=3")
                            .isEmpty());
            assertThat(nodes.node(3).status().lastIndex() > written).isEqualTo(joins);
        }
    }

    @Thorough
    @Test
    void shouldKeepTheOriginOfANodeThatAnOlderReleaseHasRestored() throws IOException {
        final Path cluster = restoreLease(5, "");
        final FileDisk disk = new FileDisk();
        final long number = DirectoryInspector.originOf(disk, InProcessNodes.dataDirectory(cluster, 1))
                .number();
        for (final int id : List.of(1, 2)) {
            try (DataDirectory data = DataDirectory.open(
                            disk, InProcessNodes.dataDirectory(cluster, id), NEW_CLUSTER, id, 1, LogConfig.defaults());
                    SegmentedLog log = data.openLog()) {
                data.state().writeOrigin(OriginMark.restored(number, log.baseIndex(), log.baseTerm()));
            }
        }

        try (InProcessNodes nodes = new InProcessNodes(cluster, NEW_CLUSTER, 3);
                KvClient client = nodes.connect()) {
            client.put("key", "value");
            Spin.until(() -> nodes.node(3).status().logOrigin() == number);
        }
    }

    @Thorough
    @Test
    void shouldDeriveTheOriginFromTheOptions() throws IOException {
        final List<Long> origins = new ArrayList<>();
        for (final String options :
                List.of("1", "1 --bump-revision 9", "1 --keep-revisions", "2 --keep-revisions", "2")) {
            final Path data = InProcessNodes.dataDirectory(restoreLease(5, "--nodes " + options), 1);
            origins.add(DirectoryInspector.originOf(new FileDisk(), data).number());
        }

        assertThat(origins.subList(1, 5)).doesNotHaveDuplicates().startsWith(origins.get(0));
    }

    /** Restores a store with one lease into an empty folder. All such stores have the same index and term. */
    private Path restoreLease(final long leaseId, final String options) throws IOException {
        Files.deleteIfExists(backup());
        try (ReplayedState state = CommandReplay.of(
                new FileDisk(),
                new KvStateMachine(),
                OLD_CLUSTER,
                commands -> commands.accept(KvLeaseLayout.grant(leaseId, 600_000)),
                bytes -> {})) {
            state.write(backup());
        }
        final Path to = Files.createTempDirectory(folder, "restored");
        final FileTime parentChanged = Files.getLastModifiedTime(folder);
        printed("restore " + backup() + " --to " + to + " --cluster-id " + NEW_CLUSTER + " " + options);
        assertThat(Files.getLastModifiedTime(folder))
                .as("the parent may be read-only")
                .isEqualTo(parentChanged);
        return to;
    }

    @Test
    void shouldRestoreToTheTargetWhenTheFolderIsALink() throws IOException {
        try (InProcessNodes old = new InProcessNodes(folder.resolve("old"), OLD_CLUSTER, 1)) {
            takeBackup(old);
        }
        final Path disk = Files.createDirectories(folder.resolve("disk").resolve("cluster"));
        Files.createSymbolicLink(target(), disk);

        assertThat(restored(1)).contains("restored");

        assertThat(disk.resolve("node-1")).isDirectory();
        assertThat(ClusterProcesses.find(target())).isPresent();
    }

    @Thorough
    @Test
    void shouldCreateNothingWhenTheBackupOrTheFolderIsInvalid() throws IOException {
        try (InProcessNodes old = new InProcessNodes(folder.resolve("old"), OLD_CLUSTER, 1)) {
            takeBackup(old);
            assertRefused(
                    2,
                    "create --to " + backup() + " --at " + old.clientAddresses(),
                    "the backup cannot be written to this path");
        }
        assertRefused(1, "create --to " + folder.resolve("other") + " --at 127.0.0.1:1", "no node answers: ");
        assertRefused(2, "restore " + backup() + " --to " + target() + " --cluster-id 77", "an id of its own");
        assertRefused(2, "restore " + backup() + " --to " + target() + " --cluster-id 0", "an id of its own");
        assertRefused(2, "restore " + backup() + " --to " + target() + " --cluster-id 99 --nodes 0", "1 to 9 nodes");
        assertRefused(2, "restore " + backup() + " --to " + target() + " --cluster-id 99 --nodes 10", "1 to 9 nodes");
        assertRefused(2, "restore " + backup() + "x --to " + target() + " --cluster-id 99", "no such file");
        Files.createDirectories(target());
        Files.writeString(target().resolve("mine"), "precious");
        assertRefused(1, "restore " + backup() + " --to " + target() + " --cluster-id 99", "the folder is not empty");
        Files.delete(target().resolve("mine"));

        final byte[] bytes = Files.readAllBytes(backup());
        bytes[700] ^= 1;
        Files.write(backup(), bytes);
        assertRefused(
                1,
                "verify " + backup(),
                "found=bytes with a wrong checksum; use another backup, or unpack this one if it is compressed");
        assertRefused(1, "restore " + backup() + " --to " + target() + " --cluster-id 99", "storage is damaged");
        assertThat(target()).isEmptyDirectory();

        bytes[700] ^= 1;
        Files.write(backup(), bytes);
        assertThat(restored(1)).as("into an empty folder").contains("restored");
    }

    @Test
    void shouldCopyThroughTheClientPortWhenTheNodeIsOnAnotherMachine() throws IOException {
        try (InProcessNodes nodes = new InProcessNodes(folder.resolve("old"), OLD_CLUSTER, 1);
                KvClient client = nodes.connect()) {
            final byte[] value = new byte[50_000];
            for (int i = 0; i < 10; i++) {
                value[i] = 1;
                client.put(Load.key(i), value);
            }
            // Without this file, the path does not belong to the node, as on a machine with another directory of the
            // same name.
            final Path directory = InProcessNodes.dataDirectory(folder.resolve("old"), 1);
            Files.move(directory.resolve("node.id"), folder.resolve("node.id"));

            assertThat(printed("create --to " + backup() + " --at " + nodes.clientAddresses()))
                    .contains("written by node 1");

            final Path own = SnapshotCopy.newest(new FileDisk(), directory);
            assertThat(backup())
                    .hasSameBinaryContentAs(Objects.requireNonNull(own))
                    .hasSize(Files.size(own));
        }
    }

    /** A snapshot contains all keys, and what is needed to log in. */
    @Thorough
    @Test
    void shouldGiveSnapshotsOnlyToAdministratorsWhenUsersAreEnabled() throws IOException {
        try (InProcessNodes nodes = new InProcessNodes(folder.resolve("old"), OLD_CLUSTER, 1);
                KvClient client = nodes.connect();
                StatusProbe stranger = StatusProbe.of(nodes.clientAddresses(), OLD_CLUSTER)) {
            Spin.until(() -> client.put("k".getBytes(UTF_8), new byte[0]).isApplied()
                    && stranger.ask(TIMEOUT).commandVersion() > 1);
            client.users().putUser("admin", "strong", KvRights.ROOT);
            client.users().enable();
            // As on another machine: the copy goes through the client port.
            final Path directory = InProcessNodes.dataDirectory(folder.resolve("old"), 1);
            Files.move(directory.resolve("node.id"), folder.resolve("node.id"));
            final String create = "create --to " + backup() + " --at " + nodes.clientAddresses();

            assertRefused(1, create, "administration needs a user with the role root");
            assertThat(printed(create + " --user admin:strong")).contains("written by node 1");

            final long index = stranger.ask(TIMEOUT).snapshotIndex();
            assertThatThrownBy(() -> stranger.readSnapshot(index, 0, TIMEOUT))
                    .isInstanceOf(RequestRejectedException.class)
                    .hasMessageContaining("administration needs a user");
        }
    }

    @Thorough
    @Test
    void shouldFailImmediatelyWhenTheLeaderCannotWriteItsSnapshot() throws IOException {
        try (InProcessNodes nodes = new InProcessNodes(folder.resolve("old"), OLD_CLUSTER, 1)) {
            final Path snapshots =
                    InProcessNodes.dataDirectory(folder.resolve("old"), 1).resolve("snapshots");
            Spin.until(() -> nodes.leaderId() == 1);
            Files.delete(snapshots);
            assertRefused(
                    1,
                    "create --to " + backup() + " --at " + nodes.clientAddresses(),
                    "the node could not write its snapshot: node=1");
            assertThat(backup()).doesNotExist();

            Files.createDirectory(snapshots);

            takeBackup(nodes);
        }
    }

    @Thorough
    @Test
    void shouldPrintAnObjectWhenJsonIsRequested() throws IOException {
        final ObjectMapper json = new ObjectMapper();
        try (InProcessNodes old = new InProcessNodes(folder.resolve("old"), OLD_CLUSTER, 1)) {
            final JsonNode created =
                    json.readTree(printed("create --json --to " + backup() + " --at " + old.clientAddresses()));

            assertThat(created.get("file").asText()).isEqualTo(backup().toString());
            assertThat(created.get("writer").get("clusterId").asLong()).isEqualTo(OLD_CLUSTER);
            assertThat(json.readTree(printed("verify --json " + backup()))).isEqualTo(created);

            final JsonNode restored = json.readTree(
                    printed("restore --json " + backup() + " --to " + target() + " --cluster-id " + NEW_CLUSTER));

            assertThat(restored.get("clusterId").asLong()).isEqualTo(NEW_CLUSTER);
            assertThat(restored.get("index")).isEqualTo(created.get("index"));
            assertThat(restored.get("nodes")).hasSize(3);
        }
    }

    @Thorough
    @Test
    void shouldLeaveNoStartableClusterWhenARestoreCrashes() {
        try (InProcessNodes old = new InProcessNodes(folder.resolve("old"), OLD_CLUSTER, 1)) {
            takeBackup(old);
        }
        final AtomicInteger operations = new AtomicInteger();
        final Path place = folder.resolve("whole");

        restore(
                // The files are now as a crash would leave them.
                new StoppingDisk(done -> {
                    operations.set(done);
                    assertThat(ClusterProcesses.find(place))
                            .as("after %d operations", done)
                            .isEmpty();
                }),
                place);

        assertThat(ClusterProcesses.find(place)).isPresent();
        assertThat(operations.get()).isGreaterThan(50);
    }

    @Test
    void shouldNameTheUnfinishedFolderWhenAnEarlierRestoreCrashed() {
        try (InProcessNodes old = new InProcessNodes(folder.resolve("old"), OLD_CLUSTER, 1)) {
            takeBackup(old);
        }
        final Path stopped = folder.resolve("stopped");
        final StoppingDisk disk = new StoppingDisk(done -> {
            if (done == 13) {
                throw new StoppingDisk.Crash();
            }
        });

        assertThatThrownBy(() -> restore(disk, stopped)).isInstanceOf(StoppingDisk.Crash.class);

        assertThatThrownBy(() -> restore(new FileDisk(), stopped))
                .hasMessageContaining("an earlier restore did not finish: folder=" + stopped + ".restoring; delete it");
    }

    private void restore(final Disk disk, final Path place) {
        ClusterRestore.restore(
                new StoreService().localClusters(),
                disk,
                backup(),
                new RestoreFolder(disk, place),
                NEW_CLUSTER,
                2,
                20_000,
                Numbering.NEW,
                bytes -> {});
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "create                        | Missing required option: '--to=FILE'",
                "create --to /nonexistent/file | the backup cannot be written to this path",
                "create --to x --timeout 0     | the timeout is too short: --timeout=0",
                "create --to x --at here     | not an address",
                "verify /nonexistent           | no such file",
                "restore                       | Missing required",
                "restore f --to d --cluster-id x | 'x' is not a long",
                "mend                          | Unmatched argument",
            })
    void shouldReturnTwoWhenArgumentsAreInvalid(final String line, final String expected) {
        assertRefused(2, line, expected);
        assertThat(errors.toString().lines()).hasSize(1);
    }

    @Test
    void shouldExplainHowToStartAClusterWhenThereIsNoneToBackUp() {
        assertRefused(1, "create --to " + backup() + " --dir " + folder, "no cluster here: dir=" + folder);
    }

    @Test
    void shouldPrintHelpWhenRequested() {
        for (final String command : new String[] {"", "create ", "recover ", "verify ", "restore "}) {
            assertThat(run(command + "--help")).isZero();
        }
        assertThat(help.toString())
                .contains("Usage: backup create")
                .contains("--cluster-id")
                .contains("Exit codes");
    }

    private Path backup() {
        return folder.resolve("monday");
    }

    private Path target() {
        return folder.resolve("new");
    }

    private void takeBackup(final InProcessNodes nodes) {
        try (KvClient client = nodes.connect()) {
            client.put("k".getBytes(UTF_8), new byte[10_000]);
        }
        assertThat(printed("create --to " + backup() + " --at " + nodes.clientAddresses()))
                .contains("backup: ");
        final SnapshotFile found = SnapshotCopy.verify(new FileDisk(), backup(), bytes -> {});
        assertThat(found.head().index()).isGreaterThan(2);
    }

    private String restored(final int size) {
        return printed(
                "restore " + backup() + " --to " + target() + " --cluster-id " + NEW_CLUSTER + " --nodes " + size);
    }

    private void assertRefused(final int exitCode, final String line, final String expected) {
        output.reset();
        errors.getBuffer().setLength(0);
        assertThat(run(line)).as("%s: %s", line, errors).isEqualTo(exitCode);
        assertThat(errors.toString()).startsWith("backup").contains(expected);
        assertThat(output.toString(UTF_8)).isEmpty();
    }

    private String printed(final String line) {
        output.reset();
        assertThat(run(line)).as("%s: %s", line, errors).isZero();
        return output.toString(UTF_8);
    }

    private int run(final String line) {
        final CommandLine commandLine = StoreBackup.commandLine(new PrintStream(output, true, UTF_8));
        commandLine.setErr(new PrintWriter(errors, true));
        commandLine.setOut(new PrintWriter(help, true));
        return commandLine.execute(line.strip().split(" +", -1));
    }

    /** Writes keys one after the other, and counts the acknowledged ones. */
    private static final class Load implements AutoCloseable {
        private final AtomicInteger acknowledged = new AtomicInteger();
        private final AtomicBoolean closed = new AtomicBoolean();
        private final CompletableFuture<Void> done;

        Load(final InProcessNodes nodes) {
            done = Background.run(() -> run(nodes));
        }

        private void run(final InProcessNodes nodes) {
            try (KvClient client = nodes.connect()) {
                for (int i = 0; !closed.get(); i++) {
                    client.put(key(i), value(i));
                    acknowledged.setRelease(i + 1);
                }
            }
        }

        static byte[] key(final int number) {
            return ("key-" + number).getBytes(UTF_8);
        }

        static byte[] value(final int number) {
            return ("value of " + number).getBytes(UTF_8);
        }

        int acknowledged() {
            return acknowledged.getAcquire();
        }

        @Override
        public void close() {
            closed.set(true);
            Spin.join(done);
        }
    }
}
