package io.balsa.apply.share;

/** The unapplied commands of a session or of a whole group, with their cost and their credit. Threading: one owner. */
final class Account {
    /** The commands of a session that may be in the log without credit. */
    static final int FIRST_COUNT = 8;
    /** Applied commands earn credit for this many times as many. */
    static final int GROWTH = 4;
    /** After this time without an applied command, a credit is gone, and a measured time no longer makes a request late. */
    static final long FADE_NS = 1_000_000_000;

    private final int meanCount;
    private int count;
    private double credit;
    private long appliedAtNs;

    // The recent commands and their time. Older ones count less.
    private double recentCount;
    private double recentNs;
    private double costNs;

    /**
     * @param costNs counts until the first command is applied
     * @param meanCount the mean cost follows this many commands, plus as many as are in the log at a time
     */
    Account(final double costNs, final int meanCount) {
        this.meanCount = meanCount;
        this.costNs = costNs;
    }

    int count() {
        return count;
    }

    /** Returns the mean time of the recent commands. */
    double costNs() {
        return costNs;
    }

    double freshCostNs(final long nowNs) {
        return costNs * freshness(nowNs);
    }

    double workNs() {
        return count * costNs;
    }

    /** Returns how many commands may be unapplied. A session that waits for its commands neither gains nor loses. */
    double credit(final long nowNs) {
        return count > 0 ? credit : credit * freshness(nowNs);
    }

    /** Returns the unapplied commands that no credit covers, apart from the first one. */
    int unearnedCount() {
        return Math.max(0, count - Math.max(1, (int) credit));
    }

    /** Returns 1 when a command was just applied, and falls to 0. */
    double freshness(final long nowNs) {
        return Math.clamp(1 - (double) (nowNs - appliedAtNs) / FADE_NS, 0, 1);
    }

    void onAppended(final long nowNs) {
        if (count++ == 0) {
            credit *= freshness(nowNs);
            // After a rest, the old cost is only a first guess.
            recentCount *= freshness(nowNs);
        }
    }

    void onApplied(final int appliedCount, final double spentNs, final long nowNs) {
        credit = Math.max(credit * freshness(nowNs), Math.min(credit + GROWTH * appliedCount, GROWTH * count));
        appliedAtNs = nowNs;
        count -= appliedCount;
        final double keptCount = Math.clamp(credit / GROWTH + meanCount - appliedCount, 0, recentCount);
        recentCount = keptCount + appliedCount;
        recentNs = keptCount * costNs;
        charge(spentNs);
    }

    /** Adds time to that of the recent commands. */
    void charge(final double spentNs) {
        recentNs += spentNs;
        costNs = recentNs / Math.max(1, recentCount);
    }
}
