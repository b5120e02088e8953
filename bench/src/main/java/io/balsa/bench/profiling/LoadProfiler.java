package io.balsa.bench.profiling;

import io.balsa.bench.cluster.BenchCluster;
import io.balsa.bench.cluster.ClusterSpec;
import io.balsa.bench.cluster.ClusterWatch;
import io.balsa.bench.cluster.ProcessCluster;
import io.balsa.bench.measure.LoadSender;
import io.balsa.bench.measure.LoadSpec;
import io.balsa.bench.measure.LocalSender;
import io.balsa.bench.measure.SentLoad;
import io.balsa.bench.probe.Warmup;
import io.balsa.bench.probe.WarmupRecord;
import io.balsa.bench.profile.Profile;
import io.balsa.bench.run.WarmLoads;
import io.balsa.compare.flames.ProfileEvent;
import io.balsa.compare.flames.Profiler;
import io.balsa.compare.platform.Progress;
import io.balsa.compare.platform.Terminal;
import io.balsa.compare.report.Format;
import io.balsa.kv.tools.NodeProfile;
import io.balsa.rig.machine.ProcessUse;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import one.profiler.AsyncProfilerLoader;
import org.agrona.concurrent.SystemNanoClock;
import org.jspecify.annotations.Nullable;

/**
 * Runs a load on a cluster of processes, and attaches a profiler to its leader and to one follower.
 *
 * <p>Threading: one owner. {@link #close} or the end of this process stops the nodes.
 */
public final class LoadProfiler implements AutoCloseable {
    private static final Duration LEADER_TIMEOUT = Duration.ofSeconds(30);

    private final ProcessCluster cluster;
    private final ClusterWatch watch;
    private final LoadSender sender;
    private final int outstanding;
    /** What the warm-up has left of its limit. Repeated recordings use it. */
    private double spareSeconds;

    private LoadProfiler(
            final ProcessCluster cluster, final ClusterWatch watch, final LoadSender sender, final int outstanding) {
        this.cluster = cluster;
        this.watch = watch;
        this.sender = sender;
        this.outstanding = outstanding;
    }

    /**
     * Starts the nodes with the settings of a profile, and warms them up.
     *
     * @param place existing directory for the nodes' data
     * @param logs existing directory for the nodes' output
     * @param outstanding number of outstanding commands, at least 1
     * @param laterSeconds planned duration of all recordings, for the time left
     * @throws IOException if a directory cannot be created
     */
    public static LoadProfiler start(
            final Profile profile,
            final Path place,
            final Path logs,
            final int outstanding,
            final List<ProfileEvent> events,
            final double laterSeconds)
            throws IOException, InterruptedException {
        final List<String> arguments = new ArrayList<>(profile.nodes().jvmArguments());
        arguments.addAll(Profiler.JVM_FLAGS);
        final ProcessCluster cluster = ProcessCluster.create(
                place,
                logs,
                ClusterSpec.of(profile)
                        .withNodes(new NodeProfile(arguments, profile.nodes().nodeProperties())));
        final Progress progress = new Progress(
                System.out,
                Terminal.isStandardOutput(),
                System::nanoTime,
                Warmup.of(profile.settings(), ProcessUse.NONE).plannedSeconds() + laterSeconds);
        try {
            cluster.start();
            final LoadSender sender = LoadSender.open(cluster, profile.settings(), logs, progress::tick);
            final ClusterWatch watch = cluster.watch();
            final LoadProfiler profiler = new LoadProfiler(cluster, watch, sender, outstanding);

            final WarmupRecord warmup = WarmLoads.of(cluster, watch, profiler.new Rehearsal(events), progress)
                    .warmUp(profile.settings(), outstanding, List.of());
            profiler.spareSeconds =
                    Warmup.of(profile.settings(), ProcessUse.NONE).spareSeconds() - warmup.seconds();
            progress.finish();
            return profiler;
        } catch (final RuntimeException | IOException | InterruptedException e) {
            cluster.close();
            throw e;
        }
    }

    /**
     * Profiles some slices of the warm-up. The profiler's start pauses the load, and its signals interrupt system calls. A JVM discards
     * compiled code when it first takes such a branch. One early slice is not enough, because a JVM records branches only in hot code.
     */
    private final class Rehearsal implements LoadSender {
        private static final int EVERY = 4;

        private final List<ProfileEvent> events;
        private int slices;

        Rehearsal(final List<ProfileEvent> events) {
            this.events = events;
        }

        @Override
        public SentLoad send(final LoadSpec load, final @Nullable Path hlog, final CompletableFuture<?> end)
                throws IOException, InterruptedException {
            final List<Integer> nodeIds = slices++ % EVERY == 0 ? profiledIds(leaderId()) : List.of();
            final ProfileEvent event = events.get(slices / EVERY % events.size());
            startProfilers(nodeIds, event);
            final SentLoad sent = sender.send(load, hlog, end);
            stopProfilers(nodeIds, event);
            return sent;
        }

        @Override
        public ProcessUse useWith(final BenchCluster nodes) {
            return sender.useWith(nodes);
        }
    }

    private List<Integer> profiledIds(final int leaderId) {
        return cluster.topology().nodes() == 1 ? List.of(leaderId) : List.of(leaderId, leaderId == 1 ? 2 : 1);
    }

    private void startProfilers(final List<Integer> nodeIds, final ProfileEvent event) throws IOException {
        for (final int nodeId : nodeIds) {
            Profiler.start(words -> runTool(nodeId, words), cluster.pid(nodeId), event, recordingOf(nodeId));
        }
    }

    private void stopProfilers(final List<Integer> nodeIds, final ProfileEvent event) throws IOException {
        for (final int nodeId : nodeIds) {
            Profiler.stop(words -> runTool(nodeId, words), cluster.pid(nodeId), event);
        }
    }

    /** Uses the open connections, because a new or closed one makes the nodes compile their gateway again. */
    private int leaderId() {
        return watch.awaitLeader(LEADER_TIMEOUT).get(0).leaderId();
    }

    /**
     * Profiles the leader and one follower under load. If the compiler was at work, it records again, within the limit of the warm-up.
     *
     * @param directory existing directory for the recordings
     * @return the samples of both nodes, the leader's first
     * @throws IOException if a node cannot be profiled, if the leader changes, or if the load fails
     */
    public List<NodeSamples> record(final ProfileEvent event, final double seconds, final Path directory)
            throws IOException, InterruptedException {
        while (true) {
            final List<NodeSamples> nodes = recordOnce(event, seconds, directory);
            double share = 0;
            for (final NodeSamples node : nodes) {
                share = Math.max(share, Objects.requireNonNullElse(node.compilerShare(), 0.0));
            }
            if (share <= Warmup.IDLE_COMPILER_SHARE || spareSeconds < seconds) {
                return nodes;
            }
            spareSeconds -= seconds;
            System.out.println("    the compiler still used " + Format.share(share) + ", so the recording is repeated");
        }
    }

    private List<NodeSamples> recordOnce(final ProfileEvent event, final double seconds, final Path directory)
            throws IOException, InterruptedException {
        final int leaderId = leaderId();
        final List<Integer> nodeIds = profiledIds(leaderId);
        startProfilers(nodeIds, event);
        final ProcessUse before = cluster.use();
        final CommitTimes commits = load(new LoadSpec("profiled", outstanding, null, 0, seconds));
        final Double compilerShare = cluster.use().since(before).compilerShare();
        stopProfilers(nodeIds, event);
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
        final int leaderAfterwards = leaderId();
        if (leaderAfterwards != leaderId) {
            throw new IOException("the leader changed during the profiling: before=" + leaderId + ", after="
                    + leaderAfterwards + "; try again on a quieter machine");
        }
        return nodes;
    }

    private String recordingOf(final int nodeId) {
        return cluster.machine(nodeId).folder() + "/node-" + nodeId + ".jfr";
    }

    /** Returns the times of the commands; null if other machines sent them. */
    private @Nullable CommitTimes load(final LoadSpec load) throws IOException, InterruptedException {
        if (sender instanceof LocalSender local) {
            final CommitTimes commits = new CommitTimes(local.ports().getFirst(), SystemNanoClock.INSTANCE);
            check(new LocalSender(List.of(commits), 0).send(load, null));
            return commits;
        }
        check(sender.send(load, null));
        return null;
    }

    private void check(final SentLoad sent) throws IOException {
        cluster.check();
        if (sent.shortfall() != null) {
            throw new IOException("the load failed: outstanding=" + outstanding + ", cause=" + sent.shortfall());
        }
    }

    @Override
    public void close() {
        watch.close();
        sender.close();
        cluster.close();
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
