package io.balsa.compare.verdict;

import io.balsa.compare.fork.ForkRecord;
import java.util.Arrays;
import java.util.List;

/**
 * A figure by which the {@link Starts} of a cluster are compared. Each figure covers all commands of a start, so a cost that comes in bursts
 * counts in full. The turns of a start must have equal lengths.
 */
public enum LoadFigure implements Quantity {
    /** The inverse of the commands per second, so that less is better. */
    RATE("rate (as time)", Metric.WALL_TIME, 1),
    /** The median latency. */
    P50("p50", Percentile.P50, 1),
    /** The 99th percentile of the latency. */
    P99("p99", Percentile.P99, 3),
    /** The processor time of nodes and client per command. */
    PROCESSOR("processor time", Metric.PROCESSOR_TIME, 1);

    private final String text;
    private final Quantity ofForks;
    private final double noise;

    LoadFigure(final String text, final Quantity ofForks, final double noise) {
        this.text = text;
        this.ofForks = ofForks;
        this.noise = noise;
    }

    /** Returns the key of the verdict on this figure of a load. */
    public String keyIn(final String load) {
        return load + " " + text;
    }

    /** Returns how much this figure usually varies, as a multiple of the rate's variation. */
    double noise() {
        return noise;
    }

    @Override
    public String figure() {
        return ofForks.figure();
    }

    @Override
    public double logOf(final ForkRecord start) {
        double rates = 0;
        double cores = 0;
        for (final ForkRecord.Iteration turn : start.iterations()) {
            rates += 1 / turn.time();
            cores += turn.cpu() / turn.time();
        }
        return switch (this) {
            case RATE -> Math.log(start.iterations().size() / rates);
            case PROCESSOR -> Math.log(cores / rates);
            case P50, P99 -> ofForks.logOf(start);
        };
    }

    @Override
    public double level(final List<ForkRecord> starts) {
        return Arrays.stream(logsOf(starts)).average().orElse(Double.NaN);
    }

    @Override
    public Question ask(final Question question) {
        return ofForks.ask(question);
    }

    @Override
    public Estimate paired(final ForkPairs pairs, final double confidence) {
        return Starts.estimate(pairs, this, confidence);
    }

    @Override
    public String toString() {
        return text;
    }
}
