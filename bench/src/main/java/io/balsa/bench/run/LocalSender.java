package io.balsa.bench.run;

import io.balsa.bench.cluster.BenchCluster;
import io.balsa.bench.load.CommandPort;
import io.balsa.bench.load.LoadGenerator;
import io.balsa.bench.load.LoadResult;
import io.balsa.bench.load.LoadWindow;
import io.balsa.bench.load.Outcomes;
import io.balsa.bench.load.RunningLoad;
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
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/** Sends loads from this JVM. {@link LoadMain} uses this class, so it may use only the library's released API. */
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
    public SentLoad send(final LoadSpec load, final @Nullable Path hlog, final CompletableFuture<?> end)
            throws IOException, InterruptedException {
        port.begin();
        final LoadWindow window = load.startingAt(System.nanoTime());
        if (hlog == null) {
            return run(List.of(port), load, window, end, totalsOf(window));
        }
        try (LatencyLog log = new LatencyLog(hlog, window.measureFromNs(), window.measuredNs(), intervalNs)) {
            final String tag = LoadRecord.hiccupTag(load.name());
            final LatencyTrack hiccups = log.track(tag, List.of());
            final HiccupWatch watch = new HiccupWatch(window.measureFromNs(), window.endNs(), hiccups);
            final SentLoad sent;
            try {
                sent = run(List.of(port), load, window, end, log::track);
            } finally {
                watch.stop();
            }
            sent.histograms().put(tag, LatencyHistogram.encode(hiccups.total()));
            return sent;
        }
    }

    /** Runs a load through a wrapper of {@link #port}, without writing raw latencies. */
    public SentLoad sendThrough(final CommandPort through, final LoadSpec load) throws InterruptedException {
        port.begin();
        final LoadWindow window = load.startingAt(System.nanoTime());
        return run(List.of(through), load, window, new CompletableFuture<>(), totalsOf(window));
    }

    private static BiFunction<String, List<String>, LatencyTrack> totalsOf(final LoadWindow window) {
        final long lengthNs = window.measuredNs();
        return (tag, kinds) -> new LatencyTrack(tag, window.measureFromNs(), lengthNs, lengthNs, 0).splitBy(kinds);
    }

    /**
     * Divides a load among ports, and runs each part on a thread of its own. A small load leaves some ports unused.
     *
     * @param tracks creates a track for a tag and the kinds of operation. The first track of a tag ends with the latencies of all parts
     */
    public static SentLoad run(
            final List<? extends CommandPort> ports,
            final LoadSpec load,
            final LoadWindow window,
            final CompletableFuture<?> end,
            final BiFunction<String, List<String>, LatencyTrack> tracks)
            throws InterruptedException {
        final List<LoadGenerator> parts = new ArrayList<>();
        for (final LoadSpec part : load.split(ports.size())) {
            final CommandPort port = ports.get(parts.size());
            final LatencyTrack response = tracks.apply(load.name(), port.kinds());
            final LatencyTrack service =
                    part.arrivals() == null ? null : tracks.apply(LoadRecord.serviceTag(load.name()), List.of());
            parts.add(LoadGenerator.of(port, part.outstanding(), part.arrivals(), window, response, service));
        }
        final long beforeNs = ProcessMeter.processorNs(ProcessHandle.current());
        try (RunningLoad running = new RunningLoad(parts)) {
            final var unused = end.thenRun(running::finish);
            final LoadResult result = running.result();
            final long usedNs = ProcessMeter.processorNs(ProcessHandle.current()) - beforeNs;
            final long failed = result.refused() + result.unanswered();
            return new SentLoad(
                    result.answeredPerSecond(),
                    running.completed(),
                    new Outcomes(
                            running.completed() + result.unanswered(),
                            ports.stream().mapToLong(CommandPort::rejected).sum(),
                            failed,
                            ports.stream()
                                    .mapToLong(CommandPort::receivedEvents)
                                    .sum(),
                            ports.stream().mapToLong(CommandPort::missedEvents).sum()),
                    usedNs,
                    ports.get(0).meanRequestBytes(),
                    histogramsOf(load, result),
                    failed > 0 ? result.failure(0) : null,
                    result.failure(load.ratePerSecond()));
        }
    }

    private static Map<String, String> histogramsOf(final LoadSpec load, final LoadResult result) {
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
        return histograms;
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
