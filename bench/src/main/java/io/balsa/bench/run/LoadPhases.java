package io.balsa.bench.run;

import io.balsa.bench.cluster.BenchCluster;
import io.balsa.bench.cluster.ClusterEvent;
import io.balsa.bench.cluster.ClusterEvents;
import io.balsa.bench.cluster.ClusterUsage;
import io.balsa.bench.cluster.ClusterWatch;
import io.balsa.bench.cluster.Topology;
import io.balsa.bench.load.Arrivals;
import io.balsa.bench.load.LoadWindow;
import io.balsa.bench.probe.WarmupRecord;
import io.balsa.bench.profile.BenchSetting;
import io.balsa.bench.profile.BenchSettings;
import io.balsa.bench.result.RunDirectory;
import io.balsa.bench.result.StageRecord;
import io.balsa.bench.stages.StageBreakdown;
import io.balsa.bench.stats.LatencyTrack;
import io.balsa.client.StatusReport;
import io.balsa.compare.platform.Progress;
import io.balsa.disk.StorageException;
import io.balsa.node.StageFile;
import io.balsa.tools.ClusterException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Runs workloads (loads) on one cluster, one after the other.
 *
 * <p>It asks the nodes for their resource usage at the start and the end of the measured part, and for events in between.
 * Threading: one thread.
 */
public final class LoadPhases implements AutoCloseable {

    /** How long to wait until a node has written the time that commands spent in each stage. A node writes these times every 100 ms. */
    private static final long STAGES_WRITTEN_NS = TimeUnit.MILLISECONDS.toNanos(300);

    /** Stage times are sorted into intervals after the load, for all stages at once. */
    private static final int INTERVALS_IN_MEMORY = 64;

    /**
     * Shortest time between two queries to the nodes, even if the histogram intervals are shorter. More frequent queries would add
     * noticeable load to the nodes.
     */
    private static final long MIN_LOOK_NS = TimeUnit.MILLISECONDS.toNanos(250);

    private final BenchCluster cluster;
    private final ClusterWatch watch;
    private final BenchSettings settings;
    private final RunDirectory directory;
    private final Progress progress;
    private final LoadSender sender;
    private final WarmLoads warm;
    private final LoadMeter meter;

    /** What the nodes have reported during a load. */
    private record Reported(ClusterUsage used, List<ClusterEvent> events, Map<String, Long> waitsNs) {}

    /**
     * Opens a session with a cluster.
     *
     * @param settings size and keys of the commands, interval of the histograms
     * @param directory directory for raw latencies
     * @throws IllegalStateException if the cluster does not open a session
     */
    public LoadPhases(
            final BenchCluster cluster,
            final BenchSettings settings,
            final RunDirectory directory,
            final Progress progress)
            throws IOException, InterruptedException {
        this.cluster = cluster;
        this.settings = settings;
        this.directory = directory;
        this.progress = progress;
        sender = LoadSender.open(cluster, settings, directory.nodes(), progress::tick);
        watch = cluster.watch();
        warm = WarmLoads.of(cluster, watch, sender, progress);
        meter = new LoadMeter(
                () -> sender.useWith(cluster), Topology.of(settings).hosts().isEmpty(), progress::tick);
    }

    WarmupRecord warmUp() throws IOException, InterruptedException {
        final List<LoadSpec> others = new ArrayList<>(LoadSpec.closedLoops(settings));
        final int most = LoadSpec.warmupOutstanding(settings);
        others.removeIf(load -> load.outstanding() == most);
        others.addAll(LoadSpec.openLoops(settings));
        if (KneeSweep.isWanted(settings)) {
            others.add(LoadSpec.open("knee", settings, settings.integer(BenchSetting.KNEE_FROM), 0));
        }
        return warm.warmUp(settings, most, others);
    }

    /**
     * Runs one workload and measures it.
     *
     * @throws IOException when raw latencies cannot be written
     * @throws InterruptedException if the thread is interrupted
     */
    public MeasuredLoad run(final LoadSpec spec) throws IOException, InterruptedException {
        announce(spec, RunPlan.secondsOf(spec, false));
        return warm.measure(spec, this::measure);
    }

    /** Like {@link #run}, for an open loop whose rate may be above the capacity of the cluster. */
    MeasuredLoad runOptional(final LoadSpec spec) throws IOException, InterruptedException {
        announce(spec, RunPlan.secondsOf(spec, true));
        return warm.measureOptional(spec, this::measure);
    }

    private void announce(final LoadSpec spec, final double seconds) {
        final Arrivals arrivals = spec.arrivals();
        progress.phase(
                arrivals == null
                        ? "%s: %,d outstanding".formatted(spec.name(), spec.outstanding())
                        : "%s: %,d per second%s"
                                .formatted(
                                        spec.name(),
                                        spec.ratePerSecond(),
                                        arrivals.kind() == Arrivals.Kind.POISSON ? ", Poisson" : ""),
                seconds);
    }

    private MeasuredLoad measure(final LoadSpec spec) throws IOException, InterruptedException {
        final double startSeconds = progress.elapsedSeconds() + spec.warmupSeconds();
        final String hlog = RunDirectory.hlog(spec.name());
        final LoadMeter.Measured<Reported> load =
                meter.measure(sender, spec, directory.path().resolve(hlog), this::observe);
        final ClusterUsage used = load.seen().used();
        return new MeasuredLoad(
                spec,
                startSeconds,
                load.sent(),
                Optional.ofNullable(load.disturbance()),
                used,
                load.use(),
                load.seen().events(),
                load.seen().waitsNs(),
                hlog,
                stagesOf(spec, load.window(), used.leaderId()));
    }

    /** Queries the nodes until the measured part ends, at most once per histogram interval. */
    private Reported observe(final LoadMeter.Sending load) throws InterruptedException {
        final LoadWindow window = load.window();
        final List<StatusReport> before = watch.ask();
        final Map<String, Long> waitedNs = watch.waitsNsSince(Map.of());
        final ClusterEvents events = new ClusterEvents(window.measureFromNs(), watch.isOneProcess());
        events.onLook(System.nanoTime(), before);
        final long lookNs = Math.max(MIN_LOOK_NS, intervalNs());
        for (long nextNs = System.nanoTime() + lookNs;
                nextNs < window.endNs() && load.await(nextNs);
                nextNs += lookNs) {
            cluster.check();
            look(events);
        }
        load.await(window.endNs());
        final List<StatusReport> after = watch.ask();
        events.onLook(System.nanoTime(), after);
        return new Reported(usage(after).since(usage(before)), events.events(), watch.waitsNsSince(waitedNs));
    }

    private ClusterUsage usage(final List<StatusReport> reports) {
        return ClusterUsage.of(reports, watch.isOneProcess());
    }

    private @Nullable StageRecord stagesOf(final LoadSpec spec, final LoadWindow window, final int leaderId)
            throws IOException, InterruptedException {
        if (settings.integer(BenchSetting.STAGES_EVERY) == 0) {
            return null;
        }
        TimeUnit.NANOSECONDS.sleep(STAGES_WRITTEN_NS);
        final Optional<StageFile> file;
        try {
            file = cluster.stageTimes(leaderId);
        } catch (final StorageException e) {
            progress.result(String.valueOf(e.getMessage()));
            return null;
        }
        if (file.isEmpty()) {
            return null;
        }
        final StageBreakdown breakdown = new StageBreakdown(file.get(), window.measureFromNs(), window.endNs());
        if (!breakdown.isUsable()) {
            progress.result("too few commands for a breakdown by stage: count=" + breakdown.count());
            return null;
        }
        final String hlog = directory.writeHistograms(
                spec.name() + ".stages", breakdown.intervals(spec.name(), tag -> track(tag, window)));
        return breakdown.toRecord(spec.name(), hlog);
    }

    private LatencyTrack track(final String tag, final LoadWindow window) {
        return LatencyTrack.from(
                tag,
                window.measureFromNs(),
                window.measuredNs(),
                Math.max(intervalNs(), window.measuredNs() / INTERVALS_IN_MEMORY));
    }

    private long intervalNs() {
        return TimeUnit.MILLISECONDS.toNanos(settings.integer(BenchSetting.INTERVAL_MS));
    }

    private void look(final ClusterEvents events) {
        try {
            events.onLook(System.nanoTime(), watch.ask());
        } catch (final ClusterException e) {
            // Ignore the failure: a node may be too busy to answer. The next successful query also reports the events
            // that were missed here.
            return;
        }
    }

    @Override
    public void close() {
        progress.reserve(0);
        sender.close();
        watch.close();
    }
}
