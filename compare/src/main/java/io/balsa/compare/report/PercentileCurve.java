package io.balsa.compare.report;

import java.util.ArrayList;
import java.util.List;
import org.HdrHistogram.Histogram;
import org.jspecify.annotations.Nullable;

/**
 * Calculates the points of a latency curve: latency in ms by percentile. The x axis is {@code 1 / (1 - p)}, so the x values 10, 100 and 1,000
 * mean the percentiles 90, 99 and 99.9.
 */
public final class PercentileCurve {
    /** Type of the chart that draws the curve. */
    public static final String KIND = "percentiles";

    private static final double NS_PER_MS = 1e6;
    private static final int POINTS_PER_DECADE = 20;

    /** Number of powers of ten on the x axis. The axis ends at x = 1,000,000, which is the percentile 99.9999. */
    private static final int DECADES = 6;

    private PercentileCurve() {}

    /** Returns the values of the x axis. */
    public static List<Double> x() {
        final List<Double> x = new ArrayList<>();
        for (int i = 0; i <= POINTS_PER_DECADE * DECADES; i++) {
            x.add(Math.pow(10, i / (double) POINTS_PER_DECADE));
        }
        return x;
    }

    /** Returns one latency per x value. An element is null if there are too few operations for its percentile. */
    public static List<@Nullable Double> y(final Histogram histogram) {
        final List<@Nullable Double> y = new ArrayList<>();
        for (final double oneIn : x()) {
            y.add(
                    oneIn > histogram.getTotalCount()
                            ? null
                            : histogram.getValueAtPercentile(100 - 100 / oneIn) / NS_PER_MS);
        }
        return y;
    }
}
