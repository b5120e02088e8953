package io.balsa.bench.stats;

import java.util.ArrayList;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.TimerTask;
import java.util.Timer;

/**
 * Writes the tracks of one measured phase to an {@code .hlog} file.
 *
 * <p>A short phase is written when it is over, so that writing disturbs nothing. A long phase is written while it runs, on a thread of
 * this object. Threading: one owner, which closes the log after recording has ended.
 */
public final class LatencyLog implements AutoCloseable {
    private static final int KEPT_INTERVALS = 64;

    private final long startNs;
    private final long lengthNs;
    private final long intervalNs;
    private final long startEpochMs;
    private final HistogramLog file;
    private final List<LatencyTrack> tracks = new ArrayList<>();
    private final Timer writer;

    /** Creates the file for a phase that starts at {@code startNs} on the monotonic clock. */
    public LatencyLog(final Path path, final long startNs, final long lengthNs, final long intervalNs) throws IOException {
        this.startNs = startNs;
        this.lengthNs = lengthNs;
        this.intervalNs = intervalNs;
        startEpochMs = System.currentTimeMillis() + TimeUnit.NANOSECONDS.toMillis(startNs - System.nanoTime());
        file = new HistogramLog(path, startEpochMs);
        writer = new Timer("bench-latency-log", true);
        final long periodMs = Math.max(1, TimeUnit.NANOSECONDS.toMillis(intervalNs));
        writer.schedule(new TimerTask() {
            @Override
            public void run() {
                drain();
            }
        }, periodMs, periodMs);
    }

    /** Adds a track, which also records these kinds of operation apart. Its latencies must arrive in the order of time. */
    public synchronized LatencyTrack track(final String tag, final List<String> kinds) {
        final LatencyTrack track = new LatencyTrack(tag, startNs, lengthNs, intervalNs, startEpochMs, KEPT_INTERVALS).splitBy(kinds);
        tracks.add(track);
        return track;
    }

    synchronized void drain() {
        tracks.forEach(track -> track.drain(file::append, false));
    }

    /** Writes the remaining intervals. The tracks keep only their totals. */
    @Override
    public synchronized void close() throws IOException {
        writer.cancel();
        tracks.forEach(track -> track.drain(file::append, true));
        tracks.clear();
        file.close();
    }
}
