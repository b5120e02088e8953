package io.balsa.bench.tune;

import io.balsa.compare.verdict.Estimate;
import io.balsa.compare.verdict.Margin;
import io.balsa.compare.verdict.Outcome;
import io.balsa.compare.verdict.Percent;
import io.balsa.compare.verdict.Question;
import io.balsa.compare.verdict.SignedRank;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether the winner of a race is better than the unchanged profile. The decision uses only new trials, not the
 * trials that selected the winner.
 *
 * <p>The trials run in groups of three, called blocks. In every block, the profile runs twice and the winner once, in random order.
 * Comparing the winner with the profile gives the effect. Comparing the profile with itself gives the current noise. The noise sets the
 * margin that the effect must exceed. Each figure gets a verdict by the rule of {@link Question}. The objective is the figure that the
 * search tries to improve. The winner counts as better if the verdict on the objective is IMPROVED, no other verdict is REGRESSED
 * (but see {@link #isPrice}), and none of the winner's trials failed. The other verdicts can reject the winner, but cannot make it count as better. So if the winner is in fact
 * equal to the profile, it is accepted with a probability of at most 2.5%.
 *
 * @param verdicts the verdicts, starting with the verdict on the objective; empty if there were too few blocks
 * @param better whether the winner should replace the profile
 * @param reasons reasons as text, starting with the decisive reason
 */
record Confirmation(List<MetricVerdict> verdicts, boolean better, List<String> reasons) {
    /** No smaller gain counts, however quiet the machine is. */
    static final double LEAST_MARGIN = Math.log(1.02);

    /**
     * The results of three trials that ran directly after each other. The result of a failed trial is null.
     *
     * @param base result of the unchanged profile
     * @param again result of a second trial of the unchanged profile
     */
    record Block(
            @Nullable Figures base,
            @Nullable Figures again,
            @Nullable Figures winner) {
        boolean isComplete() {
            return base != null && again != null && winner != null;
        }

        /** Returns the winner's cost minus the profile's cost. The block must be complete. */
        double difference(final Objective metric) {
            return cost(metric, winner) - cost(metric, base);
        }
    }

    /** Returns the minimum number of blocks (groups of three trials) that a decision needs. */
    static int fewestBlocks() {
        return SignedRank.fewestPairs(Question.CONFIDENCE);
    }

    /** Returns the decision. */
    static Confirmation of(final Objective objective, final List<Block> blocks) {
        final List<Block> complete = blocks.stream().filter(Block::isComplete).toList();
        final int failed = blocks.size() - complete.size();
        if (complete.size() < fewestBlocks()) {
            return new Confirmation(
                    List.of(),
                    false,
                    List.of("too few blocks without a failed trial: blocks=" + complete.size() + ", needed="
                            + fewestBlocks()));
        }
        final List<MetricVerdict> verdicts = new ArrayList<>();
        verdicts.add(verdict(objective, complete));
        for (final Objective part : Objective.PARTS) {
            if (part != objective) {
                verdicts.add(verdict(part, complete));
            }
        }
        final List<String> reasons = new ArrayList<>();
        final boolean improved = verdicts.get(0).outcome() == Outcome.IMPROVED;
        reasons.add(words(verdicts.get(0)));
        boolean better = improved;
        for (final MetricVerdict other : verdicts.subList(1, verdicts.size())) {
            if (other.outcome() == Outcome.REGRESSED && !isPrice(other.metric(), verdicts)) {
                better = false;
                reasons.add(improved ? 0 : reasons.size(), "worse on another figure: " + words(other));
            } else {
                reasons.add(words(other));
            }
        }
        final long winnerFailed =
                blocks.stream().filter(block -> block.winner() == null).count();
        if (winnerFailed > 0 && better) {
            better = false;
            reasons.add(0, "the winner failed in a trial: failed=" + winnerFailed + ", trials=" + blocks.size());
        } else if (failed > 0) {
            reasons.add("blocks ignored because of a failed trial: " + failed);
        }
        return new Confirmation(verdicts, better, reasons);
    }

    /**
     * Returns whether a worse figure is an accepted price. A limit on the throughput makes large batches, which need little processor time.
     * So a balanced gain may cost processor time if it lifts such a limit.
     */
    private static boolean isPrice(final Objective worse, final List<MetricVerdict> verdicts) {
        final Objective objective = verdicts.get(0).metric();
        final boolean isFaster = verdicts.stream()
                .anyMatch(verdict -> verdict.metric() == Objective.THROUGHPUT && verdict.outcome() == Outcome.IMPROVED);
        return objective == Objective.P99 || (objective == Objective.BALANCED && worse == Objective.CPU && isFaster);
    }

    private static MetricVerdict verdict(final Objective metric, final List<Block> complete) {
        final Estimate identical = estimate(metric, complete, Block::again);
        final Estimate estimate = estimate(metric, complete, Block::winner);
        // With few blocks, the interval ends at the largest difference. One disturbed trial must not hide every gain.
        final double[] noise = complete.stream()
                .mapToDouble(block -> Math.abs(cost(metric, block.again()) - cost(metric, block.base())))
                .sorted()
                .toArray();
        final double widest = Math.max(Math.abs(identical.low()), Math.abs(identical.high()));
        final double margin = Math.min(widest, noise[noise.length - 2]);
        final Question question = Question.DEFAULT.within(Math.max(LEAST_MARGIN, margin));
        return new MetricVerdict(metric, question.answer(estimate), estimate, identical, Margin.of(question));
    }

    private static Estimate estimate(
            final Objective metric, final List<Block> complete, final Function<Block, @Nullable Figures> other) {
        final double[] differences = complete.stream()
                .mapToDouble(block -> cost(metric, other.apply(block)) - cost(metric, block.base()))
                .toArray();
        return SignedRank.of(differences, Question.CONFIDENCE);
    }

    private static double cost(final Objective metric, final @Nullable Figures figures) {
        if (figures == null) {
            throw new IllegalStateException("a block with a failed trial was not removed");
        }
        return metric.cost(figures);
    }

    private static String words(final MetricVerdict verdict) {
        final Objective metric = verdict.metric();
        final Estimate estimate = verdict.estimate();
        final List<String> ends =
                Stream.of(estimate.low(), estimate.high()).map(Percent::signed).toList();
        return metric.figure() + " " + Percent.signed(estimate.effect()) + " (" + ends.get(0) + " to " + ends.get(1)
                + ", margin " + Percent.around(verdict.band().change()) + ", n " + estimate.n() + "): "
                + verdict.outcome();
    }
}
