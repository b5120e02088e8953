package io.balsa.compare.scores;

import java.math.BigDecimal;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * One result of a benchmark.
 *
 * @param metric name of a secondary result or a percentile; empty for the primary result
 * @param error half the width of JMH's confidence interval; NaN if unknown
 * @param rounding how far the measured value may be from the printed one
 */
record Score(Run run, String metric, double value, double error, String unit, double rounding) {
    private static final Pattern QUANTILE = Pattern.compile("(?<=^p|:p)[01][.,]\\d+$");

    /**
     * How a benchmark was run. Numbers that the file does not contain are 0, and such texts are empty.
     *
     * @param forks number of JVMs in which it was measured
     * @param batchSize number of calls that count as one operation
     */
    record Run(
            String benchmark,
            Map<String, String> parameters,
            String mode,
            int threads,
            int forks,
            int batchSize,
            String jdk) {}

    /** Creates a score. Versions of JMH spell a metric in several ways: {@code get·p0.99} and {@code p0.99} both become {@code p99}. */
    static Score of(
            final Run run,
            final String label,
            final double value,
            final double error,
            final String unit,
            final double rounding) {
        final String method = run.benchmark().substring(run.benchmark().lastIndexOf('.') + 1);
        final String name =
                label.replaceAll("[·?\\uFFFD]+", ":").replaceFirst("^(" + Pattern.quote(method) + ")?:", "");
        return new Score(
                run,
                QUANTILE.matcher(name)
                        .replaceFirst(found -> new BigDecimal(found.group().replace(',', '.'))
                                .movePointRight(2)
                                .stripTrailingZeros()
                                .toPlainString()),
                value,
                error,
                unit,
                rounding);
    }

    /** Returns the class and the method of a benchmark. JMH's text tables omit or shorten the package. */
    static String shortName(final String benchmark) {
        return benchmark.substring(benchmark.lastIndexOf('.', benchmark.lastIndexOf('.') - 1) + 1);
    }

    /** Converts this score to a unit with the same {@link Numbers#base}. */
    Score in(final String other) {
        final double factor = Numbers.factor(unit) / Numbers.factor(other);
        return new Score(run, metric, value * factor, error * factor, other, rounding * factor);
    }

    /** Returns whether a primary result is a time and not a rate. For a time, less is better. */
    boolean isTime() {
        return !unit.startsWith("ops/");
    }

    /** Returns whether rounding may have changed the value by more than a share of it. */
    boolean isRoundedBy(final double share) {
        return rounding > share * Math.abs(value);
    }
}
