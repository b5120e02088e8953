package io.balsa.bench.run;

import io.balsa.bench.cluster.BenchCluster;
import io.balsa.bench.cluster.ClusterEvent;
import io.balsa.bench.cluster.ClusterEvents;
import io.balsa.bench.cluster.ClusterUsage;
import io.balsa.bench.cluster.ClusterWatch;
import io.balsa.bench.cluster.Topology;
import io.balsa.bench.load.LoadWindow;
import io.balsa.bench.measure.LoadMeter;
import io.balsa.bench.measure.LoadSender;
import io.balsa.bench.measure.LoadSpec;
import io.balsa.bench.measure.MeasuredLoad;
import io.balsa.bench.measure.Sending;
import io.balsa.bench.measure.Usage;
import io.balsa.bench.profile.BenchSetting;
import io.balsa.bench.profile.BenchSettings;
import io.balsa.bench.result.ResultDirectory;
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
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.HdrHistogram.Histogram;
import org.jspecify.annotations.Nullable;

/** Collects what only nodes of Balsa report about a load: their events, their waits and their stage times. Threading: one thread. */
final class NodeObserver {
    /** How long to wait until a node has written the time that commands spent in each stage. A node writes these times every 100 ms. */
    private static final long STAGES_WRITTEN_NS = TimeUnit.MILLISECONDS.toNanos(300);

    /** Stage times are sorted into intervals after the load, for all stages at once. */
    private static final int INTERVALS_IN_MEMORY = 64;

    /**
     * Shortest time between two queries to the nodes, even if the histogram intervals are shorter. More frequent queries would add
     * noticeable load to the nodes.
     */
    private static final long MIN_POLL_NS = TimeUnit.MILLISECONDS.toNanos(250);

    private final BenchCluster cluster;
    private final ClusterWatch watch;
    private final BenchSettings settings;
    private final RunDirectory directory;
    private final Progress progress;
    private final LoadSender sender;
    private final LoadMeter meter;

    NodeObserver(
            final BenchCluster cluster,
            final ClusterWatch watch,
            final LoadSender sender,
            final BenchSettings settings,
            final RunDirectory directory,
            final Progress progress) {
        this.cluster = cluster;
        this.watch = watch;
        this.sender = sender;
        this.settings = settings;
        this.directory = directory;
        this.progress = progress;
        meter = new LoadMeter(
                () -> new Usage(ClusterUsage.of(watch.ask(), watch.isOneProcess()), sender.useWith(cluster), 0),
                Topology.of(settings).hosts().isEmpty(),
                progress::tick);
    }

    /** Measures a load, and writes its raw latencies. */
    ObservedLoad measure(final LoadSpec spec) throws IOException, InterruptedException {
        final double startSeconds = progress.elapsedSeconds() + spec.warmupSeconds();
        final Path hlog = directory.path().resolve(ResultDirectory.hlog(spec.name()));
        final List<ClusterEvent> events = new ArrayList<>();
        final Map<String, Long> waitsNs = new LinkedHashMap<>();
        final MeasuredLoad measured = meter.measure(sender, spec, hlog, load -> {
            final Map<String, Long> waitedNs = watch.waitsNsSince(Map.of());
            events.addAll(pollEvents(load));
            waitsNs.putAll(watch.waitsNsSince(waitedNs));
        });
        return new ObservedLoad(measured, startSeconds, events, waitsNs, stagesOf(measured));
    }

    /** Queries the nodes until the measured part ends, at most once per histogram interval. */
    private List<ClusterEvent> pollEvents(final Sending load) throws InterruptedException {
        final LoadWindow window = load.window();
        final ClusterEvents events = new ClusterEvents(window.measureFromNs(), watch.isOneProcess());
        poll(events);
        final long pollNs = Math.max(MIN_POLL_NS, intervalNs());
        for (long nextNs = System.nanoTime() + pollNs;
                nextNs < window.endNs() && load.await(nextNs);
                nextNs += pollNs) {
            cluster.check();
            try {
                poll(events);
            } catch (final ClusterException _) {
                // A node may be too busy to answer. The next query also reports the events that this one has missed.
                continue;
            }
        }
        load.await(window.endNs());
        poll(events);
        return events.events();
    }

    private void poll(final ClusterEvents events) {
        final List<StatusReport> reports = watch.ask();
        events.onLook(System.nanoTime(), reports);
    }

    private @Nullable StageRecord stagesOf(final MeasuredLoad load) throws IOException, InterruptedException {
        if (settings.integer(BenchSetting.STAGES_EVERY) == 0) {
            return null;
        }
        TimeUnit.NANOSECONDS.sleep(STAGES_WRITTEN_NS);
        final Optional<StageFile> file;
        try {
            file = cluster.stageTimes(load.used().nodes().leaderId());
        } catch (final StorageException e) {
            progress.result(String.valueOf(e.getMessage()));
            return null;
        }
        if (file.isEmpty()) {
            return null;
        }
        final String name = load.load().name();
        final long lengthNs = Math.round(load.load().seconds() * 1e9);
        final StageBreakdown breakdown = new StageBreakdown(file.get(), load.fromNs(), load.fromNs() + lengthNs);
        if (!breakdown.isUsable()) {
            progress.result("too few commands for a breakdown by stage: count=" + breakdown.count());
            return null;
        }
        final long intervalNs = Math.max(intervalNs(), lengthNs / INTERVALS_IN_MEMORY);
        final List<Histogram> intervals =
                breakdown.intervals(name, tag -> LatencyTrack.from(tag, load.fromNs(), lengthNs, intervalNs));
        return breakdown.toRecord(name, directory.writeHistograms(name + ".stages", intervals));
    }

    private long intervalNs() {
        return TimeUnit.MILLISECONDS.toNanos(settings.integer(BenchSetting.INTERVAL_MS));
    }
}
