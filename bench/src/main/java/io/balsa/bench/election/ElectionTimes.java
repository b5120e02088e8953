package io.balsa.bench.election;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Durations of elections, over many trials with the same range of timeouts.
 *
 * @param timeouts range of the timeouts, such as {@code 150-155}, in ms
 * @param trials number of trials; each is one crash of a leader
 * @param elected number of trials that ended with a new leader; the other trials timed out
 * @param meanMs mean time from the crash until all other nodes know the new leader; {@code null} if a trial timed out
 * @param percentilesMs the percentiles 0 to 100, in milliseconds; a percentile is null if the trial at that rank timed out
 */
public record ElectionTimes(
        String timeouts, int trials, int elected, @Nullable Double meanMs, List<@Nullable Double> percentilesMs) {
    private static final int PERCENT = 100;

    /** Summarises trials. In {@code ticks}, the value {@link ElectionTrial#NOBODY} means that a trial timed out. */
    static ElectionTimes of(final Timeouts timeouts, final long[] ticks) {
        final double[] timesMs = Arrays.stream(ticks)
                .filter(time -> time != ElectionTrial.NOBODY)
                .sorted()
                .mapToDouble(time -> round(time * VirtualTime.TICK_MS))
                .toArray();
        final List<@Nullable Double> percentiles = new ArrayList<>();
        for (int percent = 0; percent <= PERCENT; percent++) {
            final int rank = Math.max(1, (percent * ticks.length + PERCENT - 1) / PERCENT);
            percentiles.add(rank > timesMs.length ? null : timesMs[rank - 1]);
        }
        final Double mean = timesMs.length < ticks.length
                ? null
                : round(Arrays.stream(timesMs).average().orElseThrow());
        return new ElectionTimes(timeouts.name(), ticks.length, timesMs.length, mean, percentiles);
    }

    /** Rounds to the nearest 0.1 ms, which is the length of a tick. */
    private static double round(final double ms) {
        return Math.rint(ms * 10) / 10;
    }

    /** Returns the median; {@code null} if more than half of the trials timed out. */
    public @Nullable Double medianMs() {
        return percentilesMs.get(PERCENT / 2);
    }

    /** Returns the maximum; {@code null} if a trial timed out. */
    public @Nullable Double worstMs() {
        return percentilesMs.get(PERCENT);
    }

    /**
     * Returns the share of trials that ended within the given time.
     *
     * @return the share, 0 to 1, with an error of at most 0.01
     */
    public double shareWithin(final double ms) {
        double share = 0;
        for (int percent = 0; percent <= PERCENT; percent++) {
            final Double reached = percentilesMs.get(percent);
            if (reached == null) {
                return share;
            }
            if (reached > ms) {
                final Double before = percent == 0 ? null : percentilesMs.get(percent - 1);
                return before == null ? 0 : share + (ms - before) / (reached - before) / PERCENT;
            }
            share = percent / (double) PERCENT;
        }
        return share;
    }
}
