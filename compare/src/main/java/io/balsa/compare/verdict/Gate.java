package io.balsa.compare.verdict;

import io.balsa.compare.fork.ForkRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.DoubleStream;

/**
 * Judges all benchmarks of a comparison together. With more benchmarks, it is more likely that one of them looks slower by chance.
 *
 * <p>Holm's adjustment is therefore applied to the p-values of all benchmarks. A verdict "slower" or "faster" is withdrawn if its adjusted
 * p-value is above the error rate of an interval. This limits the probability that a comparison of identical code reports any change. The limit
 * does not depend on the number of benchmarks, nor on correlations between them.
 *
 * <p>The verdict "not slower by more than the margin" needs no adjustment, because a comparison passes only if this is proven for every
 * benchmark.
 */
public final class Gate {
    private Gate() {}

    /**
     * Judges two arms that took turns. The result has one verdict per benchmark, and one per method of a {@code @Group}.
     * If a benchmark times single operations, the list also has
     * verdicts on its percentiles, directly after the benchmark's verdict.
     */
    public static List<Verdict> paired(
            final List<ForkRecord> forks, final String armA, final String armB, final Question question) {
        final List<Verdict> family = new ArrayList<>();
        final List<ForkPairs> compared = ForkPairs.of(forks, armA, armB);
        if (Starts.areIn(forks)) {
            return Starts.judge(compared, question);
        }
        for (final ForkPairs all : compared) {
            final ForkPairs pairs = LateTurns.mature(all, question);
            final List<Verdict> early = verdicts(pairs, question, StoppingRule.FORKS.confidence(question));
            family.addAll(
                    StoppingRule.ends(early)
                            ? early
                            : verdicts(pairs, question, StoppingRule.FORKS.lastConfidence(question)));
        }
        return judge(family, StoppingRule.FORKS.lastConfidence(question), family.size());
    }

    /**
     * Judges one benchmark while the others still run. Whatever they show later, Holm's adjustment withdraws none of these verdicts.
     *
     * @param size number of verdicts in the whole comparison
     */
    public static List<Verdict> among(final ForkPairs pairs, final Question question, final int size) {
        final double confidence = StoppingRule.FORKS.confidence(question);
        // The wall time and the total time are further chances for a false alarm, so even one verdict counts as two.
        return judge(verdicts(pairs, question, confidence), confidence, Math.max(2, size));
    }

    private static List<Verdict> verdicts(final ForkPairs whole, final Question question, final double confidence) {
        final List<Verdict> verdicts = new ArrayList<>();
        for (final ForkPairs pairs : whole.withMethods()) {
            verdicts.add(Judge.paired(pairs, question, confidence));
            verdicts.addAll(TailVerdicts.paired(pairs, question, confidence));
        }
        return verdicts;
    }

    /**
     * Judges new forks (arm B) against saved forks that were measured at an earlier time (arm A). If only one arm ran a benchmark, that
     * benchmark has no verdict.
     */
    public static List<Verdict> unpaired(
            final List<ForkRecord> forks,
            final String armA,
            final String armB,
            final Question question,
            final NoiseHistory history) {
        final List<Verdict> family = new ArrayList<>();
        for (final String key : forks.stream().map(ForkRecord::key).distinct().toList()) {
            final List<ForkRecord> then = of(forks, key, armA);
            final List<ForkRecord> now = of(forks, key, armB);
            if (!then.isEmpty() && !now.isEmpty()) {
                family.add(Judge.unpaired(key, then, now, question, history));
                family.addAll(TailVerdicts.unpaired(key, measured(then), measured(now), question, history));
                for (final String name : ForkPairs.methods(measured(then), measured(now))) {
                    family.add(Judge.unpaired(
                            key + " " + name,
                            ForkPairs.method(then, name),
                            ForkPairs.method(now, name),
                            question,
                            history));
                }
            }
        }
        return judge(family, question).stream()
                .map(verdict ->
                        verdict.with(null, List.of())) // Do not advise more forks: they cannot remove drift over time.
                .toList();
    }

    private static List<ForkRecord> of(final List<ForkRecord> forks, final String key, final String arm) {
        return forks.stream()
                .filter(fork -> fork.key().equals(key) && fork.arm().equals(arm))
                .toList();
    }

    private static List<ForkRecord> measured(final List<ForkRecord> forks) {
        return forks.stream().filter(ForkPairs::measured).toList();
    }

    /** Returns the verdicts in the same order. A slowdown or speed-up is withdrawn if it is not significant after Holm's adjustment. */
    public static List<Verdict> judge(final List<Verdict> family, final Question question) {
        return judge(family, question.confidence(), family.size());
    }

    private static List<Verdict> judge(final List<Verdict> family, final double confidence, final int size) {
        // Benchmarks that look changed run first. So the others count, even if they have no estimate yet.
        final double[] p = DoubleStream.concat(
                        family.stream()
                                .mapToDouble(verdict -> verdict.estimate() == null
                                        ? 1
                                        : verdict.estimate().p()),
                        DoubleStream.generate(() -> 1))
                .limit(Math.max(size, family.size()))
                .toArray();
        final double[] adjusted = Holm.adjust(p);
        final List<Verdict> judged = new ArrayList<>(family.size());

        for (final Verdict verdict : family) {
            final Estimate estimate = verdict.estimate();
            final double survives = adjusted[judged.size()];
            judged.add(
                    estimate != null && verdict.outcome().isChange() && survives > 1 - confidence
                            ? takeBack(verdict, estimate, survives, p.length)
                            : verdict);
        }
        return List.copyOf(judged);
    }

    /**
     * Withdraws the verdict that a benchmark is faster or slower. If a speed-up may be due to chance, the benchmark still counts as not slower.
     * If a slowdown may be due to chance, the benchmark needs more forks.
     */
    private static Verdict takeBack(
            final Verdict verdict, final Estimate estimate, final double adjusted, final int size) {
        final boolean isFaster = verdict.outcome() == Outcome.IMPROVED;
        return verdict.overruled(
                        isFaster ? Outcome.EQUIVALENT : Outcome.INCONCLUSIVE,
                        String.format(
                                Locale.ROOT,
                                "%s if judged alone, but among %d benchmarks this"
                                        + " result can occur by chance: p after Holm's" + " adjustment %.3f",
                                verdict.outcome(),
                                size,
                                adjusted))
                .with(isFaster ? null : estimate.n(), List.of());
    }
}
