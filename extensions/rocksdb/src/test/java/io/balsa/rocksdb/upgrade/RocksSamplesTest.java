package io.balsa.rocksdb.upgrade;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.client.BalsaClient;
import io.balsa.client.ClientConfig;
import io.balsa.client.HostAdmin;
import io.balsa.client.HostSurvey;
import io.balsa.client.ReadMode;
import io.balsa.client.ReplicaReport;
import io.balsa.client.RequestRejectedException;
import io.balsa.kv.tools.data.StoreBackup;
import io.balsa.node.Member;
import io.balsa.node.NodeConfig;
import io.balsa.node.NodeSetting;
import io.balsa.node.RaftGroup;
import io.balsa.node.RaftHost;
import io.balsa.node.RaftNode;
import io.balsa.rig.Ports;
import io.balsa.rocksdb.SharedDatabase;
import io.balsa.testing.Samples;
import io.balsa.testing.Slow;
import io.balsa.testing.Spin;
import io.balsa.typed.TypedClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Opens nodes, hosts and backups of earlier releases whose state is in RocksDB. Their logs replay into {@link Queues}, {@link Tenants} and
 * {@link Notes}, so these services must stay as they are.
 */
@Slow
class RocksSamplesTest {
    private static final int MAX_SESSIONS = 6;
    private static final int REMOVED_GROUP = 3;

    /** Sends a query to one replica. */
    private interface Replica extends BiFunction<byte[], ReadMode, CompletableFuture<byte[]>> {}

    @TempDir
    Path folder;

    private final List<AutoCloseable> opened = new ArrayList<>();
    private final List<String> lines = new ArrayList<>();
    private Member[] members;

    @AfterEach
    void close() {
        CloseHelper.closeAll(opened);
    }

    @Test
    void shouldOpenANode() throws IOException {
        Samples.unpack("237dc85-jobs", folder);
        useMembers(1);

        final RaftNode node = closeLater(
                RaftNode.launch(jobsConfig(7, 1, folder.resolve("node")).build(), new Queues()));
        dumpQueues("node", List.of(node::query), client(0));

        assertLinesAre("node.txt");
    }

    @Test
    void shouldOpenHosts() throws IOException {
        Samples.unpack("237dc85-jobs", folder);

        dumpJobHosts(folder.resolve("hosts"), 7);

        assertLinesAre("hosts.txt");
    }

    @Test
    void shouldRestoreHosts() throws IOException {
        Samples.unpack("237dc85-jobs", folder);
        final String backup = folder.resolve("hosts-backup").toString();
        final Path restored = folder.resolve("restored");

        assertThat(StoreBackup.commandLine(System.out)
                        .execute("restore", backup, "--to=" + restored, "--cluster-id=8", "--nodes=3", "--replicas=3"))
                .isZero();
        dumpJobHosts(restored, 8);

        assertLinesAre("hosts-backup.txt");
    }

    @Test
    void shouldKeepVerdictsOfSplitsAndRestoredOrigins() throws IOException {
        Samples.unpack("b8cd5d4-splits", folder);
        useMembers(4);
        final Map<Integer, RaftHost> hosts = new TreeMap<>();
        for (int id = 2; id <= 4; id++) {
            hosts.put(id, launchNotes("killed", 7, id));
        }
        // Host 1 has the new group 5. While it is down, only the tombstones can stop the old one.
        Spin.poll(() -> hosts.get(4).group(5).failure() != null);
        hosts.put(1, launchNotes("killed", 7, 1));

        dumpNotes(hosts);
        useMembers(1);
        dumpNotes(Map.of(1, launchNotes("restored", 8, 1)));

        assertLinesAre("splits.txt");
    }

    private void assertLinesAre(final String file) throws IOException {
        assertThat(lines).containsExactlyElementsOf(Files.readAllLines(folder.resolve(file)));
    }

    private <T extends AutoCloseable> T closeLater(final T resource) {
        opened.add(0, resource);
        return resource;
    }

    private void useMembers(final int count) {
        members = IntStream.rangeClosed(1, count)
                .mapToObj(id -> new Member(id, "127.0.0.1", Ports.free(), Ports.free()))
                .toArray(Member[]::new);
    }

    private NodeConfig.Builder config(final int clusterId, final int id, final Path directory) {
        return NodeConfig.builder()
                .clusterId(clusterId)
                .nodeId(id)
                .members(members)
                .dataDirectory(directory)
                .adminUsers("*")
                .set(NodeSetting.SEGMENT_BYTES, 256 << 10)
                .set(NodeSetting.ELECTION_TICKS, 100);
    }

    private NodeConfig.Builder jobsConfig(final int clusterId, final int id, final Path directory) {
        return config(clusterId, id, directory).set(NodeSetting.MAX_SESSIONS, MAX_SESSIONS);
    }

    private ClientConfig client(final int group) {
        return ClientConfig.builder()
                .members(Stream.of(members).limit(2).map(Member::clientAddress).collect(joining(",")))
                .group(group)
                .requestTimeout(Duration.ofMinutes(1))
                .build();
    }

    private void dumpJobHosts(final Path home, final int clusterId) throws IOException {
        useMembers(3);
        final List<RaftHost> hosts = new ArrayList<>();
        for (int id = 1; id <= 3; id++) {
            final SharedDatabase database =
                    closeLater(SharedDatabase.open(home.resolve("host-" + id + "-rocksdb"), 16 << 20));
            final NodeConfig config = jobsConfig(clusterId, id, home.resolve("host-" + id))
                    .set(NodeSetting.HOST_LOOPS, id == 2 ? 2 : 1)
                    .build();
            hosts.add(closeLater(RaftHost.launch(
                    config, group -> group == Tenants.GROUP ? new Tenants() : new Queues(database, group))));
        }
        hosts.forEach(host -> lines.add("host " + host.config().nodeId() + " has " + Arrays.toString(host.groups())));
        for (final int id : hosts.get(0).groups()) {
            final List<RaftGroup> group =
                    hosts.stream().map(host -> host.group(id)).toList();
            if (id == Tenants.GROUP) {
                dumpTenants();
            } else {
                dumpQueues(
                        "group " + id,
                        group.stream().<Replica>map(replica -> replica::query).toList(),
                        client(id));
            }
            group.forEach(replica -> lines.add("group " + id + " began with " + Arrays.toString(replica.firstMembers())
                    + ", version " + replica.status().commandVersion() + ", failure " + replica.failure()));
        }
        hosts.forEach(host -> lines.add("host " + host.config().nodeId() + " refuses the removed group: "
                + Spin.join(host.create(REMOVED_GROUP, 1, 2, 3).handle((none, e) -> e != null))));
    }

    private void dumpTenants() {
        final var tenants = closeLater(new TypedClient<>(BalsaClient.open(client(Tenants.GROUP)), Tenants.CODECS));
        for (final String name : List.of("acme", "bolt", "cog", "dune", "idle")) {
            try {
                lines.add(tenants.query(name).toString());
            } catch (final RequestRejectedException e) {
                lines.add("no tenant " + name);
            }
        }
        lines.add("next group " + tenants.command(new Tenants.NewGroupId()).groupId());
    }

    /** No query shows the timers and sessions of a group, so this makes them act. Only the timers of the queue "soon" are due. */
    private void dumpQueues(final String name, final List<Replica> replicas, final ClientConfig config) {
        final List<TypedClient<Queues.Command, String, Queues.Result>> clients = new ArrayList<>();
        clients.add(closeLater(new TypedClient<>(BalsaClient.open(config), Queues.CODECS)));
        clients.get(0).query("");
        Spin.poll(() -> !rows(replicas.get(0), ReadMode.LINEARIZABLE)
                .subMap("hidden/", "hidden0")
                .containsValue("soon"));
        final TreeMap<String, String> rows = rows(replicas.get(0), ReadMode.LINEARIZABLE);
        rows.forEach((key, value) -> lines.add(name + " " + key + " " + value));
        replicas.forEach(
                replica -> Spin.poll(() -> rows(replica, ReadMode.LOCAL).equals(rows)));
        // New sessions push out the stored ones, and the service then forgets their workers.
        for (int i = 0; i < MAX_SESSIONS; i++) {
            clients.add(closeLater(new TypedClient<>(BalsaClient.open(config), Queues.CODECS)));
            lines.add(name + " adds " + clients.get(i + 1).command(new Queues.Add("new", "job " + i, true)));
        }
        lines.add(name + " keeps the workers "
                + rows(replicas.get(0), ReadMode.LINEARIZABLE)
                        .tailMap("worker/")
                        .keySet());
        clients.forEach(TypedClient::close);
    }

    private static TreeMap<String, String> rows(final Replica replica, final ReadMode mode) {
        final TreeMap<String, String> all = new TreeMap<>();
        TreeMap<String, String> page;
        do {
            final byte[] from = Queues.CODECS.queries().encode(all.isEmpty() ? "" : all.lastKey() + "\0");
            page = ((Queues.Page) Queues.CODECS.results().decode(Spin.join(replica.apply(from, mode)))).rows();
            all.putAll(page);
        } while (!page.isEmpty());
        return all;
    }

    private RaftHost launchNotes(final String name, final int clusterId, final int id) throws IOException {
        final Path home = folder.resolve("splits").resolve(name);
        final SharedDatabase database = closeLater(SharedDatabase.open(home.resolve("rocksdb-" + id), 16 << 20));
        return closeLater(RaftHost.launch(
                config(clusterId, id, home.resolve("host-" + id)).build(), group -> new Notes(database, group)));
    }

    private void dumpNotes(final Map<Integer, RaftHost> hosts) {
        // A replica that has this last command has all earlier ones.
        for (final int group : hosts.get(1).groups()) {
            try (BalsaClient client = BalsaClient.open(client(group))) {
                client.command("add last yes".getBytes(UTF_8));
            }
        }
        final HostSurvey survey = HostAdmin.of(client(0)).survey();
        for (final RaftHost host : hosts.values()) {
            for (final ReplicaReport replica :
                    survey.hosts().get(host.config().nodeId()).replicas()) {
                lines.add("host " + replica.hostId() + " group " + replica.groupId() + " " + stateOf(host, replica));
            }
        }
    }

    private static String stateOf(final RaftHost host, final ReplicaReport replica) {
        if (replica.hostId() == 4) {
            return host.group(replica.groupId()).failure() != null ? "stopped" : "for a move " + replica.isForMove();
        }
        Spin.poll(() -> notesOf(host, replica.groupId()).contains("last=yes"));
        return notesOf(host, replica.groupId());
    }

    /** A replica starts again when it applies a refused split, so a query may fail. */
    private static String notesOf(final RaftHost host, final int group) {
        try {
            return new String(Spin.join(host.group(group).query(new byte[1], ReadMode.LOCAL)), UTF_8);
        } catch (final RuntimeException e) {
            return e.toString();
        }
    }
}
