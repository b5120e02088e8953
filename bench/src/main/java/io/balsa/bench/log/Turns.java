package io.balsa.bench.log;

import java.io.IOException;
import java.util.Arrays;
import java.util.Locale;

/**
 * Compares the cost of the log with that of a minimal loop that does the same basic work. The two run alternately. Threading: one owner.
 */
final class Turns {
    /** Length of the warm-up. During the warm-up, the JVM compiles the hot code, as it does soon after a node starts. */
    private static final long WARMUP_NS = 1_000_000_000L;

    private final double[] bare;
    private final double[] log;
    private final double[] ratios;

    private Turns(final int rounds) {
        bare = new double[rounds];
        log = new double[rounds];
        ratios = new double[rounds];
    }

    /** One turn. */
    @FunctionalInterface
    interface Turn {
        /** Runs one turn and returns the cost of one unit of work. */
        double run() throws IOException;
    }

    /** Runs the comparison. The log runs first in each pair of turns, so that the minimal loop can repeat the work that the log did. */
    static Turns run(final int rounds, final Turn log, final Turn bare) throws IOException {
        final long warmupStartNs = System.nanoTime();
        while (System.nanoTime() - warmupStartNs < WARMUP_NS) {
            log.run();
            bare.run();
        }
        final Turns turns = new Turns(rounds);
        for (int i = 0; i < rounds; i++) {
            turns.log[i] = log.run();
            turns.bare[i] = bare.run();
            turns.ratios[i] = turns.log[i] / turns.bare[i];
        }
        Arrays.sort(turns.bare);
        Arrays.sort(turns.log);
        Arrays.sort(turns.ratios);
        return turns;
    }

    private static double quantile(final double[] sorted, final double quantile) {
        return sorted[(int) Math.round((sorted.length - 1) * quantile)];
    }

    /**
     * Returns the median costs of the loop and of the log as text. The text also has the median and the quartiles of the ratio log/loop.
     */
    String report(final String what, final String unit) {
        return String.format(
                Locale.ROOT,
                "%-62s bare %8.1f  log %8.1f %-5s  log/bare %.2f (%.2f to %.2f)",
                what,
                quantile(bare, 0.5),
                quantile(log, 0.5),
                unit,
                quantile(ratios, 0.5),
                quantile(ratios, 0.25),
                quantile(ratios, 0.75));
    }
}
