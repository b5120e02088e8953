package io.balsa.tools.data;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.client.ClientConfig;
import io.balsa.consensus.membership.MembershipChange;
import io.balsa.kv.InProcessNodes;
import io.balsa.kv.KvChange;
import io.balsa.kv.KvClient;
import io.balsa.kv.KvPut;
import io.balsa.kv.KvRange;
import io.balsa.kv.KvStateMachine;
import io.balsa.kv.KvTxn;
import io.balsa.kv.KvWatcher;
import io.balsa.kv.history.HistoryLimits;
import io.balsa.kv.protocol.KvRequestLayout;
import io.balsa.kv.tools.data.StoreBackup;
import io.balsa.node.NodeSetting;
import io.balsa.node.TestHosts;
import io.balsa.testing.Slow;
import io.balsa.testing.Spin;
import io.balsa.testing.Thorough;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

/** A restored store gives out no number again, unless the restore had {@code --keep-revisions}. */
class RestoredNumbersTest {
    private static final byte[] KEY = "key".getBytes(UTF_8);
    private static final byte[] OTHER = "other".getBytes(UTF_8);
    private static final Duration TTL = Duration.ofHours(1);

    private final StringWriter errors = new StringWriter();

    @TempDir
    Path folder;

    /** The newest numbers that a store has given out. */
    private record Numbers(long revision, long version, long leaseId) {
        static Numbers takenFrom(final KvClient client) {
            final long leaseId = client.grantLease(TTL).id();
            final long version = client.put(OTHER, KEY).version();
            return new Numbers(client.state().revision(), version, leaseId);
        }

        Numbers assertAbove(final Numbers old) {
            assertThat(revision).isGreaterThan(old.revision).isLessThan(1L << 53);
            assertThat(version).isGreaterThan(old.version).isLessThan(1L << 53);
            assertThat(leaseId).isGreaterThan(old.leaseId);
            return this;
        }
    }

    @Slow
    @ParameterizedTest
    @CsvSource({"true, 3, --nodes 3", "false, 1, --nodes 1 --mark-compacted --bump-revision 1000000000000"})
    void shouldKeepTheDataAndSkipAllNumbersInEachRestore(
            final boolean hasHistory, final int size, final String options) {
        final long lease;
        Numbers given;
        try (InProcessNodes nodes = new InProcessNodes(folder.resolve("old"), 7, 1);
                KvClient client = nodes.connect()) {
            client.limitHistory(hasHistory ? HistoryLimits.EVERYTHING : HistoryLimits.NOTHING);
            lease = client.grantLease(TTL).id();
            client.transact(KvTxn.create().then(KvPut.of(KEY, KEY).lease(lease)));
            backUp(nodes);
            Numbers.takenFrom(client);
            given = Numbers.takenFrom(client);
        }

        for (final String name : List.of("first", "second")) {
            assertThat(restore(name + " " + options)).isZero();

            try (InProcessNodes nodes = new InProcessNodes(folder.resolve(name), 8, size);
                    KvClient client = nodes.connect()) {
                assertThat(isCompacted(client, given.revision + 1)).isTrue();
                assertThat(Objects.requireNonNull(client.get(KEY)).value()).isEqualTo(KEY);
                Numbers.takenFrom(client).assertAbove(given);
                given = Numbers.takenFrom(client);
                assertThat(isCompacted(client, given.revision)).isFalse();
                client.revokeLease(lease);
                assertThat(client.get(KEY)).isNull();
            }
        }
        assertThat(errors.toString()).doesNotContain("warning");
    }

    @Slow
    @Test
    void shouldRaiseTheNumbersOnceForEachRestoreAndNotForARestart() throws IOException {
        try (InProcessNodes nodes = new InProcessNodes(folder.resolve("old"), 7, 1);
                KvClient client = nodes.connect()) {
            Numbers.takenFrom(client);
            backUp(nodes);
        }
        assertThat(restore("first --nodes 1")).isZero();
        Numbers given = new Numbers(0, 0, 0);
        // The second start replays the log, and the third loads the snapshot of a backup.
        for (int start = 0; start < 3; start++) {
            try (InProcessNodes nodes = new InProcessNodes(folder.resolve("first"), 8, 1);
                    KvClient client = nodes.connect()) {
                final Numbers now = Numbers.takenFrom(client).assertAbove(given);
                assertThat(start == 0 || now.revision == given.revision + 1).isTrue();
                given = now;
                if (start == 1) {
                    Files.delete(folder.resolve("backup"));
                    backUp(nodes);
                }
            }
        }

        for (int id = 9; id <= 10; id++) {
            final Path next = folder.resolve("next" + id);
            assertThat(run("restore " + folder.resolve("backup") + " --nodes 1 --cluster-id " + id + " --to " + next))
                    .isZero();

            try (InProcessNodes nodes = new InProcessNodes(next, id, 1);
                    KvClient client = nodes.connect()) {
                given = Numbers.takenFrom(client).assertAbove(given);
            }
        }
    }

    @Slow
    @Test
    void shouldKeepTheRevisionAndTheHistoryOnRequest() {
        final Numbers saved;
        try (InProcessNodes nodes = new InProcessNodes(folder.resolve("old"), 7, 1);
                KvClient client = nodes.connect()) {
            client.limitHistory(HistoryLimits.EVERYTHING);
            saved = Numbers.takenFrom(client);
            backUp(nodes);
        }

        assertThat(restore("new --nodes 1 --keep-revisions")).isZero();

        try (InProcessNodes nodes = new InProcessNodes(folder.resolve("new"), 8, 1);
                KvClient client = nodes.connect()) {
            assertThat(Numbers.takenFrom(client).revision).isEqualTo(saved.revision + 1);
            assertThat(isCompacted(client, saved.revision)).isFalse();
        }
    }

    @Thorough
    @Test
    void shouldSkipTheNumbersOfEachRestoredGroup() {
        Numbers given;
        try (TestHosts hosts = hosts("old", 45)) {
            hosts.create(IntStream.of(1, 2), 1);
            put(hosts, 1);
            final Numbers saved = put(hosts, 2);
            assertThat(run("create --all-groups --to " + folder.resolve("backup") + " --at " + hosts.clientAddresses()))
                    .isZero();
            final String replace = "restore-group " + folder.resolve("backup") + " --replace --at "
                    + hosts.clientAddresses() + " --group ";
            given = put(hosts, 1);

            assertThat(run(replace + "1")).isZero();
            given = assertSkipped(hosts, 1, given);
            assertThat(run(replace + "1")).isZero();
            assertSkipped(hosts, 1, given);
            assertThat(run(replace.replace("backup", "backup/group-1.snapshot") + "2 --bump-revision 1"))
                    .isEqualTo(CommandLine.ExitCode.SOFTWARE);
            assertThat(errors.toString()).contains("backup of another group").doesNotContain("warning");
            assertThat(run(replace + "2 --keep-revisions")).isZero();
            assertThat(put(hosts, 2).revision).isEqualTo(saved.revision + 1);
            given = put(hosts, 1);
        }

        assertThat(restore("new --nodes 1")).isZero();

        try (TestHosts hosts = hosts("new", 8)) {
            assertSkipped(hosts, 1, given);
            assertSkipped(hosts, 2, given);
        }
    }

    private void backUp(final InProcessNodes nodes) {
        assertThat(run("create --to " + folder.resolve("backup") + " --at " + nodes.clientAddresses()))
                .isZero();
    }

    @Thorough
    @Test
    void shouldKeepTheRuleOfTwoZonesInACopyOfAGroup() {
        try (TestHosts hosts = new TestHosts(
                folder,
                2,
                (hostId, groupId) -> new KvStateMachine(),
                settings -> settings.adminUsers("*")
                        .set(NodeSetting.ZONE, settings.build().nodeId()))) {
            hosts.create(IntStream.of(1), 1, 2);
            put(hosts, 1);
            Spin.join(hosts.leader(1).changeMembership(MembershipChange.twoZones(true)));
            final String at = " --at " + hosts.clientAddresses();
            assertThat(run("create --group 1 --to " + folder.resolve("backup") + at))
                    .isZero();

            assertThat(run("restore-group " + folder.resolve("backup") + " --group 2 --on 1,2 --bump-revision 9" + at))
                    .isZero();

            assertThat(hosts.leader(2).status().membership().needsTwoZones()).isTrue();
        }
    }

    private TestHosts hosts(final String name, final long clusterId) {
        return new TestHosts(
                folder.resolve(name),
                1,
                (hostId, groupId) -> new KvStateMachine(),
                settings -> settings.clusterId(clusterId).adminUsers("*"));
    }

    private static KvClient open(final TestHosts hosts, final int groupId) {
        return KvClient.open(ClientConfig.builder()
                .members(hosts.clientAddresses())
                .group(groupId)
                .build());
    }

    private static Numbers put(final TestHosts hosts, final int groupId) {
        Spin.until(() -> hosts.leader(groupId).status().commandVersion() == KvRequestLayout.COMMAND_VERSION);
        try (KvClient client = open(hosts, groupId)) {
            return Numbers.takenFrom(client);
        }
    }

    private static Numbers assertSkipped(final TestHosts hosts, final int groupId, final Numbers given) {
        try (KvClient client = open(hosts, groupId)) {
            // No write is needed for that.
            Spin.poll(() -> client.state().revision() > given.revision);
            assertThat(isCompacted(client, given.revision + 1)).isTrue();
            assertThat(Objects.requireNonNull(client.get(OTHER)).value()).isEqualTo(KEY);
            return Numbers.takenFrom(client).assertAbove(given);
        }
    }

    @Slow
    @ParameterizedTest
    @CsvSource({
        "--bump-revision 0, out of range",
        "--bump-revision 1000000000000001, out of range",
        "--keep-revisions --bump-revision 9, contradicts"
    })
    void shouldRejectInvalidOptions(final String options, final String expected) {
        assertThat(restore("new " + options)).isEqualTo(CommandLine.ExitCode.USAGE);
        assertThat(errors.toString()).contains(expected);
    }

    @Test
    void shouldNameASnapshotOfEtcd() throws IOException {
        Files.write(
                folder.resolve("backup"),
                ByteBuffer.allocate(20_512)
                        .order(ByteOrder.LITTLE_ENDIAN)
                        .putInt(16, 0xED0C_DAED)
                        .array());

        assertThat(restore("new")).isEqualTo(CommandLine.ExitCode.SOFTWARE);
        assertThat(errors.toString()).contains("etcd's format").doesNotContain("damaged");
    }

    private static boolean isCompacted(final KvClient client, final long fromRevision) {
        final CompletableFuture<Boolean> outcome = new CompletableFuture<>();
        client.watch(KvRange.all(), fromRevision, new KvWatcher() {
            @Override
            public boolean onChanges(final List<KvChange> changes, final long revision) {
                outcome.complete(false);
                return true;
            }

            @Override
            public void onCompacted(final long oldestRevision) {
                outcome.complete(true);
            }
        });
        return Spin.join(outcome);
    }

    private int restore(final String nameAndOptions) {
        return run("restore " + folder.resolve("backup") + " --cluster-id 8 --to " + folder + "/" + nameAndOptions);
    }

    private int run(final String line) {
        return StoreBackup.commandLine(new PrintStream(OutputStream.nullOutputStream(), true, UTF_8))
                .setErr(new PrintWriter(errors, true))
                .execute(line.split(" ", -1));
    }
}
