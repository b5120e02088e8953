package io.balsa.compare.verdict;

import io.balsa.compare.fork.ForkRecord;
import java.util.List;
import java.util.Objects;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.commons.statistics.descriptive.Median;

/**
 * Detects new code that sleeps where the old code did not. If only one operation in a thousand sleeps, the mean time hardly changes. High
 * percentiles do not show it either, because other processes cause longer delays than such a sleep. But a thread that only computes never
 * sleeps, so counting the sleeps reveals the change. Sleeping can also be faster than polling, so this is a remark and changes no verdict.
 */
public final class Sleeps {
    /** Minimum number of sleeps per second. A lower rate is ignored, because it may have a cause outside the benchmark. */
    private static final double LEAST_PER_SECOND = 2;

    /** Confidence of the interval. It can be high, because the number of sleeps has hardly any noise. */
    private static final double CONFIDENCE = 0.99;

    private static final double NS_PER_SECOND = 1e9;

    private Sleeps() {}

    /** Returns a remark for each benchmark that sleeps in the new build but not in the old one. */
    public static List<String> remarks(final List<ForkPairs> compared) {
        return compared.stream()
                .filter(Sleeps::begin)
                .map(pairs -> pairs.key() + ": " + reason(pairs))
                .toList();
    }

    private static boolean begin(final ForkPairs pairs) {
        if (pairs.armA().size() < StoppingRule.FORKS.fewestPairs() || !isCounted(pairs)) {
            return false;
        }
        final double[] before = perSecond(pairs.armA());
        final double[] after = perSecond(pairs.armB());
        final double[] more = IntStream.range(0, before.length)
                .mapToDouble(pair -> after[pair] - before[pair])
                .toArray();
        return Median.withDefaults().evaluate(before) < LEAST_PER_SECOND
                && Estimate.ofPairs(more, CONFIDENCE).low() > LEAST_PER_SECOND
                && TimedCost.explains(perOperation(pairs.armB()), pairs.armA(), pairs.armB(), Sleeps::of);
    }

    private static boolean isCounted(final ForkPairs pairs) {
        return Stream.concat(pairs.armA().stream(), pairs.armB().stream())
                .flatMap(fork -> fork.iterations().stream())
                .allMatch(iteration -> iteration.sleeps() != null);
    }

    private static double of(final ForkRecord.Iteration iteration) {
        return Objects.requireNonNull(iteration.sleeps());
    }

    private static double[] perSecond(final List<ForkRecord> forks) {
        return means(forks, iteration -> of(iteration) / iteration.time() * NS_PER_SECOND);
    }

    private static String reason(final ForkPairs pairs) {
        return "the benchmark did not sleep before, but now sleeps "
                + JmhScore.digits(1_000 * perOperation(pairs.armB())) + " times per 1,000 operations";
    }

    private static double perOperation(final List<ForkRecord> forks) {
        return Median.withDefaults().evaluate(means(forks, Sleeps::of));
    }

    /** Returns the mean of each fork, without the iterations that contain the setup and the tear-down of the whole trial. */
    private static double[] means(final List<ForkRecord> forks, final ToDoubleFunction<ForkRecord.Iteration> value) {
        return forks.stream()
                .mapToDouble(fork -> fork.iterations().stream()
                        .limit(Math.max(1, fork.iterations().size() - 1))
                        .skip(fork.firstWarmIteration())
                        .mapToDouble(value)
                        .average()
                        .orElse(0))
                .toArray();
    }
}
