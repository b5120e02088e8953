package io.balsa.compare.verdict;

/**
 * The question of every comparison: is B slower than A by more than a margin?
 *
 * <p>A comparison can be continued with more forks, and is then judged again. Each judgement is called a <em>look</em>. Each look can give a
 * wrong answer. To limit the total error rate, each look is allowed half the error rate of the previous look. The first uses 95% intervals,
 * the second 97.5%, the third 98.75%. An answer relies on only one end of the interval, and is wrong only if the true effect is beyond that
 * end. For a 95% interval, this happens in 2.5% of comparisons. So the total error rate is 2.5% + 1.25% + ..., which stays below 5%.
 *
 * @param margin the slowdown that the user accepts, as the natural logarithm of a ratio, above 0
 * @param look number of this look; the first look at a comparison has the number 1
 */
public record Question(double margin, int look) {
    /** Probability that the first look (judgement of a comparison) reports a change although the code is identical. */
    static final double ALPHA = 0.05;

    /** Confidence level of the intervals when a comparison is judged for the first time. */
    public static final double CONFIDENCE = 1 - ALPHA;

    /** The question with the default margin of 5%. */
    public static final Question DEFAULT = ofPercent(5);

    /** Maximum number of looks (times that a comparison is judged). The error rate allowed for the last look is practically 0. */
    private static final int LAST_LOOK = 30;

    private static final double EARLY_SHARE = 0.02;

    /** Checks the values. */
    public Question {
        if (!(margin > 0) || !Double.isFinite(margin)) {
            throw new IllegalArgumentException("the margin must be above 0: margin=" + margin);
        }
        if (look < 1 || look > LAST_LOOK) {
            throw new IllegalArgumentException("no such look: look=" + look + ", expected=1 to " + LAST_LOOK);
        }
    }

    /**
     * Returns the question for the first look.
     *
     * @param percent the margin, such as 5 for five percent
     */
    public static Question ofPercent(final double percent) {
        return new Question(Math.log1p(percent / 100), 1);
    }

    /** Returns the same question for another look. */
    public Question atLook(final int other) {
        return new Question(margin, other);
    }

    /** Returns the same question with another margin. The margin is the natural logarithm of a ratio. */
    public Question within(final double other) {
        return new Question(other, look);
    }

    /** Returns the probability that this look reports a change although the code is identical. */
    public double alpha() {
        return Math.scalb(ALPHA, 1 - look);
    }

    /** Returns the confidence of the intervals of this look. */
    public double confidence() {
        return 1 - alpha();
    }

    /**
     * Returns the confidence that is needed to stop early because of what the pairs show. The check follows every pair. Its error rates form a
     * telescoping series, whose sum is a fiftieth of this look's rate.
     *
     * @param fewestPairs number of pairs at the first check
     */
    public double confidenceToStop(final int pairs, final int fewestPairs) {
        return 1 - EARLY_SHARE * alpha() * fewestPairs / (pairs * (pairs + 1.0));
    }

    /** Returns the answer for an estimate. Its interval must have the confidence of this look. */
    public Outcome answer(final Estimate estimate) {
        if (estimate.low() > 0 && estimate.effect() > margin) {
            return Outcome.REGRESSED;
        }
        if (estimate.high() < 0 && estimate.effect() < -margin) {
            return Outcome.IMPROVED;
        }
        return estimate.high() < margin ? Outcome.EQUIVALENT : Outcome.INCONCLUSIVE;
    }
}
