package io.balsa.bench.profiling;

import io.balsa.bench.load.WorkloadPort;
import io.balsa.bench.cluster.ProcessCluster;
import io.balsa.bench.load.ClosedLoop;
import io.balsa.bench.load.CommandPort;
import io.balsa.bench.load.LoadResult;
import io.balsa.bench.load.LoadWindow;
import io.balsa.bench.profile.BenchSetting;
import io.balsa.bench.profile.Profile;
import io.balsa.bench.stats.LatencyTrack;
import io.balsa.kv.tools.NodeProfile;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.SystemNanoClock;

/**
 * Runs a load on a cluster of three processes, and attaches a profiler to its leader and to one follower.
 *
 * <p>Threading: one owner. {@link #close} or the end of this process stops the nodes.
 */
public final class LoadProfiler implements AutoCloseable {
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(10);
    private static final long DRAIN_NS = TimeUnit.SECONDS.toNanos(5);
    private static final double NS_PER_SECOND = 1e9;

    private final ProcessCluster cluster;
    private final WorkloadPort port;
    private final int outstanding;

    private LoadProfiler(
            final ProcessCluster cluster, final WorkloadPort port, final int outstanding) {
        this.cluster = cluster;
        this.port = port;
        this.outstanding = outstanding;
    }

    /**
     * Starts the nodes with the settings of a profile, and warms them up.
     *
     * @param place existing directory for the nodes' data
     * @param logs existing directory for the nodes' output
     * @param outstanding number of outstanding commands, at least 1
     * @throws IOException if a directory cannot be created
     */
    public static LoadProfiler start(final Profile profile, final Path place, final Path logs, final int outstanding)
            throws IOException {
        final List<String> arguments = new ArrayList<>(profile.nodes().jvmArguments());
        arguments.addAll(Profiler.JVM_FLAGS);
        final ProcessCluster cluster = ProcessCluster.create(
                place, logs, new NodeProfile(arguments, profile.nodes().nodeProperties()));
        // After Ctrl-C, this shutdown hook stops the nodes and deletes their data. Closing the cluster twice is safe.
        Runtime.getRuntime().addShutdownHook(new Thread(cluster::close, "bench-cluster-shutdown"));
        try {
            cluster.start();
            final WorkloadPort port = WorkloadPort.open(cluster.clientConfig(), profile.settings());
            final LoadProfiler profiler = new LoadProfiler(cluster, port, outstanding);
            port.awaitConnected(CONNECT_TIMEOUT);
            port.prepare(() -> {});
            profiler.load(port, profile.settings().seconds(BenchSetting.WARMUP_SECONDS) / 2);
            return profiler;
        } catch (final RuntimeException | IOException e) {
            cluster.close();
            throw e;
        }
    }

    /**
     * Profiles the leader and one follower under load.
     *
     * @param directory existing directory for the recordings
     * @return the samples of both nodes, the leader's first
     * @throws IOException if a node cannot be profiled, if the leader changes, or if the load fails
     */
    public List<NodeSamples> record(final ProfileEvent event, final double seconds, final Path directory)
            throws IOException {
        final int leaderId = cluster.awaitLeader();
        final CommitTimes commits = new CommitTimes(port, SystemNanoClock.INSTANCE);
        final List<NodeSamples> nodes = List.of(
                node("leader", leaderId, event, directory, commits),
                node("follower", leaderId % ProcessCluster.SIZE + 1, event, directory, commits));
        for (final NodeSamples node : nodes) {
            Profiler.start(cluster.pid(node.nodeId()), event, node.recording());
        }
        load(commits, seconds);
        for (final NodeSamples node : nodes) {
            Profiler.stop(cluster.pid(node.nodeId()), event);
        }
        final int leaderAfterwards = cluster.awaitLeader();
        if (leaderAfterwards != leaderId) {
            throw new IOException("the leader changed during the profiling: before=" + leaderId + ", after="
                    + leaderAfterwards + "; try again on a quieter machine");
        }
        return nodes;
    }

    private static NodeSamples node(
            final String role,
            final int nodeId,
            final ProfileEvent event,
            final Path directory,
            final CommitTimes commits) {
        final Path recording = directory.resolve(role + "-" + event.word() + ".jfr");
        return new NodeSamples(role, nodeId, event, recording, commits);
    }

    private void load(final CommandPort through, final double seconds) throws IOException {
        final LoadWindow window = LoadWindow.of(System.nanoTime(), 0, Math.round(seconds * NS_PER_SECOND), DRAIN_NS);
        port.begin();
        final LatencyTrack track = new LatencyTrack(
                "profiled",
                window.measureFromNs(),
                window.measuredNs(),
                window.measuredNs(),
                System.currentTimeMillis());
        final LoadResult result = new ClosedLoop(through, outstanding, SystemNanoClock.INSTANCE, window, track).run();
        final String failure = result.failure(0);
        if (failure != null) {
            throw new IOException("the load failed: outstanding=" + outstanding + ", cause=" + failure);
        }
    }

    @Override
    public void close() {
        port.close();
        cluster.close();
    }
}
