package io.balsa.simulation.command;

import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/**
 * What the seeds of one plan have found in code with a planted bug.
 *
 * <p>A bug may name a plan only if a quarter of its seeds find it. Then {@link #MOST_SEEDS} seeds all miss it only once in 100,000 changes of
 * behaviour. So a check needs no recorded seed.
 *
 * @param seeds number of seeds that were tried, from 1 on
 * @param finds number of seeds with a violation
 * @param firstSeed the first of those, or 0
 * @param property property that the first one violates, or an empty text
 * @param isCaught whether the plan has passed
 */
public record SeedSearch(long seeds, long finds, long firstSeed, String property, boolean isCaught) {
    /** Number of seeds that a check tries at most. */
    public static final long MOST_SEEDS = 40;

    /**
     * Tries seeds until one finds the bug.
     *
     * @param run returns the property that the run of a seed violates, or null
     */
    public static SeedSearch find(final LongFunction<@Nullable String> run) {
        for (long seed = 1; seed <= MOST_SEEDS; seed++) {
            final String property = run.apply(seed);
            if (property != null) {
                return new SeedSearch(seed, 1, seed, property, true);
            }
        }
        return new SeedSearch(MOST_SEEDS, 0, 0, "", false);
    }

    /** Like {@link #find}, but tries all these seeds. A quarter of them must find the bug. */
    public static SeedSearch count(final long seeds, final LongFunction<@Nullable String> run) {
        long finds = 0;
        long firstSeed = 0;
        String first = "";
        for (long seed = 1; seed <= seeds; seed++) {
            final String property = run.apply(seed);
            if (property != null && finds++ == 0) {
                firstSeed = seed;
                first = property;
            }
        }
        return new SeedSearch(seeds, finds, firstSeed, first, 4 * finds >= seeds);
    }

    @Override
    public String toString() {
        final String found = "found by " + finds + " of " + seeds + " seeds";
        return isCaught
                ? found + ", first by seed " + firstSeed + ": " + property
                : "NOT CAUGHT, " + found + "; a plan needs a quarter, so name a better one or write a test for the bug";
    }
}
