package io.balsa.upgrade;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.client.ClusterChange;
import io.balsa.client.HostAdmin;
import io.balsa.client.HostSurvey;
import io.balsa.kv.KvClient;
import io.balsa.kv.KvRange;
import io.balsa.kv.KvRead;
import io.balsa.kv.KvRecord;
import io.balsa.monitoring.Metric;
import io.balsa.node.NodeConfig;
import io.balsa.node.NodeSetting;
import io.balsa.node.RaftHost;
import io.balsa.testing.Samples;
import io.balsa.testing.Slow;
import io.balsa.testing.Spin;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Opens the shared logs, inventories, commit marks and backups of earlier hosts, and makes them decide what no query shows. */
@Slow
class HostSamplesTest {
    private static final int CLUSTER_ID = 7;

    @TempDir
    Path folder;

    private final List<String> lines = new ArrayList<>();

    @Test
    void shouldOpenHostsWithPlacement() throws IOException {
        Samples.unpack("6353196-placed", folder);

        dumpPlaced("placed", CLUSTER_ID);

        assertLinesAre("placed.txt");
    }

    @Test
    void shouldRestoreHostsWithPlacement() throws IOException {
        Samples.unpack("6353196-placed", folder);

        SampleMembers.restore(folder.resolve("placed-backup"), folder.resolve("restored"), "--nodes=3", "--replicas=3");
        dumpPlaced("restored", SampleMembers.RESTORED_CLUSTER_ID);

        assertLinesAre("placed-backup.txt");
    }

    /** A member that had lost its commit mark would take the snapshot of the others, and run on. */
    @Test
    void shouldKeepTheCommitMarksAndTheInventory() throws IOException {
        Samples.unpack("066fc65-marks", folder);
        try (SampleMembers members = new SampleMembers(3)) {
            assertThatThrownBy(() -> members.node(marked(members, "stopped", 3)))
                    .hasMessageContaining("conflict");
            lines.add("the node with the file conflict does not start");
            members.node(marked(members, "node", 1));
            members.node(marked(members, "node", 2));
            lines.add("nodes 1 and 2 have " + keysOf(members, 0));
            lines.add("node 3 " + fateOf(members.node(marked(members, "node", 3))::failure));
        }
        try (SampleMembers members = new SampleMembers(5)) {
            members.host(marked(members, "host", 1));
            members.host(marked(members, "host", 2));
            lines.add("group 1 has " + keysOf(members, 1));
            lines.add("group 2 has " + keysOf(members, 2));
            lines.add("group 1 on host 3 "
                    + fateOf(members.host(marked(members, "host", 3)).group(1)::failure));
            final HostSurvey survey = HostAdmin.of(members.client().build()).survey();
            lines.add(groupsOf(survey) + " silent hosts " + survey.silentHosts().size());
        }

        assertLinesAre("marks.txt");
    }

    @Test
    void shouldKeepTheIdsOfJoinsAndTheEndsOfGroups() throws IOException {
        Samples.unpack("1f54746-ends", folder);
        try (SampleMembers members = new SampleMembers(3)) {
            IntStream.rangeClosed(1, 3)
                    .forEach(id -> members.node(members.config(CLUSTER_ID, id, folder.resolve("ends/node-" + id))));
            for (final long request : new long[] {4712, 4711}) {
                lines.add("join " + request + " gets node "
                        + ClusterChange.join(members.client().build(), 0, request)
                                .getProperty("node.id"));
            }
        }
        try (SampleMembers members = new SampleMembers(4)) {
            // This host has had no replica. While it is alone, only its inventory knows the ends.
            final RaftHost alone = members.host(members.config(CLUSTER_ID, 4, folder.resolve("ends/host-4")));
            for (final int id : new int[] {3, 4, 5, 8}) {
                lines.add("host 4 "
                        + Spin.join(alone.join(id, 1, 2, 3).handle((none, e) -> e == null ? "joins" : "refuses"))
                        + " group " + id);
            }
            final List<RaftHost> hosts = IntStream.rangeClosed(1, 3)
                    .mapToObj(id -> members.host(members.config(CLUSTER_ID, id, folder.resolve("ends/host-" + id))))
                    .toList();
            for (final int id : hosts.get(0).groups()) {
                lines.add("group " + id + " has " + keysOf(members, id));
            }
            Spin.poll(() -> Arrays.equals(hosts.get(2).groups(), hosts.get(0).groups()));
            lines.add("host 3 has " + Arrays.toString(hosts.get(2).groups()));
            lines.add(groupsOf(HostAdmin.of(members.client().build()).survey()));
        }

        assertLinesAre("ends.txt");
    }

    private void assertLinesAre(final String file) throws IOException {
        assertThat(lines).containsExactlyElementsOf(Files.readAllLines(folder.resolve(file)));
    }

    private NodeConfig.Builder marked(final SampleMembers members, final String kind, final int id) {
        return members.config(CLUSTER_ID, id, folder.resolve("marks/" + kind + "-" + id))
                .set(NodeSetting.SNAPSHOT_ENTRIES, 200)
                .set(NodeSetting.LOG_TAIL_ENTRIES, 10);
    }

    private static String fateOf(final Supplier<Throwable> failure) {
        Spin.poll(() -> failure.get() != null);
        return failure.get().toString().contains("conflict")
                ? "stops, and keeps its last copy"
                : failure.get().toString();
    }

    private static String groupsOf(final HostSurvey survey) {
        return "groups " + survey.groups().keySet() + " unseen " + survey.unseenGroups();
    }

    private static List<String> keysOf(final SampleMembers members, final int group) {
        try (KvClient store = KvClient.open(members.client().group(group).build())) {
            return store.read(KvRead.of(KvRange.all())).records().stream()
                    .map(record -> record.keyText() + "*" + record.changeCount())
                    .toList();
        }
    }

    private void dumpPlaced(final String name, final int clusterId) {
        try (SampleMembers members = new SampleMembers(3)) {
            final List<RaftHost> hosts = IntStream.rangeClosed(1, 3)
                    .mapToObj(id -> members.host(members.config(clusterId, id, folder.resolve(name + "/host-" + id))
                            .set(NodeSetting.PLACEMENT, 1)))
                    .toList();
            hosts.forEach(
                    host -> lines.add("host " + host.config().nodeId() + " has " + Arrays.toString(host.groups())));
            for (final int id : hosts.get(0).groups()) {
                dumpGroup(members, id);
            }
            // Replicas catch up, and the hosts forget one that was drained, some time after the start.
            final HostAdmin admin = HostAdmin.of(members.client().build());
            final HostSurvey[] last = new HostSurvey[1];
            Spin.poll(() -> isHealthy(last[0] = admin.survey()));
            last[0].groups()
                    .forEach((id, replicas) -> lines.add(
                            "group " + id + " voters " + replicas.get(0).voters() + " began with "
                                    + replicas.get(0).firstMembers() + " problem [" + last[0].problemOf(id) + "]"));
            lines.add("silent hosts " + last[0].silentHosts().size());
            hosts.stream()
                    .flatMap(host -> host.metrics().stream())
                    .filter(metric -> metric.name().equals("balsa_placement_paused"))
                    .forEach(metric -> lines.add(
                            "paused " + ((Metric.Gauge) metric).value().getAsDouble()));
        }
    }

    private void dumpGroup(final SampleMembers members, final int id) {
        try (KvClient store = KvClient.open(members.client().group(id).build())) {
            lines.add("group " + id + " revision " + store.state().revision() + " leases "
                    + store.leases().stream().map(lease -> lease.id()).sorted().toList());
            for (final KvRecord record : store.read(KvRead.of(KvRange.all())).records()) {
                lines.add(id + " " + record.keyText() + " " + Arrays.hashCode(record.value()) + " "
                        + record.modRevision() + " " + record.leaseId());
            }
        }
    }

    private static boolean isHealthy(final HostSurvey survey) {
        return survey.silentHosts().isEmpty()
                && survey.groups().keySet().stream()
                        .allMatch(id -> survey.problemOf(id).isEmpty());
    }
}
