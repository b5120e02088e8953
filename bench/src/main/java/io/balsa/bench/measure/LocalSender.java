package io.balsa.bench.measure;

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
import io.balsa.bench.stats.HistogramLog;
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
import org.agrona.CloseHelper;
import org.jspecify.annotations.Nullable;

/**
 * Sends loads from this JVM, with a thread for each port. {@link LoadMain} uses this class, so it may use only the library's released API.
 */
public final class LocalSender implements LoadSender {
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(30);
    private static final long GROUP_MS = 100;

    /** The log of a load that ends with its event has at least this many intervals. The last one also takes all later latencies. */
    private static final long EVENT_INTERVALS = 256;

    private final List<? extends CommandPort> ports;
    private final long intervalNs;
    private final ProcessMeter meter = new ProcessMeter();

    /** The port of a workload, which this sender owns. Its log is written while a load runs, with service times and hiccups. */
    private @Nullable WorkloadPort workload;

    /**
     * Creates a sender for ports that the caller closes. Its logs have only the response times, and are written after each load.
     *
     * @param intervalNs length of an interval in the logs
     */
    public LocalSender(final List<? extends CommandPort> ports, final long intervalNs) {
        this.ports = ports;
        this.intervalNs = intervalNs;
    }

    LocalSender(final WorkloadPort port, final BenchSettings settings) {
        this(List.of(port), TimeUnit.MILLISECONDS.toNanos(settings.integer(BenchSetting.INTERVAL_MS)));
        workload = port;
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

    /** Returns the port of each thread. */
    public List<? extends CommandPort> ports() {
        return ports;
    }

    @Override
    public SentLoad send(final LoadSpec load, final @Nullable Path hlog, final CompletableFuture<?> end)
            throws IOException, InterruptedException {
        ports.forEach(CommandPort::begin);
        final LoadWindow window = load.startingAt(System.nanoTime());
        final long fromNs = window.measureFromNs();
        final long lengthNs = window.measuredNs();
        if (hlog == null) {
            return run(
                    load,
                    window,
                    end,
                    (tag, kinds) -> new LatencyTrack(tag, fromNs, lengthNs, lengthNs, 0).splitBy(kinds));
        }
        return workload == null ? runAndLog(load, window, end, hlog) : runWhileLogging(load, window, end, hlog);
    }

    /** Keeps the latencies in memory, so that those of several threads can be added up. */
    private SentLoad runAndLog(
            final LoadSpec load, final LoadWindow window, final CompletableFuture<?> end, final Path hlog)
            throws IOException, InterruptedException {
        final long lengthNs =
                Math.max(Math.round(load.seconds() * 1e9), load.endsWithEvent() ? EVENT_INTERVALS * intervalNs : 0);
        final List<LatencyTrack> responses = new ArrayList<>();
        final SentLoad sent = run(load, window, end, (tag, _) -> {
            if (!tag.equals(load.name())) {
                return LatencyTrack.unread();
            }
            responses.add(LatencyTrack.from(tag, window.measureFromNs(), lengthNs, intervalNs));
            return responses.getLast();
        });
        HistogramLog.write(hlog, responses.getFirst().intervals());
        return sent;
    }

    private SentLoad runWhileLogging(
            final LoadSpec load, final LoadWindow window, final CompletableFuture<?> end, final Path hlog)
            throws IOException, InterruptedException {
        try (LatencyLog log = new LatencyLog(hlog, window.measureFromNs(), window.measuredNs(), intervalNs)) {
            final String tag = LoadRecord.hiccupTag(load.name());
            final LatencyTrack hiccups = log.track(tag, List.of());
            final HiccupWatch watch = new HiccupWatch(window.measureFromNs(), window.endNs(), hiccups);
            final SentLoad sent;
            try {
                sent = run(load, window, end, log::track);
            } finally {
                watch.stop();
            }
            sent.histograms().put(tag, LatencyHistogram.encode(hiccups.total()));
            return sent;
        }
    }

    /**
     * Divides a load among the ports. A small load leaves some ports unused.
     *
     * @param tracks creates a track for a tag and the kinds of operation. The first track of a tag ends with the latencies of all parts
     */
    private SentLoad run(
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
        CloseHelper.close(workload);
    }
}
