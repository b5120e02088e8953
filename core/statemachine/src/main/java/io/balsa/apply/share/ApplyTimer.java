package io.balsa.apply.share;

import org.agrona.concurrent.NanoClock;

/**
 * Times the commits and the commands of a leader's term, and reports them to its {@link CommandShares}.
 *
 * <p>Threading: the owner of the state; the duty cycle calls {@link #onCommit} at any time.
 */
public final class ApplyTimer {
    private final CommandShares shares;
    private final long term;
    private final long firstIndex;
    private final NanoClock clock;

    // The commands of one session that are being applied in a row.
    private long runSessionId;
    private int runCount;
    private int runSkippedCount;
    private long runStartNs;

    private boolean isPausing;

    /** @param firstIndex earlier entries do not count */
    public ApplyTimer(final CommandShares shares, final long term, final long firstIndex, final NanoClock clock) {
        this.shares = shares;
        this.term = term;
        this.firstIndex = firstIndex;
        this.clock = clock;
    }

    public CommandShares shares() {
        return shares;
    }

    public long term() {
        return term;
    }

    public void onCommit(final long index) {
        if (shares.awaits(index)) {
            shares.onCommitted(index, clock.nanoTime());
        }
    }

    /**
     * Called before each command is applied. Reads the clock only if its session differs from that of the previous one.
     *
     * @param isSkipped whether the state machine does not get the command, such as a duplicate. It counts with the cost of its session. With
     *     its real time, a client that repeats its commands on a new connection could fill the log with the ones that follow
     */
    public void onCommand(final long entryTerm, final long index, final long sessionId, final boolean isSkipped) {
        if (entryTerm == term && index >= firstIndex) {
            if (runCount == 0 || sessionId != runSessionId) {
                endRun();
                runSessionId = sessionId;
            }
            runCount++;
            runSkippedCount += isSkipped ? 1 : 0;
        }
    }

    /** Called after the last entry of a batch. A pause begins. */
    public void onEntriesApplied() {
        if (runCount > 0) {
            endRun();
            isPausing = true;
        }
    }

    /** Called when a batch is written, and no committed entry waits. */
    public void onIdle() {
        if (isPausing) {
            endRun();
        }
    }

    private void endRun() {
        final long nowNs = clock.nanoTime();
        final long spentNs = Math.max(runCount, nowNs - runStartNs);
        runStartNs = nowNs;
        if (isPausing) {
            isPausing = false;
            shares.onPause(spentNs);
        } else if (runCount > 0) {
            final long skippedNs = runSkippedCount == 0 ? 0 : (long) (runSkippedCount * shares.costNs(runSessionId));
            shares.onApplied(runSessionId, runCount, spentNs + skippedNs, nowNs);
            runCount = 0;
            runSkippedCount = 0;
        }
    }
}
