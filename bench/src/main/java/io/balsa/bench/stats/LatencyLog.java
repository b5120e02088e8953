package io.balsa.bench.stats;

import io.balsa.compare.fork.LatencyHistogram;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Timer;
import java.util.TimerTask;
import java.util.concurrent.TimeUnit;
import org.HdrHistogram.Histogram;
import org.jspecify.annotations.Nullable;

/**
 * Writes the tracks of one measured phase to an {@code .hlog} file.
 *
 * <p>A short phase is written when it is over, so that writing disturbs nothing. A long phase is written while it runs, on a thread of
 * this object. A very long phase also gets an overview: a second log with fewer and longer intervals, which a report reads quickly.
 *
 * <p>Threading: one owner, which closes the log after recording has ended.
 */
public final class LatencyLog implements AutoCloseable {
    private static final int KEPT_INTERVALS = 64;

    private final long startNs;
    private final long lengthNs;
    private final long intervalNs;
    private final long startEpochMs;
    private final HistogramLog file;
    private final List<LatencyTrack> tracks = new ArrayList<>();
    private final @Nullable HistogramLog overview;
    /** The unfinished interval of each tag in the overview. */
    private final Map<String, Histogram> joined = new LinkedHashMap<>();

    private final Timer writer;

    /** Creates the file for a phase that starts at {@code startNs} on the monotonic clock. */
    public LatencyLog(final Path path, final long startNs, final long lengthNs, final long intervalNs)
            throws IOException {
        this.startNs = startNs;
        this.lengthNs = lengthNs;
        this.intervalNs = intervalNs;
        startEpochMs = System.currentTimeMillis() + TimeUnit.NANOSECONDS.toMillis(startNs - System.nanoTime());
        file = new HistogramLog(path, startEpochMs);
        overview = lengthNs / intervalNs > LatencyTrack.MOST_INTERVALS
                ? new HistogramLog(overviewOf(path), startEpochMs)
                : null;
        writer = new Timer("bench-latency-log", true);
        final long periodMs = Math.max(1, TimeUnit.NANOSECONDS.toMillis(intervalNs));
        writer.schedule(
                new TimerTask() {
                    @Override
                    public void run() {
                        drain();
                    }
                },
                periodMs,
                periodMs);
    }

    /** Adds a track, which also records these kinds of operation apart. Its latencies must arrive in the order of time. */
    public synchronized LatencyTrack track(final String tag, final List<String> kinds) {
        final LatencyTrack track =
                new LatencyTrack(tag, startNs, lengthNs, intervalNs, startEpochMs, KEPT_INTERVALS).splitBy(kinds);
        tracks.add(track);
        return track;
    }

    synchronized void drain() {
        tracks.forEach(track -> track.drain(this::append, false));
    }

    /** Writes the remaining intervals. The tracks keep only their totals. */
    @Override
    public synchronized void close() throws IOException {
        writer.cancel();
        tracks.forEach(track -> track.drain(this::append, true));
        tracks.clear();
        try (file;
                overview) {
            if (overview != null) {
                joined.values().stream().filter(rest -> rest.getTag() != null).forEach(overview::append);
            }
        }
    }

    private void append(final Histogram interval) {
        file.append(interval);
        if (overview != null) {
            final Histogram sum = joined.computeIfAbsent(interval.getTag(), tag -> LatencyHistogram.create());
            sum.setTag(interval.getTag());
            sum.add(interval);
            if (TimeUnit.MILLISECONDS.toNanos(sum.getEndTimeStamp() - sum.getStartTimeStamp())
                    >= lengthNs / LatencyTrack.MOST_INTERVALS) {
                overview.append(sum);
                sum.reset();
            }
        }
    }

    /** Returns the overview of a log if it has one, or else the log itself. */
    public static Path shortestOf(final Path log) {
        return Files.exists(overviewOf(log)) ? overviewOf(log) : log;
    }

    private static Path overviewOf(final Path log) {
        return log.resolveSibling(log.getFileName() + ".overview");
    }
}
