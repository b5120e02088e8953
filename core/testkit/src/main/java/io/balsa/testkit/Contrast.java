package io.balsa.testkit;

import java.util.function.Supplier;
import java.util.stream.IntStream;

/** Tells a difference that an experiment causes from one that comes from chance or from a clock. */
final class Contrast {
    private static final int REPETITIONS = 12;

    private Contrast() {}

    /** Returns whether each of two observations always has the same result, and these results differ. Usually it makes each only once. */
    static boolean isSteady(final Supplier<?> first, final Supplier<?> second) {
        final Object ofFirst = first.get();
        final Object ofSecond = second.get();
        return !ofFirst.equals(ofSecond)
                && repeats(first, ofFirst)
                && repeats(second, ofSecond)
                && repeats(first, ofFirst);
    }

    private static boolean repeats(final Supplier<?> observation, final Object result) {
        return IntStream.range(0, REPETITIONS).allMatch(i -> result.equals(observation.get()));
    }
}
