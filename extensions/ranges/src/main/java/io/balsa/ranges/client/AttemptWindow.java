package io.balsa.ranges.client;

import io.balsa.ranges.RangeStore;
import java.util.concurrent.TimeUnit;

/**
 * Limits the open attempts of a client once the store has answered one too late. In an overloaded store, all attempts would otherwise pass
 * their time limit, and run again. The limit at least halves after a late attempt, and grows with the others, as in TCP.
 *
 * <p>Threading: under the monitor of the {@link Admission}.
 */
final class AttemptWindow {
    private static final int LEAST_SIZE = 2;
    private static final long LIMIT_NS = TimeUnit.MILLISECONDS.toNanos(RangeStore.MAX_TRANSACTION_MS);

    /** Attempts that are this quick double the window in each round. */
    private static final long QUICK_NS = LIMIT_NS / 10;

    private double size = Double.POSITIVE_INFINITY;
    private long halvedNs;
    /** When the next attempt should have ended. */
    private long dueNs;

    boolean hasRoom(final int openCount) {
        return openCount + 1 <= size;
    }

    /** @param openCount number of open attempts, including this one */
    void onEnded(final long ageNs, final boolean isLate, final int openCount, final long nowNs) {
        dueNs = nowNs + LIMIT_NS + 2 * ageNs;
        if (!isLate) {
            size += ageNs < QUICK_NS ? 1 : 0.5 / size;
        } else if (Double.isInfinite(size) || nowNs - halvedNs >= ageNs) {
            // An attempt from before the last halving says nothing about its effect.
            size = Math.max(LEAST_SIZE, Math.min(size, openCount) / 2 * LIMIT_NS / Math.max(LIMIT_NS, ageNs));
            halvedNs = nowNs;
        }
    }

    /** Called regularly while calls wait. The open attempts may need one of these calls, or a range that is down. */
    void loosen(final long nowNs) {
        size *= nowNs - dueNs > 0 ? 1.25 : 1;
    }
}
