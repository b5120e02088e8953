package io.balsa.compare.comparison;

import io.balsa.compare.fork.ForkPlan;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Chooses the benchmark that runs next. One proven slowdown decides a comparison, so the search for it comes first:
 *
 * <ol>
 *   <li>a benchmark that looks slower, the slowest first
 *   <li>a benchmark that has not run yet, in the order of the plan
 *   <li>the others in rounds, those that look changed first
 * </ol>
 */
final class NextPair {
    /** One pair often looks this much slower than the margin by chance. */
    private static final double CHANCE = Math.log(1.05);

    /** A suspect that this many pairs have not convicted is noisy. It must not keep the others from running. */
    private static final int MOST_PAIRS_OF_SUSPECT = 12;

    /**
     * A benchmark that needs more forks.
     *
     * @param pairs the pairs that it has had, with the failed ones
     * @param missingPairs the pairs that must still run before a result can count
     * @param excess how far its estimate lies above the margin, as the logarithm of a ratio; negative or NaN if it does not look slower
     * @param looksChanged whether a few more pairs may prove a change, in either direction
     * @param pairSeconds the expected duration of a pair
     */
    record Candidate(
            ForkPlan benchmark, int pairs, int missingPairs, double excess, boolean looksChanged, double pairSeconds) {
        private boolean isSuspect() {
            return excess > 0 && pairs < (excess > CHANCE ? MOST_PAIRS_OF_SUSPECT : ComparisonPlan.FEWEST_TO_PASS);
        }
    }

    private NextPair() {}

    /**
     * Returns the next benchmark; empty if the time holds no useful pair.
     *
     * @param open in the order of the plan
     * @param leftSeconds the time until the user's limit
     * @param mostSeconds the time until forks are killed; only missing pairs may use more than {@code leftSeconds}
     */
    static Optional<ForkPlan> choose(final List<Candidate> open, final double leftSeconds, final double mostSeconds) {
        final List<Candidate> lacking =
                open.stream().filter(one -> one.missingPairs() > 0).toList();
        return open.stream()
                .filter(one -> one.isSuspect() && (one.missingPairs() > 0 || leftSeconds > 0))
                .max(Comparator.comparingDouble(Candidate::excess))
                .or(() -> open.stream().filter(one -> one.pairs() == 0).findFirst())
                .or(() -> lacking.isEmpty() ? inRounds(open, leftSeconds) : inRounds(lacking, mostSeconds))
                .or(() -> lacking.stream().findFirst())
                .map(Candidate::benchmark);
    }

    /** If time is short, a verdict on some benchmarks is worth more than too few pairs of all. */
    private static Optional<Candidate> inRounds(final List<Candidate> open, final double seconds) {
        final Comparator<Candidate> changedFirst = Comparator.comparing(one -> !one.looksChanged());
        final List<Candidate> fitting = new ArrayList<>();
        double leftSeconds = seconds;
        for (final Candidate one : open.stream().sorted(changedFirst).toList()) {
            final double neededSeconds = Math.max(1, one.missingPairs()) * one.pairSeconds();
            if (neededSeconds <= leftSeconds) {
                fitting.add(one);
                leftSeconds -= neededSeconds;
            }
        }
        return fitting.stream().min(changedFirst.thenComparingInt(Candidate::pairs));
    }
}
