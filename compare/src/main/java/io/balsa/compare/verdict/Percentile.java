package io.balsa.compare.verdict;

import io.balsa.compare.fork.ForkRecord;

/**
 * A percentile of the latencies of a fork's operations.
 *
 * <p>Each fork gives one value: this percentile of its own operations. So percentiles can use the same statistical test as mean times.
 *
 * <p>On a shared machine, other processes delay the slowest operations, so high percentiles vary more than the median. The margins of high
 * percentiles are therefore multiples of the requested margin. With a margin of 5%, a slowdown of 25% is accepted for the 99th percentile,
 * and 50% for the 99.9th.
 */
public enum Percentile implements Quantity {
    /** The median. */
    P50("p50", 50, 1),
    /** The 99th percentile: 1% of the operations take longer. */
    P99("p99", 99, 5),
    /** The 99.9th percentile: 0.1% of the operations take longer. */
    P999("p99.9", 99.9, 10);

    private final String text;
    private final double percent;
    private final double margins;

    Percentile(final String text, final double percent, final double margins) {
        this.text = text;
        this.percent = percent;
        this.margins = margins;
    }

    /** Returns the percentile as a number, such as 99. */
    public double percent() {
        return percent;
    }

    @Override
    public String figure() {
        return text;
    }

    @Override
    public double logOf(final ForkRecord fork) {
        return Math.log(fork.percentiles().getOrDefault(text, Double.NaN));
    }

    @Override
    public Question ask(final Question question) {
        return question.within(Math.log1p(margins * Math.expm1(question.margin())));
    }

    @Override
    public String toString() {
        return text;
    }
}
