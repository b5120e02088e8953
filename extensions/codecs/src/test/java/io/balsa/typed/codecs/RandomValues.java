package io.balsa.typed.codecs;

import java.util.Random;
import java.util.function.Consumer;
import java.util.stream.LongStream;

/** Creates random values, among which zeroes, empty values and limits are frequent. */
final class RandomValues extends Random {
    private RandomValues(final long seed) {
        super(seed * 0x9E37_79B9_7F4A_7C15L);
    }

    /** Runs a test with many seeds, or only with the one in the system property {@code balsa.seed}. */
    static void forEachSeed(final Consumer<RandomValues> test) {
        final Long only = Long.getLong("balsa.seed");
        final long count = Boolean.getBoolean("balsa.thorough") ? 2_000 : 50;
        (only == null ? LongStream.rangeClosed(1, count) : LongStream.of(only)).forEach(seed -> {
            try {
                test.accept(new RandomValues(seed));
            } catch (final AssertionError | RuntimeException e) {
                throw new AssertionError("failed; replay with: mvn -pl :balsa-codecs test -Dbalsa.seed=" + seed, e);
            }
        });
    }

    @SafeVarargs
    final <T> T oneOf(final T... values) {
        return values[nextInt(values.length)];
    }

    long number() {
        return oneOf(0L, 0L, 2L, -1L, Long.MIN_VALUE, Long.MAX_VALUE, nextLong());
    }

    double fraction() {
        return oneOf(0.0, -0.0, 2.0, Double.NaN, Double.NEGATIVE_INFINITY, Double.MIN_VALUE, nextGaussian());
    }

    String text() {
        return oneOf("", "a", "A", "z", "null", "\"\\\n\0", "día 日 \uD83D\uDE00", Long.toHexString(nextLong()));
    }
}
