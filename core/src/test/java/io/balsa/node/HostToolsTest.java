package io.balsa.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.apply.JournaledMachine;
import io.balsa.client.ClientConfig;
import io.balsa.client.HostAdmin;
import io.balsa.consensus.Raft;
import io.balsa.disk.FileDisk;
import io.balsa.disk.Folders;
import io.balsa.kv.KvClient;
import io.balsa.kv.KvStateMachine;
import io.balsa.kv.tools.data.StoreBackup;
import io.balsa.kv.tools.data.StoreLog;
import io.balsa.log.directory.HostLayout;
import io.balsa.log.shared.StoredLog;
import io.balsa.rig.Background;
import io.balsa.testing.CapturedLog;
import io.balsa.testing.Spin;
import io.balsa.testing.Thorough;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.io.RandomAccessFile;
import java.io.StringWriter;
import java.lang.reflect.Method;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.agrona.DirectBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** Runs {@code scripts/backup} and {@code scripts/log} on the data of real hosts. */
@Thorough
class HostToolsTest {
    private static final int GROUPS = 6;

    @TempDir
    Path root;

    @RegisterExtension
    private final CapturedLog network = new CapturedLog("io.balsa.network");

    @RegisterExtension
    private final CapturedLog events = new CapturedLog("io.balsa.node");

    private final StringWriter errors = new StringWriter();
    private final ByteArrayOutputStream output = new ByteArrayOutputStream();
    private final PrintStream out = new PrintStream(output, true, StandardCharsets.UTF_8);

    @Test
    void shouldRestoreAllGroupsAndOneGroupOnOtherHosts() throws IOException {
        try (TestHosts hosts = start("old", 3, config -> config.set(NodeSetting.HOST_LOOPS, 2))) {
            fill(hosts, 1, 2, 3);
            hosts.stop(3);
            final String create = "create --at " + hosts.clientAddresses();
            backupFails(2, "the host has many groups", create + " --to ROOT/none");
            backupFails(1, "host 3 does not answer", create + " --all-groups --to ROOT/unsure");
            backup(create + " --all-groups --without 3 --to ROOT/all");
            backup(create + " --group 4 --to ROOT/one");
        }
        backupFails(2, "needs an id of its own", "restore ROOT/all --to ROOT/new --cluster-id 45");
        backup("restore ROOT/all --to ROOT/new --cluster-id 46 --nodes 2 --replicas 1");
        backup("restore ROOT/one --to ROOT/single --cluster-id 47 --nodes 1 --group 4");

        try (TestHosts hosts = start("new", 2, config -> config.clusterId(46))) {
            assertThat(hosts.host(2).groups()).containsExactly(1, 3, 5);
            IntStream.range(0, GROUPS).forEach(id -> check(hosts, id));
        }
        try (TestHosts hosts = start("single", 1, config -> config.clusterId(47))) {
            check(hosts, 4);
        }
        Files.delete(root.resolve("all/group-2.snapshot"));
        backupFails(1, "a file of the backup is missing", "verify ROOT/all");
        Files.writeString(root.resolve("all/groups.txt"), "0\n1\n");
        backupFails(1, "the last line is not 'end'", "verify ROOT/all");
    }

    @Test
    void shouldBackUpAGroupThatKeepsReplacingItsSmallSnapshot() {
        try (TestHosts hosts = start("old", 1, config -> config.set(NodeSetting.SNAPSHOT_ENTRIES, 10))) {
            fill(hosts, 1);
            final CompletableFuture<Void> backups = Background.run(() -> IntStream.range(0, 10)
                    .forEach(i -> backup("create --group 0 --to ROOT/" + i + " --at " + hosts.clientAddresses())));
            try (KvClient client = client(hosts, 0)) {
                while (!backups.isDone()) {
                    client.put("key", "value");
                }
            }
            Spin.join(backups);
        }
    }

    @Test
    void shouldRefuseEveryMixtureOfTwoBackups() throws IOException {
        backUpTwice();
        Files.writeString(root.resolve("ids"), "0\n1\n2\n3\n4\n5\nend\n");
        final String other = "belongs to another backup or another group";

        assertRefusedWith("tuesday/group-1.snapshot", "group-1.snapshot", other);
        assertRefusedWith("monday/group-2.snapshot", "group-1.snapshot", other);
        assertRefusedWith("tuesday/group-1.snapshot", "group-9.snapshot", "unlisted");
        assertRefusedWith("tuesday/groups.txt", "groups.txt", other);
        assertRefusedWith("ids", "groups.txt", "a newer file");
        assertRefusedWith("nothing", "groups.txt", "missing");
        assertRefusedWith("nothing", "group-1.snapshot", "missing");
    }

    /** Replaces one file in a copy of a backup. */
    private void assertRefusedWith(final String source, final String name, final String reason) throws IOException {
        final FileDisk disk = new FileDisk();
        final Path mixed = root.resolve("mixed");
        Folders.delete(disk, mixed);
        Folders.copy(disk, root.resolve("monday"), mixed, bytes -> {});
        Folders.delete(disk, mixed.resolve(name));
        Folders.copy(disk, root.resolve(source), mixed.resolve(name), bytes -> {});
        final boolean isListed = !name.contains("9");

        backupFails(1, reason, "verify ROOT/mixed");

        backupFails(1, reason, "restore ROOT/mixed --to ROOT/new --cluster-id 46");
        backupFails(
                1,
                isListed ? reason : "no such group",
                "restore ROOT/mixed --to ROOT/new --cluster-id 46 --group " + (isListed ? 1 : 9));
        assertThat(root.resolve("new")).doesNotExist();
    }

    @Test
    void shouldRestoreABackupWithoutChecksumsIntoAnEmptyVolume() throws IOException {
        Files.writeString(Files.createDirectory(root.resolve("all")).resolve("groups.txt"), "4\nend\n");
        Files.createDirectories(root.resolve("new/lost+found"));
        try (TestHosts hosts = start("old", 1, config -> config)) {
            fill(hosts, 1);
            backup("create --group 4 --to ROOT/all/group-4.snapshot --at " + hosts.clientAddresses());
        }

        backup("restore ROOT/all --to ROOT/new --cluster-id 46 --nodes 1");

        assertThat(errors.toString()).contains("without checksums");
        try (TestHosts hosts = start("new", 1, config -> config.clusterId(46))) {
            check(hosts, 4);
        }
    }

    @Test
    void shouldConnectOnlyHostsThatWereRestoredFromTheSameBackup() throws IOException {
        backUpTwice();
        Files.createDirectory(root.resolve("new"));
        for (int id = 1; id <= 3; id++) {
            backup("restore ROOT/" + (id < 3 ? "monday" : "tuesday") + " --cluster-id 46 --to ROOT/" + id);
            Files.move(root.resolve(id + "/host-" + id), root.resolve("new/host-" + id));
        }

        try (TestHosts hosts = start("new", 3, config -> config.clusterId(46))) {
            Spin.until(() -> !network.linesWith("hosts 3 and 1 were restored from different backups")
                    .isEmpty());
            check(hosts, 1);
            assertThat(hosts.host(3).group(1).status().leaderId()).isZero();
        }
    }

    @Test
    void shouldKeepServingWhenAHostOfAnEarlierRestoreStarts() throws IOException {
        backUpTwice();
        backup("restore ROOT/monday --cluster-id 46 --to ROOT/first");
        backup("restore ROOT/monday --cluster-id 46 --to ROOT/second");
        try (TestHosts hosts = start("first", 3, config -> config.clusterId(46).adminUsers("*"))) {
            backup("restore-group ROOT/tuesday --group 2 --replace --at " + hosts.clientAddresses());
            IntStream.range(0, 3 * GROUPS).forEach(round -> check(hosts, round % GROUPS));
            awaitHost3(hosts);
        }

        try (TestHosts hosts = start("second", 3, config -> config.clusterId(46))) {
            hosts.stop(3);
            IntStream.range(0, GROUPS).forEach(id -> check(hosts, id));
            hosts.start(
                    hosts.config(3).dataDirectory(root.resolve("first/host-3")).build());

            IntStream.range(0, GROUPS)
                    .forEach(id -> Spin.until(() -> !events.linesWith("group " + id + ": two replicas ignore")
                            .isEmpty()));
            IntStream.range(0, GROUPS).forEach(id -> check(hosts, id));
        }
    }

    @Test
    void shouldDrainARestoredHostThatStartsAfterItWasReplaced() throws IOException {
        backUpTwice();
        backup("restore ROOT/monday --cluster-id 46 --nodes 4 --to ROOT/unused");
        backup("restore ROOT/monday --cluster-id 46 --nodes 4 --to ROOT/new");
        try (TestHosts hosts = start("new", 4, config -> config.clusterId(46).adminUsers("*"))) {
            final HostAdmin admin = HostAdmin.of(ClientConfig.of(hosts.clientAddresses()));
            IntStream.range(0, GROUPS).forEach(hosts::leader);
            hosts.stop(3);
            admin.drain(3, line -> {});
            final RaftHost late = hosts.start(
                    hosts.config(3).dataDirectory(root.resolve("unused/host-3")).build());
            assertThat(late.groups()).isNotEmpty();

            admin.drain(3, line -> {});

            assertThat(late.groups()).isEmpty();
        }
    }

    private void backUpTwice() {
        try (TestHosts hosts = start("old", 1, config -> config)) {
            fill(hosts, 1);
            backup("create --all-groups --to ROOT/monday --at " + hosts.clientAddresses());
            check(hosts, 1);
            backup("create --all-groups --to ROOT/tuesday --at " + hosts.clientAddresses());
        }
    }

    @Test
    void shouldBackUpAfterEmptyHostsHaveLeft() {
        try (TestHosts hosts = start("old", 3, config -> config)) {
            hosts.create(IntStream.of(7), 2);
            IntStream.of(1, 3).forEach(hosts::stop);
            final String create = "create --to ROOT/all --at " + hosts.clientAddresses();

            backupFails(2, "--without needs --all-groups", create + " --group 7 --without 1");
            backupFails(1, "only on silent hosts", create.replace("all", "unsure") + " --all-groups --without 1");
            backupFails(1, "only on silent hosts", "verify ROOT/unsure");
            backupFails(1, "during the backup: host 3 does not answer", "verify ROOT/unsure");
            backup(create + " --all-groups --without 1,2,3");
        }
        assertThat(root.resolve("all/groups.txt")).content().matches("7 [0-9a-f]{64}\nend\n");
    }

    @Test
    void shouldSaveTheOtherGroupsWhenOneHasStopped() {
        try (TestHosts hosts = start("old", 2, config -> config.adminUsers("*"))) {
            fill(hosts, 1);
            hosts.create(IntStream.of(9), 1, 2);
            hosts.leader(9);
            backup("create --group 9 --to ROOT/earlier --at " + hosts.clientAddresses());
            hosts.stop(2);
            Spin.until(() -> hosts.host(1).group(9).status().leaderId() == 0);
            backupFails(
                    1,
                    "not saved: groups [9]: no leader",
                    "create --all-groups --without 2 --to ROOT/all --at " + hosts.clientAddresses());
            assertThat(output.toString(StandardCharsets.UTF_8)).contains("partial: ", "lacks groups [9]");

            backupFails(
                    1,
                    "needs no recovery",
                    "recover-group --group 1 --yes --to ROOT/needless --at " + hosts.clientAddresses());
            backup("recover-group --group 9 --yes --to ROOT/nine --at " + hosts.clientAddresses());
            assertThat(errors.toString()).contains("MAY BE LOST");
        }
        backupFails(1, "\"missingGroups\":[9]", "verify --json ROOT/all");
        backupFails(1, "the backup is partial: it lacks", "restore ROOT/all --to ROOT/new --cluster-id 46 --nodes 1");
        backupFails(
                1, "lacks this group: groupId=9", "restore ROOT/all --to ROOT/new --cluster-id 46 --nodes 1 --group 9");
        backup("restore ROOT/all --to ROOT/new --cluster-id 46 --nodes 1 --partial");

        try (TestHosts hosts = start("new", 1, config -> config.clusterId(46).adminUsers("*"))) {
            final String at = " --at " + hosts.clientAddresses();
            backupFails(2, "the group needs hosts", "restore-group ROOT/nine --group 9" + at);
            backup("restore-group ROOT/nine --group 9 --on 1" + at);
            backupFails(1, "a group has this id", "restore-group ROOT/all --group 2" + at);
            backup("restore-group ROOT/all --group 2 --replace" + at);
            assertThat(hosts.host(1).groups()).containsExactly(0, 1, 2, 3, 4, 5, 9);
            IntStream.range(0, GROUPS).forEach(id -> check(hosts, id));
        }
    }

    @Test
    void shouldCatchUpAndVoteAfterARepair() throws IOException {
        try (TestHosts hosts = start("old", 3, config -> config)) {
            fill(hosts, 1, 2, 3);
            awaitHost3(hosts);
            hosts.stop(3);
            final Path segment = root.resolve("old/host-3/loops/0/log/0000000001.log");
            try (RandomAccessFile file = new RandomAccessFile(segment.toFile(), "rw")) {
                file.seek(Files.readString(segment, StandardCharsets.ISO_8859_1).indexOf("value-2"));
                file.write(1);
            }
            log(0, "repair --dry-run --json ROOT/old/host-3");
            assertThat(output.toString(StandardCharsets.UTF_8)).contains("\"marked\":[0,1,2,3,4,5]");
            assertThat(log(1, "verify ROOT/old/host-3")).contains("storage is damaged: file=" + segment);
            log(0, "repair ROOT/old/host-3");

            hosts.start(3);
            Spin.until(() -> new StoredLog(HostLayout.read(new FileDisk(), root.resolve("old/host-3")), 0, bytes -> {})
                    .groups().values().stream().allMatch(group -> group.marks().lostIndex() == 0));
            hosts.stop(1);

            IntStream.range(0, GROUPS).forEach(id -> check(hosts, id));
        }
    }

    @Test
    void shouldKeepTheLogShortWhileMostGroupsAreIdle() {
        try (TestHosts hosts = start("old", 1, config -> config.set(NodeSetting.SNAPSHOT_LOG_BYTES, 4 << 20))) {
            fill(hosts, 1);
            for (int id = 1; id < GROUPS; id++) {
                try (KvClient client = client(hosts, id)) {
                    IntStream.range(0, 100).forEach(i -> client.put("large", "x".repeat(30_000)));
                }
            }
            Spin.until(() -> hosts.leader(0).status().logUsage().segments() <= 4);
            Spin.until(() -> hosts.metric(1, "balsa_log_collecting") == 0);
            assertThat(hosts.metric(1, "balsa_log_collections_total")).isPositive();
            hosts.stop(1);
            hosts.start(1);

            assertThat(root.resolve("old/host-1/groups/0")).doesNotExist();
            IntStream.range(0, GROUPS).forEach(id -> check(hosts, id));
        }
    }

    @Test
    void shouldConvertAndRestoreAStateOnDisk() {
        final TestHosts.Machines machines =
                (hostId, groupId) -> new JournaledMachine<>(new CountingMachine(), new FileDisk());
        try (TestHosts hosts = new TestHosts(root.resolve("old"), 1, machines, config -> config)) {
            hosts.stop(1);
            final NodeConfig config =
                    hosts.config(1).dataDirectory(root.resolve("node")).build();
            try (RaftNode node = RaftNode.launch(config, machines.of(1, 0))) {
                Spin.join(node.submit(CountingMachine.ADD));
                backup("create --to ROOT/first --at " + hosts.clientAddresses());
                Spin.join(node.submit(CountingMachine.ADD));
            }
            log(0, "convert ROOT/node");
            assertThat(root.resolve("node/groups/0/state")).isNotEmptyDirectory();
            hosts.start(config);

            assertThat(CountingMachine.countOf(hosts.host(1).group(0).submit(CountingMachine.ADD)))
                    .isEqualTo(3);
            backup("create --all-groups --to ROOT/all --at " + hosts.clientAddresses());
        }
        backup("restore ROOT/all --to ROOT/new --cluster-id 46 --nodes 1");
        try (TestHosts hosts = new TestHosts(root.resolve("new"), 1, machines, config -> config.clusterId(46))) {
            assertThat(CountingMachine.countOf(hosts.host(1).group(0).submit(CountingMachine.ADD)))
                    .isEqualTo(4);
        }
    }

    @Test
    void shouldNotRepeatTheSplitsOfTheOldClusterAfterARestore() {
        final TestHosts.Machines machines = (hostId, groupId) -> new PurseMachine();
        try (TestHosts hosts = new TestHosts(root.resolve("old"), 1, machines, config -> config)) {
            hosts.create(IntStream.of(0), 1);
            Spin.join(hosts.host(1).group(0).submit(PurseMachine.command(PurseMachine.Kind.SPLIT, 1)));
            backup("create --all-groups --to ROOT/all --at " + hosts.clientAddresses());
        }
        backup("restore ROOT/all --to ROOT/new --cluster-id 46 --nodes 2 --replicas 1");

        try (TestHosts hosts = new TestHosts(root.resolve("new"), 2, machines, config -> config.clusterId(46))) {
            Spin.join(hosts.host(1).group(0).submit(PurseMachine.command(PurseMachine.Kind.SPLIT, 2)));
            hosts.stop(1);
            Spin.join(hosts.start(1).group(0).submit(PurseMachine.command(PurseMachine.Kind.SPLIT, 3)));

            assertThat(hosts.host(1).groups()).containsExactly(0, 2, 3);
            assertThat(hosts.host(2).groups()).containsExactly(1);
        }
    }

    @Test
    void shouldSaveEachCoinOnceWhileGroupsKeepSplitting() {
        final TestHosts.Machines machines = (hostId, groupId) -> new PurseMachine();
        try (TestHosts hosts = new TestHosts(root.resolve("old"), 1, machines, config -> config)) {
            hosts.create(IntStream.of(0), 1);
            Spin.join(hosts.host(1).group(0).submit(PurseMachine.command(PurseMachine.Kind.ADD, 127)));
            final CompletableFuture<Void> saved =
                    Background.run(() -> backup("create --all-groups --to ROOT/all --at " + hosts.clientAddresses()));
            for (int id = 1; id < 127 && !saved.isDone(); id++) {
                Spin.join(hosts.leader(id / 2).submit(PurseMachine.command(PurseMachine.Kind.SPLIT, id)));
            }
            Spin.join(saved);
        }
        backup("restore ROOT/all --to ROOT/new --cluster-id 46 --nodes 1");

        try (TestHosts hosts = new TestHosts(root.resolve("new"), 1, machines, config -> config.clusterId(46))) {
            assertThat(IntStream.of(hosts.host(1).groups())
                            .mapToLong(id ->
                                    CountingMachine.countOf(hosts.leader(id).query(new byte[1])))
                            .sum())
                    .isEqualTo(127);
        }
    }

    @Test
    void shouldNeedJacksonOnlyForABackupWithJsonOutput() throws Exception {
        final List<URL> libraries = new ArrayList<>();
        for (final Class<?> type : List.of(StoreBackup.class, Raft.class, CommandLine.class, DirectBuffer.class)) {
            libraries.add(type.getProtectionDomain().getCodeSource().getLocation());
        }
        try (TestHosts hosts = start("old", 1, config -> config);
                URLClassLoader loader =
                        new URLClassLoader(libraries.toArray(URL[]::new), ClassLoader.getPlatformClassLoader())) {
            hosts.create(IntStream.of(0), 1);
            final Method run = loader.loadClass(StoreBackup.class.getName()).getMethod("run", String[].class);
            final String file = root.resolve("all/group-0.snapshot").toString();

            for (final Object arguments : new String[][] {
                {"create", "--all-groups", "--to=" + root.resolve("all"), "--at=" + hosts.clientAddresses()},
                {"verify", file},
                {"restore", file, "--to=" + root.resolve("new"), "--cluster-id=46", "--nodes=1"}
            }) {
                assertThat(run.invoke(null, arguments)).isEqualTo(0);
            }
        }
    }

    private static void awaitHost3(final TestHosts hosts) {
        IntStream.range(0, GROUPS)
                .forEach(id -> Spin.until(() -> hosts.host(3).group(id).status().appliedIndex()
                        == hosts.leader(id).status().lastIndex()));
    }

    private TestHosts start(final String name, final int count, final UnaryOperator<NodeConfig.Builder> settings) {
        return new TestHosts(root.resolve(name), count, (hostId, groupId) -> new KvStateMachine(), settings);
    }

    private static void fill(final TestHosts hosts, final int... memberIds) {
        hosts.create(IntStream.range(0, GROUPS), memberIds);
        for (int id = 0; id < GROUPS; id++) {
            try (KvClient client = client(hosts, id)) {
                client.put("key", "value-" + id);
            }
        }
    }

    private static void check(final TestHosts hosts, final int id) {
        try (KvClient client = client(hosts, id)) {
            client.put("later", "write");
            assertThat(client.get("key").value())
                    .asString(StandardCharsets.UTF_8)
                    .isEqualTo("value-" + id);
        }
    }

    private static KvClient client(final TestHosts hosts, final int id) {
        return KvClient.open(ClientConfig.builder()
                .members(hosts.clientAddresses())
                .group(id)
                .build());
    }

    private void backup(final String line) {
        run(StoreBackup.commandLine(out), 0, line);
    }

    private void backupFails(final int exitCode, final String cause, final String line) {
        assertThat(run(StoreBackup.commandLine(out), exitCode, line)).as(line).contains(cause);
    }

    private String log(final int exitCode, final String line) {
        return run(StoreLog.commandLine(out, () -> 0), exitCode, line);
    }

    /** Returns the output and the errors of this run. */
    private String run(final CommandLine program, final int exitCode, final String line) {
        errors.getBuffer().setLength(0);
        output.reset();
        final String[] words = Stream.of(line.split(" ", -1))
                .map(word -> word.replace("ROOT", root.toString()))
                .toArray(String[]::new);
        assertThat(program.setErr(new PrintWriter(errors, true)).execute(words))
                .as("%s: %s", line, errors)
                .isEqualTo(exitCode);

        return output.toString(StandardCharsets.UTF_8) + errors;
    }
}
