package io.balsa.bench.tune;

import io.balsa.compare.verdict.Percent;
import java.util.List;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;
import org.apache.commons.statistics.descriptive.Median;

/**
 * How far a candidate is ahead of the profile so far. This decides whether further trials can still confirm it. The decision can only reject
 * a candidate, so it adds no false promotion.
 *
 * <p>The lead and its noise are medians, so one disturbed trial does not end a confirmation.
 *
 * @param differences the candidate's cost minus the profile's cost, for each round of the race and each block of the confirmation
 */
record Lead(List<Double> differences) {
    /** Fewer differences say nothing about their noise. */
    private static final int FEWEST = 3;

    /** Converts the median deviation of normal noise to its standard deviation. */
    private static final double NORMAL_DEVIATION = 1.4826;

    /**
     * The margin of a {@link Confirmation} is the far end of the interval in which the profile differs from itself. That end is about this
     * many standard errors from 0.
     */
    private static final double MARGIN_ERRORS = 3;

    /** Returns this lead with the complete ones of further blocks. */
    Lead with(final Objective objective, final List<Confirmation.Block> blocks) {
        return new Lead(Stream.concat(
                        differences.stream(),
                        blocks.stream()
                                .filter(Confirmation.Block::isComplete)
                                .map(block -> block.difference(objective)))
                .toList());
    }

    /** Returns whether a confirmation of this many blocks can accept the lead, if the true lead is one standard error larger. */
    boolean canWin(final int blocks) {
        return differences.size() < FEWEST || -median() + noise() / Math.sqrt(differences.size()) > needed(blocks);
    }

    /** Says why the lead cannot win. */
    String describe(final Objective objective, final int blocks) {
        return "%s in %d comparisons with the profile; in this noise and time, a gain must exceed about %s"
                .formatted(objective.gain(median()), differences.size(), Percent.unsigned(needed(blocks)));
    }

    private double needed(final int blocks) {
        return Math.max(Confirmation.LEAST_MARGIN, MARGIN_ERRORS * noise() / Math.sqrt(blocks));
    }

    private double median() {
        return medianOf(differences.stream().mapToDouble(Double::doubleValue));
    }

    private double noise() {
        final double median = median();
        return NORMAL_DEVIATION * medianOf(differences.stream().mapToDouble(value -> Math.abs(value - median)));
    }

    private static double medianOf(final DoubleStream values) {
        return Median.withDefaults().evaluate(values.toArray());
    }
}
