package io.balsa.compare.fork;

import io.balsa.compare.fork.ForkDetails.Fixtures;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.commons.statistics.descriptive.Median;

/**
 * Decides whether the iterations of a benchmark are split into short turns. The speed of a machine changes less between two short turns. But they
 * must not change the score.
 *
 * <p>Some benchmarks rule them out: fixtures of an iteration would run more often, other threads would get more free time, and percentiles
 * would count more cold calls. For the others, the cost of a hand-over is measured. A fork often has two turns in a row, and only the first
 * finds the caches filled by the other fork. If these turns differ, all later turns are so long that this cost hardly counts.
 */
final class TurnLength {
    private static final int SHORT_MS = 10;

    /** A turn ends only between two calls. So it must have room for this many. */
    private static final int FEWEST_CALLS = 5;

    /** The share of a turn that a hand-over may cost. */
    private static final double MOST_COST = 0.03;

    private static final int FEWEST_HAND_OVERS = 16;
    private static final double NS_PER_MS = 1e6;

    /** For each arm, the costs of the hand-overs at the present length, as logarithms of ratios. */
    private final Map<Integer, List<Double>> costs = new HashMap<>();

    private final boolean isAllowed;

    private double leastMs = SHORT_MS;

    /** @param isAllowed false if the project's settings rule out short turns */
    TurnLength(final boolean isAllowed) {
        this.isAllowed = isAllowed;
    }

    /** Adds the times per operation of a turn after a hand-over, and of the turn that followed it directly. */
    void add(final int arm, final int lengthMs, final double firstNs, final double secondNs) {
        final List<Double> own = costs.computeIfAbsent(arm, none -> new ArrayList<>());
        own.add(Math.log(firstNs / secondNs));
        if (own.size() >= FEWEST_HAND_OVERS && own.size() % (FEWEST_HAND_OVERS / 2) == 0) {
            final double typical = Median.withDefaults()
                    .evaluate(own.stream().mapToDouble(Double::doubleValue).toArray());
            // This is a sign test: the majority must exceed two standard deviations.
            if (own.stream()
                            .filter(cost -> Math.signum(typical) * cost > MOST_COST)
                            .count()
                    > own.size() / 2.0 + Math.sqrt(own.size())) {
                leastMs = lengthMs * Math.abs(typical) / MOST_COST;
                costs.clear();
            }
        }
    }

    /** Returns the number of turns in the next iteration of each fork. */
    int turnsPerIteration(final ForkPlan plan, final List<ForkResult> forks) {
        final boolean isShort = isAllowed
                && forks.size() > 1
                && (plan.mode() == ForkPlan.Mode.AVERAGE || plan.mode() == ForkPlan.Mode.RATE)
                && forks.stream().allMatch(TurnLength::suits);
        final double lengthMs = forks.stream()
                .mapToDouble(fork -> FEWEST_CALLS * fork.callNs() / NS_PER_MS)
                .reduce(leastMs, Math::max);
        return isShort ? Math.max(1, (int) (plan.iterationMs() / lengthMs)) : 1;
    }

    private static boolean suits(final ForkResult fork) {
        final TurnReport latest = fork.latest();
        return latest.has(TurnReport.ONE_THREAD)
                && latest.fixtures() == Fixtures.NONE
                && latest.figures().keySet().stream()
                        .noneMatch(name ->
                                name.startsWith(IterationDetails.COUNTER) || name.startsWith(IterationDetails.METHOD));
    }
}
