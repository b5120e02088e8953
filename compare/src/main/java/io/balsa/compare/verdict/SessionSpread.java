package io.balsa.compare.verdict;

import java.util.Arrays;
import java.util.List;
import org.apache.commons.statistics.distribution.NormalDistribution;
import org.apache.commons.statistics.distribution.TDistribution;

/**
 * The usual difference between measurements of identical code at different times. A session is one measurement of one commit. A single
 * session cannot show this difference, even if it has many forks.
 *
 * <p>This is a random-effects model: a session measures the true value of the code plus a random deviation. The size of this deviation is
 * estimated from commits that were measured in several sessions. The estimate uses the distance of each session from the mean of its
 * commit. Only a few commits are measured in several sessions. So the estimate also uses the differences between parts of recordings (long
 * runs of identical code). Together, these differences have the same weight as {@value #KNOWN} repeated sessions. If there are too few
 * recordings, a default value is used instead. The result is the moderated variance of Smyth 2004, "Linear models and empirical Bayes
 * methods for assessing differential expression in microarray experiments". The noise within each session is not subtracted, so the
 * estimate tends to be too large.
 *
 * <p>The confidence interval of a comparison between two sessions is widened like the prediction interval of a meta-analysis (Higgins,
 * Thompson, Spiegelhalter 2009). Each of the two sessions adds {@code (t * sigma)^2} to the squared half width of the interval. Student's t
 * makes the interval wider if there are few repetitions.
 *
 * @param sigma standard deviation between sessions, on a logarithmic scale
 * @param repetitions number of sessions, not counting the first session of each commit
 * @param recorded whether recordings were available, so that no guess was needed
 */
public record SessionSpread(double sigma, int repetitions, boolean recorded) {
    private static final int KNOWN = 4;
    private static final double GUESS = Math.log(1.05);

    /** Minimum for the deviation that is estimated from recordings. It is needed because a recording may have little noise by chance. */
    private static final double LEAST = Math.log(1.01);

    /**
     * A sum of squares, with its degrees of freedom. Each term is the squared distance between a value and the mean of the value's group.
     */
    private record Pool(double squares, int degrees) {
        static Pool of(final List<double[]> groups) {
            double squares = 0;
            int degrees = 0;
            for (final double[] group : groups) {
                final double mean = Arrays.stream(group).average().orElse(0);
                squares += Arrays.stream(group)
                        .map(level -> (level - mean) * (level - mean))
                        .sum();
                degrees += Math.max(0, group.length - 1);
            }
            return new Pool(squares, degrees);
        }
    }

    /**
     * Uses earlier measurements to estimate how much sessions of identical code differ. A level is the logarithm of a measured value.
     *
     * @param recordings levels of the parts of each recording
     * @param commits levels of the sessions of each commit
     */
    public static SessionSpread of(final List<double[]> recordings, final List<double[]> commits) {
        final Pool drift = Pool.of(recordings);
        final Pool sessions = Pool.of(commits);
        final boolean recorded = drift.degrees >= KNOWN;
        final double known = recorded ? Math.max(LEAST, Math.sqrt(drift.squares / drift.degrees)) : GUESS;
        final double variance = (KNOWN * known * known + sessions.squares) / (KNOWN + sessions.degrees);
        return new SessionSpread(Math.sqrt(variance), sessions.degrees, recorded);
    }

    /**
     * Widens the interval of a comparison between two sessions, so that it includes the usual difference between sessions.
     *
     * @param confidence the requested confidence
     */
    Estimate widen(final Estimate within, final double confidence) {
        final double t = TDistribution.of(KNOWN + repetitions).inverseSurvivalProbability((1 - confidence) / 2);
        final double between = t * sigma * Math.sqrt(2);
        final double below = Math.hypot(within.effect() - within.low(), between);
        final double above = Math.hypot(within.high() - within.effect(), between);
        // The p-value must match the wider interval. The original p-value would be too small.
        final NormalDistribution normal = NormalDistribution.of(0, 1);
        final double z = normal.inverseSurvivalProbability((1 - confidence) / 2);
        final double towardsZero = within.effect() > 0 ? below : above;
        final double p =
                Math.max(within.p(), 2 * normal.survivalProbability(z * Math.abs(within.effect()) / towardsZero));
        return new Estimate(
                within.effect(),
                within.effect() - below,
                within.effect() + above,
                confidence,
                Math.min(1, p),
                within.n());
    }

    @Override
    public String toString() {
        return "identical code differs by " + Percent.around(sigma) + " from one session to another, estimated from "
                + (repetitions == 0 ? "" : repetitions + (repetitions == 1 ? " repetition and " : " repetitions and "))
                + (recorded ? "the drift within recordings" : "a guess; to measure the noise, run bench aa --record");
    }
}
