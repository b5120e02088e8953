package io.balsa.bench.run;

import io.balsa.bench.cluster.BenchCluster;
import io.balsa.bench.cluster.ClusterEvents;
import io.balsa.bench.cluster.ClusterUsage;
import io.balsa.bench.cluster.ClusterWatch;
import io.balsa.bench.load.Arrivals;
import io.balsa.bench.load.ClosedLoop;
import io.balsa.bench.load.LoadGenerator;
import io.balsa.bench.load.LoadResult;
import io.balsa.bench.load.LoadWindow;
import io.balsa.bench.load.OpenLoop;
import io.balsa.bench.load.Pacer;
import io.balsa.bench.load.WorkloadPort;
import io.balsa.bench.probe.Disturbance;
import io.balsa.bench.probe.HiccupWatch;
import io.balsa.bench.probe.ProcessMeter;
import io.balsa.bench.probe.ProcessUse;
import io.balsa.bench.probe.ProcessorTime;
import io.balsa.bench.probe.Warmup;
import io.balsa.bench.probe.WarmupRecord;
import io.balsa.bench.profile.BenchSetting;
import io.balsa.bench.profile.BenchSettings;
import io.balsa.bench.result.LoadRecord;
import io.balsa.bench.result.RunDirectory;
import io.balsa.bench.result.StageRecord;
import io.balsa.bench.stages.StageBreakdown;
import io.balsa.bench.stats.LatencyLog;
import io.balsa.bench.stats.LatencyTrack;
import io.balsa.client.StatusReport;
import io.balsa.compare.platform.Progress;
import io.balsa.disk.StorageException;
import io.balsa.kv.tools.ClusterException;
import io.balsa.node.StageFile;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.SystemNanoClock;
import org.jspecify.annotations.Nullable;

/**
 * Runs workloads (loads) on one cluster, one after the other, through one client session.
 *
 * <p>The load runs on its own thread, so that queries to the nodes never delay a command. The calling thread asks the nodes for their
 * resource usage at the start and the end of the measured part. During the measured part, it asks the nodes for events. A third thread
 * measures the wake-up delay of sleeping threads in this JVM. Threading: one thread.
 */
public final class LoadPhases implements AutoCloseable {
    private static final long DRAIN_NS = TimeUnit.SECONDS.toNanos(5);
    private static final double NS_PER_SECOND = 1e9;
    /** How long to wait until a node has written the time that commands spent in each stage. A node writes these times every 100 ms. */
    private static final long STAGES_WRITTEN_NS = TimeUnit.MILLISECONDS.toNanos(300);

    /** Stage times are sorted into intervals after the load, for all stages at once. */
    private static final int INTERVALS_IN_MEMORY = 64;

    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(10);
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
    private final WorkloadPort port;
    private final ProcessMeter meter = new ProcessMeter();
    private final ExecutorService thread = Executors.newSingleThreadExecutor();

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
            final Progress progress) {
        this.cluster = cluster;
        watch = cluster.watch();
        this.settings = settings;
        this.directory = directory;
        this.progress = progress;
        port = WorkloadPort.open(cluster.clientConfig(), settings);
        port.awaitConnected(CONNECT_TIMEOUT);
        port.prepare(progress::tick);
    }

    /** Waits until the cluster accepts commands. A client that was idle for a long time must connect again. */
    public void awaitConnected() {
        port.awaitConnected(CONNECT_TIMEOUT);
    }

    /**
     * Warms up the cluster with a fixed number of outstanding commands (a closed loop). The latencies are discarded.
     *
     * @throws InterruptedException if the thread is interrupted
     */
    public LoadResult warmUp(final LoadSpec spec) throws InterruptedException {
        progress.phase("warm-up, %,d outstanding".formatted(spec.outstanding()), spec.totalSeconds());
        final LoadWindow window = window(spec);
        port.begin();
        final LatencyTrack track = track(spec.name(), window);
        final Future<LoadResult> load =
                start(new ClosedLoop(port, spec.outstanding(), SystemNanoClock.INSTANCE, window, track));
        await(window.endNs(), load);
        return resultOf(spec, load);
    }

    /**
     * Sends load until the nodes and the load generator are warm, or the limit in the settings is reached.
     *
     * @throws IllegalStateException if commands fail
     */
    public WarmupRecord warmUp(final int outstanding) throws InterruptedException {
        final Warmup warmup = Warmup.of(settings, use());
        progress.phase("warm-up, %,d outstanding".formatted(outstanding), warmup.plannedSeconds());
        final LoadSpec slice = new LoadSpec("warmup", outstanding, null, 0, warmup.sliceSeconds());
        while (!warmup.isOver()) {
            final LoadWindow window = window(slice);
            port.begin();
            final LoadResult result = new ClosedLoop(port, outstanding, SystemNanoClock.INSTANCE, window, track(slice.name(), window)).run();
            if (result.refused() + result.unanswered() > 0) {
                throw new IllegalStateException("the warm-up failed: " + result.failure(0));
            }
            warmup.onSlice(result.answeredPerSecond(), use());
            progress.tick();
        }
        progress.result(warmup.result().describe());
        return warmup.result();
    }

    private ProcessUse use() {
        return cluster.use().plus(meter.readOwn());
    }

    /**
     * Runs one workload and measures it.
     *
     * @throws IOException when raw latencies cannot be written
     * @throws InterruptedException if the thread is interrupted
     */
    public MeasuredLoad run(final LoadSpec spec) throws IOException, InterruptedException {
        final Arrivals arrivals = spec.arrivals();
        progress.phase(
                arrivals == null ? "closed loop, %,d outstanding".formatted(spec.outstanding())
                        : "open loop, %,d/s%s".formatted(spec.ratePerSecond(), arrivals.kind() == Arrivals.Kind.POISSON ? ", Poisson" : ""),
                spec.totalSeconds());
        final LoadWindow window = window(spec);
        port.begin();
        final Path file = directory.path().resolve(RunDirectory.hlog(spec.name()));
        try (LatencyLog log = new LatencyLog(file, window.measureFromNs(), window.measuredNs(), intervalNs())) {
            final LatencyTrack response = log.track(spec.name(), port.kinds());
            final LatencyTrack hiccups = log.track(LoadRecord.hiccupTag(spec.name()), List.of());
            if (arrivals == null) {
                return measure(spec, window, hiccups, new ClosedLoop(port, spec.outstanding(), SystemNanoClock.INSTANCE, window, response));
            }
            final LatencyTrack service = log.track(LoadRecord.serviceTag(spec.name()), List.of());
            final Pacer pacer = new Pacer(port, window.startNs(), arrivals);
            try {
                return measure(spec, window, hiccups, new OpenLoop(port, arrivals, SystemNanoClock.INSTANCE, window, response, service));
            } finally {
                pacer.close();
            }
        }
    }

    private MeasuredLoad measure(final LoadSpec spec, final LoadWindow window, final LatencyTrack hiccups, final LoadGenerator generator)
            throws IOException, InterruptedException {
        final double startSeconds = progress.elapsedSeconds() + spec.warmupSeconds();
        final HiccupWatch hiccupWatch = new HiccupWatch(window.measureFromNs(), window.endNs(), hiccups);
        try {
            final Future<LoadResult> load = start(generator);
            await(window.measureFromNs(), load);
            final ProcessUse useBefore = use();
            final long completedBefore = generator.completed();
            final Optional<ProcessorTime> busyBefore = ProcessorTime.read();
            final long ownBefore = ownCpuNs();
            final List<StatusReport> before = watch.ask();
            final ClusterEvents events = new ClusterEvents(window.measureFromNs(), watch.isOneProcess());
            events.onLook(System.nanoTime(), before);
            awaitLooking(window.endNs(), load, events);
            final long completed = generator.completed() - completedBefore;
            final List<StatusReport> after = watch.ask();
            final long ownNs = ownCpuNs() - ownBefore;
            final Optional<ProcessorTime> busyAfter = ProcessorTime.read();
            events.onLook(System.nanoTime(), after);
            final ProcessUse processes = use().since(useBefore);
            final LoadResult result = resultOf(spec, load);
            hiccupWatch.stop();
            final ClusterUsage used = usage(after).since(usage(before));
            // If the nodes run in this JVM, ownNs already includes their processor time.
            final long measuredNs = watch.isOneProcess() ? ownNs : ownNs + used.cpuNs();
            return new MeasuredLoad(
                    spec,
                    port.meanRequestBytes(),
                    startSeconds,
                    result,
                    hiccups,
                    busyBefore.flatMap(earlier -> busyAfter.map(now -> Disturbance.between(earlier, now, measuredNs))),
                    used,
                    processes,
                    completed,
                    events.events(),
                    RunDirectory.hlog(spec.name()),
                    stagesOf(spec, window, used.leaderId()));
        } finally {
            hiccupWatch.stop();
        }
    }

    private static long ownCpuNs() {
        return ProcessHandle.current()
                .info()
                .totalCpuDuration()
                .orElse(Duration.ZERO)
                .toNanos();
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

    private Future<LoadResult> start(final LoadGenerator generator) {
        return thread.submit((Callable<LoadResult>) generator::run);
    }

    private static LoadResult resultOf(final LoadSpec spec, final Future<LoadResult> load) throws InterruptedException {
        try {
            return load.get();
        } catch (final ExecutionException e) {
            throw new IllegalStateException("the load failed: load=" + spec.name() + ", cause=" + e.getCause(), e);
        }
    }

    private static LoadWindow window(final LoadSpec spec) {
        return LoadWindow.of(
                System.nanoTime(),
                Math.round(spec.warmupSeconds() * NS_PER_SECOND),
                Math.round(spec.seconds() * NS_PER_SECOND),
                DRAIN_NS);
    }

    private LatencyTrack track(final String tag, final LoadWindow window) {
        final long untilMeasuredMs = (window.measureFromNs() - System.nanoTime()) / 1_000_000;
        return new LatencyTrack(
                tag,
                window.measureFromNs(),
                window.measuredNs(),
                Math.max(intervalNs(), window.measuredNs() / INTERVALS_IN_MEMORY),
                System.currentTimeMillis() + untilMeasuredMs);
    }

    private long intervalNs() {
        return TimeUnit.MILLISECONDS.toNanos(settings.integer(BenchSetting.INTERVAL_MS));
    }

    /** Waits until a given time. While it waits, it queries the nodes, at most once per histogram interval. */
    private void awaitLooking(final long untilNs, final Future<?> load, final ClusterEvents events)
            throws InterruptedException {
        final long lookNs = Math.max(MIN_LOOK_NS, intervalNs());
        long nextNs = System.nanoTime() + lookNs;
        while (nextNs < untilNs && !load.isDone()) {
            await(nextNs, load);
            look(events);
            nextNs += lookNs;
        }
        await(untilNs, load);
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

    /** Waits until a given time, or until the task that sends the commands has ended. */
    private void await(final long untilNs, final Future<?> load) throws InterruptedException {
        for (long leftNs = untilNs - System.nanoTime(); leftNs > 0; leftNs = untilNs - System.nanoTime()) {
            if (load.isDone()) {
                return;
            }
            TimeUnit.NANOSECONDS.sleep(Math.min(leftNs, TimeUnit.MILLISECONDS.toNanos(500)));
            progress.tick();
        }
    }

    @Override
    public void close() {
        thread.shutdownNow();
        port.close();
        watch.close();
    }
}
