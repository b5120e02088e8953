package io.balsa.bench.profiling;

import io.balsa.bench.cluster.ClusterSpec;
import io.balsa.bench.cluster.ProcessCluster;
import io.balsa.compare.flames.ProfileEvent;
import io.balsa.compare.flames.Profiler;
import io.balsa.kv.tools.NodeProfile;
import io.balsa.rig.machine.ProcessUse;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import one.profiler.AsyncProfilerLoader;
import org.jspecify.annotations.Nullable;

/** One recording of the leader and one follower of a cluster. Threading: one owner. The nodes must not be paused during a call. */
final class NodeRecorder {
    private final ProcessCluster cluster;
    private final ProfileEvent event;
    private final int leaderId;
    private final List<Integer> nodeIds;
    private final ProcessUse before;

    /** Attaches the profiler, and starts the recording. */
    NodeRecorder(final ProcessCluster cluster, final int leaderId, final ProfileEvent event) throws IOException {
        this.cluster = cluster;
        this.event = event;
        this.leaderId = leaderId;
        nodeIds = cluster.topology().nodes() == 1 ? List.of(leaderId) : List.of(leaderId, leaderId == 1 ? 2 : 1);
        for (final int nodeId : nodeIds) {
            Profiler.start(words -> runTool(nodeId, words), cluster.pid(nodeId), event, recordingOf(nodeId));
        }
        before = cluster.use();
    }

    /** Returns a cluster whose JVMs give exact samples. */
    static ClusterSpec prepared(final ClusterSpec cluster) {
        final NodeProfile nodes = cluster.nodes();
        return cluster.withNodes(new NodeProfile(
                Stream.concat(nodes.jvmArguments().stream(), Profiler.JVM_FLAGS.stream())
                        .toList(),
                nodes.nodeProperties()));
    }

    /** Stops the recording, without reading it. Returns this object. */
    NodeRecorder stop() throws IOException {
        for (final int nodeId : nodeIds) {
            Profiler.stop(words -> runTool(nodeId, words), cluster.pid(nodeId), event);
        }
        return this;
    }

    /**
     * Stops the recording, and returns the samples, the leader's first.
     *
     * @param leaderNow the current leader
     * @param commits the times of the commands; null if they are unknown
     * @param directory existing directory for the recordings
     * @throws IOException if the leader has changed
     */
    List<NodeSamples> finish(final int leaderNow, final @Nullable CommitTimes commits, final Path directory)
            throws IOException {
        final Double compilerShare = cluster.use().since(before).compilerShare();
        stop();
        if (leaderNow != leaderId) {
            throw new IOException("the leader changed during the profiling: before=" + leaderId + ", after=" + leaderNow
                    + "; try again on a quieter machine");
        }
        final List<NodeSamples> nodes = new ArrayList<>();
        for (final int nodeId : nodeIds) {
            final String role = nodeId == leaderId ? "leader" : "follower";
            final Path recording = directory.resolve(role + "-" + event.word() + ".jfr");
            cluster.machine(nodeId).fetch(recordingOf(nodeId), recording);
            nodes.add(new NodeSamples(
                    role,
                    nodeId,
                    event,
                    recording,
                    commits,
                    cluster.machine(nodeId).clockAheadNs(),
                    compilerShare));
        }
        return nodes;
    }

    private String recordingOf(final int nodeId) {
        return cluster.machine(nodeId).folder() + "/node-" + nodeId + ".jfr";
    }

    private void runTool(final int nodeId, final List<String> arguments) throws IOException {
        cluster.machine(nodeId).runTool(Tool.class.getName(), arguments);
    }

    /** The command line of async-profiler. */
    public static final class Tool {
        private Tool() {}

        /** Unlike the main method of the library, this one never exits the JVM. */
        public static void main(final String[] arguments) throws IOException {
            AsyncProfilerLoader.executeProfiler(arguments);
        }
    }
}
