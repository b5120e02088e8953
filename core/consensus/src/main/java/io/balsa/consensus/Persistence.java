package io.balsa.consensus;

/**
 * Tracks which data of this node is durable. Writes of the hard state, of marks and of the log get sequence numbers from one counter.
 *
 * <p>After a sync, the caller reports a sequence number, not a log index. A log write uses one number per entry. A <em>run</em> is a series
 * of log writes in which the sequence number and the log index have a constant difference. Within a run, the durable index can be computed
 * from the reported number, even if a sync covers several writes. Any other write uses one number and starts a new run.
 * Truncating the log also starts a new run:
 *
 * <pre>
 *   sequence   1    2    3    4    5    6    7
 *              hs   e1   e2   e3   hs   e3'  e4     e3 is removed, and e3' written in its place
 *                   run: index = sequence - 1       run: index = sequence - 3
 *                   valid only up to index 2
 * </pre>
 *
 * <p>After a truncation, all earlier runs are valid only up to the last remaining entry, because new entries will reuse the indexes of the
 * removed entries. A late report about the removed entries must not make the new entries count as durable. Otherwise, a follower could
 * acknowledge an entry that is lost in a crash, and a leader could count that entry for a commit.
 *
 * <p>Threading: the owner of the {@link Raft}.
 */
final class Persistence {
    /**
     * Maximum number of runs. At this limit, a new run replaces the most recent run. The entries of the replaced run are then reported as
     * durable later than necessary, but never too early.
     */
    private static final int MAX_RUNS = 64;

    private static final int FIRST_SEQUENCE = 0;
    private static final int INDEX_OFFSET = 1;
    private static final int LAST_INDEX = 2;
    private static final int RUN_LENGTH = 3;

    /** The three values of each run, the oldest run first. One array needs less memory than three, and a process may have many groups. */
    private long[] runs = new long[RUN_LENGTH];

    private int runCount;

    private long issuedSequence;
    private long persistedSequence;
    private long hardStateSequence;
    private long heldUntilSequence;
    private boolean hardStateDirty;
    private boolean runEnded = true;
    private long requestedIndex;
    private long persistedIndex;

    /** Starts with a log that is durable up to {@code lastIndex}. */
    Persistence(final long lastIndex) {
        requestedIndex = lastIndex;
        persistedIndex = lastIndex;
    }

    /** Returns the index up to which this node's log is durable. */
    long persistedIndex() {
        return persistedIndex;
    }

    /** Returns whether the current term and vote are durable. */
    boolean isHardStateDurable() {
        return !hardStateDirty && hardStateSequence <= persistedSequence;
    }

    /** Returns the number that the next write gets. */
    long nextSequence() {
        return issuedSequence + 1;
    }

    /** Counts a write that is not an entry, and returns its number. */
    long issue() {
        runEnded = true;
        return ++issuedSequence;
    }

    boolean isDurable(final long sequence) {
        return sequence <= persistedSequence;
    }

    /** Like {@link #issue}, for a write that must be durable before the node sends another message. */
    long issueBeforeMessages() {
        heldUntilSequence = issue();
        return heldUntilSequence;
    }

    boolean holdsMessages() {
        return !isDurable(heldUntilSequence);
    }

    void onHardStateChanged() {
        hardStateDirty = true;
    }

    void onTruncated(final long fromIndex) {
        final long lastIndex = fromIndex - 1;
        requestedIndex = Math.min(requestedIndex, lastIndex);
        persistedIndex = Math.min(persistedIndex, lastIndex);
        endRuns(lastIndex);
    }

    /**
     * Handles a durable snapshot up to {@code index} that has replaced the whole log. Later reports about writes to the old log no longer
     * advance the durable index.
     */
    void onLogReplaced(final long index) {
        requestedIndex = index;
        persistedIndex = index;
        endRuns(0);
    }

    /**
     * Handles a durable snapshot that matches the log. The entries up to {@code index} now count as durable, even if the log is not synced.
     */
    void onSnapshotDurable(final long index) {
        if (requestedIndex < index) {
            requestedIndex = index;
            runEnded = true;
        }
        persistedIndex = Math.max(persistedIndex, index);
    }

    void onPersisted(final long sequence) {
        if (sequence > issuedSequence) {
            throw new InvariantViolation("a write was reported as durable that was never requested: sequence="
                    + sequence + ", issuedSequence=" + issuedSequence);
        }
        if (sequence <= persistedSequence) {
            return;
        }
        persistedSequence = sequence;
        // Keep a run until the first write of the next run is durable. Until then, a part of the earlier run may not be
        // durable.
        while (runCount > 1 && runs[RUN_LENGTH + FIRST_SEQUENCE] <= sequence) {
            countOldestRun(sequence);
            dropOldestRun();
        }
        if (runCount > 0 && runs[FIRST_SEQUENCE] <= sequence) {
            countOldestRun(sequence);
        }
    }

    private void countOldestRun(final long sequence) {
        persistedIndex = Math.max(persistedIndex, Math.min(runs[LAST_INDEX], sequence + runs[INDEX_OFFSET]));
    }

    /** Requests a write of the hard state if it has changed. */
    boolean drainHardState(final RaftOutput output, final long term, final int votedFor) {
        if (!hardStateDirty) {
            return false;
        }
        hardStateDirty = false;
        hardStateSequence = issue();
        output.onHardState(hardStateSequence, term, votedFor);
        return true;
    }

    /** Requests a write of the log if it has new entries. */
    boolean drainAppend(final RaftOutput output, final long lastIndex) {
        if (requestedIndex >= lastIndex) {
            return false;
        }
        final long firstIndex = requestedIndex + 1;
        if (runEnded) {
            beginRun(issuedSequence + 1, firstIndex);
        }
        requestedIndex = lastIndex;
        issuedSequence += lastIndex - firstIndex + 1;
        runs[(runCount - 1) * RUN_LENGTH + LAST_INDEX] = lastIndex;
        output.onAppend(issuedSequence, firstIndex, lastIndex);
        return true;
    }

    private void beginRun(final long firstSequence, final long firstIndex) {
        runEnded = false;
        if (runCount == MAX_RUNS) {
            runCount--; // the new run replaces the most recent run, see MAX_RUNS
        } else if (runCount * RUN_LENGTH == runs.length) {
            runs = doubled(runs);
        }
        runs[runCount * RUN_LENGTH + FIRST_SEQUENCE] = firstSequence;
        runs[runCount * RUN_LENGTH + INDEX_OFFSET] = firstIndex - firstSequence;
        runCount++;
    }

    private void endRuns(final long lastIndex) {
        runEnded = true;
        for (int run = 0; run < runCount; run++) {
            final int place = run * RUN_LENGTH + LAST_INDEX;
            runs[place] = Math.min(runs[place], lastIndex);
        }
    }

    private void dropOldestRun() {
        runCount--;
        System.arraycopy(runs, RUN_LENGTH, runs, 0, runCount * RUN_LENGTH);
    }

    private static long[] doubled(final long[] values) {
        final long[] longer = new long[values.length * 2];
        System.arraycopy(values, 0, longer, 0, values.length);
        return longer;
    }
}
