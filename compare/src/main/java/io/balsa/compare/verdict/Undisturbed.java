package io.balsa.compare.verdict;

import io.balsa.compare.fork.ForkEffort;
import io.balsa.compare.fork.ForkPlan;
import io.balsa.compare.fork.Stretch;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Checks a verdict against the {@linkplain Stretch stretches} in which each build has run alone, as in plain JMH.
 *
 * <p>Turns remove the noise of the machine, but the world goes on while a fork waits: quotas refill, values expire, and servers drain their
 * queues. A stretch has none of that bias, but all of the noise. So a stretch never gives a verdict. If it disputes one, more stretches
 * follow, until their mean agrees or their interval lies outside that of the turns. Noise can therefore delay a verdict, but not reverse it.
 *
 * @param finding what the stretches say about the verdict
 * @param turns the estimate of the verdict
 * @param effect their mean change, as the logarithm of a ratio; NaN without any
 */
public record Undisturbed(Finding finding, double turns, double effect) {
    /** The check of a verdict that needs none. */
    public static final Undisturbed NEEDLESS = new Undisturbed(Finding.AGREES, Double.NaN, Double.NaN);

    /** A hint that this many stretches have not proven is dropped. */
    private static final int MOST_HINTS = 4;

    /** What the stretches say about a verdict, from the best case to the worst. */
    public enum Finding {
        /** They lie on the same side of the margin, or close to the estimate. */
        AGREES,
        /** They do not dispute the verdict, but may show more: a speed-up that the turns hide, or a result where the turns are unstable. */
        HINTS,
        /** There are none. */
        MISSING,
        /** They do not support the verdict, but noise may be the cause. */
        DISPUTES,
        /** They prove that the turns have changed the result. */
        CONTRADICTS
    }

    /** Returns the number of iterations of a stretch. With a warm-up below the default, the user has asked for speed. */
    public static int iterations(final ForkPlan plan) {
        final int usual = LateTurns.iterations(plan.iterationMs());
        return plan.seeksSteadyState() ? usual : Math.min(usual, ForkEffort.USUAL_WARMUP * plan.iterations());
    }

    /** Checks a verdict on these pairs, on one of their methods, or on a percentile. A verdict without an estimate claims nothing. */
    public static Undisturbed of(final ForkPairs pairs, final Verdict verdict, final Question question) {
        final Estimate turns = verdict.estimate();
        if (turns == null || pairs.armB().get(0).ranApart()) {
            return NEEDLESS;
        }
        final double[] ratios =
                ratios(pairs, verdict.key().substring(pairs.key().length()).strip());
        if (ratios.length == 0) {
            return new Undisturbed(Finding.MISSING, turns.effect(), Double.NaN);
        }
        final double margin = verdict.band().change();
        final double tolerance = LateTurns.LUCK * margin / question.margin();
        final double effect = mean(ratios);
        final boolean isUnstable = verdict.outcome() == Outcome.UNSTABLE;
        final boolean mayKnowMore = isUnstable || (Math.abs(turns.effect()) <= margin && effect < -margin - tolerance);
        if (Math.abs(effect - turns.effect()) <= tolerance
                || (!mayKnowMore && supports(effect, turns.effect(), margin))) {
            return new Undisturbed(Finding.AGREES, turns.effect(), effect);
        }
        Finding finding = !mayKnowMore ? Finding.DISPUTES : ratios.length < MOST_HINTS ? Finding.HINTS : Finding.AGREES;
        if (ratios.length > 1) {
            final Estimate alone = Estimate.ofMean(ratios, Question.CONFIDENCE);
            // The interval of an unstable verdict means nothing.
            final double low = Math.min(turns.effect() - tolerance, isUnstable ? turns.effect() : turns.low());
            final double high = Math.max(turns.effect() + tolerance, isUnstable ? turns.effect() : turns.high());
            if (!mayKnowMore && turns.effect() > margin && alone.low() > margin) {
                finding = Finding.AGREES;
            } else if (alone.low() > high || alone.high() < low) {
                finding = Finding.CONTRADICTS;
            }
        }
        return new Undisturbed(finding, turns.effect(), effect);
    }

    /** Noise often exceeds the margin, so a slowdown must be nearer to the turns than to no change. "Not slower" also holds for a faster build. */
    private static boolean supports(final double alone, final double turns, final double margin) {
        return turns > margin ? alone > Math.max(margin, turns / 2) : alone < (turns < -margin ? -margin : margin);
    }

    /** A full quota or an empty queue hides a slowdown at first, and a rare burst can come at any time. So the worse of two views counts. */
    private static double[] ratios(final ForkPairs pairs, final String part) {
        if (!part.isEmpty()) {
            return ratios(pairs, one -> one.parts().getOrDefault(part, Double.NaN));
        }
        return Stream.of(
                        ratios(pairs, one -> one.timeFrom(0)),
                        ratios(pairs, one -> one.timeFrom(one.times().size() / 2)))
                .max(Comparator.comparingDouble(Undisturbed::mean))
                .orElseThrow();
    }

    private static double[] ratios(final ForkPairs pairs, final ToDoubleFunction<Stretch> time) {
        final List<Stretch> old = ForkPairs.stretches(pairs.armA());
        final List<Stretch> young = ForkPairs.stretches(pairs.armB());
        return IntStream.range(0, Math.min(old.size(), young.size()))
                .mapToDouble(i -> Math.log(time.applyAsDouble(young.get(i)) / time.applyAsDouble(old.get(i))))
                .filter(Double::isFinite)
                .toArray();
    }

    private static double mean(final double[] values) {
        return Arrays.stream(values).average().orElse(Double.NaN);
    }
}
