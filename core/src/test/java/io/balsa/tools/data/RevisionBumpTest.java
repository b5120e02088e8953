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
import io.balsa.kv.KvTxnResult;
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

/** A restored store gives out no number again if the restore had {@code --bump-revision}. */
class RevisionBumpTest {
    private static final byte[] KEY = "key".getBytes(UTF_8);
    private static final long BUMP = 1_000_000_000_000_000L;
    private static final Duration TTL = Duration.ofHours(1);

    private final StringWriter errors = new StringWriter();

    @TempDir
    Path folder;

    @Thorough
    @ParameterizedTest
    @CsvSource({"true, 3", "false, 1"})
    void shouldKeepTheDataAndSkipAllNumbers(final boolean hasHistory, final int size) {
        final long lease;
        final long revision;
        try (InProcessNodes nodes = new InProcessNodes(folder.resolve("old"), 7, 1);
                KvClient client = nodes.connect()) {
            Spin.until(() -> nodes.node(1).status().commandVersion() == KvRequestLayout.COMMAND_VERSION);
            client.limitHistory(hasHistory ? HistoryLimits.EVERYTHING : HistoryLimits.NOTHING);
            lease = client.grantLease(TTL).id();
            revision = client.transact(KvTxn.create().then(KvPut.of(KEY, KEY).lease(lease)))
                    .revision();
            assertThat(run("create --to " + folder.resolve("backup") + " --at " + nodes.clientAddresses()))
                    .isZero();
        }

        assertThat(restore("new --mark-compacted --bump-revision " + BUMP + " --nodes " + size))
                .isZero();

        assertThat(errors.toString()).doesNotContain("warning");
        assertThat(folder).isDirectoryNotContaining("glob:**.restoring*");
        try (InProcessNodes nodes = new InProcessNodes(folder.resolve("new"), 8, size);
                KvClient client = nodes.connect()) {
            assertThat(client.state().revision()).isEqualTo(revision + BUMP);
            assertThat(Objects.requireNonNull(client.get(KEY)).value()).isEqualTo(KEY);
            assertThat(client.grantLease(TTL).id()).isGreaterThan(BUMP);
            assertThat(client.put(new byte[1], KEY).version()).isGreaterThan(BUMP);
            assertThat(isCompacted(client, revision + BUMP - 1)).isTrue();
            client.revokeLease(lease);
            assertThat(client.get(KEY)).isNull();
            assertThat(isCompacted(client, revision + BUMP + 2)).isFalse();
        }
        assertThat(restore("plain --nodes 1")).isZero();
        assertThat(errors.toString()).contains(RevisionBump.WARNING);
    }

    @Thorough
    @Test
    void shouldSkipTheNumbersOfEachRestoredGroup() {
        final long revision;
        try (TestHosts hosts = hosts("old", 45)) {
            hosts.create(IntStream.of(1, 2), 1);
            revision = put(hosts, 1).revision();
            put(hosts, 2);
            assertThat(run("create --all-groups --to " + folder.resolve("backup") + " --at " + hosts.clientAddresses()))
                    .isZero();
            final String replace = "restore-group " + folder.resolve("backup") + " --replace --at "
                    + hosts.clientAddresses() + " --group ";

            assertThat(run(replace + "1 --bump-revision " + BUMP)).isZero();
            assertSkipped(hosts, 1, revision);
            // The same options give the same group, so a repeated command keeps the later put.
            assertThat(run(replace + "1 --bump-revision " + BUMP)).isZero();
            assertThat(put(hosts, 1).revision()).isEqualTo(revision + BUMP + 2);
            assertThat(run(replace.replace("backup", "backup/group-1.snapshot") + "2 --bump-revision 1"))
                    .isEqualTo(CommandLine.ExitCode.SOFTWARE);
            assertThat(errors.toString()).contains("backup of another group").doesNotContain("warning");
            assertThat(run(replace + "2")).isZero();
            assertThat(errors.toString()).contains(RevisionBump.WARNING);
        }

        assertThat(restore("new --nodes 1 --bump-revision " + BUMP)).isZero();

        assertThat(folder).isDirectoryNotContaining("glob:**.restoring*");
        try (TestHosts hosts = hosts("new", 8)) {
            assertSkipped(hosts, 1, revision);
            assertSkipped(hosts, 2, revision);
        }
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

    private static KvTxnResult put(final TestHosts hosts, final int groupId) {
        Spin.until(() -> hosts.leader(groupId).status().commandVersion() == KvRequestLayout.COMMAND_VERSION);
        try (KvClient client = open(hosts, groupId)) {
            return client.transact(KvTxn.create().then(KvPut.of(KEY, KEY)));
        }
    }

    private static void assertSkipped(final TestHosts hosts, final int groupId, final long revision) {
        try (KvClient client = open(hosts, groupId)) {
            assertThat(client.state().revision()).isEqualTo(revision + BUMP);
            assertThat(Objects.requireNonNull(client.get(KEY)).value()).isEqualTo(KEY);
            assertThat(isCompacted(client, revision + BUMP - 1)).isTrue();
            assertThat(client.put(new byte[1], KEY).version()).isGreaterThan(BUMP);
        }
    }

    @Slow
    @ParameterizedTest
    @CsvSource({
        "--bump-revision 0, out of range",
        "--bump-revision 1000000000000001, out of range",
        "--mark-compacted, cannot be used alone"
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
