package io.balsa.bench.stats;

import io.balsa.compare.fork.LatencyHistogram;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.HdrHistogram.Histogram;

/**
 * Records the latencies of one measured phase. There is one histogram for the whole phase, and one for each time interval.
 *
 * <p>Memory is bounded, however long the phase is. A track of a {@link LatencyLog} reuses its histograms after they are written. Any other
 * track makes its intervals longer if there would be too many.
 *
 * <p>Recording allocates nothing. Threading: one thread records, and another may drain; other threads may read afterwards.
 */
public final class LatencyTrack {
    /** Largest number of intervals that are kept in memory for one tag. */
    static final int MOST_INTERVALS = 512;

    private final String tag;
    private final long startNs;
    private final long intervalNs;
    private final long startEpochMs;
    private final long count;
    private final Histogram total = LatencyHistogram.create();
    private final Map<String, LatencyTrack> kinds = new LinkedHashMap<>();
    private LatencyTrack[] byKind = new LatencyTrack[0];
    /** Interval i is at index i modulo the length. */
    private Histogram[] ring;
    /** The recording thread has finished with the intervals before this one. It stays 0 if the ring holds all intervals. */
    private volatile long reached;
    /** The intervals before this one are written, and their histograms are empty again. */
    private volatile long drained;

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
        this(
                tag,
                startNs,
                lengthNs,
                intervalNs * parts(parts(lengthNs, intervalNs), MOST_INTERVALS),
                startEpochMs,
                MOST_INTERVALS);
    }

    LatencyTrack(
            final String tag,
            final long startNs,
            final long lengthNs,
            final long intervalNs,
            final long startEpochMs,
            final int kept) {
        this.tag = tag;
        this.startNs = startNs;
        this.intervalNs = intervalNs;
        this.startEpochMs = startEpochMs;
        count = parts(lengthNs, intervalNs);
        ring = new Histogram[(int) Math.min(count, kept)];
        Arrays.setAll(ring, i -> LatencyHistogram.create());
    }

    /** Returns the smallest track, for latencies that are never read. */
    public static LatencyTrack unread() {
        return new LatencyTrack("", 0, 1, 1, 0);
    }

    /** Returns a track whose phase starts at the given time of this process, with time stamps from the wall clock. */
    public static LatencyTrack from(final String tag, final long startNs, final long lengthNs, final long intervalNs) {
        return new LatencyTrack(
                tag,
                startNs,
                lengthNs,
                intervalNs,
                System.currentTimeMillis() + (startNs - System.nanoTime()) / 1_000_000);
    }

    private static long parts(final long whole, final long part) {
        return Math.max(1, (whole + part - 1) / part);
    }

    /** Returns the tag of one kind of operation in a histogram log. */
    public static String kindTag(final String tag, final String kind) {
        return tag + ".op." + kind;
    }

    /** Also records each of these kinds of operation apart, if there are several. Call this before recording. Returns this track. */
    public LatencyTrack splitBy(final List<String> names) {
        if (names.size() > 1) {
            for (final String name : names) {
                kinds.put(
                        name,
                        new LatencyTrack(
                                kindTag(tag, name),
                                startNs,
                                count * intervalNs,
                                intervalNs,
                                startEpochMs,
                                ring.length));
            }
            byKind = kinds.values().toArray(byKind);
        }
        return this;
    }

    /** Records a latency that was observed at {@code nowNs}. */
    public void record(final long nowNs, final long latencyNs) {
        LatencyHistogram.record(total, latencyNs);
        // If the ring is full, the newest interval takes the latency. So recording never waits, and loses nothing.
        final long newest = Math.min(count, drained + ring.length) - 1;
        final long interval = Math.max(reached, Math.min(newest, (nowNs - startNs) / intervalNs));
        LatencyHistogram.record(ring[(int) interval % ring.length], latencyNs);
        if (ring.length < count && interval > reached) {
            reached = interval;
            // A rare kind must move on too, or its ring would still be at the time of its last operation.
            for (final LatencyTrack kind : byKind) {
                kind.reached = Math.max(kind.reached, Math.min(interval, kind.drained + ring.length - 1));
            }
        }
    }

    /** Records the latency of an operation. The kind is an index into the names of {@link #splitBy}. */
    public void record(final long nowNs, final long latencyNs, final int kind) {
        record(nowNs, latencyNs);
        if (byKind.length > 0) {
            byKind[kind].record(nowNs, latencyNs);
        }
    }

    /** Records a latency only for the last kind of {@link #splitBy}, and not in the total. */
    public void recordLastKind(final long nowNs, final long latencyNs) {
        if (byKind.length > 0) {
            byKind[byKind.length - 1].record(nowNs, latencyNs);
        }
    }

    /** Adds the latencies of another track of the same phase. Neither may belong to a {@link LatencyLog}. */
    public void add(final LatencyTrack other) {
        total.add(other.total);
        for (int i = 0; i < ring.length; i++) {
            ring[i].add(other.ring[i]);
        }
        for (int i = 0; i < byKind.length; i++) {
            byKind[i].add(other.byKind[i]);
        }
    }

    /** Returns all latencies of the phase. */
    public Histogram total() {
        return total;
    }

    /** Returns the track of each kind of operation; empty if there is only one kind. */
    public Map<String, LatencyTrack> kinds() {
        return Collections.unmodifiableMap(kinds);
    }

    /** Returns the histogram of each interval, in order, with tag and time stamps. A {@link LatencyLog} has them in its file instead. */
    public List<Histogram> intervals() {
        final List<Histogram> intervals = new ArrayList<>();
        for (int i = 0; i < ring.length; i++) {
            intervals.add(stamped(i));
        }
        return intervals;
    }

    /**
     * Lends the finished intervals to a sink.
     *
     * @param isOver whether recording has ended; all intervals up to the last latency are then drained, and their memory is released
     */
    void drain(final Consumer<Histogram> sink, final boolean isOver) {
        final long until = !isOver ? reached : ring.length < count ? reached + 1 : count;
        for (long i = drained; i < until; i++) {
            final Histogram interval = stamped(i);
            sink.accept(interval);
            interval.reset();
            drained = i + 1;
        }
        for (final LatencyTrack kind : byKind) {
            kind.drain(sink, isOver);
        }
        if (isOver) {
            ring = new Histogram[0];
        }
    }

    private Histogram stamped(final long number) {
        final Histogram interval = ring[(int) number % ring.length];
        interval.setTag(tag);
        interval.setStartTimeStamp(startEpochMs + number * intervalNs / 1_000_000);
        interval.setEndTimeStamp(startEpochMs + (number + 1) * intervalNs / 1_000_000);
        return interval;
    }
}
