package io.balsa.consensus;

/**
 * The term of each log entry, stored as runs of equal terms. This is all that the core needs to know about the log.
 *
 * <p>A run is a series of entries with the same term. The table stores the first index and the term of each run. While the leader does not
 * change, new entries only extend the last run. So appending allocates no memory.
 *
 * <p>{@code baseIndex} is the index before the first entry of the log. The table also contains the term at this index. Both values are 0 if
 * the log starts at index 1. Otherwise they belong to the last entry that a snapshot has replaced (paper, section 7).
 *
 * <p>Threading: the owner of the {@link Raft}.
 */
public final class TermTable {
    private static final int INITIAL_RUNS = 1;

    /** The first index and the term of each run, in pairs. One array needs less memory than two. */
    private long[] runs = new long[2 * INITIAL_RUNS];

    private int runCount;
    private long baseIndex;
    private long baseTerm;
    private long lastIndex;

    // A copy of the last run (range of entries with the same term), or of the base if there is no run. Almost every
    // lookup is for this run.
    private long lastRunIndex;
    private long lastTerm;

    /** Creates the table of an empty log. */
    public TermTable() {
        this(0, 0);
    }

    /**
     * Creates the table of a log that starts after a snapshot.
     *
     * @param baseIndex index of the last entry in the snapshot, 0 for none
     * @param baseTerm term of that entry
     */
    public TermTable(final long baseIndex, final long baseTerm) {
        reset(baseIndex, baseTerm);
    }

    /** Returns the index before the first entry of the log. */
    public long baseIndex() {
        return baseIndex;
    }

    /** Returns the index of the last entry, or {@link #baseIndex()} if there are no entries. */
    public long lastIndex() {
        return lastIndex;
    }

    /** Returns the term of the last entry. */
    public long lastTerm() {
        return lastTerm;
    }

    /**
     * Appends entries of the same term.
     *
     * @param count number of entries, at least 1
     * @param term term of the entries, at least {@link #lastTerm()}
     * @return index of the first new entry
     */
    public long append(final long count, final long term) {
        if (term < lastTerm || count < 1) {
            throw new InvariantViolation("the terms in a log must not decrease: lastIndex=" + lastIndex + ", lastTerm="
                    + lastTerm + ", term=" + term + ", count=" + count);
        }
        final long firstIndex = lastIndex + 1;
        if (runCount == 0 || lastTerm != term) {
            addRun(firstIndex, term);
        }
        lastIndex += count;
        return firstIndex;
    }

    /** Removes all entries from {@code fromIndex} on, inclusive. */
    public void truncate(final long fromIndex) {
        if (fromIndex <= baseIndex) {
            throw new InvariantViolation(
                    "entries in a snapshot must not be removed: fromIndex=" + fromIndex + ", baseIndex=" + baseIndex);
        }
        while (runCount > 0 && runStart(runCount - 1) >= fromIndex) {
            runCount--;
        }
        lastIndex = Math.min(lastIndex, fromIndex - 1);
        copyLastRun();
    }

    /**
     * Removes all entries up to {@code index}, inclusive. That index becomes the base.
     *
     * @param index index from {@link #baseIndex()} to {@link #lastIndex()}, inclusive
     */
    public void compact(final long index) {
        final int run = runOf(index);
        if (run < 0) {
            return;
        }
        baseTerm = runTerm(run);
        baseIndex = index;
        final boolean runGoesOn = lastIndexOfRun(index) > index;
        final int dropped = runGoesOn ? run : run + 1;
        runCount -= dropped;
        System.arraycopy(runs, 2 * dropped, runs, 0, 2 * runCount);
        if (runGoesOn) {
            runs[0] = index + 1;
        }
        copyLastRun();
    }

    /** Removes all entries, because the log starts again after a snapshot. */
    public void reset(final long newBaseIndex, final long newBaseTerm) {
        runCount = 0;
        baseIndex = newBaseIndex;
        baseTerm = newBaseTerm;
        lastIndex = newBaseIndex;
        copyLastRun();
    }

    /** Returns whether the term of {@code index} is known. This is true for the entries of the log and for {@code baseIndex}. */
    public boolean contains(final long index) {
        return index >= baseIndex && index <= lastIndex;
    }

    /** Returns whether the log contains an entry with this index and term (the consistency check in the paper, 5.3). */
    public boolean matches(final long index, final long term) {
        return contains(index) && termAt(index) == term;
    }

    /**
     * Returns the term of an entry.
     *
     * @param index index from {@link #baseIndex()} to {@link #lastIndex()}, inclusive
     */
    public long termAt(final long index) {
        if (isInLastRun(index)) {
            return lastTerm;
        }
        final int run = runOf(index);
        return run < 0 ? baseTerm : runTerm(run);
    }

    /** Returns the index of the first entry that has the same term as {@code index}, or 0 if the log no longer has that first entry. */
    long firstIndexOfTerm(final long index) {
        final int run = runOf(index);
        return run < 0 || runTerm(run) == baseTerm ? 0 : runStart(run);
    }

    /**
     * Returns the index of the last entry that has the same term as the entry at {@code index}. The argument must be the index of an
     * entry in the log.
     */
    public long lastIndexOfRun(final long index) {
        if (isInLastRun(index)) {
            return lastIndex;
        }
        final int next = runOf(index) + 1;
        return next == runCount ? lastIndex : runStart(next) - 1;
    }

    /**
     * Searches backwards from {@code index} for an entry whose term is at most {@code term}, and returns its index. The skipped entries
     * cannot match another log that has {@code term} at {@code index}, because their terms are higher. After a rejected append, the leader
     * uses the result to skip whole terms (paper, end of 5.3). The result is at least {@link #baseIndex()}.
     */
    public long highestIndexNotAbove(final long index, final long term) {
        long candidate = Math.min(index, lastIndex);
        while (candidate > baseIndex) {
            final int run = runOf(candidate);
            if (runTerm(run) <= term) {
                return candidate;
            }
            candidate = runStart(run) - 1;
        }
        return candidate;
    }

    private boolean isInLastRun(final long index) {
        return index >= lastRunIndex && index <= lastIndex;
    }

    private void copyLastRun() {
        lastRunIndex = runCount == 0 ? baseIndex : runStart(runCount - 1);
        lastTerm = runCount == 0 ? baseTerm : runTerm(runCount - 1);
    }

    private int runOf(final long index) {
        if (index < baseIndex || index > lastIndex) {
            throw new InvariantViolation("the term of this index is not known: index=" + index + ", baseIndex="
                    + baseIndex + ", lastIndex=" + lastIndex);
        }
        int run = runCount - 1;
        while (run >= 0 && runStart(run) > index) {
            run--;
        }
        return run;
    }

    private void addRun(final long firstIndex, final long term) {
        if (2 * runCount == runs.length) {
            runs = doubled(runs);
        }
        runs[2 * runCount] = firstIndex;
        runs[2 * runCount + 1] = term;
        runCount++;
        copyLastRun();
    }

    private long runStart(final int run) {
        return runs[2 * run];
    }

    private long runTerm(final int run) {
        return runs[2 * run + 1];
    }

    private static long[] doubled(final long[] values) {
        final long[] longer = new long[values.length * 2];
        System.arraycopy(values, 0, longer, 0, values.length);
        return longer;
    }
}
