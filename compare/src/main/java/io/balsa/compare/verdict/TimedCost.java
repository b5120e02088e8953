package io.balsa.compare.verdict;

import io.balsa.compare.fork.ForkDetails.Fixtures;
import io.balsa.compare.fork.ForkRecord;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.commons.statistics.descriptive.Median;

/**
 * Tells the costs of the timed code from those of its fixtures. Allocations and sleeps are counted for whole iterations, so they include
 * setups and tear-downs.
 *
 * <p>A fixture that runs once per iteration costs the same, however many operations the iteration has. So the cost of the timed code is the
 * slope of an iteration's cost over its operations. The cost of a fixture that runs with each call cannot be separated.
 */
public final class TimedCost {
    private record Point(double operations, double cost) {}

    private TimedCost() {}

    /** Returns whether the timed code causes most of an increase of a cost per operation. */
    public static boolean explains(
            final double increase,
            final List<ForkRecord> before,
            final List<ForkRecord> after,
            final ToDoubleFunction<ForkRecord.Iteration> perOperation) {
        final Fixtures fixtures = Stream.concat(before.stream(), after.stream())
                .map(fork -> fork.details().fixtures())
                .max(Comparator.naturalOrder())
                .orElseThrow();
        return switch (fixtures) {
            case NONE -> true;
            case PER_ITERATION -> slope(after, perOperation) - slope(before, perOperation) > increase / 2;
            case PER_CALL -> false;
        };
    }

    /** Pairs each iteration of the slower half with one of the faster half, and returns the median slope; NaN if all have equal operations. */
    private static double slope(
            final List<ForkRecord> forks, final ToDoubleFunction<ForkRecord.Iteration> perOperation) {
        final List<Point> points = new ArrayList<>();
        for (final ForkRecord fork : forks) {
            for (int i = fork.firstWarmIteration(); i < fork.iterations().size(); i++) {
                points.add(new Point(
                        fork.operations(i),
                        fork.operations(i)
                                * perOperation.applyAsDouble(fork.iterations().get(i))));
            }
        }
        points.sort(Comparator.comparingDouble(Point::operations));
        final int half = points.size() / 2;
        return Median.withDefaults()
                .evaluate(IntStream.range(0, half)
                        .mapToDouble(i ->
                                (points.get(half + i).cost() - points.get(i).cost())
                                        / (points.get(half + i).operations()
                                                - points.get(i).operations()))
                        .filter(Double::isFinite)
                        .toArray());
    }
}
