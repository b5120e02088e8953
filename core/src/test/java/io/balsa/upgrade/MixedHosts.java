package io.balsa.upgrade;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.client.ClientConfig;
import io.balsa.client.HostAdmin;
import io.balsa.client.ReplicaReport;
import io.balsa.rig.Ports;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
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
        running()
                .forEach(host ->
                        assertThat(host.process.isAlive()).as("%s runs", host).isTrue());
        return HostAdmin.of(ClientConfig.builder().members(addresses(running())).build())
                .surveyWithout(hosts.stream()
                        .filter(host -> host.process == null)
                        .mapToInt(host -> host.id)
                        .toArray())
                .groups();
    }

    void createGroups() {
        hosts.forEach(host -> host.order(CountingHost.CREATE));
        awaitCaughtUp();
    }

    /** Waits until each host leads a third of the groups. */
    void spreadLeaders() {
        Await.until("the leaders are spread", () -> {
            hosts.forEach(host -> host.order(CountingHost.SPREAD));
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
                () -> holdsInEachGroup(
                        replicas -> replicas.stream().allMatch(replica -> before.get(replica.groupId()).stream()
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
        private Process process;

        private Host(final int id) {
            this.id = id;
        }

        void start(final Path build) throws IOException {
            System.out.println(this + " starts: " + build);
            jar = build;
            process = new ProcessBuilder(
                            Path.of(System.getProperty("java.home"), "bin", "java")
                                    .toString(),
                            "--add-opens=java.base/jdk.internal.misc=ALL-UNNAMED",
                            "-XX:TieredStopAtLevel=1",
                            "-XX:+UseSerialGC",
                            "--class-path=" + jar + File.pathSeparator + OldClient.pathOf(CountingHost.class),
                            CountingHost.class.getName(),
                            "cluster.id=7",
                            "node.id=" + id,
                            "members=" + hosts.stream().map(Host::member).collect(joining(",")),
                            "data.dir=" + folder.resolve("host-" + id),
                            "election.ticks=" + ELECTION_TIMEOUT_MS / 10,
                            "segment.bytes=1048576",
                            "snapshot.log.bytes=4194304",
                            "snapshot.entries=100",
                            "log.tail.entries=0")
                    .redirectErrorStream(true)
                    .redirectOutput(ProcessBuilder.Redirect.appendTo(log().toFile()))
                    .start();
        }

        /** Starts the build that ran last. */
        void restart() throws IOException {
            start(jar);
        }

        void stop() throws IOException, InterruptedException {
            process.getOutputStream().close();
            assertThat(process.waitFor(1, TimeUnit.MINUTES))
                    .as("%s stops", this)
                    .isTrue();
            assertThat(process.exitValue()).as("exit code of %s", this).isZero();
            process = null;
        }

        void kill() {
            System.out.println(this + " is killed");
            process.destroyForcibly().onExit().join();
            process = null;
        }

        private void order(final String order) {
            try {
                process.getOutputStream().write((order + "\n").getBytes(UTF_8));
                process.getOutputStream().flush();
            } catch (final IOException e) {
                throw new UncheckedIOException(this + " has ended", e);
            }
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
