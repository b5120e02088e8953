package io.balsa.bench.jmh;

/**
 * Makes benchmarks slower by a known fraction, to test whether a comparison detects the slowdown. With {@code -Dbalsa.bench.handicap=0.1},
 * every tenth operation runs twice but is counted only once. Without this flag, this class costs nothing, because the JIT compiler removes
 * its code.
 *
 * <p>Threading: the one thread of a benchmark.
 */
public final class Handicap {
    /** The system property that holds the slowdown, as a fraction from 0 to 1. */
    private static final String PROPERTY = "balsa.bench.handicap";

    private static final double SHARE = Double.parseDouble(System.getProperty(PROPERTY, "0"));

    private static double owed;
    private static boolean repeats;

    private Handicap() {}

    /** Returns the JVM flag that makes benchmarks slower by a fraction from 0 to 1. */
    public static String flag(final double share) {
        return "-D" + PROPERTY + "=" + share;
    }

    /** Returns whether the benchmark must repeat its last operation, to cause the slowdown. */
    static boolean again() {
        if (SHARE == 0) {
            return false;
        }
        if (!repeats) {
            owed += SHARE;
        }
        repeats = !repeats && owed >= 1;
        if (repeats) {
            owed -= 1;
        }
        return repeats;
    }
}
