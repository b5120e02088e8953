package io.balsa.compare.verdict;

import io.balsa.compare.fork.ForkDetails.Fixtures;
import io.balsa.compare.fork.ForkRecord;
import java.util.List;
import java.util.Objects;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;
import org.apache.commons.statistics.descriptive.Median;
import org.apache.commons.statistics.descriptive.Quantile;

/** The time by which forks are compared. Less is better. */
public enum Metric implements Quantity {
    /** The time that a caller waits. It includes locks, disks, and disturbances by other processes. */
    WALL_TIME("wall time", "time"),
    /** The time that the fork's threads spent on a processor. It does not include the time in which other processes had the processor. */
    PROCESSOR_TIME("processor time", "cpu"),
    /** The wall time of all iterations, divided by all their operations. The other metrics are medians, which ignore {@link Bursts}. */
    TOTAL_TIME("total time", "total");

    /**
     * Minimum ratio of processor time to wall time for code that never waits. The 75th percentile of this ratio over the forks is compared
     * with this minimum.
     */
    private static final double LEAST_SHARE = 0.9;

    /**
     * Maximum ratio of processor time to wall time. Above this ratio, other threads do part of the work. Forks are then compared by wall
     * time, because only the wall time shows how long the code waits for those threads.
     */
    private static final double LARGEST_SHARE = 1.25;

    private final String text;
    private final String figure;

    Metric(final String text, final String figure) {
        this.text = text;
        this.figure = figure;
    }

    double of(final ForkRecord.Iteration iteration) {
        return this == PROCESSOR_TIME ? iteration.cpu() : iteration.time();
    }

    /**
     * Selects the metric for two arms, before they are compared.
     *
     * <p>If both arms compute all the time, processor time is better, because other processes disturb it least. In all other cases, the
     * metric is wall time, which includes waiting. Each arm is checked separately. If the arms were checked together, processor time could
     * be chosen although the new code waits, which would hide its slowdown.
     *
     * <p>A thread that is ready to run but has no processor counts as computing. So a benchmark that never sleeps is recognised on a busy
     * machine, too. But old records do not say how long threads waited for a processor. The check therefore uses the least disturbed forks:
     * it takes the upper quartile of the share of time spent computing. Even a busy machine leaves some forks almost undisturbed.
     *
     * <p>Processor time includes fixtures, and cannot be divided among threads or methods. Such benchmarks get the wall time. Single shots
     * get the total time, because their slow first calls are part of what they measure. So do forks that avoid the bias of turns: they must
     * agree with JMH's score, and work that follows the clock comes in bursts.
     */
    static Metric choose(final List<ForkRecord> armA, final List<ForkRecord> armB) {
        if (!armB.isEmpty()
                && (armB.get(0).details().singleShot() || armB.get(0).avoidsBias())) {
            return TOTAL_TIME;
        }
        return computes(armA) && computes(armB) ? PROCESSOR_TIME : WALL_TIME;
    }

    private static boolean computes(final List<ForkRecord> forks) {
        final double[] shares = forks.stream().mapToDouble(Metric::shareOf).toArray();
        if (shares.length == 0
                || forks.get(0).details().fixtures() != Fixtures.NONE
                || !forks.get(0).details().methods().isEmpty()
                || forks.get(0).threads() > 1
                || forks.stream().anyMatch(Metric::sleeps)) {
            return false;
        }
        final double share = Quantile.withDefaults().evaluate(shares, 0.75);
        return share >= LEAST_SHARE && share <= LARGEST_SHARE;
    }

    /** On a busy machine, a thread that has slept also waits long for a processor. Its share would then count as computing. */
    private static boolean sleeps(final ForkRecord fork) {
        return fork.iterations().stream().allMatch(one -> Objects.requireNonNullElse(one.sleeps(), 0.0) > 0);
    }

    /** Returns the share of the wall time in which a fork ran on a processor or waited for one. */
    private static double shareOf(final ForkRecord fork) {
        final double queued = Median.withDefaults()
                .evaluate(fork.iterations().stream()
                        .map(ForkRecord.Iteration::queued)
                        .mapToDouble(known -> known == null ? 0 : known)
                        .toArray());
        final double time = Math.exp(WALL_TIME.logOf(fork));
        final double computed = Math.exp(PROCESSOR_TIME.logOf(fork)) / time;
        // Cap the time spent waiting for a processor, because the counter may include waits just before and after the
        // iteration.
        return computed + Math.min(queued / time, Math.max(0, 1 - computed));
    }

    /** Returns the wall time of one thread without its waits for a processor, which other processes cause. */
    static double undisturbed(final ForkRecord.Iteration iteration) {
        return Math.max(iteration.cpu(), iteration.time() - Objects.requireNonNullElse(iteration.queued(), 0.0));
    }

    /** Returns the logarithm of {@code other / one} for each measured iteration that both forks have. */
    static double[] logRatios(
            final ForkRecord one, final ForkRecord other, final ToDoubleFunction<ForkRecord.Iteration> cost) {
        return IntStream.range(
                        0, Math.min(one.iterations().size(), other.iterations().size()))
                .mapToDouble(i -> Math.log(cost.applyAsDouble(other.iterations().get(i))
                        / cost.applyAsDouble(one.iterations().get(i))))
                .toArray();
    }

    /** Returns the other metric. */
    public Metric twin() {
        return this == WALL_TIME ? PROCESSOR_TIME : WALL_TIME;
    }

    /** Returns the logarithm of the time of a fork. */
    @Override
    public double logOf(final ForkRecord fork) {
        if (this == TOTAL_TIME) {
            return logOfTotal(fork, 0, this::of);
        }
        return Math.log(Median.withDefaults()
                .evaluate(fork.iterations().stream().mapToDouble(this::of).toArray()));
    }

    /** Returns the logarithm of a cost per operation, over all operations of a fork from one iteration on. */
    static double logOfTotal(
            final ForkRecord fork, final int from, final ToDoubleFunction<ForkRecord.Iteration> perOperation) {
        double cost = 0;
        double operations = 0;
        for (int i = from; i < fork.iterations().size(); i++) {
            cost += fork.operations(i)
                    * perOperation.applyAsDouble(fork.iterations().get(i));
            operations += fork.operations(i);
        }
        return Math.log(cost / operations);
    }

    /**
     * Compares two forks whose iterations ran alternately, and returns the logarithm of the ratio of their times. Each round gives one
     * ratio, and the median of these ratios is used. If the forks have different numbers of iterations, the ratio of their median times is
     * used.
     */
    @Override
    public double logRatio(final ForkRecord one, final ForkRecord other) {
        final int rounds = one.iterations().size();
        if (this == TOTAL_TIME || rounds != other.iterations().size()) {
            return logOf(other) - logOf(one);
        }
        return Median.withDefaults().evaluate(logRatios(one, other, this::of));
    }

    @Override
    public String figure() {
        return figure;
    }

    @Override
    public String toString() {
        return text;
    }
}
