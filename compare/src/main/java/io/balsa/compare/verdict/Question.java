package io.balsa.compare.verdict;

/**
 * The question of every comparison: is B slower than A by more than a margin?
 *
 * <p>A comparison can be continued with more forks, and is then judged again. Each judgement is called a <em>look</em>. Each look can give a
 * wrong answer. To limit the total error rate, each look is allowed half the error rate of the previous look. The first may be wrong as
 * often as one 95% interval, and the second as a 97.5% interval. An answer relies on only one end of the interval. So the total error rate is about
 * 2.5% + 1.25% + ..., which is twice that of the first look.
 * The {@link StoppingRule} divides the error rate of a look among its checks.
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

    /** Returns the answer for an estimate. Its interval must have at least the confidence of this look. */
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
