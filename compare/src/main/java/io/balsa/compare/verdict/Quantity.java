package io.balsa.compare.verdict;

import io.balsa.compare.fork.ForkRecord;
import java.util.Arrays;
import java.util.List;
import org.apache.commons.statistics.descriptive.Median;

/** A quantity by which benchmarks are compared: a time of their forks, or a percentile of their latencies. Less is better. */
public interface Quantity {
    /** Returns the last part of the name under which the history stores this quantity. */
    String figure();

    /** Returns the natural logarithm of a fork's value; not finite if the fork has none. */
    double logOf(ForkRecord fork);

    /** Returns the logarithm of the ratio between the values of two forks that ran together: {@code other / one}. */
    default double logRatio(final ForkRecord one, final ForkRecord other) {
        return logOf(other) - logOf(one);
    }

    /** Adapts the question's margin (the accepted slowdown) to this quantity. By default, returns the question unchanged. */
    default Question ask(final Question question) {
        return question;
    }

    /** Returns whether all forks have a value. */
    default boolean isIn(final List<ForkRecord> forks) {
        return Arrays.stream(logsOf(forks)).allMatch(Double::isFinite);
    }

    /** Returns the logarithms of the forks' values, in order. */
    default double[] logsOf(final List<ForkRecord> forks) {
        return forks.stream().mapToDouble(this::logOf).toArray();
    }

    /** Returns the logarithm of the median over the forks. */
    default double level(final List<ForkRecord> forks) {
        return Median.withDefaults().evaluate(logsOf(forks));
    }

    /**
     * Estimates how build B differs from build A, from forks of A and B that ran alternately. There must be at least
     * two pairs.
     */
    default Estimate paired(final ForkPairs pairs, final double confidence) {
        return Estimate.ofPairs(pairs.logRatios(this), confidence);
    }

    /**
     * Estimates how build B differs from build A, from forks that did not run together. Both arms must have enough forks, see
     * {@link RankSum#enough}.
     */
    default Estimate unpaired(final List<ForkRecord> armA, final List<ForkRecord> armB, final double confidence) {
        return RankSum.of(logsOf(armA), logsOf(armB), confidence);
    }
}
