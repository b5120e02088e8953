package io.balsa.compare.comparison;

import io.balsa.compare.fork.ForkRecord;
import io.balsa.compare.verdict.ForkPairs;
import io.balsa.compare.verdict.Outcome;
import io.balsa.compare.verdict.RankSum;
import io.balsa.compare.verdict.TimedCost;
import java.util.List;
import java.util.Map;
import java.util.function.IntToDoubleFunction;
import java.util.function.ToDoubleFunction;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import org.apache.commons.statistics.descriptive.Median;

/**
 * The heap memory that an operation allocates, in each arm.
 *
 * <p>JMH and its profilers also allocate memory, a nearly constant amount per iteration. The measurement divides this amount among the
 * operations of the iteration. So if operations are slower, each of them seems to allocate more. So a change must remain
 * after the most that JMH can have allocated is subtracted. It must also be statistically significant.
 *
 * @param key name of the benchmark, with its parameters
 * @param bytesA bytes per operation in arm A: the median over the forks. If only JMH allocates, the lower median of both arms
 * @param bytesB the same in arm B
 * @param outcome EQUIVALENT within the margin, or if only JMH allocates. Otherwise REGRESSED or IMPROVED, or INCONCLUSIVE if chance, JMH or a fixture may be the cause
 */
public record AllocationChange(String key, double bytesA, double bytesB, Outcome outcome) {
    /** Key of the setting with the accepted increase, in percent. */
    public static final String MARGIN = "compare.allocation.margin";
    /** The margin without that setting. */
    public static final String DEFAULT_MARGIN = "2";
    /** Key of the setting that says what an increase does: {@code fail}, the default, or {@code report}. */
    public static final String CONSEQUENCE = "compare.allocation";

    /** Minimum difference in bytes per operation that is reported. A smaller difference may be caused by the profilers' own allocations. */
    private static final double LEAST_BYTES = 0.5;

    /** The bytes that JMH allocates in a turn differ by up to this amount between forks. */
    private static final double JITTER_BYTES = 128;

    private static final double LEAST_SHARE = 0.02;

    /** JMH and its profilers allocate less than this many bytes in an iteration. */
    private static final double MOST_OF_HARNESS = 1e6;

    /** Each of JMH's threads usually allocates less than this many bytes in a turn. */
    private static final double USUAL_OF_HARNESS = 2_048;

    /** The same if it keeps samples. */
    private static final double USUAL_OF_SAMPLING = 65_536;

    /** Returns the accepted increase, as a share of the old bytes. */
    public static double margin(final Map<String, String> settings) {
        return Double.parseDouble(settings.getOrDefault(MARGIN, DEFAULT_MARGIN)) / 100;
    }

    /** Returns whether an increase makes the whole comparison fail. */
    public static boolean fails(final Map<String, String> settings) {
        return !"report".equals(settings.get(CONSEQUENCE));
    }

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
            final double margin,
            final double confidence,
            final List<String> remarks) {
        final double bytesA = median(values(armA, ForkRecord.Iteration::allocatedBytes));
        final double bytesB = median(values(armB, ForkRecord.Iteration::allocatedBytes));
        final boolean isHigher = bytesB > bytesA;
        final List<ForkRecord> less = isHigher ? armA : armB;
        final List<ForkRecord> more = isHigher ? armB : armA;
        final double enough = enough(margin, bytesA);
        if (Math.abs(bytesB - bytesA) <= enough) {
            return new AllocationChange(key, bytesA, bytesB, Outcome.EQUIVALENT);
        }
        if (isMore(less, more, withJitter(enough, more), confidence)) {
            if (TimedCost.explains(Math.abs(bytesB - bytesA), less, more, ForkRecord.Iteration::allocatedBytes)) {
                return new AllocationChange(key, bytesA, bytesB, isHigher ? Outcome.REGRESSED : Outcome.IMPROVED);
            }
            if (isHigher) {
                remarks.add(
                        key + ": allocates more, but perhaps only in a setup or a tear-down, so this is not judged");
            }
        }
        if (isOnlyHarness(armA) && isOnlyHarness(armB) && !looksChanged(armA, armB, margin)) {
            // The faster build spreads JMH's bytes over more operations, so its figure is nearer to the truth of both.
            final double bytes = Math.min(bytesA, bytesB);
            return new AllocationChange(key, bytes, bytes, Outcome.EQUIVALENT);
        }
        return new AllocationChange(key, bytesA, bytesB, Outcome.INCONCLUSIVE);
    }

    /** Returns whether the forks allocate no more than JMH does for an empty benchmark. */
    private static boolean isOnlyHarness(final List<ForkRecord> forks) {
        final ForkRecord fork = forks.get(0);
        final double perTurn = fork.histogram() == null ? USUAL_OF_HARNESS : USUAL_OF_SAMPLING;
        return harness(forks) <= perTurn * fork.turnsPerIteration() * fork.threads();
    }

    /** Returns whether more pairs may prove a change: the bytes differ by more than the margin, also without those of JMH. */
    static boolean looksChanged(final ForkPairs pairs, final double margin) {
        return looksChanged(pairs.armA(), pairs.armB(), margin);
    }

    private static boolean looksChanged(final List<ForkRecord> armA, final List<ForkRecord> armB, final double margin) {
        final double enough = enough(margin, median(own(armA, 0)));
        final boolean isHigher = median(own(armB, 0)) > median(own(armA, 0));
        final List<ForkRecord> less = isHigher ? armA : armB;
        final List<ForkRecord> more = isHigher ? armB : armA;
        return DoubleStream.of(0, harness(less))
                .allMatch(bytes -> median(own(more, bytes)) - median(own(less, bytes)) > withJitter(enough, more));
    }

    /** Returns the largest change that is accepted, in bytes per operation. */
    static double enough(final double margin, final double oldBytes) {
        return Math.max(LEAST_BYTES, margin * oldBytes);
    }

    private static double withJitter(final double bytes, final List<ForkRecord> forks) {
        return Math.max(
                bytes,
                JITTER_BYTES * forks.get(0).turnsPerIteration() / forks.get(0).operations(0));
    }

    /** Returns the most that JMH can have allocated in an iteration. */
    private static double harness(final List<ForkRecord> forks) {
        return Math.min(
                MOST_OF_HARNESS,
                median(forks.stream()
                        .mapToDouble(AllocationChange::perIteration)
                        .toArray()));
    }

    private static boolean isMore(
            final List<ForkRecord> before, final List<ForkRecord> after, final double enough, final double confidence) {
        final ToDoubleFunction<ForkRecord.Iteration> all = ForkRecord.Iteration::allocatedBytes;
        final double harness = harness(before);
        return isMore(values(before, all), values(after, all), enough, confidence)
                && isMore(own(before, harness), own(after, harness), enough, confidence)
                && ForkPairs.methods(before, after).stream()
                        .allMatch(method -> isMore(
                                perCall(before, method),
                                perCall(after, method),
                                LEAST_SHARE * median(perCall(after, method)),
                                confidence));
    }

    private static double perIteration(final ForkRecord fork) {
        return median(fork, i -> fork.iterations().get(i).allocatedBytes() * fork.operations(i));
    }

    /** Returns the bytes per operation of each fork, without those that JMH allocates in each iteration. */
    private static double[] own(final List<ForkRecord> forks, final double harness) {
        return forks.stream()
                .mapToDouble(fork ->
                        median(fork, i -> fork.iterations().get(i).allocatedBytes() - harness / fork.operations(i)))
                .toArray();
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
            final double[] then, final double[] now, final double enough, final double confidence) {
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

    private static double median(final ForkRecord fork, final IntToDoubleFunction ofIteration) {
        return median(IntStream.range(0, fork.iterations().size())
                .mapToDouble(ofIteration)
                .toArray());
    }

    private static double median(final double[] values) {
        return Median.withDefaults().evaluate(values.clone());
    }
}
