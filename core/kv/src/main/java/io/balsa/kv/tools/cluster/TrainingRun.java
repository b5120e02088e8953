package io.balsa.kv.tools.cluster;

import io.balsa.client.FreePorts;
import io.balsa.kv.KvGateway;
import io.balsa.kv.KvServer;
import io.balsa.kv.tools.NodeProfile;
import io.balsa.kv.tools.nodes.ClusterProcesses;
import io.balsa.kv.tools.nodes.NodeProcess;
import io.balsa.node.NodeSetting;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.ServiceLoader;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Loads the classes that nodes and commands need at their start, so that {@code scripts/cache} can archive them. For that, it runs a small
 * cluster on loopback, and sends it a few requests.
 */
public final class TrainingRun {
    private static final int NODES = 3;
    private static final int FIRST_DYNAMIC_PORT = 49_152;
    private static final long LIMIT_MINUTES = 10;
    private static final int ATTEMPTS = 10;

    private TrainingRun() {}

    /** The only argument is a new folder for the cluster. */
    public static void main(final String[] arguments) {
        CompletableFuture.delayedExecutor(LIMIT_MINUTES, TimeUnit.MINUTES)
                .execute(() -> Runtime.getRuntime().halt(1));
        final Path folder = Path.of(arguments[0]);
        final Properties settings = new Properties();
        settings.setProperty(NodeSetting.SEGMENT_BYTES.key(), Integer.toString(8 << 20));
        settings.setProperty(NodeSetting.SNAPSHOT_ENTRIES.key(), "4");
        final List<String> flags = List.of(
                "-Xmx256m",
                "-XX:TieredStopAtLevel=1",
                "-D" + KvServer.PARENT_PROPERTY + "=" + ProcessHandle.current().pid());
        final ClusterProcesses cluster =
                ClusterProcesses.create(folder, NODES, freePort(), new NodeProfile(flags, settings));
        // One node is a process, as those of the command "start". The others load the classes of a leader and of a
        // follower.
        cluster.node(1).start();
        serve(cluster.node(2));
        serve(cluster.node(3));
        final boolean isDone = Stream.of(
                        "put a b",
                        "lead 2",
                        "get a",
                        "get a --at " + cluster.clientAddresses(),
                        "scan",
                        "delete a",
                        "status")
                .allMatch(line -> send(line, folder));
        cluster.close();
        Runtime.getRuntime().halt(isDone ? 0 : 1);
    }

    private static void serve(final NodeProcess node) {
        final List<String> arguments = new ArrayList<>(
                List.of("--config=" + node.settingsFile(), "--set=monitoring.port=" + node.monitoringPort()));
        if (ServiceLoader.load(KvGateway.class).stream().findAny().isPresent()) {
            arguments.add("--set=etcd.port=" + freePort());
        }
        new Thread(() -> KvServer.main(arguments.toArray(String[]::new)), "balsa-training").start();
    }

    /** A request may time out, because this process has the lowest priority. */
    private static boolean send(final String line, final Path folder) {
        final String[] words = Stream.concat(Stream.of(line.split(" ", -1)), Stream.of("--dir=" + folder))
                .toArray(String[]::new);
        return IntStream.range(0, ATTEMPTS).anyMatch(attempt -> ClusterProgram.run(words) == 0);
    }

    /** The usual ports must stay free for a real cluster that starts at the same time. */
    private static int freePort() {
        return FreePorts.find(ThreadLocalRandom.current().nextInt(FIRST_DYNAMIC_PORT, FIRST_DYNAMIC_PORT + 10_000), 1)
                .get(0);
    }
}
