package io.balsa.compare.verdict;

import io.balsa.compare.fork.ForkRecord;
import java.util.ArrayList;
import java.util.List;

/**
 * Judges the percentiles of benchmarks that time single operations. The mean does not show a change that affects only the slowest
 * operations.
 */
final class TailVerdicts {
    private TailVerdicts() {}

    /** Judges pairs of forks that took turns. Returns no verdicts if too few forks have latencies. */
    static List<Verdict> paired(final ForkPairs pairs, final Question asked, final double confidence) {
        final List<Verdict> verdicts = new ArrayList<>();
        for (final Percentile percentile : Percentile.values()) {
            if (pairs.canCompare(percentile)) {
                final Estimate estimate = percentile.paired(pairs, confidence);
                final Question question = percentile.ask(asked);
                final Verdict verdict =
                        verdict(pairs.key(), percentile, estimate, question, Stability.defects(pairs, asked.margin()));
                verdicts.add(Judge.advise(verdict, estimate, question, List.of()));
            }
        }
        return verdicts;
    }

    /** Compares successful forks with forks of an earlier run. The two groups of forks did not take turns. */
    static List<Verdict> unpaired(
            final String key,
            final List<ForkRecord> armA,
            final List<ForkRecord> armB,
            final Question asked,
            final NoiseHistory history) {
        final List<Verdict> verdicts = new ArrayList<>();
        final double confidence = asked.confidence();
        for (final Percentile percentile : Percentile.values()) {
            if (RankSum.enough(armA.size(), armB.size(), confidence)
                    && percentile.isIn(armA)
                    && percentile.isIn(armB)) {
                final SessionSpread spread = history.spread(key, percentile);
                verdicts.add(verdict(
                                key,
                                percentile,
                                spread.widen(percentile.unpaired(armA, armB, confidence), confidence),
                                percentile.ask(Judge.betweenSessions(asked)),
                                Stability.defects(armA, armB, asked.margin()))
                        .with(null, List.of(spread.toString())));
            }
        }
        return verdicts;
    }

    private static Verdict verdict(
            final String key,
            final Percentile percentile,
            final Estimate estimate,
            final Question question,
            final List<String> defects) {
        final Margin margin = Margin.of(question);
        return new Verdict(
                        key + " " + percentile,
                        question.answer(estimate),
                        Metric.WALL_TIME,
                        estimate,
                        null,
                        margin,
                        null,
                        List.of(percentile + ", new against old: " + estimate, margin.toString()))
                .doubted(defects);
    }
}
