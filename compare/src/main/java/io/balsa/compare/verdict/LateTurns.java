package io.balsa.compare.verdict;

import io.balsa.compare.fork.ForkEffort;
import io.balsa.compare.fork.ForkRecord;
import java.util.Arrays;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.commons.statistics.descriptive.Median;
import org.apache.commons.statistics.descriptive.Variance;

/**
 * Checks that a slowdown does not begin after the usual forks have ended, as when a cache becomes full.
 *
 * <p>A <em>long pair</em> lives for far longer than the others, mostly in its {@link Undisturbed} stretch. Its last iterations are compared with its first, so the luck of its compiled
 * code does not count. If they may show a slowdown, the benchmark cannot pass yet. If they prove one, all pairs so far have measured the wrong
 * state. Only later pairs count then, and they warm up for as long as the long pair needed.
 */
public final class LateTurns {
    /** A long pair has measured for this long. */
    private static final int LONG_MS = 6_000;

    private static final int MOST_ITERATIONS = 60;
    private static final int WINDOW = 10;
    private static final double CONFIDENCE = 0.999;

    /** Compiling a method again can move one pair by this much. So one pair proves only a slowdown that exceeds the margin by more. */
    static final double LUCK = Math.log(1.05);

    /** Late turns within this many standard deviations of the other pairs agree with them. */
    private static final double USUAL_DEVIATIONS = 2.5;

    private LateTurns() {}

    /** Returns the number of measured iterations that make a pair long. */
    public static int iterations(final int iterationMs) {
        return Math.max(2 * WINDOW, Math.min(MOST_ITERATIONS, LONG_MS / Math.max(1, iterationMs)));
    }

    /** Returns whether a long pair exists, and its late turns show no slowdown that the other pairs lack. */
    public static boolean agree(final ForkPairs pairs, final Question question) {
        final int latest = longPairs(pairs).max().orElse(-1);
        return latest >= 0
                && pairs.withMethods().stream()
                        .allMatch(part -> windows(part, latest)
                                .allMatch(ratios -> agree(part, latest, ratios, question.margin())));
    }

    private static boolean agree(final ForkPairs part, final int pair, final Windows ratios, final double margin) {
        final double[] all = part.logRatios(Metric.choose(part.armA(), part.armB()));
        final double[] others = IntStream.range(0, all.length)
                .filter(i -> i != pair)
                .mapToDouble(i -> all[i])
                .toArray();
        final double deviation =
                others.length == 0 ? 0 : Math.sqrt(Variance.of(others).getAsDouble());
        final double effect = Interim.effect(part);
        final double limit = Math.max(margin, Math.min(margin + LUCK, effect + USUAL_DEVIATIONS * deviation));
        final double late = Median.withDefaults().evaluate(ratios.late);
        final double shift = late - Median.withDefaults().evaluate(ratios.early);
        return (late <= limit || effect + shift <= margin)
                && Math.min(ratios.lateTotal, effect + ratios.lateTotal - late) <= margin + LUCK;
    }

    /** Returns after how many iterations, with those of the warm-up, a long pair has proven a slowdown; 0 if none has. */
    public static int changedAt(final ForkPairs pairs, final Question question) {
        return longPairs(pairs)
                .filter(pair -> pairs.withMethods().stream()
                        .flatMap(part -> windows(part, pair))
                        .anyMatch(ratios -> RankSum.of(ratios.early, ratios.late, CONFIDENCE)
                                                .low()
                                        > LUCK
                                && Estimate.ofPairs(ratios.late, Question.CONFIDENCE)
                                                .low()
                                        > question.margin() + LUCK))
                .mapToObj(pairs.armB()::get)
                .mapToInt(fork -> fork.warmup().size() + fork.livedIterations() - WINDOW)
                .findFirst()
                .orElse(0);
    }

    /** Returns the pairs that count. The others ran before a late slowdown or the bias of turns was known, or after a warm-up that was cut. */
    public static ForkPairs mature(final ForkPairs pairs, final Question question) {
        final int changedAt = changedAt(pairs, question);
        final long warmupMs =
                pairs.armB().stream().mapToLong(ForkRecord::warmupMs).max().orElse(0);
        final boolean isBiased = pairs.armB().stream().anyMatch(ForkRecord::avoidsBias);
        final long young = pairs.armB().stream()
                .takeWhile(fork -> fork.warmup().size() < changedAt
                        || fork.warmupMs() < warmupMs
                        || (isBiased && !fork.avoidsBias()))
                .count();
        return pairs.range((int) young, pairs.armB().size());
    }

    /** A fork with a short warm-up is what the user has asked for, however long it measures. */
    private static IntStream longPairs(final ForkPairs pairs) {
        return IntStream.range(0, pairs.armB().size())
                .filter(pair ->
                        isLong(pairs.armA().get(pair)) && isLong(pairs.armB().get(pair)));
    }

    private static boolean isLong(final ForkRecord fork) {
        return !fork.details().singleShot()
                && fork.warmup().size() >= ForkEffort.USUAL_WARMUP
                && fork.iterations().size() >= 2 * WINDOW
                && fork.livedIterations() >= iterations(fork.iterationMs());
    }

    /** The ratios of a pair in its first and its last iterations. */
    private static final class Windows {
        final double[] early;
        final double[] late;

        /** The ratio of the total times in the later half, which includes bursts. */
        final double lateTotal;

        Windows(final ForkRecord old, final ForkRecord young, final ToDoubleFunction<ForkRecord.Iteration> cost) {
            final double[] ratios = Metric.logRatios(old, young, cost);
            lateTotal =
                    Metric.logOfTotal(young, ratios.length / 2, cost) - Metric.logOfTotal(old, ratios.length / 2, cost);
            early = Arrays.copyOf(ratios, WINDOW);
            late = Arrays.copyOfRange(ratios, ratios.length - WINDOW, ratios.length);
        }
    }

    /** A method of a group can lack a pair. The processor time alone would miss a wait that begins late. */
    private static Stream<Windows> windows(final ForkPairs part, final int pair) {
        if (pair >= part.armA().size() || part.armA().get(pair).iterations().size() < WINDOW) {
            return Stream.empty();
        }
        final boolean computes = Metric.choose(part.armA(), part.armB()) == Metric.PROCESSOR_TIME;
        return Stream.of(new Windows(
                part.armA().get(pair),
                part.armB().get(pair),
                computes ? Metric::undisturbed : ForkRecord.Iteration::time));
    }
}
