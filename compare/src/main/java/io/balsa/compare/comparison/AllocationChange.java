package io.balsa.compare.comparison;

import io.balsa.compare.fork.ForkRecord;
import io.balsa.compare.verdict.ForkPairs;
import io.balsa.compare.verdict.Outcome;
import io.balsa.compare.verdict.RankSum;
import io.balsa.compare.verdict.TimedCost;
import java.util.List;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;
import org.apache.commons.statistics.descriptive.Median;

/**
 * The heap memory that an operation allocates, in each arm.
 *
 * <p>JMH and its profilers also allocate memory, a nearly constant amount per iteration. The measurement divides this amount among the
 * operations of the iteration. So if operations are slower, each of them seems to allocate more. This matters if a benchmark allocates so
 * little that all measured bytes could come from JMH. For such a benchmark, a change is reported only if both the bytes per operation and
 * the bytes per second have changed. For all benchmarks, the change must be statistically significant.
 *
 * @param key name of the benchmark, with its parameters
 * @param bytesA bytes per operation in arm A: the median over the forks
 * @param bytesB the same in arm B
 * @param outcome REGRESSED, IMPROVED or EQUIVALENT
 */
public record AllocationChange(String key, double bytesA, double bytesB, Outcome outcome) {
    /** Minimum difference in bytes per operation that is reported. A smaller difference may be caused by the profilers' own allocations. */
    private static final double LEAST_BYTES = 0.5;

    private static final double LEAST_SHARE = 0.02;

    /** JMH and its profilers allocate less than this many bytes per nanosecond. The value equals 10 MB in an iteration of 100 ms. */
    private static final double MOST_OF_HARNESS = 0.1;

    /**
     * Compares the forks of both arms. All forks must have succeeded, and each arm needs at least one fork.
     *
     * @param confidence the confidence that is required to report a change; it must be higher if more benchmarks are compared
     * @param remarks gets a warning if the bytes have increased, but perhaps not in the timed code
     */
    static AllocationChange of(
            final String key,
            final List<ForkRecord> armA,
            final List<ForkRecord> armB,
            final double confidence,
            final List<String> remarks) {
        final double bytesA = median(values(armA, ForkRecord.Iteration::allocatedBytes));
        final double bytesB = median(values(armB, ForkRecord.Iteration::allocatedBytes));
        final boolean isHigher = bytesB > bytesA;
        final List<ForkRecord> less = isHigher ? armA : armB;
        final List<ForkRecord> more = isHigher ? armB : armA;
        if (isMore(less, more, confidence)) {
            if (TimedCost.explains(Math.abs(bytesB - bytesA), less, more, ForkRecord.Iteration::allocatedBytes)) {
                return new AllocationChange(key, bytesA, bytesB, isHigher ? Outcome.REGRESSED : Outcome.IMPROVED);
            }
            if (isHigher) {
                remarks.add(
                        key + ": allocates more, but perhaps only in a setup or a tear-down, so this is not judged");
            }
        }
        return new AllocationChange(key, bytesA, bytesB, Outcome.EQUIVALENT);
    }

    private static boolean isMore(
            final List<ForkRecord> before, final List<ForkRecord> after, final double confidence) {
        final ToDoubleFunction<ForkRecord.Iteration> perTime =
                iteration -> iteration.allocatedBytes() / iteration.time();
        return isMore(
                        values(before, ForkRecord.Iteration::allocatedBytes),
                        values(after, ForkRecord.Iteration::allocatedBytes),
                        LEAST_BYTES,
                        confidence)
                && (median(values(before, perTime)) > MOST_OF_HARNESS
                        || isMore(values(before, perTime), values(after, perTime), 0, confidence))
                && ForkPairs.methods(before, after).stream()
                        .allMatch(method -> isMore(perCall(before, method), perCall(after, method), 0, confidence));
    }

    /**
     * Returns values that are proportional to the bytes of a whole group per call of one method. The bytes per operation of a group also
     * change with the mix of its calls. But no mix raises them per call of every method.
     */
    private static double[] perCall(final List<ForkRecord> forks, final String method) {
        return forks.stream()
                .mapToDouble(fork -> {
                    final List<ForkRecord.Iteration> own = fork.method(method).iterations();
                    return median(IntStream.range(0, own.size())
                            .mapToDouble(i -> fork.iterations().get(i).allocatedBytes()
                                    * fork.operations(i)
                                    * own.get(i).time())
                            .toArray());
                })
                .toArray();
    }

    private static boolean isMore(
            final double[] then, final double[] now, final double least, final double confidence) {
        final double enough = Math.max(least, LEAST_SHARE * median(now));
        return median(now) - median(then) > enough
                && RankSum.enough(then.length, now.length, confidence)
                && RankSum.of(then, now, confidence).low() > enough;
    }

    /** Returns one value per fork, the median of its iterations. */
    private static double[] values(final List<ForkRecord> forks, final ToDoubleFunction<ForkRecord.Iteration> part) {
        return forks.stream()
                .mapToDouble(fork ->
                        median(fork.iterations().stream().mapToDouble(part).toArray()))
                .toArray();
    }

    private static double median(final double[] values) {
        return Median.withDefaults().evaluate(values.clone());
    }
}
