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
import io.balsa.compare.platform.Progress;
import io.balsa.compare.platform.Terminal;
import io.balsa.compare.report.Format;
import io.balsa.rig.machine.ProcessUse;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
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
        final ProcessCluster cluster =
                ProcessCluster.create(place, logs, NodeRecorder.prepared(ClusterSpec.of(profile)));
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
            if (slices++ % EVERY != 0) {
                return sender.send(load, hlog, end);
            }
            final NodeRecorder recorder =
                    new NodeRecorder(cluster, leaderId(), events.get(slices / EVERY % events.size()));
            final SentLoad sent = sender.send(load, hlog, end);
            recorder.stop();
            return sent;
        }

        @Override
        public ProcessUse useWith(final BenchCluster nodes) {
            return sender.useWith(nodes);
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
        final NodeRecorder recorder = new NodeRecorder(cluster, leaderId(), event);
        final CommitTimes commits = load(new LoadSpec("profiled", outstanding, null, 0, seconds));
        return recorder.finish(leaderId(), commits, directory);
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
}
