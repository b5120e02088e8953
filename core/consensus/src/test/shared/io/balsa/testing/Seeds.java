package io.balsa.testing;

import java.nio.file.Path;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Runs random tests with fixed seeds, so all runs are the same. If a test fails, the message says how to repeat it.
 *
 * <p>{@code mvn verify} tries a quarter of the seeds, {@code .ci/full} all.
 *
 * <p>The system property {@code balsa.seed} selects a single seed. {@code balsa.seeds} sets the number of seeds and replaces the number in
 * the test.
 */
public final class Seeds {
    private Seeds() {}

    /**
     * Calls {@code body} with the seeds 1 to {@code count}, or to a quarter of it.
     *
     * @param test the test class, which is named in the command that repeats a failed run
     */
    public static void forEach(final Class<?> test, final int count, final LongConsumer body) {
        final @Nullable Long only = Long.getLong("balsa.seed");
        if (only != null) {
            run(test, only, body);
            return;
        }
        final long last = Long.getLong("balsa.seeds", Thoroughness.cases((count + 3) / 4, count));
        for (long seed = 1; seed <= last; seed++) {
            run(test, seed, body);
        }
    }

    private static void run(final Class<?> test, final long seed, final LongConsumer body) {
        try {
            body.accept(seed);
        } catch (final AssertionError | RuntimeException failure) {
            throw new AssertionError(
                    "failed: seed=" + seed + "; replay with: mvn test -pl "
                            + Checkout.ROOT.relativize(Path.of("").toAbsolutePath())
                            + " -am -Dtest=" + test.getSimpleName()
                            + " -Dbalsa.thorough=true -Dbalsa.seed=" + seed + System.lineSeparator()
                            + failure.getMessage(),
                    failure);
        }
    }
}
