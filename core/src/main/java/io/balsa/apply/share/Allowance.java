package io.balsa.apply.share;

/**
 * Limits the unapplied commands of a session, or of a group, to a budget of time for the state machine.
 *
 * <p>The next commands may cost more than the last ones, and a command cannot leave the log again. So the measured cost is <em>trusted</em>
 * only for as many commands as were recently unapplied. That number grows fourfold in each round that needs it, and halves while it is unused.
 *
 * <p>Threading: the owner of the state.
 */
public final class Allowance {
    /** The state machine works on one command while the next is committed. */
    public static final int LEAST_COUNT = 2;

    // What a command counts for without trust, and before any measurement.
    private static final long UNTRUSTED_COST_NS = 4_000_000;
    private static final long UNKNOWN_COST_NS = 8_000_000;

    /** The mean cost follows as many commands as are unapplied, and at least this many. */
    private static final int MEAN_COMMANDS = 16;

    private static final int GROWTH_PER_COMMAND = 3;

    private long costNs = UNKNOWN_COST_NS;
    private boolean isMeasured;
    private long trustedCount;
    /** The last time at which half of the trusted commands were unapplied. */
    private long usedNs;

    // When the last command was taken.
    private long takenCount;
    private long takenBudgetNs;
    private boolean mayGrow;

    /** Returns the mean time that the state machine has spent on a recent command. */
    public long costNs() {
        return costNs;
    }

    /** Returns whether one more command fits into the budget, at the measured cost. */
    public boolean fits(final long unappliedCount, final long budgetNs) {
        return !isMeasured || (unappliedCount + 1 - LEAST_COUNT) * costNs <= budgetNs;
    }

    /** Returns whether that cost is trusted for one more command. Unused trust halves in each {@code halfLifeNs}. */
    public boolean trusts(final long unappliedCount, final long budgetNs, final long halfLifeNs, final long nowNs) {
        final long unusedNs = Math.abs(nowNs - usedNs);
        if (unusedNs > halfLifeNs) {
            trustedCount >>= Math.min(Integer.SIZE, unusedNs / halfLifeNs);
            usedNs = nowNs;
        }
        trustedCount =
                Math.max(trustedCount, LEAST_COUNT + budgetNs / (isMeasured ? UNTRUSTED_COST_NS : UNKNOWN_COST_NS));
        return unappliedCount < trustedCount;
    }

    /** @param unappliedCount includes the new command */
    public void onTaken(final long unappliedCount, final long budgetNs, final long nowNs) {
        takenCount = unappliedCount;
        takenBudgetNs = budgetNs;
        // The group also has other entries, so it stops a single session just before that has used all its trust.
        mayGrow = unappliedCount >= trustedCount - trustedCount / 8;
        usedNs = 2 * unappliedCount >= trustedCount ? nowNs : usedNs;
    }

    void onApplied(final int count, final long workNs) {
        costNs += (workNs - count * costNs) / Math.max(count, isMeasured ? Math.max(MEAN_COMMANDS, takenCount) : 1);
        isMeasured = true;
        if (mayGrow && trustedCount * workNs < count * takenBudgetNs) {
            trustedCount = Math.max(
                    trustedCount,
                    Math.min(trustedCount + (long) GROWTH_PER_COMMAND * count, (1 + GROWTH_PER_COMMAND) * takenCount));
        }
    }
}
