package io.balsa.compare.verdict;

import io.balsa.compare.fork.ForkRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Answers the {@link Question} for one benchmark, and gives the reasons. */
public final class Judge {
    /** A verdict does not recommend more forks if their number would have to grow by more than this factor. */
    private static final int MOST_TIMES_MORE = 10;

    /**
     * When a comparison is continued, the allowed error rate is halved, so the interval becomes wider. To compensate, the number of forks
     * must grow by this factor.
     */
    private static final double NEXT_LOOK = 1.3;

    /** The minimum margin if the two arms were measured at different times. With a smaller margin, nearly all answers would be inconclusive. */
    private static final double BETWEEN_SESSIONS = Math.log(1.10);

    private Judge() {}

    /** Judges one benchmark from pairs of forks. The two forks of a pair ran their iterations in turns. */
    public static Verdict paired(final ForkPairs pairs, final Question question, final double confidence) {
        final List<ForkRecord> armA = pairs.armA();
        final List<ForkRecord> armB = pairs.armB();
        final Metric metric = Metric.choose(armA, armB);
        final List<String> failures = Stability.failures(pairs.failed(), pairs.forks());
        final int fewest = StoppingRule.FORKS.fewestPairs();

        if (armA.size() < fewest) {
            return unmeasured(
                    pairs.key(),
                    metric,
                    question,
                    "too few pairs of forks: found=" + armA.size() + ", expected=" + fewest,
                    failures);
        }
        final Estimate estimate = metric.paired(pairs, confidence);
        final Metric other = metric.twin();
        final Estimate twin = other.isIn(armA) && other.isIn(armB) ? other.paired(pairs, confidence) : null;
        final boolean hadTwoSpeeds = SharedSpeed.madeGroups(pairs, metric);
        final Verdict decided = decide(pairs.key(), metric, estimate, twin, question);
        final boolean ignoresTrend = metric == Metric.TOTAL_TIME
                || (decided.outcome() == Outcome.REGRESSED && Stability.isFallingBehind(pairs));
        final Verdict typical = decided.doubted(ignoresTrend ? List.of() : Stability.defects(pairs, question.margin()));
        final Optional<Estimate> total = Bursts.objection(pairs, decided.metric(), typical.outcome(), question);
        final Verdict verdict =
                total.map(found -> byTotal(typical, found, question)).orElse(typical);
        final List<String> remarks = Stability.remarks(pairs.logRatios(metric), armA, armB);
        if (hadTwoSpeeds) {
            remarks.add("the speed of the machine changed, but this affected both forks of a pair equally");
        } else {
            remarks.addAll(0, Stability.groups(armA, armB, metric, question.margin()));
        }
        remarks.addAll(failures);
        if (pairs.single() > 0) {
            remarks.add(pairs.single() + " forks without a partner are ignored");
        }
        return advise(verdict, Objects.requireNonNull(verdict.estimate()), question, remarks);
    }

    /**
     * Judges forks against saved forks of an earlier session (a measurement at another time). The interval is widened by the usual
     * difference between sessions of identical code. More forks do not reduce this difference.
     *
     * @param key name of the benchmark that all the forks ran
     */
    public static Verdict unpaired(
            final String key,
            final List<ForkRecord> baseline,
            final List<ForkRecord> now,
            final Question asked,
            final NoiseHistory history) {
        final List<ForkRecord> armA =
                baseline.stream().filter(ForkPairs::measured).toList();
        final List<ForkRecord> armB = now.stream().filter(ForkPairs::measured).toList();
        final Metric metric = Metric.choose(armA, armB);
        final Question question = betweenSessions(asked);
        final double confidence = question.confidence();
        final int forks = baseline.size() + now.size();
        final List<String> failures = Stability.failures(forks - armA.size() - armB.size(), forks);
        if (!RankSum.enough(armA.size(), armB.size(), confidence)) {
            return unmeasured(
                    key,
                    metric,
                    question,
                    "too few forks: " + armA.size() + " in the earlier measurement, " + armB.size() + " in this one",
                    failures);
        }
        final SessionSpread spread = history.spread(key, metric);
        final Metric other = metric.twin();
        final Estimate twin = other.isIn(armA) && other.isIn(armB)
                ? history.spread(key, other).widen(other.unpaired(armA, armB, confidence), confidence)
                : null;
        final List<String> remarks = Stability.groups(armA, armB, metric, question.margin());
        remarks.addAll(Stability.remarks(metric.logsOf(armB), armA, armB));
        remarks.add(spread.toString());
        remarks.addAll(failures);
        final Verdict typical =
                decide(key, metric, spread.widen(metric.unpaired(armA, armB, confidence), confidence), twin, question);
        final Estimate total = history.spread(key, Metric.WALL_TIME)
                .widen(Metric.TOTAL_TIME.unpaired(armA, armB, confidence), confidence);
        final boolean hasBursts = typical.outcome() != Outcome.REGRESSED
                && question.answer(total) == Outcome.REGRESSED
                && total.effect()
                                - Metric.WALL_TIME
                                        .unpaired(armA, armB, confidence)
                                        .effect()
                        > question.margin();
        return (hasBursts ? byTotal(typical, total, question) : typical)
                .doubted(Stability.defects(armA, armB, question.margin()))
                .with(null, remarks);
    }

    /** Replaces a verdict on the typical iteration with the verdict on the total time. An unstable measurement stays unstable. */
    private static Verdict byTotal(final Verdict typical, final Estimate total, final Question question) {
        return typical.outcome() == Outcome.UNSTABLE
                ? typical
                : decide(typical.key(), Metric.TOTAL_TIME, total, null, question)
                        .with(
                                null,
                                List.of("the difference comes in bursts; the typical " + typical.metric()
                                        + " changed by " + typical.estimate()));
    }

    /** Returns the same question, but with a margin of at least 10%. Use it if the arms were measured at different times. */
    static Question betweenSessions(final Question question) {
        return question.within(Math.max(BETWEEN_SESSIONS, question.margin()));
    }

    private static Verdict decide(
            final String key,
            final Metric metric,
            final Estimate estimate,
            final @Nullable Estimate twin,
            final Question question) {
        final Outcome outcome = question.answer(estimate);
        final Margin margin = Margin.of(question);
        final Verdict verdict = new Verdict(
                key,
                outcome,
                metric,
                estimate,
                twin,
                margin,
                null,
                List.of(metric + ", new against old: " + estimate, margin.toString()));
        // If the verdict is based on processor time, check the wall time, too. Processor time does not show a short
        // wait that the new code has added.
        if (twin == null || metric != Metric.PROCESSOR_TIME) {
            return verdict;
        }
        if (rulesOut(twin, outcome, question.margin())) {
            return decide(key, Metric.WALL_TIME, twin, estimate, question);
        }
        final Outcome other = question.answer(twin);
        final boolean contradicts = other == Outcome.REGRESSED
                ? outcome != Outcome.REGRESSED
                : other == Outcome.IMPROVED && outcome == Outcome.REGRESSED;
        if (contradicts) {
            return verdict.overruled(
                    Outcome.INCONCLUSIVE,
                    "the metrics disagree: " + metric + " gives " + outcome + ", but " + metric.twin() + " gives "
                            + other + ": " + twin);
        }
        return verdict;
    }

    /** Returns whether the whole interval of the scores lies outside of what an outcome claims. The scores then decide. */
    private static boolean rulesOut(final Estimate scores, final Outcome outcome, final double margin) {
        return switch (outcome) {
            case REGRESSED -> scores.high() < margin;
            case IMPROVED -> scores.low() > -margin;
            default -> scores.low() > margin || scores.high() < -margin;
        };
    }

    /** Adds the remarks to a verdict on pairs of forks. If the interval is too wide, also adds the number of further pairs that are needed. */
    static Verdict advise(
            final Verdict verdict, final Estimate estimate, final Question question, final List<String> remarks) {
        if (verdict.outcome() != Outcome.INCONCLUSIVE || question.answer(estimate) != Outcome.INCONCLUSIVE) {
            return verdict.with(null, remarks);
        }
        final Integer more = morePairs(estimate, question);
        final String advice = more == null
                ? "a clear result would need too many forks: the interval is too wide, or the effect is too close to"
                        + " the margin"
                : "about " + more + " more pairs of forks would decide this";
        return verdict.with(more, List.of(advice)).with(more, remarks);
    }

    /**
     * Returns the estimated number of additional pairs that would decide the question; {@code null} if too many would be needed.
     *
     * <p>If the effect is beyond the margin, the interval must shrink until it excludes 0. If the effect is within the margin, the interval
     * must shrink until it excludes the margin. The width of the interval is proportional to {@code 1 / sqrt(pairs)}.
     */
    static @Nullable Integer morePairs(final Estimate estimate, final Question question) {
        final double effect = estimate.effect();
        final boolean isSlower = effect > question.margin();
        final double room = isSlower ? effect : question.margin() - effect;
        final double half = isSlower ? effect - estimate.low() : estimate.high() - effect;
        final double needed = NEXT_LOOK * estimate.n() * Math.pow(half / room, 2);
        return needed > (double) MOST_TIMES_MORE * estimate.n()
                ? null
                : Math.max(1, (int) Math.ceil(needed) - estimate.n());
    }

    private static Verdict unmeasured(
            final String key,
            final Metric metric,
            final Question question,
            final String reason,
            final List<String> failures) {
        final List<String> reasons = new ArrayList<>(List.of(reason));
        reasons.addAll(failures);
        return new Verdict(key, Outcome.UNSTABLE, metric, null, null, Margin.of(question), null, List.copyOf(reasons));
    }
}
