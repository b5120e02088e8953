package io.balsa.bench.tune;

import io.balsa.compare.verdict.Estimate;
import io.balsa.compare.verdict.Percent;
import io.balsa.compare.verdict.SignedRank;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.apache.commons.statistics.descriptive.Median;
import org.jspecify.annotations.Nullable;

/**
 * Finds the best candidate by successive elimination (Maron and Moore 1997, "The racing algorithm"). In each round, each candidate runs
 * once, including the original profile. After some rounds, a candidate that is significantly worse than the best one drops out. This leaves
 * time for more rounds with the remaining candidates.
 *
 * <p>Candidates are compared round by round with Wilcoxon's signed-rank interval. The confidence level is low, so chance can affect which
 * candidate wins. That is acceptable, because the winner does not replace the profile yet. The next phase, the confirmation, makes that
 * decision.
 */
final class Race {
    private static final double CONFIDENCE = 0.8;

    /** A failed trial gets the highest cost of its round, plus this penalty. The penalty stands for a result that is twice as bad. */
    private static final double FAILED = Math.log(2);

    /** An earlier challenger has fewer changes. It wins if it has not dropped out, and has this share of the best gain. */
    private static final double ENOUGH = 0.8;
    /** Confidence that is needed to drop such a challenger. */
    private static final double STRICT = 0.99;

    private final String base;
    private final Map<String, Runner> runners = new LinkedHashMap<>();
    private int rounds;

    /** The state of one candidate. */
    private static final class Runner {
        /** The candidate's cost minus the profile's cost, for each round. */
        private final List<Double> differences = new ArrayList<>();

        private @Nullable String dropped;

        private double estimate() {
            final double[] values = values();
            if (values.length == 0) {
                return 0;
            }
            return values.length < SignedRank.fewestPairs(CONFIDENCE)
                    ? Median.withDefaults().evaluate(values)
                    : SignedRank.of(values, CONFIDENCE).effect();
        }

        private double[] values() {
            return differences.stream().mapToDouble(Double::doubleValue).toArray();
        }
    }

    /**
     * Creates a race.
     *
     * @param base name of the unchanged profile, which runs in every round
     * @param challengers names of the other candidates
     */
    Race(final String base, final List<String> challengers) {
        this.base = base;
        challengers.forEach(name -> runners.put(name, new Runner()));
    }

    /** Returns the minimum number of rounds before a candidate may drop out. */
    static int fewestRounds() {
        return SignedRank.fewestPairs(CONFIDENCE);
    }

    /** Returns the challengers that have not dropped out. A challenger is any candidate except the profile. */
    List<String> running() {
        return runners.entrySet().stream()
                .filter(runner -> runner.getValue().dropped == null)
                .map(Map.Entry::getKey)
                .toList();
    }

    /** Returns whether the race is decided. At most one challenger is then left, so more rounds would only make its estimate more exact. */
    boolean isOver() {
        return running().isEmpty() || (running().size() == 1 && rounds >= fewestRounds());
    }

    /**
     * Adds a round and removes challengers that are significantly worse.
     *
     * @param costs costs of the profile and of all remaining challengers, by name; null for a failed trial. A round in which all trials
     *     failed is ignored
     */
    void add(final Map<String, @Nullable Double> costs) {
        final Optional<Double> worst =
                costs.values().stream().filter(Objects::nonNull).max(Comparator.naturalOrder());
        if (worst.isEmpty()) {
            return;
        }
        final double failed = worst.get() + FAILED;
        rounds++;
        final double reference = cost(costs, base, failed);
        for (final String name : running()) {
            runner(name).differences.add(cost(costs, name, failed) - reference);
        }
        if (rounds >= fewestRounds()) {
            dropLosers();
        }
    }

    private static double cost(final Map<String, @Nullable Double> costs, final String name, final double failed) {
        if (!costs.containsKey(name)) {
            throw new IllegalArgumentException(
                    "the round has no result for a candidate: name=" + name + ", round=" + costs.keySet());
        }
        final Double cost = costs.get(name);
        return cost == null ? failed : cost;
    }

    private void dropLosers() {
        final String leader = leader();
        for (final String name : running()) {
            if (!name.equals(leader)) {
                final double[] behind = behind(name, leader);
                final Estimate estimate = SignedRank.of(behind, CONFIDENCE);
                if (estimate.low() > 0 && !isSpared(name, leader, behind)) {
                    runner(name).dropped = "worse than " + leader + " by " + Percent.unsigned(estimate.effect())
                            + " after " + rounds + " rounds";
                }
            }
        }
    }

    private boolean gainsEnough(final String name, final String leader) {
        return !leader.equals(base) && estimate(name) <= ENOUGH * estimate(leader);
    }

    /** Further changes with a small gain must prove it clearly. Otherwise, chance would add them to a profile. */
    private boolean isSpared(final String name, final String leader, final double[] behind) {
        return gainsEnough(name, leader)
                && running().indexOf(name) < running().indexOf(leader)
                && (rounds < SignedRank.fewestPairs(STRICT)
                        || SignedRank.of(behind, STRICT).low() <= 0);
    }

    /** Returns the best of all remaining candidates. This may be the unchanged profile. */
    private String leader() {
        return running().stream()
                .min(Comparator.comparingDouble(this::estimate))
                .filter(name -> estimate(name) < 0)
                .orElse(base);
    }

    private double[] behind(final String name, final String leader) {
        final double[] values = runner(name).values();
        if (!leader.equals(base)) {
            final double[] best = runner(leader).values();
            for (int i = 0; i < values.length; i++) {
                values[i] -= best[i];
            }
        }
        return values;
    }

    private Runner runner(final String name) {
        return Objects.requireNonNull(runners.get(name), name);
    }

    /**
     * Returns the estimated difference of costs: the challenger's cost minus the profile's cost. If the result is below 0,
     * the challenger is better.
     */
    double estimate(final String name) {
        return runner(name).estimate();
    }

    /** Returns a challenger's cost minus the profile's cost, for each round. */
    List<Double> differences(final String name) {
        return List.copyOf(runner(name).differences);
    }

    /** Returns the number of rounds in which a challenger ran. */
    int rounds(final String name) {
        return runner(name).differences.size();
    }

    /** Returns why a challenger dropped out; null if it did not. */
    @Nullable
    String dropped(final String name) {
        return runner(name).dropped;
    }

    /**
     * Returns the challenger that has won. The next phase, the confirmation, checks this winner. The result is empty if no challenger was
     * better than the profile.
     */
    Optional<String> winner() {
        return running().stream().filter(name -> gainsEnough(name, leader())).findFirst();
    }
}
