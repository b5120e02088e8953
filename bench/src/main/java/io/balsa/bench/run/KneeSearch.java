package io.balsa.bench.run;

import java.util.OptionalInt;

/**
 * Finds the highest rate that the cluster sustains. A rate is missed if the cluster cannot sustain it. The search doubles
 * the rate until a rate is missed. Then the search runs a few steps of a binary search between the highest sustained rate
 * and the lowest missed rate. The binary search uses a logarithmic scale.
 *
 * <p>A rate counts as missed only after two failures in a row. On a shared machine, a single failure may come from a stall of the disk, and
 * not from the rate.
 *
 * <p>Threading: one thread.
 */
final class KneeSearch {
    /**
     * Number of steps of the binary search. After these steps, the sustained rate and the missed rate differ by 4.4 percent (a factor of 2
     * to the power of 1/16).
     */
    private static final int HALVINGS = 4;

    /** Highest rate to try. A load generator with one thread cannot send faster. */
    private static final int HIGHEST_RATE = 1 << 24;

    private int rate;
    private int kept;
    private int missed;
    private int halvings;
    private boolean again;
    private boolean done;

    /**
     * Starts a search.
     *
     * @param fromRate the first rate, at least 1
     */
    KneeSearch(final int fromRate) {
        rate = fromRate;
    }

    /** Returns the length of a search that goes up to the highest rate, and tries each rate twice. */
    static int mostSteps(final int fromRate) {
        final int doublings = Integer.SIZE - Integer.numberOfLeadingZeros(HIGHEST_RATE / fromRate);
        return 2 * (doublings + HALVINGS);
    }

    /** Returns the next rate to try; empty if the search is finished. */
    OptionalInt next() {
        return done ? OptionalInt.empty() : OptionalInt.of(rate);
    }

    /** Records whether the cluster sustained the rate that {@code next()} returned. */
    void onTried(final boolean isKept) {
        if (isKept) {
            again = false;
            kept = rate;
        } else if (!again) {
            again = true;
            return;
        } else {
            again = false;
            missed = rate;
        }
        advance();
    }

    /** Returns the highest sustained rate; 0 if there was none. */
    int knee() {
        return kept;
    }

    private void advance() {
        if (kept == 0 || (missed == 0 && kept > HIGHEST_RATE / 2)) {
            done = true;
        } else if (missed == 0) {
            rate = 2 * kept;
        } else {
            rate = (int) Math.round(Math.sqrt((double) kept * missed));
            done = ++halvings > HALVINGS || rate == kept || rate == missed;
        }
    }
}
