package io.balsa.kv.tools.cluster;

import io.balsa.client.ClientException;
import io.balsa.client.HostStatus;
import io.balsa.client.HostSurvey;
import io.balsa.client.StatusProbe;
import io.balsa.client.StatusReport;
import io.balsa.kv.tools.nodes.ClusterFolder;
import io.balsa.kv.tools.nodes.ClusterMembers;
import io.balsa.kv.tools.nodes.ClusterSurvey;
import io.balsa.tools.hosts.HostTables;
import java.io.PrintStream;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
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
    private final Function<String, ClusterMembers> remoteCluster;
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
    TopCommand(
            final Supplier<ClusterFolder> localCluster,
            final Function<String, ClusterMembers> remoteCluster,
            final PrintStream out) {
        this.remoteCluster = remoteCluster;
        this.localCluster = localCluster;
        this.out = out;
    }

    @Override
    public Integer call() throws InterruptedException {
        if (seconds < 1 || (count != null && count < 1)) {
            throw new IllegalArgumentException("out of range: --every=" + seconds
                    + (count == null ? "" : ", --count=" + count) + "; use 1 or more");
        }
        if (addresses == null) {
            final ClusterFolder cluster = localCluster.get();
            watchNodes(ClusterSurvey.of(cluster), address -> StatusProbe.of(address, cluster.clusterId()));
            return CommandLine.ExitCode.OK;
        }
        final ClusterMembers members = remoteCluster.apply(addresses);
        final ClusterSurvey survey = members.survey(PROBE_TIMEOUT);
        if (survey.isOfHosts()) {
            watchHosts(members);
        } else {
            watchNodes(survey, members::probe);
        }
        return CommandLine.ExitCode.OK;
    }

    private void watchNodes(final ClusterSurvey survey, final Function<String, StatusProbe> probes)
            throws InterruptedException {
        final List<WatchedNode> nodes = survey.nodes().stream()
                .map(node -> new WatchedNode(node.nodeId(), node.address(), probes.apply(node.address())))
                .toList();
        final ExecutorService threads = Executors.newFixedThreadPool(nodes.size());
        try {
            threads.invokeAll(nodes);
            show(width -> {
                threads.invokeAll(nodes);
                final TopTable table = new TopTable();
                nodes.forEach(node -> node.addTo(table));
                return table.lines(width);
            });
        } finally {
            threads.shutdown();
            CloseHelper.closeAll(nodes);
        }
    }

    private void watchHosts(final ClusterMembers members) throws InterruptedException {
        final HostSurvey[] last = {members.surveyHosts()};
        // Ask all hosts that were found, so that the table goes on if the named host fails.
        final ClusterMembers all = remoteCluster.apply(
                last[0].hosts().values().stream().map(HostStatus::address).collect(Collectors.joining(",")));
        show(width -> {
            final HostSurvey before = last[0];
            try {
                last[0] = all.surveyHosts();
                return new HostTables(last[0]).top(before, width);
            } catch (final ClientException e) {
                return List.of(String.valueOf(e.getMessage()));
            }
        });
    }

    private void show(final FreshTable table) throws InterruptedException {
        final boolean isTerminal = count == null && System.getProperty("balsa.columns") != null;
        try (Screen screen = isTerminal ? new Terminal(out) : Screen.plain(out)) {
            Duration pause = FIRST_INTERVAL;
            for (int shown = 0; (count == null || shown < count) && !screen.awaitEnd(pause); shown++) {
                screen.show(table.lines(screen.width()));
                pause = Duration.ofSeconds(seconds);
            }
        }
    }

    /** Asks for new figures, and formats them. */
    private interface FreshTable {
        List<String> lines(int width) throws InterruptedException;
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
         */
        WatchedNode(final int nodeId, final String address, final StatusProbe probe) {
            this.nodeId = nodeId;
            this.address = address;
            this.probe = probe;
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
