package io.balsa.apply.share;

import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Estimates how long a late answer waits for the executor of the service. An answer must run once its query has asked for it, so a query
 * that would be late must be refused before.
 *
 * <p>An executor may keep a long poll on purpose. So only answers after the newest one that has begun count, and only while any runs.
 *
 * <p>Threading: any thread.
 */
public final class ExecutorQueue {
    private final AtomicLong newestBegun = new AtomicLong();
    private final AtomicInteger runningCount = new AtomicInteger();
    private final AtomicLong costNs = new AtomicLong();

    /** @param number counts the answers in the order in which the executor got them, from 1 */
    public void onBegin(final long number) {
        newestBegun.accumulateAndGet(number, Math::max);
        runningCount.incrementAndGet();
    }

    public void onEnd(final long spentNs) {
        costNs.accumulateAndGet(spentNs, (meanNs, newNs) -> meanNs + (newNs - meanNs) / Account.FIRST_COUNT);
        runningCount.decrementAndGet();
    }

    /** Returns how much time the answer with this number would need until it reaches its caller; 0 if it would hardly wait. */
    public long neededNs(final long number) {
        final int threadCount = runningCount.get();
        final long turnCount = threadCount == 0 ? 0 : (number - 1 - newestBegun.get()) / threadCount;
        // The running answers and this one take a turn each.
        return turnCount <= 0 ? 0 : (long) (CommandShares.MARGIN * (turnCount + 2) * costNs.get());
    }
}
