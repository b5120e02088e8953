package io.balsa.bench.tune;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.DoubleStream;
import org.apache.commons.statistics.descriptive.Median;
import org.apache.commons.statistics.distribution.TDistribution;
import org.jspecify.annotations.Nullable;

/**
 * The results of the screening, which is the first phase of a search: the effect of each change, and the noise of the effects.
 *
 * <p>With few factors, the noise is the variation that their effects do not explain.
 * With many, the design has no spare trials, so the noise is estimated from the effects themselves (Lenth 1989, "Quick and easy analysis of
 * unreplicated factorials"). Most changes have almost no effect, so the median size of all effects shows the size of the noise.
 *
 * @param effects effects of the alternatives that were tried, by block and factor
 * @param error standard error of an effect, on the same logarithmic scale as the effects
 * @param margin noise threshold: an effect above this value is real, with 95% confidence
 */
record Screening(List<Effect> effects, double error, double margin) {
    private static final double CONFIDENCE = 0.95;
    /** Trials of a block beyond those that the effects need. So many show the noise directly. */
    private static final int FEWEST_SPARE_TRIALS = 3;

    /**
     * Constant of Lenth's method. An effect that exceeds this many standard errors is not noise. It is left out of the estimate of the
     * noise.
     */
    private static final double TRIMMED = 2.5;

    private static final double NORMAL_MEDIAN = 1.5;

    /** If a change makes trials fail, it counts as having this effect: a result that is twice as bad. */
    private static final double FAILED = Math.log(2);

    /** A change counts as the cause of failures if at least this many trials failed, and every failed trial contains the change. */
    private static final int NO_ACCIDENT = 3;
    /** The joint effects of a large change can make a useless one seem to gain this share of it; see {@link ScreenDesign}. */
    private static final double JOINT_SHARE = 1.0 / 3;

    /**
     * One trial of the screening.
     *
     * @param figures results; null if it failed
     */
    record Trial(int block, Candidate candidate, @Nullable Figures figures) {}

    /**
     * Computes the effects from trials.
     *
     * @param factors factors of the design
     * @throws IllegalStateException if no trial of a block could be measured
     */
    static Screening of(final List<Factor> factors, final List<Trial> trials, final Objective objective) {
        final List<Effect> effects = new ArrayList<>();
        for (final Factor factor : factors) {
            for (final Level level : factor.alternatives()) {
                final List<Integer> blocks = blocksOf(trials, factor, level);
                if (!blocks.isEmpty()) {
                    effects.add(new Effect(
                            factor.name(),
                            factor.before(),
                            level.label(),
                            blocks.size() * ScreenDesign.TRIALS,
                            effect(trials, blocks, factor, Objective.THROUGHPUT),
                            effect(trials, blocks, factor, Objective.P999),
                            effect(trials, blocks, factor, Objective.CPU),
                            effect(trials, blocks, factor, objective)));
                }
            }
        }
        double squares = 0;
        int freedom = 0;
        final Map<Integer, List<Trial>> byBlock =
                trials.stream().filter(trial -> trial.figures() != null).collect(Collectors.groupingBy(Trial::block));
        for (final List<Trial> block : byBlock.values()) {
            squares += unexplained(block, factors, objective);
            freedom += block.size() - 1 - factors.size();
        }
        if (freedom >= FEWEST_SPARE_TRIALS * byBlock.size()) {
            final int count = effects.stream().mapToInt(Effect::trials).min().orElseThrow();
            return withError(effects, 2 * Math.sqrt(squares / freedom / count), freedom);
        }
        final double[] sizes = effects.stream()
                .mapToDouble(effect -> Math.abs(effect.objective()))
                .toArray();
        return withError(effects, pseudoError(sizes), sizes.length / 3.0);
    }

    private static Screening withError(final List<Effect> effects, final double error, final double freedom) {
        return new Screening(
                effects, error, error * TDistribution.of(freedom).inverseCumulativeProbability((1 + CONFIDENCE) / 2));
    }

    /** Returns the sum of squares that the effects leave in the valid trials of a block. */
    private static double unexplained(final List<Trial> block, final List<Factor> factors, final Objective objective) {
        final double[] rests = block.stream()
                .mapToDouble(trial -> objective.cost(Objects.requireNonNull(trial.figures()))
                        - factors.stream()
                                .filter(factor -> trial.candidate().changes().containsKey(factor.name()))
                                .mapToDouble(factor -> effectInBlock(block, factor, objective))
                                .sum())
                .toArray();
        final double mean = mean(rests);
        return DoubleStream.of(rests).map(rest -> (rest - mean) * (rest - mean)).sum();
    }

    private static List<Integer> blocksOf(final List<Trial> trials, final Factor factor, final Level level) {
        final TreeSet<Integer> blocks = new TreeSet<>();
        for (final Trial trial : trials) {
            if (Objects.equals(trial.candidate().changes().get(factor.name()), level)) {
                blocks.add(trial.block());
            }
        }
        return List.copyOf(blocks);
    }

    private static double effect(
            final List<Trial> trials, final List<Integer> blocks, final Factor factor, final Objective objective) {
        return blocks.stream()
                .mapToDouble(block -> effectInBlock(
                        trials.stream().filter(trial -> trial.block() == block).toList(), factor, objective))
                .average()
                .orElseThrow();
    }

    /**
     * Returns the effect of a change in one block. Failed trials are left out of the mean costs. A trial combines many changes, and most
     * of them did not cause its failure. If failed trials were included, these harmless changes could look harmful.
     */
    private static double effectInBlock(final List<Trial> members, final Factor factor, final Objective objective) {
        final double[] changed = costs(members, factor, true, objective);
        final double[] unchanged = costs(members, factor, false, objective);
        if (changed.length + unchanged.length == 0) {
            throw new IllegalStateException("no trial of the screening could be measured: trials=" + members.size());
        }
        final long failed = failures(members, factor, true);
        if (changed.length == 0 || (failed >= NO_ACCIDENT && failures(members, factor, false) == 0)) {
            return FAILED;
        }
        return unchanged.length == 0 ? -FAILED : mean(changed) - mean(unchanged);
    }

    private static double[] costs(
            final List<Trial> members, final Factor factor, final boolean changed, final Objective objective) {
        return members.stream()
                .filter(trial -> trial.candidate().changes().containsKey(factor.name()) == changed)
                .flatMapToDouble(trial -> trial.figures() == null
                        ? DoubleStream.empty()
                        : DoubleStream.of(objective.cost(trial.figures())))
                .toArray();
    }

    private static long failures(final List<Trial> members, final Factor factor, final boolean changed) {
        return members.stream()
                .filter(trial -> trial.candidate().changes().containsKey(factor.name()) == changed)
                .filter(trial -> trial.figures() == null)
                .count();
    }

    private static double mean(final double... costs) {
        return DoubleStream.of(costs).average().orElseThrow();
    }

    /** Estimates the standard error of the effects from the sizes of the effects themselves (Lenth's "pseudo standard error"). */
    static double pseudoError(final double... sizes) {
        final double first = NORMAL_MEDIAN * Median.withDefaults().evaluate(sizes.clone());
        final double[] small =
                DoubleStream.of(sizes).filter(size -> size <= TRIMMED * first).toArray();
        return NORMAL_MEDIAN * Median.withDefaults().evaluate(small);
    }

    /**
     * Combines the changes that helped: the best one alone, the best two together, and so on.
     *
     * <p>A change is left out if its improvement is less than one standard error, because a tuned profile with unimportant
     * changes is hard to read. The best change is always tried, even if its improvement is smaller than that.
     *
     * @param most highest number of candidates, at least 1
     */
    List<Candidate> challengers(final SearchSpace space, final int most) {
        final Map<String, Effect> best = new LinkedHashMap<>();
        effects.stream()
                .sorted(Comparator.comparingDouble(Effect::objective))
                .filter(effect -> effect.objective() < 0)
                .forEach(effect -> best.putIfAbsent(effect.factor(), effect));
        final List<Effect> helped = new ArrayList<>(best.values());
        final List<Effect> first = helped.stream().limit(1).toList();
        helped.removeIf(effect -> effect.objective() > -error && !first.contains(effect));
        final List<Candidate> challengers = new ArrayList<>();
        final Map<String, Level> changes = new LinkedHashMap<>();
        for (int i = 0; i < helped.size(); i++) {
            final Effect effect = helped.get(i);
            changes.put(effect.factor(), levelOf(space, effect));
            if (challengers.size() < most - 1 || i == helped.size() - 1) {
                challengers.add(new Candidate("+" + changes.size(), new LinkedHashMap<>(changes)));
            }
        }
        return challengers;
    }

    /**
     * Returns the candidate of a search without a race: the best change, and all others that helped beyond the noise. There is none if the
     * best change gained less than one standard error.
     */
    List<Candidate> clearGains(final SearchSpace space) {
        final double best =
                -effects.stream().mapToDouble(Effect::objective).min().orElse(0);
        return best > error
                ? new Screening(effects, Math.max(margin, JOINT_SHARE * best), margin).challengers(space, 1)
                : List.of();
    }

    /** Returns the sum of the effects of a candidate's changes. */
    double estimate(final Candidate candidate) {
        return effects.stream()
                .filter(effect -> effect.level().equals(candidate.labels().get(effect.factor())))
                .mapToDouble(Effect::objective)
                .sum();
    }

    private static Level levelOf(final SearchSpace space, final Effect effect) {
        return space.factor(effect.factor()).alternatives().stream()
                .filter(level -> level.label().equals(effect.level()))
                .findFirst()
                .orElseThrow();
    }
}
