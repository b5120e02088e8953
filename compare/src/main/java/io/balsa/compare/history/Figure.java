package io.balsa.compare.history;

import org.jspecify.annotations.Nullable;

/**
 * A measured number.
 *
 * @param metric name, such as {@code load.closed-16.p50} or {@code fork.LogAppendBenchmark.append.time}
 * @param unit unit of {@code value} and {@code spread}
 * @param better whether a lower or a higher value is better
 * @param value for a load, the value of its whole measured part; for forks and kills, their median
 * @param spread for a load, half of the interquartile range of its intervals; for forks and kills, the median absolute deviation; for a
 *     score, JMH's error; for the limit, half of its range. {@code null} below four intervals, or below two forks or kills
 * @param n number of single measurements (parts), such as forks, intervals of a load, or failovers
 */
public record Figure(
        String metric,
        String unit,
        Better better,
        double value,
        @Nullable Double spread,
        int n) {
    /**
     * Returns the natural logarithm of the value. This turns ratios into differences. If the unit is bytes, 1 is first added to the value,
     * because 0 has no logarithm. So on this scale, 0 and 0.01 bytes are nearly equal, but 0 and 24 bytes are far apart.
     */
    double log() {
        return isBytes() ? Math.log1p(value) : Math.log(value);
    }

    /**
     * Returns a copy with a new value. The argument is the logarithm of the new value, as in {@link #log}. The relative spread stays the
     * same.
     */
    Figure atLog(final double log) {
        final double other = isBytes() ? Math.max(0, Math.expm1(log)) : Math.exp(log);
        return new Figure(
                metric, unit, better, other, spread == null ? null : (Double) (spread * Math.exp(log - log())), n);
    }

    private boolean isBytes() {
        return unit.startsWith("B/");
    }

    /** Whether a lower or a higher value is better. */
    public enum Better {
        /** For times and bytes. */
        LESS,
        /** For rates. */
        MORE
    }
}
