package io.balsa.kv.tools.cluster;

import io.balsa.client.ClientException;
import io.balsa.client.StatusProbe;
import io.balsa.client.StatusReport;
import io.balsa.kv.tools.nodes.ClusterFolder;
import io.balsa.kv.tools.nodes.ClusterMembers;
import io.balsa.kv.tools.nodes.ClusterSurvey;
import java.io.PrintStream;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Supplier;
import org.agrona.CloseHelper;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code scripts/cluster top}: shows what each node does now, and refreshes the table until the user stops it. */
@Command(name = "top", description = "Show the rates and latencies of each node, until you press q or Ctrl-C.")
final class TopCommand implements Callable<Integer> {
    /** Time between the first two reports of each node. It is short, so that the first table appears soon. */
    private static final Duration FIRST_INTERVAL = Duration.ofMillis(250);

    private static final Duration PROBE_TIMEOUT = Duration.ofMillis(500);
    /** Time limit for a new connection, which needs several round trips. */
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(2);

    private final Supplier<ClusterFolder> localCluster;
    private final PrintStream out;

    @Option(names = "--at", paramLabel = "ADDRESSES", description = ClusterMembers.ADDRESSES)
    private @Nullable String addresses;

    @Option(
            names = "--every",
            paramLabel = "SECONDS",
            defaultValue = "1",
            description = "Time between two tables; default: 1.")
    private int seconds;

    @Option(names = "--count", paramLabel = "N", description = "Show N tables, one after the other, and exit.")
    private @Nullable Integer count;

    /** @param localCluster finds the cluster on this machine */
    TopCommand(final Supplier<ClusterFolder> localCluster, final PrintStream out) {
        this.localCluster = localCluster;
        this.out = out;
    }

    @Override
    public Integer call() throws InterruptedException {
        if (seconds < 1 || (count != null && count < 1)) {
            throw new IllegalArgumentException("out of range: --every=" + seconds
                    + (count == null ? "" : ", --count=" + count) + "; use 1 or more");
        }
        final List<WatchedNode> nodes = nodes();
        final ExecutorService threads = Executors.newFixedThreadPool(nodes.size());
        final boolean isTerminal = count == null && System.getProperty("balsa.columns") != null;
        try (Screen screen = isTerminal ? new Terminal(out) : Screen.plain(out)) {
            threads.invokeAll(nodes);
            Duration pause = FIRST_INTERVAL;
            for (int shown = 0; (count == null || shown < count) && !screen.awaitEnd(pause); shown++) {
                threads.invokeAll(nodes);
                final TopTable table = new TopTable();
                nodes.forEach(node -> node.addTo(table));
                screen.show(table.lines(screen.width()));
                pause = Duration.ofSeconds(seconds);
            }
        } finally {
            threads.shutdown();
            CloseHelper.closeAll(nodes);
        }
        return CommandLine.ExitCode.OK;
    }

    private List<WatchedNode> nodes() {
        if (addresses != null) {
            return nodes(ClusterSurvey.of(List.of(addresses.split(",", -1)), 0, PROBE_TIMEOUT), 0);
        }
        final ClusterFolder cluster = localCluster.get();
        return nodes(ClusterSurvey.of(cluster), cluster.clusterId());
    }

    private static List<WatchedNode> nodes(final ClusterSurvey survey, final long clusterId) {
        return survey.nodes().stream()
                .map(node -> new WatchedNode(node.nodeId(), node.address(), clusterId))
                .toList();
    }

    /** A node and its last two reports. {@code call()} asks the node for a new report. */
    private static final class WatchedNode implements Callable<Void>, AutoCloseable {
        private final String address;
        private final StatusProbe probe;
        private int nodeId;
        private @Nullable StatusReport before;
        private @Nullable StatusReport now;

        /**
         * Creates a node without reports.
         *
         * @param nodeId id of the node, 0 if unknown
         * @param clusterId required cluster id, 0 for any
         */
        WatchedNode(final int nodeId, final String address, final long clusterId) {
            this.nodeId = nodeId;
            this.address = address;
            probe = StatusProbe.of(address, clusterId);
        }

        @Override
        public @Nullable Void call() {
            before = now;
            now = null;
            try {
                final StatusReport report = probe.ask(before == null ? CONNECT_TIMEOUT : PROBE_TIMEOUT);
                nodeId = report.nodeId();
                now = report;
            } catch (final ClientException e) {
                // The node may be down. The table then shows "no answer".
            }
            return null;
        }

        void addTo(final TopTable table) {
            table.add(nodeId, address, now, NodeRates.between(before, now));
        }

        @Override
        public void close() {
            probe.close();
        }
    }
}
