package io.balsa.compare.verdict;

import java.util.List;

/**
 * Says when a benchmark has enough pairs: at a planned check, its interval lies wholly on one side of the margin.
 *
 * <p>Each check can be wrong. So there are few of them, and their intervals have a higher confidence than the comparison as a whole (Pocock
 * 1977, "Group sequential methods in the design and analysis of clinical trials"). The end of the time is the last check. {@code ErrorRatesTest}
 * and {@code StartsTest} measure the errors of all checks together.
 */
public enum StoppingRule {
    /** The checks of forks have 99% intervals, and the last one has 97.5%. */
    FORKS(0.2, 0.5, 3),
    /** Few pairs of clusters fit into a comparison, so the last check keeps its 95% intervals. The others have 99.9%. */
    STARTS(0.02, 1, 2);

    /** The numbers of pairs after which a check is due. */
    private static final List<Integer> CHECKS = List.of(2, 3, 4, 6, 9, 12, 24);

    private final double earlyShare;
    private final double lastShare;
    private final int fewestPairs;

    StoppingRule(final double earlyShare, final double lastShare, final int fewestPairs) {
        this.earlyShare = earlyShare;
        this.lastShare = lastShare;
        this.fewestPairs = fewestPairs;
    }

    /** Returns the number of pairs at the first check. */
    public int fewestPairs() {
        return fewestPairs;
    }

    /** Returns the confidence of the intervals at a check before the last one. */
    public double confidence(final Question question) {
        return 1 - earlyShare * question.alpha();
    }

    /** Returns the confidence of the intervals at the end of the time. */
    public double lastConfidence(final Question question) {
        return 1 - lastShare * question.alpha();
    }

    /** Returns the number of pairs at the latest check that was due; 0 before the first. */
    public int latestCheck(final int pairs) {
        return CHECKS.stream()
                .filter(check -> check >= fewestPairs && check <= pairs)
                .reduce(0, Math::max);
    }

    /** Returns whether a check is due after this many pairs. */
    public boolean isDue(final int pairs) {
        return pairs >= fewestPairs && CHECKS.contains(pairs);
    }

    /** Returns whether the interval of a verdict excludes the margin, and nothing else leaves the verdict open. */
    public static boolean isDecided(final Verdict verdict) {
        final Estimate estimate = verdict.estimate();
        return estimate != null
                && verdict.outcome() != Outcome.INCONCLUSIVE
                && (estimate.high() < verdict.band().change()
                        || estimate.low() > verdict.band().change());
    }

    /** Returns whether the verdicts of a check need no more pairs: one figure is slower, or none is. */
    public static boolean ends(final List<Verdict> verdicts) {
        return verdicts.stream().anyMatch(StoppingRule::provesSlower)
                || verdicts.stream().allMatch(StoppingRule::isDecided);
    }

    /** Returns whether a verdict is decided, and says that B is slower. */
    public static boolean provesSlower(final Verdict verdict) {
        return verdict.outcome() == Outcome.REGRESSED && isDecided(verdict);
    }
}
