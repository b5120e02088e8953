package io.balsa.ranges.keeper;

import java.util.concurrent.TimeUnit;

/** Lets a host sweep the ranges with few old rows of an earlier format, too, at 250 KB a second. Threading: the keeper. */
final class SweepBudget {
    private static final long NS_PER_BYTE = 4_000;

    /** Unused time adds up to this, so that several small ranges fit into one tick. */
    private static final long MOST_SAVED_NS = TimeUnit.SECONDS.toNanos(1);

    private long spentUntilNs;

    SweepBudget(final long nowNs) {
        spentUntilNs = nowNs;
    }

    boolean tryTake(final long bytes, final long nowNs) {
        final long savedNs = nowNs - spentUntilNs;
        if (savedNs >= 0) {
            spentUntilNs = nowNs - Math.min(savedNs, MOST_SAVED_NS) + bytes * NS_PER_BYTE;
        }
        return savedNs >= 0;
    }
}
