package io.balsa.apply.share;

/**
 * Counts the unapplied commands of a session or of a group, and knows what its recent commands have cost.
 *
 * <p>The next commands may cost more, and a command cannot leave the log again. So the cost is <em>trusted</em> only for as many commands as
 * were recently needed. That number grows fourfold in each round trip that is held back, and halves while it is unused.
 *
 * <p>Threading: the owner of the state.
 */
final class Allowance {
    private static final int GROWTH = 4;
    /** The mean cost follows as many commands as are unapplied. It needs at least this many to fall. */
    private static final int FALLING_COMMANDS = 16;

    int count;
    double costNs;

    private boolean isMeasured;
    private long trustedCount;
    private long wantedCount;

    private long periodStartNs;
    private long periodPeak;
    private int periodTaken;
    private double takenPerNs;

    Allowance(final double costNs) {
        this.costNs = costNs;
    }

    double workNs() {
        return count * costNs;
    }

    /** Ends the period if it is over. Unused trust halves in each period. */
    void age(final long periodNs, final long nowNs) {
        final long elapsedNs = Math.abs(nowNs - periodStartNs);
        if (elapsedNs >= periodNs) {
            final long unusedPeriods = elapsedNs / periodNs - (2L * periodPeak >= trustedCount ? 1 : 0);
            trustedCount >>= Math.min(Integer.SIZE, unusedPeriods);
            wantedCount = unusedPeriods == 0 ? wantedCount : 0;
            takenPerNs = elapsedNs < 2 * periodNs ? (double) periodTaken / elapsedNs : 0;
            periodStartNs = nowNs;
            periodPeak = count;
            periodTaken = 0;
        }
    }

    /** @param stallNs for this time, commands may go on at their recent rate, although none is applied */
    boolean trustsOneMore(final long leastCount, final long stallNs) {
        final long mostCount = Math.max(leastCount, trustedCount);
        // The group stops a session that is nearly alone just before its own limit. Both must grow.
        if (count >= mostCount - mostCount / 8) {
            trustedCount = mostCount;
            wantedCount = (long) GROWTH * count;
            periodPeak = Math.max(periodPeak, wantedCount);
        }
        return count < mostCount || count < takenPerNs * stallNs;
    }

    void onTaken() {
        periodPeak = Math.max(periodPeak, ++count);
        periodTaken++;
    }

    void onApplied(final int appliedCount, final long spentNs, final double budgetNs) {
        final double excessNs = spentNs - appliedCount * costNs;
        costNs += excessNs / (isMeasured ? Math.max(count, excessNs < 0 ? FALLING_COMMANDS : 1) : appliedCount);
        isMeasured = true;
        count -= appliedCount;
        if (trustedCount < wantedCount && (double) trustedCount * spentNs < appliedCount * budgetNs) {
            trustedCount = Math.min(wantedCount, trustedCount + (GROWTH - 1L) * appliedCount);
        }
    }
}
