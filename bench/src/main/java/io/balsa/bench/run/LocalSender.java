package io.balsa.bench.run;

import io.balsa.bench.cluster.BenchCluster;
import io.balsa.bench.load.Arrivals;
import io.balsa.bench.load.CommandPort;
import io.balsa.bench.load.LoadGenerator;
import io.balsa.bench.load.LoadResult;
import io.balsa.bench.load.LoadWindow;
import io.balsa.bench.load.Outcomes;
import io.balsa.bench.load.WorkloadPort;
import io.balsa.bench.probe.HiccupWatch;
import io.balsa.bench.profile.BenchSetting;
import io.balsa.bench.profile.BenchSettings;
import io.balsa.bench.result.LoadRecord;
import io.balsa.bench.stats.LatencyLog;
import io.balsa.bench.stats.LatencyTrack;
import io.balsa.client.ClientConfig;
import io.balsa.compare.fork.LatencyHistogram;
import io.balsa.rig.machine.ProcessMeter;
import io.balsa.rig.machine.ProcessUse;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/** Sends loads on the calling thread. {@link LoadMain} uses this class, so it may use only the library's released API. */
public final class LocalSender implements LoadSender {
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(30);
    private static final long GROUP_MS = 100;

    private final WorkloadPort port;
    private final long intervalNs;
    private final ProcessMeter meter = new ProcessMeter();

    LocalSender(final WorkloadPort port, final BenchSettings settings) {
        this.port = port;
        intervalNs = TimeUnit.MILLISECONDS.toNanos(settings.integer(BenchSetting.INTERVAL_MS));
    }

    static LocalSender open(final ClientConfig.Builder config, final BenchSettings settings, final Runnable tick) {
        final WorkloadPort port = WorkloadPort.open(config, settings);
        try {
            // Hosts may still be creating their groups.
            port.awaitConnected(CONNECT_TIMEOUT.plusMillis(GROUP_MS * settings.integer(BenchSetting.CLUSTER_GROUPS)));
            port.prepare(tick);
            return new LocalSender(port, settings);
        } catch (final RuntimeException e) {
            port.close();
            throw e;
        }
    }

    /** Returns the port that sends the commands. */
    public CommandPort port() {
        return port;
    }

    @Override
    public SentLoad send(final LoadSpec load, final @Nullable Path hlog) throws IOException, InterruptedException {
        if (hlog == null) {
            return sendThrough(port, load);
        }
        final LoadWindow window = begin(load);
        try (LatencyLog log = new LatencyLog(hlog, window.measureFromNs(), window.measuredNs(), intervalNs)) {
            final String tag = LoadRecord.hiccupTag(load.name());
            final LatencyTrack hiccups = log.track(tag, List.of());
            final HiccupWatch watch = new HiccupWatch(window.measureFromNs(), window.endNs(), hiccups);
            final SentLoad sent;
            try {
                sent = run(port, load, window, log::track);
            } finally {
                watch.stop();
            }
            sent.histograms().put(tag, LatencyHistogram.encode(hiccups.total()));
            return sent;
        }
    }

    /** Runs a load through a wrapper of {@link #port}, without writing raw latencies. */
    public SentLoad sendThrough(final CommandPort through, final LoadSpec load) {
        final LoadWindow window = begin(load);
        final long lengthNs = window.measuredNs();
        return run(through, load, window, (tag, kinds) -> new LatencyTrack(
                        tag, window.measureFromNs(), lengthNs, lengthNs, 0)
                .splitBy(kinds));
    }

    private LoadWindow begin(final LoadSpec load) {
        port.awaitConnected(CONNECT_TIMEOUT);
        port.begin();
        return load.startingAt(System.nanoTime());
    }

    private SentLoad run(
            final CommandPort through,
            final LoadSpec load,
            final LoadWindow window,
            final BiFunction<String, List<String>, LatencyTrack> tracks) {
        final LatencyTrack response = tracks.apply(load.name(), port.kinds());
        final Arrivals arrivals = load.arrivals();
        final LatencyTrack service =
                arrivals == null ? null : tracks.apply(LoadRecord.serviceTag(load.name()), List.of());
        final LoadGenerator generator =
                LoadGenerator.of(through, load.outstanding(), arrivals, window, response, service);
        final long beforeNs = cpuNs();
        final LoadResult result = generator.run();
        final long usedNs = cpuNs() - beforeNs;
        final Map<String, String> histograms = new LinkedHashMap<>();
        histograms.put(load.name(), LatencyHistogram.encode(result.response().total()));
        result.response()
                .kinds()
                .forEach((kind, track) -> histograms.put(
                        LatencyTrack.kindTag(load.name(), kind), LatencyHistogram.encode(track.total())));
        if (load.arrivals() != null) {
            histograms.put(
                    LoadRecord.serviceTag(load.name()),
                    LatencyHistogram.encode(result.service().total()));
        }
        return new SentLoad(
                result.answeredPerSecond(),
                generator.completed(),
                new Outcomes(
                        generator.completed() + result.unanswered(),
                        port.rejected(),
                        result.refused() + result.unanswered()),
                usedNs,
                port.meanRequestBytes(),
                histograms,
                result.refused() + result.unanswered() > 0 ? result.failure(0) : null,
                result.failure(load.ratePerSecond()));
    }

    /** Returns the processor time of this JVM. */
    static long cpuNs() {
        return ProcessMeter.processorNs(ProcessHandle.current());
    }

    @Override
    public ProcessUse useWith(final BenchCluster cluster) {
        return cluster.use().plus(meter.readOwn());
    }

    @Override
    public void close() {
        port.close();
    }
}
