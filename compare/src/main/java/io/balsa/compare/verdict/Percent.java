package io.balsa.compare.verdict;

import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Formats logarithms of ratios: small changes as percentages, and changes by a factor of 2 or more as factors. */
public final class Percent {
    private Percent() {}

    /** Returns the change of a time: {@code +4.7%}, {@code 28× slower}. */
    public static String signed(final double logRatio) {
        return signed(logRatio, "slower", "faster");
    }

    /** Returns the change of any value. A factor is followed by the word for its direction. */
    public static String signed(final double logRatio, final String up, final String down) {
        return isLarge(logRatio)
                ? factor(logRatio) + " " + (logRatio > 0 ? up : down)
                : String.format(Locale.ROOT, "%+.1f%%", Estimate.percent(logRatio));
    }

    /** Returns the change of a score, from that of its time per operation: {@code +25.0%}, {@code rate -20.0%}, {@code 28× slower}. */
    public static String ofScore(final double logRatio, final boolean isRate) {
        return isRate && !isLarge(logRatio) ? "rate " + signed(-logRatio) : signed(logRatio);
    }

    /** Returns the interval of a score's change. Both ends have one form: {@code +4.1% to +5.2%}, {@code 1.6× slower to 2.1× slower}. */
    public static String interval(final Estimate estimate, final boolean isRate) {
        final boolean hasFactors = isLarge(estimate.low()) || isLarge(estimate.high());
        return Stream.of(isRate ? estimate.high() : estimate.low(), isRate ? estimate.low() : estimate.high())
                .map(end -> hasFactors ? factor(end) + (end > 0 ? " slower" : " faster") : signed(isRate ? -end : end))
                .collect(Collectors.joining(" to "));
    }

    /** Returns whether a change is shown as a factor. The limit is just below 2, because logarithms are rounded. */
    public static boolean isLarge(final double logRatio) {
        return Math.abs(logRatio) > Math.log(1.9995);
    }

    private static String factor(final double logRatio) {
        final double factor = Math.exp(Math.abs(logRatio));
        return Double.isInfinite(factor)
                ? "∞×"
                : String.format(Locale.ROOT, factor < 1.45 ? "%.2f×" : factor < 9.95 ? "%.1f×" : "%,.0f×", factor);
    }

    /** Returns a range around a value: {@code ±2.0%}. */
    public static String around(final double logRatio) {
        return String.format(Locale.ROOT, "±%.1f%%", Estimate.percent(logRatio));
    }

    /** Returns a change without its sign: {@code 5%}, {@code 2.5%}, {@code 28×}. */
    public static String unsigned(final double logRatio) {
        return isLarge(logRatio)
                ? factor(logRatio)
                : String.format(
                                Locale.ROOT,
                                Math.abs(Estimate.percent(logRatio)) < 0.05 ? "%.3f%%" : "%.1f%%",
                                Estimate.percent(logRatio))
                        .replaceFirst("\\.0+%|(\\.\\d*[1-9])0+%", "$1%");
    }

    /** Returns a share: {@code 12%}. */
    static String share(final double share) {
        return String.format(Locale.ROOT, "%.0f%%", 100 * share);
    }
}
