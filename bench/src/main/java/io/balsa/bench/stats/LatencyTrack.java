package io.balsa.bench.stats;

import io.balsa.compare.fork.LatencyHistogram;
import java.util.ArrayList;
import java.util.List;
import org.HdrHistogram.Histogram;

/**
 * Records the latencies of one measured phase. There is one histogram for the whole phase, and one for each time interval.
 *
 * <p>All memory is allocated in advance, so recording allocates nothing. Threading: one thread records; other threads may read afterwards.
 */
public final class LatencyTrack {
    private final long startNs;
    private final long intervalNs;
    private final Histogram total = LatencyHistogram.create();
    private Histogram[] intervals;

    /**
     * Creates an empty track.
     *
     * @param startNs start of the phase, on the monotonic clock
     * @param lengthNs length of the phase; latencies that arrive after the phase are added to the last interval
     * @param intervalNs length of one interval
     * @param startEpochMs the wall clock's time at {@code startNs}, for the time stamps in the histogram log
     */
    public LatencyTrack(
            final String tag, final long startNs, final long lengthNs, final long intervalNs, final long startEpochMs) {
        this.startNs = startNs;
        this.intervalNs = intervalNs;
        intervals = new Histogram[(int) Math.max(1, (lengthNs + intervalNs - 1) / intervalNs)];
        for (int i = 0; i < intervals.length; i++) {
            final Histogram interval = LatencyHistogram.create();
            interval.setTag(tag);
            interval.setStartTimeStamp(startEpochMs + i * intervalNs / 1_000_000);
            interval.setEndTimeStamp(startEpochMs + (i + 1) * intervalNs / 1_000_000);
            intervals[i] = interval;
        }
    }

    /** Records a latency that was observed at {@code nowNs}. */
    public void record(final long nowNs, final long latencyNs) {
        LatencyHistogram.record(total, latencyNs);
        final long interval = (nowNs - startNs) / intervalNs;
        LatencyHistogram.record(intervals[(int) Math.max(0, Math.min(intervals.length - 1, interval))], latencyNs);
    }

    /** Adds the latencies of another track of the same phase. */
    public void add(final LatencyTrack other) {
        total.add(other.total);
        for (int i = 0; i < intervals.length; i++) {
            intervals[i].add(other.intervals[i]);
        }
    }

    /** Returns all latencies of the phase. */
    public Histogram total() {
        return total;
    }

    /** Returns the histogram of each interval, in order, with tag and time stamps. */
    public List<Histogram> intervals() {
        return new ArrayList<>(List.of(intervals));
    }

    /** Releases the histograms of the intervals, which need much memory in a long phase. Nothing can be recorded afterwards. */
    public void forgetIntervals() {
        intervals = new Histogram[0];
    }
}
