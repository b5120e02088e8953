package io.balsa.upgrade;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.client.StatusProbe;
import io.balsa.client.StatusReport;
import io.balsa.kv.KvServer;
import io.balsa.rig.Child;
import io.balsa.rig.JavaProgram;
import io.balsa.rig.Ports;
import io.balsa.testing.Spin;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import org.agrona.IoUtil;

/** Three node processes, each of which can run another build. */
final class MixedCluster implements AutoCloseable {
    private static final long CLUSTER_ID = 7;

    private final Path folder;
    private final int tailEntries;
    private final List<Node> nodes = List.of(new Node(1), new Node(2), new Node(3));

    /** A jar, and the command version that its nodes use. */
    record Build(Path jar, int commandVersion) {}

    MixedCluster(final Path folder, final int tailEntries) throws IOException {
        this.tailEntries = tailEntries;
        IoUtil.delete(folder.toFile(), false);
        this.folder = Files.createDirectories(folder);
    }

    List<Node> nodes() {
        return nodes;
    }

    List<Node> leaderLast() {
        final int leaderId = nodes.get(0).status().leaderId();
        return nodes.stream()
                .sorted(Comparator.comparing(node -> node.id == leaderId))
                .toList();
    }

    String addresses() {
        return nodes.stream().map(Node::address).collect(joining(","));
    }

    /** Waits until all nodes have applied what is committed now, and use the newest command version that all of them allow. */
    void awaitCaughtUp() {
        final int version = nodes.stream()
                .mapToInt(node -> node.build.commandVersion())
                .min()
                .orElseThrow();
        for (final Node node : nodes) {
            Await.until(node + " knows a leader", () -> node.status().leaderId() > 0);
            Await.until(node + " uses version " + version, () -> node.status().commandVersion() == version);
        }
        final long index = commitIndex();
        for (final Node node : nodes) {
            Await.until(node + " catches up", () -> node.status().appliedIndex() >= index);
        }
    }

    /** Waits until the nodes have compared their states again, which needs a load. No node may ever have found a difference. */
    void assertEqualStates() {
        final long index = commitIndex();
        for (final Node node : nodes) {
            // Builds with different command versions may have different hashes, so they do not compare them.
            if (nodes.stream()
                    .anyMatch(other -> other != node && other.build.jar().equals(node.build.jar()))) {
                Await.until(node + " compares its state", () -> node.comparedIndex() > index);
            }
            assertThat(node.status().stateDifference().members())
                    .as("members that differ from %s", node)
                    .isZero();
            assertThat(node.log()).content(UTF_8).doesNotContain("states differ");
        }
    }

    private long commitIndex() {
        return nodes.stream()
                .mapToLong(node -> node.status().commitIndex())
                .max()
                .orElseThrow();
    }

    @Override
    public void close() {
        nodes.stream().filter(node -> node.process != null).forEach(node -> node.process.close());
    }

    final class Node {
        private final int id;
        private final int peerPort = Ports.free();
        private final int clientPort = Ports.free();
        private final int monitoringPort = Ports.free();
        private Build build;
        private Child process;

        private Node(final int id) {
            this.id = id;
        }

        void start(final Build next) throws IOException {
            System.out.println(this + " starts: " + next);
            build = next;
            final List<String> arguments = List.of(
                    "--cluster-id=" + CLUSTER_ID,
                    "--node-id=" + id,
                    "--members=" + nodes.stream().map(Node::member).collect(joining(",")),
                    "--data-dir=" + folder.resolve("node-" + id),
                    "--set=segment.bytes=262144",
                    "--set=snapshot.entries=300",
                    "--set=log.tail.entries=" + tailEntries,
                    "--set=max.command.version=" + build.commandVersion(),
                    "--set=state.compare.entries=50",
                    "--set=monitoring.port=" + monitoringPort);
            process = Child.start(
                    JavaProgram.of(KvServer.class, arguments)
                            .withClassPath(List.of(build.jar()))
                            .lightCommand(),
                    log());
        }

        void stop() {
            process.terminate().awaitSuccess(Spin.LIMIT);
        }

        private StatusReport status() {
            process.requireRunning();
            return StatusProbe.ask(address(), CLUSTER_ID, Spin.LIMIT);
        }

        private double comparedIndex() {
            final URI page = URI.create("http://127.0.0.1:" + monitoringPort + "/metrics");
            try (InputStream metrics = page.toURL().openStream()) {
                return new String(metrics.readAllBytes(), UTF_8)
                        .lines()
                        .filter(line -> line.startsWith("balsa_state_compared_index"))
                        .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' '))))
                        .sum();
            } catch (final IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        private String address() {
            return "127.0.0.1:" + clientPort;
        }

        private String member() {
            return id + "=127.0.0.1:" + peerPort + ":" + clientPort;
        }

        private Path log() {
            return folder.resolve("node-" + id + ".log");
        }

        @Override
        public String toString() {
            return "node " + id + " (" + log() + ")";
        }
    }
}
