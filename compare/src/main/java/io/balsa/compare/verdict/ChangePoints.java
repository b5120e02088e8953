package io.balsa.compare.verdict;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.apache.commons.statistics.descriptive.Median;

/**
 * Finds the points at which a series of values moves to a new level. A level is a typical value that lasts for some time. Examples of a
 * series are the warm-up times of a fork and the results of successive commits.
 *
 * <p>The method is optimal partitioning (Jackson et al. 2005). It cuts the series into segments so that the total cost is lowest. Each cut adds
 * a penalty to the cost. The PELT algorithm (Killick, Fearnhead, Eckley 2012) would find the same result, but it is faster only for long
 * series.
 *
 * <p>The cost of a segment is the sum of the distances to its median, divided by the noise. This corresponds to noise with a Laplace
 * distribution, so a single extreme value has little influence. Such a value does not form a separate segment either, because a segment
 * needs {@value #SHORTEST} values. The noise is estimated from the median step (the difference between neighbouring values). A move to a
 * new level changes only one step, so it hardly affects this median.
 */
public final class ChangePoints {
    /** Minimum number of values in a segment. */
    public static final int SHORTEST = 3;

    /**
     * The penalty per cut is this multiple of {@code log n}. The penalty accounts for two parameters, the position and the level, as in the
     * modified BIC of Zhang and Siegmund.
     */
    private static final double PENALTY = 3;

    /** Converts the median step between neighbouring values to the mean absolute deviation. This factor is valid for normally distributed noise. */
    private static final double DEVIATION_PER_STEP = 0.8365;

    private ChangePoints() {}

    /**
     * Finds the changes.
     *
     * @param series values in order of time; pass their logarithms if the values are positive and their ratios matter
     * @return the index of the first value of each new level, ascending; empty if the level never changes
     */
    public static List<Integer> of(final double[] series) {
        final int n = series.length;
        if (n < 2 * SHORTEST) {
            return List.of();
        }
        final double noise = noise(series);
        if (noise == 0) {
            return List.of();
        }
        final double penalty = PENALTY * Math.log(n);
        final double[] best = new double[n + 1];
        final int[] cut = new int[n + 1];
        Arrays.fill(best, Double.POSITIVE_INFINITY);
        best[0] = -penalty;
        for (int start = 0; start + SHORTEST <= n; start++) {
            if (best[start] == Double.POSITIVE_INFINITY) {
                continue;
            }
            final double[] distances = distances(series, start);
            for (int end = start + SHORTEST; end <= n; end++) {
                final double cost = best[start] + penalty + 2 * distances[end - start] / noise;
                if (cost < best[end]) {
                    best[end] = cost;
                    cut[end] = start;
                }
            }
        }
        final List<Integer> cuts = new ArrayList<>();
        for (int end = cut[n]; end > 0; end = cut[end]) {
            cuts.add(0, end);
        }
        return List.copyOf(cuts);
    }

    private static double noise(final double[] series) {
        final double[] steps = new double[series.length - 1];
        for (int i = 0; i < steps.length; i++) {
            steps[i] = Math.abs(series[i + 1] - series[i]);
        }
        final double median = Median.withDefaults().evaluate(steps.clone());
        // If more than half of the steps are 0, their median is 0. Then use the smallest step above 0, which shows the
        // resolution of the clock.
        final double step = median > 0
                ? median
                : Arrays.stream(steps).filter(s -> s > 0).min().orElse(0);
        return DEVIATION_PER_STEP * step;
    }

    /**
     * Returns the cost of each segment that begins at {@code start}. Element n of the result belongs to the segment of length n. The cost
     * is the sum of the distances to the segment's median.
     */
    private static double[] distances(final double[] series, final int start) {
        final int most = series.length - start;
        final double[] sorted = new double[most];
        final double[] sums = new double[most + 1];
        for (int length = 1; length <= most; length++) {
            final double value = series[start + length - 1];
            final int found = Arrays.binarySearch(sorted, 0, length - 1, value);
            final int at = found < 0 ? -found - 1 : found;
            System.arraycopy(sorted, at, sorted, at + 1, length - 1 - at);
            sorted[at] = value;
            for (int i = 0; i < length / 2; i++) {
                sums[length] += sorted[length - 1 - i] - sorted[i];
            }
        }
        return sums;
    }
}
