package io.balsa.compare.verdict;

import io.balsa.compare.fork.ForkRecord;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.commons.statistics.descriptive.Variance;
import org.apache.commons.statistics.distribution.TDistribution;

/**
 * Judges clusters that took turns under a load. One start of a cluster is saved like a fork, and its turns like iterations.
 *
 * <p>The turns of one start share its compiled code, its leader and its files. So each pair of starts gives only one ratio, however many
 * turns it has. A start needs nearly a minute to warm up, so ten minutes give about four pairs. That is too few for a rank test.
 *
 * <p>Four ratios also say little about their own variance: they may agree by chance. The variance is therefore averaged with an expected
 * variance, and Student's t gains the degrees of freedom of that expectation (Smyth 2004, see {@link SessionSpread}). The expected variance
 * is the measured noise of the turns, plus a fixed difference between starts. Its weight falls as more pairs are measured. {@code
 * StartsTest} checks the error rates, also for starts that differ twice as much as expected.
 */
public final class Starts {
    /** The unit that marks a record as the start of a cluster. */
    public static final String UNIT = "ns/command";
    /** Prefix of the details that give the mean time of a command in a stage, in nanoseconds. */
    public static final String STAGE = "stage.";
    /** The detail that gives the seconds of load until the cluster reached its full speed. */
    public static final String FULL_SPEED = "fullSpeed";
    /** The detail that gives the JIT compiler's share of the processor time in the turns. */
    public static final String COMPILER = "compilerShare";
    /** The detail that gives the share of the operations that the service rejected. */
    public static final String REJECTED = "rejectedShare";

    /** The detail that gives the share of the turns that missed their rate. */
    public static final String MISSED = "missedShare";

    /** Prefix of the details that give the variance which the turns add to the pair's ratio of a figure. At a fixed rate, the rate hides it. */
    public static final String TURN_VARIANCE = "turnVariance.";
    /** Minimum number of pairs. One pair shows nothing about the difference between starts. */
    public static final int FEWEST_PAIRS = StoppingRule.STARTS.fewestPairs();

    /** Expected standard deviation of the ratio between two starts of one build, apart from the noise of their turns. */
    private static final double BETWEEN_STARTS = Math.log(1.04);
    /** The expected variance weighs as much as this many pairs. */
    private static final int KNOWN = 4;

    /** One stall lets a short turn miss its rate. Only a higher share of missed turns shows a lack of capacity. */
    private static final double MOST_MISSED = 0.9;

    private Starts() {}

    /** Returns whether records are starts of clusters. A comparison never mixes starts and forks. */
    public static boolean areIn(final List<ForkRecord> records) {
        return !records.isEmpty() && records.get(0).unit().equals(UNIT);
    }

    /** Returns a value of a start that explains the verdicts, but gets none itself. */
    public static Optional<Double> detail(final ForkRecord start, final String name) {
        return Optional.ofNullable(start.details().counters().get(name));
    }

    /** Returns the mean time in each stage, in the order of the stages. */
    public static Map<String, Double> stages(final List<ForkRecord> starts) {
        return starts.stream()
                .flatMap(start -> start.details().counters().entrySet().stream())
                .filter(detail -> detail.getKey().startsWith(STAGE))
                .collect(Collectors.groupingBy(
                        detail -> detail.getKey().substring(STAGE.length()),
                        LinkedHashMap::new,
                        Collectors.averagingDouble(Map.Entry::getValue)));
    }

    /** Returns one verdict for each load and {@link LoadFigure}. A load with too few pairs has no verdicts. */
    static List<Verdict> judge(final List<ForkPairs> loads, final Question asked) {
        return judge(
                loads,
                asked,
                isCertain(loads, asked)
                        ? StoppingRule.STARTS.confidence(asked)
                        : StoppingRule.STARTS.lastConfidence(asked));
    }

    /** Returns a line for each figure, with its estimate and what the latest check has proven. Each load must have a pair. */
    public static List<String> progress(final List<ForkPairs> loads, final Question asked) {
        final Map<String, String> proven =
                checked(loads, asked).stream().collect(Collectors.toMap(Verdict::key, Interim::certain));
        return loads.stream()
                .flatMap(pairs -> Arrays.stream(LoadFigure.values())
                        .map(figure ->
                                "so far " + figure.keyIn(pairs.armA().get(0).benchmark()) + ": "
                                        + Percent.signed(figure.level(pairs.armB()) - figure.level(pairs.armA())) + "; "
                                        + proven.getOrDefault(figure.keyIn(pairs.key()), Interim.UNCERTAIN)))
                .toList();
    }

    /** Returns the verdicts of the latest planned check. */
    private static List<Verdict> checked(final List<ForkPairs> loads, final Question asked) {
        return judge(
                loads.stream()
                        .map(pairs -> pairs.range(
                                0, StoppingRule.STARTS.latestCheck(pairs.armA().size())))
                        .toList(),
                asked,
                StoppingRule.STARTS.confidence(asked));
    }

    private static List<Verdict> judge(final List<ForkPairs> loads, final Question asked, final double confidence) {
        final List<Verdict> family = new ArrayList<>();
        for (final ForkPairs pairs : loads) {
            if (pairs.armA().size() >= FEWEST_PAIRS) {
                Arrays.stream(LoadFigure.values())
                        .forEach(figure -> family.add(judge(pairs, figure, asked, confidence)));
            }
        }
        return Gate.judge(family, asked);
    }

    /**
     * Names each load that was not measured, one per line: it has too few pairs, or the new build hardly ever held its rate. Such a load
     * must not let the comparison pass.
     */
    public static List<String> unmeasured(final List<ForkPairs> loads) {
        final List<String> problems = new ArrayList<>();
        for (final ForkPairs pairs : loads) {
            if (pairs.armA().size() < FEWEST_PAIRS) {
                problems.add("too few pairs of starts for a verdict: load=" + pairs.key() + ", found="
                        + pairs.armA().size() + ", expected=" + FEWEST_PAIRS + "; continue with --resume");
            } else if (pairs.armB().stream()
                    .allMatch(start -> detail(start, MISSED).orElse(0.0) > MOST_MISSED)) {
                problems.add("the rate is above the capacity of the new build: load=" + pairs.key()
                        + "; choose a lower one");
            }
        }
        return problems;
    }

    /** Returns whether the {@link StoppingRule} ends a comparison before its time is over: one figure is slower, or none is. */
    public static boolean isCertain(final List<ForkPairs> loads, final Question asked) {
        return isCertain(loads, asked, key -> true);
    }

    /** Like {@link #isCertain(List, Question)}, but only the verdicts with some keys count. */
    public static boolean isCertain(final List<ForkPairs> loads, final Question asked, final Predicate<String> counts) {
        return loads.stream()
                        .allMatch(
                                pairs -> StoppingRule.STARTS.isDue(pairs.armA().size()))
                && StoppingRule.ends(checked(loads, asked).stream()
                        .filter(verdict -> counts.test(verdict.key()))
                        .toList());
    }

    private static Verdict judge(
            final ForkPairs pairs, final LoadFigure figure, final Question asked, final double confidence) {
        final Question question = figure.ask(asked);
        final Estimate estimate = estimate(pairs, figure, confidence);
        final Verdict verdict = new Verdict(
                figure.keyIn(pairs.key()),
                question.answer(estimate),
                figure == LoadFigure.PROCESSOR ? Metric.PROCESSOR_TIME : Metric.WALL_TIME,
                estimate,
                null,
                Margin.of(question),
                null,
                List.of(figure + ", new against old: " + estimate));
        return verdict.outcome() == Outcome.INCONCLUSIVE
                ? verdict.with(Judge.morePairs(estimate, question), List.of())
                : verdict;
    }

    static Estimate estimate(final ForkPairs pairs, final LoadFigure figure, final double confidence) {
        final double[] ratios = pairs.logRatios(figure);
        final int n = ratios.length;
        final double ofTurns = IntStream.range(0, n)
                .mapToDouble(pair ->
                        varianceByTurns(pairs.armA().get(pair), pairs.armB().get(pair), figure))
                .average()
                .orElseThrow();
        final double expected = Math.pow(figure.noise() * BETWEEN_STARTS, 2) + ofTurns;
        final int degrees = KNOWN + n - 1;
        final double error =
                Math.sqrt((KNOWN * expected + (n - 1) * Variance.of(ratios).getAsDouble()) / degrees / n);
        final double effect = Arrays.stream(ratios).average().orElseThrow();
        final TDistribution t = TDistribution.of(degrees);
        final double half = error * t.inverseSurvivalProbability((1 - confidence) / 2);
        final double p = 2 * t.survivalProbability(Math.abs(effect) / error);
        return new Estimate(effect, effect - half, effect + half, confidence, p, n);
    }

    /** Returns the variance that the noise of the turns adds to the ratio of a pair. Without a recorded value, the rate's noise stands in. */
    private static double varianceByTurns(final ForkRecord one, final ForkRecord other, final LoadFigure figure) {
        return detail(one, TURN_VARIANCE + figure.figure())
                .orElseGet(() -> Math.pow(figure.noise(), 2) * varianceOfRate(one, other));
    }

    private static double varianceOfRate(final ForkRecord one, final ForkRecord other) {
        final double timeOfOne = Math.exp(LoadFigure.RATE.logOf(one));
        final double timeOfOther = Math.exp(LoadFigure.RATE.logOf(other));
        // Use each turn's rate relative to its start's rate. A logarithm would give a stalled turn more weight than it
        // has in the total.
        final double[] rounds = IntStream.range(
                        0, Math.min(one.iterations().size(), other.iterations().size()))
                .mapToDouble(
                        round -> timeOfOther / other.iterations().get(round).time()
                                - timeOfOne / one.iterations().get(round).time())
                .toArray();
        return Variance.of(rounds).getAsDouble() / rounds.length;
    }
}
