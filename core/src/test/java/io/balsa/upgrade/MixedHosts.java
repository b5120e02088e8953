package io.balsa.upgrade;

import static java.util.stream.Collectors.joining;

import io.balsa.client.ClientConfig;
import io.balsa.client.HostAdmin;
import io.balsa.client.ReplicaReport;
import io.balsa.rig.Child;
import io.balsa.rig.JavaProgram;
import io.balsa.rig.Ports;
import io.balsa.testing.Spin;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.agrona.IoUtil;

/**
 * Three processes of {@link CountingHost}, each of which can run another build. The logs are short, so a restarted host receives
 * snapshots.
 */
final class MixedHosts implements AutoCloseable {
    /** Long enough that a busy machine causes no election. */
    static final int ELECTION_TIMEOUT_MS = 1_500;

    private final Path folder;
    private final List<Host> hosts = List.of(new Host(1), new Host(2), new Host(3));

    MixedHosts(final Path folder) throws IOException {
        IoUtil.delete(folder.toFile(), false);
        this.folder = Files.createDirectories(folder);
    }

    List<Host> hosts() {
        return hosts;
    }

    String addresses() {
        return addresses(hosts);
    }

    private static String addresses(final List<Host> some) {
        return some.stream().map(host -> "127.0.0.1:" + host.clientPort).collect(joining(","));
    }

    private List<Host> running() {
        return hosts.stream().filter(host -> host.process != null).toList();
    }

    /** Returns the replicas of the running hosts, by group. Sends no request to a group. */
    Map<Integer, List<ReplicaReport>> groups() {
        running().forEach(host -> host.process.requireRunning());
        return HostAdmin.of(ClientConfig.builder().members(addresses(running())).build())
                .surveyWithout(hosts.stream()
                        .filter(host -> host.process == null)
                        .mapToInt(host -> host.id)
                        .toArray())
                .groups();
    }

    void createGroups() {
        hosts.forEach(host -> host.process.tell(CountingHost.CREATE));
        awaitCaughtUp();
    }

    /** Waits until each host leads a third of the groups. */
    void spreadLeaders() {
        Await.until("the leaders are spread", () -> {
            hosts.forEach(host -> host.process.tell(CountingHost.SPREAD));
            return holdsInEachGroup(replicas -> replicas.stream()
                    .allMatch(replica -> replica.leaderId() == CountingHost.leaderOf(replica.groupId())));
        });
    }

    /** Waits until the running replicas of each group follow one of them, and have applied what was committed then. */
    void awaitCaughtUp() {
        Await.until(
                "each group has a running leader",
                () -> holdsInEachGroup(replicas -> replicas.stream().anyMatch(ReplicaReport::isLeader)
                        && replicas.stream()
                                        .map(ReplicaReport::leaderId)
                                        .distinct()
                                        .count()
                                == 1));
        final Map<Integer, List<ReplicaReport>> before = groups();
        Await.until(
                "each replica catches up",
                () -> holdsInEachGroup(replicas -> replicas.stream()
                        .allMatch(replica -> before.get(replica.groupId()).stream()
                                .allMatch(earlier -> replica.appliedIndex() >= earlier.commitIndex()))));
    }

    private boolean holdsInEachGroup(final Predicate<List<ReplicaReport>> condition) {
        final Map<Integer, List<ReplicaReport>> groups = groups();
        return groups.size() == CountingHost.GROUPS
                && groups.values().stream()
                        .allMatch(replicas -> replicas.size() == running().size() && condition.test(replicas));
    }

    @Override
    public void close() {
        running().forEach(Host::kill);
    }

    final class Host {
        private final int id;
        private final int peerPort = Ports.free();
        private final int clientPort = Ports.free();
        private Path jar;
        private Child process;

        private Host(final int id) {
            this.id = id;
        }

        void start(final Path build) throws IOException {
            start(build, 0);
        }

        /** @param peerVersion 0 for the newest that the build has */
        void start(final Path build, final int peerVersion) throws IOException {
            System.out.println(this + " starts: " + build);
            jar = build;
            final JavaProgram program = JavaProgram.of(
                    CountingHost.class,
                    "cluster.id=7",
                    "node.id=" + id,
                    "members=" + hosts.stream().map(Host::member).collect(joining(",")),
                    "data.dir=" + folder.resolve("host-" + id),
                    "election.ticks=" + ELECTION_TIMEOUT_MS / 10,
                    "peer.version=" + peerVersion,
                    "segment.bytes=1048576",
                    "snapshot.log.bytes=4194304",
                    "snapshot.entries=100",
                    "log.tail.entries=0");
            process = Child.start(
                    program.withClassPath(List.of(jar, OldClient.pathOf(CountingHost.class)))
                            .lightCommand(),
                    log());
        }

        /** Starts the build that ran last. */
        void restart() throws IOException {
            start(jar);
        }

        void stop() throws IOException {
            process.endInput().awaitSuccess(Spin.LIMIT);
            process = null;
        }

        void kill() {
            System.out.println(this + " is killed");
            process.close();
            process = null;
        }

        private String member() {
            return id + "=127.0.0.1:" + peerPort + ":" + clientPort;
        }

        private Path log() {
            return folder.resolve("host-" + id + ".log");
        }

        @Override
        public String toString() {
            return "host " + id + " (" + log() + ")";
        }
    }
}
