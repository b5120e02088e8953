package io.balsa.compare.fork;

import io.balsa.compare.fork.ForkDetails.Fixtures;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Decides whether the iterations of a benchmark are split into short turns. The speed of a machine changes less between two short turns. But they
 * must not change the score.
 *
 * <p>Some benchmarks rule them out: fixtures of an iteration would run more often, other threads would get more free time, and percentiles
 * would count more cold calls. For the others, the cost of a hand-over is measured. A fork often has two turns in a row, and only the first
 * finds the caches filled by the other fork. If these turns differ, the benchmark gets long turns for good.
 */
final class TurnLength {
    private static final int SHORT_MS = 10;

    /** A turn ends only between two calls. So it must have room for many. */
    private static final double LONGEST_CALL_NS = 1e6;

    private static final double SAME_SPEED = 1.04;
    private static final int FEWEST_HAND_OVERS = 16;

    /** The hand-overs to one arm, and after how many of them the turn was slower or faster than the next one. */
    private record Count(int all, int slower, int faster) {
        Count plus(final Count other) {
            return new Count(all + other.all, slower + other.slower, faster + other.faster);
        }

        /** This is a sign test: the majority must exceed two standard deviations. */
        boolean differs() {
            return all >= FEWEST_HAND_OVERS && Math.max(slower, faster) > all / 2.0 + Math.sqrt(all);
        }
    }

    private final Map<Integer, Count> byArm = new HashMap<>();
    private final boolean isAllowed;

    /** @param isAllowed false if the project's settings rule out short turns */
    TurnLength(final boolean isAllowed) {
        this.isAllowed = isAllowed;
    }

    /** Adds the times per operation of a turn after a hand-over, and of the turn that followed it directly. */
    void add(final int arm, final double firstNs, final double secondNs) {
        byArm.merge(
                arm,
                new Count(1, firstNs > SAME_SPEED * secondNs ? 1 : 0, secondNs > SAME_SPEED * firstNs ? 1 : 0),
                Count::plus);
    }

    /** Returns the number of turns in the next iteration of each fork. */
    int turnsPerIteration(final ForkPlan plan, final List<ForkResult> forks) {
        final boolean isShort = isAllowed
                && forks.size() > 1
                && (plan.mode() == ForkPlan.Mode.AVERAGE || plan.mode() == ForkPlan.Mode.RATE)
                && forks.stream().allMatch(TurnLength::suits)
                && byArm.values().stream().noneMatch(Count::differs);
        return isShort ? Math.max(1, plan.iterationMs() / SHORT_MS) : 1;
    }

    private static boolean suits(final ForkResult fork) {
        final TurnReport latest = fork.latest();
        return latest.has(TurnReport.ONE_THREAD)
                && latest.fixtures() == Fixtures.NONE
                && fork.callNs() <= LONGEST_CALL_NS
                && latest.figures().keySet().stream()
                        .noneMatch(name ->
                                name.startsWith(IterationDetails.COUNTER) || name.startsWith(IterationDetails.METHOD));
    }
}
