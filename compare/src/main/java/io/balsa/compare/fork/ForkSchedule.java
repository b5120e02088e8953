package io.balsa.compare.fork;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;

/**
 * Determines the order of the forks. In each block, every arm runs every benchmark once.
 *
 * <p>The speed of a machine changes over time. So for each benchmark of a block, one fork of every arm is started, and these forks
 * run their iterations alternately ({@link Turns}). A change of speed then affects all arms equally. Each block runs the benchmarks in a
 * new random order.
 */
public final class ForkSchedule {
    private final List<Contest> contests;
    private final Random random;

    /** A benchmark, and the arms that run it. */
    public record Contest(ForkPlan plan, List<Arm> arms) {}

    /** Creates a schedule. The same seed gives the same order. */
    public ForkSchedule(final List<Contest> contests, final long seed) {
        this.contests = List.copyOf(contests);
        random = new Random(seed);
    }

    /** Returns the benchmarks of the next block, in random order. */
    public List<Contest> nextBlock() {
        final List<Contest> order = new ArrayList<>(contests);
        Collections.shuffle(order, random);
        return order;
    }

    /** Returns a benchmark of this schedule, with its arms. */
    public Contest contestOf(final ForkPlan benchmark) {
        return contests.stream()
                .filter(contest -> contest.plan().equals(benchmark))
                .findFirst()
                .orElseThrow();
    }

    /** Returns the longest duration of a block in seconds. */
    public double secondsPerBlock() {
        return contests.stream()
                .mapToDouble(contest -> contest.arms().size() * contest.plan().longestSeconds())
                .sum();
    }
}
