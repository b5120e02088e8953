package io.balsa.compare.verdict;

import io.balsa.compare.fork.ForkRecord;
import io.balsa.compare.fork.ScoreUnit;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;

/** JMH's own score: the mean of the measured iterations, or of all samples. Unlike the other quantities, a rate is better if it is higher. */
public record JmhScore(ScoreUnit unit) implements Quantity {
    /** Returns the score in the unit of the last fork. There must be one. */
    public static JmhScore of(final List<ForkRecord> forks) {
        return new JmhScore(forks.get(forks.size() - 1).scoreUnit());
    }

    @Override
    public String figure() {
        return "score";
    }

    @Override
    public double logOf(final ForkRecord fork) {
        return Math.log(
                fork.histogram() == null
                        ? fork.iterations().stream()
                                .mapToDouble(one -> unit.fromNs(one.time()))
                                .average()
                                .orElse(0)
                        : unit.fromNs(ForkLatencies.histogram(fork).getMean()));
    }

    /** Returns the score of several forks; NaN if there are none. */
    public double mean(final List<ForkRecord> forks) {
        return Arrays.stream(logsOf(forks)).map(Math::exp).average().orElse(Double.NaN);
    }

    /** Returns a score with its unit. */
    public String text(final double score) {
        return digits(score) + " " + unit.name();
    }

    /** Formats a score with at least four significant digits. JMH's default unit makes many times tiny. */
    public static String digits(final double score) {
        return String.format(Locale.ROOT, score < 999.95 ? "%.4g" : "%,.0f", score);
    }
}
