package io.balsa.upgrade;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.disk.FileDisk;
import io.balsa.kv.KvClient;
import io.balsa.kv.KvRange;
import io.balsa.kv.KvRead;
import io.balsa.kv.KvRecord;
import io.balsa.kv.KvState;
import io.balsa.kv.tools.GrowthMark;
import io.balsa.node.NodeConfig;
import io.balsa.node.NodeRestore;
import io.balsa.node.NodeSetting;
import io.balsa.node.RaftNode;
import io.balsa.node.SettingsFile;
import io.balsa.testing.Samples;
import io.balsa.testing.Slow;
import io.balsa.testing.Spin;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Opens the data directories, backups and archives that the nodes of each release have written. */
@Slow
class NodeSamplesTest {
    @TempDir
    Path folder;

    @ParameterizedTest
    @ValueSource(strings = {"2104c0d", "c8d1c88", "237dc85", "6353196", "b8cd5d4", "066fc65", "1f54746"})
    void shouldOpenTheDataDirectoriesWithTheirSettings(final String release) throws IOException {
        Samples.unpack(release + "-store", folder);
        try (SampleMembers members = new SampleMembers(3)) {
            openWhole(members);
        }
    }

    @Test
    void shouldKeepTheNumbersThatARestoreHasRaised() throws IOException {
        Samples.unpack("3cb9d6e-store", folder);
        try (SampleMembers members = new SampleMembers(3);
                KvClient client = KvClient.open(members.client().build())) {
            openWhole(members);
            final List<String> versions = new ArrayList<>();

            client.scanAll(
                    "key/".getBytes(UTF_8), 0, true, entry -> versions.add(entry.keyText() + "\t" + entry.version()));

            assertThat(versions).isEqualTo(Files.readAllLines(folder.resolve("versions.txt")));
        }
    }

    @Test
    void shouldKeepTheWitnessAndTheRuleOfTwoZones() throws IOException {
        Samples.unpack("1f54746-witness", folder);
        try (SampleMembers members = new SampleMembers(3)) {
            final NodeConfig.Builder asFullNode = settingsOf(members, 3).set(NodeSetting.WITNESS, 0);
            assertThatThrownBy(() -> members.node(asFullNode)).hasMessageContaining("witness");

            assertThat(openWhole(members))
                    .extracting(node -> node.status().membership())
                    .allSatisfy(membership -> {
                        assertThat(membership.witnesses()).containsExactly(3);
                        assertThat(membership.needsTwoZones()).isTrue();
                    });
        }
    }

    @ParameterizedTest
    @CsvSource({
        "2104c0d, backup.snap",
        "c8d1c88, backup.snap",
        "c8d1c88, archive",
        "237dc85, backup.snap",
        "237dc85, archive",
        "6353196, backup.snap",
        "6353196, archive"
    })
    void shouldRestore(final String release, final String backup) throws IOException {
        Samples.unpack(release + "-store", folder);

        SampleMembers.restore(folder.resolve(backup), folder.resolve("restored"), "--nodes=1");

        try (SampleMembers members = new SampleMembers(1)) {
            members.node(members.config(SampleMembers.RESTORED_CLUSTER_ID, 1, folder.resolve("restored/node-1/data")));
            assertWhole(members, "backup-keys.txt");
        }
    }

    @Test
    void shouldKnowThatAClusterHasGrown() throws IOException {
        Samples.unpack("1f54746-store", folder);

        assertThat(new GrowthMark(folder.resolve("grown/cluster/node-1")).isSet())
                .isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"2104c0d", "c8d1c88", "6353196"})
    void shouldRaiseTheRevisionOfAnOldBackup(final String release) throws IOException {
        Samples.unpack(release + "-store", folder);
        final Path data = folder.resolve("restored");

        NodeRestore.restore(new FileDisk(), folder.resolve("backup.snap"), data, 8, 1, List.of(1), bytes -> {});

        try (SampleMembers members = new SampleMembers(1);
                KvClient client = KvClient.open(members.client().build())) {
            members.node(members.config(8, 1, data));
            final KvClient root = release.equals("2104c0d") ? client : client.login("admin", "sample-admin");
            assertThat(root.put("new", "").version()).isGreaterThan(1_000_000_000_000_000L);
            assertThat(root.state().compactedRevision()).isGreaterThan(1_000_000_000_000_000L);
        }
    }

    private NodeConfig.Builder settingsOf(final SampleMembers members, final int id) throws IOException {
        final Path node = folder.resolve("cluster/node-" + id);
        return members.place(
                NodeConfig.builder().properties(SettingsFile.read(node.resolve("node.properties"))),
                node.resolve("data"));
    }

    private List<RaftNode> openWhole(final SampleMembers members) throws IOException {
        final List<RaftNode> nodes = new ArrayList<>();
        for (int id = 1; id <= 3; id++) {
            nodes.add(members.node(settingsOf(members, id)));
        }
        assertWhole(members, "keys.txt");
        final long index = nodes.stream()
                .mapToLong(node -> node.status().commitIndex())
                .max()
                .orElseThrow();
        for (final RaftNode node : nodes) {
            Spin.poll(() -> node.failure() != null || node.status().appliedIndex() >= index);
            assertThat(node.failure()).isNull();
        }
        return nodes;
    }

    /** A sample lists either only keys and values, or also the history, the leases and the users. */
    private void assertWhole(final SampleMembers members, final String keysFile) throws IOException {
        try (KvClient client = KvClient.connect(members.client().build())) {
            if (Files.exists(folder.resolve(keysFile))) {
                final List<String> keys = client.read(KvRead.of(KvRange.all())).records().stream()
                        .map(record -> record.keyText() + "\t" + record.valueText())
                        .toList();
                assertThat(keys).containsExactlyInAnyOrderElementsOf(Files.readAllLines(folder.resolve(keysFile)));
            } else {
                assertThat(dump(client)).isEqualTo(Files.readAllLines(folder.resolve("dump.txt")));
            }
        }
    }

    private static List<String> dump(final KvClient anonymous) {
        final KvClient root = anonymous.login("admin", "sample-admin");
        final KvState state = root.state();
        final List<String> lines = new ArrayList<>();
        lines.add("revision " + state.revision() + " compacted " + state.compactedRevision());
        for (final long revision : new long[] {state.compactedRevision(), state.revision() - 300, state.revision()}) {
            for (final KvRecord record :
                    root.read(KvRead.of(KvRange.all()).revision(revision)).records()) {
                lines.add(revision + " " + record.keyText() + " " + Arrays.hashCode(record.value()) + " "
                        + record.createRevision() + " " + record.modRevision() + " " + record.changeCount() + " "
                        + record.leaseId());
            }
        }
        root.leases().stream()
                .map(lease -> "lease " + lease.id() + " " + lease.ttlMs())
                .sorted()
                .forEach(lines::add);
        if (root.users().isStrict()) {
            lines.add("strict policy");
        }
        final KvClient shop = anonymous.login("shop", "sample-shop");
        lines.add("roles " + new TreeSet<>(shop.users().readOwn().roles().keySet()));
        lines.add("shop reads " + shop.read(KvRead.of(KvRange.prefix("shop/"))).count());
        lines.add("shop may read the rest " + shop.users().readOwn().allows("shop", KvRange.prefix("jobs/"), false));
        return lines;
    }
}
