package io.balsa.node.status;

import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * Measures how old the state of this node is.
 *
 * <p>If the node has applied everything that its leader has committed, its state is up to date. Otherwise the node records the commit index
 * of the leader and the current time. When it has applied the entries up to this index, the age of its state counts from the recorded time.
 * The node then records the leader's commit index and the time again. While the node knows no leader, the state gets older.
 *
 * <p>A node needs some ticks to notice that its leader is gone, and no ticks run while the process is paused. So directly after a pause,
 * the node may believe that a very old state is up to date. {@link #provenNs} avoids this error: it does not count the state as up to date
 * during the first ticks after a pause.
 *
 * <p>Threading: the consensus duty cycle calls {@link #tick}, and any thread may read.
 */
public final class StateAge {
    public static final long NONE = Long.MAX_VALUE;

    /** Last time at which the state contained everything that was committed. Initially, the time at which the node started. */
    private volatile long currentAtNs;

    /** Like {@link #currentAtNs}, but not updated for some ticks after a pause. */
    private volatile long provenAtNs = NONE;

    private final long pauseNs;
    private final int noticeTicks;
    private long tickAtNs;
    private int doubtfulTicks;
    private volatile boolean wasEverCurrent;
    /** The last time at which the loop would have noticed a missing leader. */
    private volatile @Nullable AtomicLong watchedAtNs;
    /** Whether the state stays up to date without ticks, as long as the loop notices nothing. */
    private volatile boolean isWatched;

    private long notedIndex = NONE;
    private long notedAtNs;

    /**
     * Starts the measurement.
     *
     * @param pauseNs if two ticks are further apart than this, the process was paused
     * @param noticeTicks maximum number of ticks until the node notices that its leader is gone
     */
    StateAge(final long startNs, final long pauseNs, final int noticeTicks) {
        currentAtNs = startNs;
        this.pauseNs = pauseNs;
        this.noticeTicks = noticeTicks;
        tickAtNs = startNs;
    }

    /**
     * Returns the age of the state in nanoseconds. After a process pause, the age keeps growing for some ticks, because the node may not
     * have noticed yet that its leader is gone. Returns {@link #NONE} if the state was never known to be up to date.
     */
    long provenNs(final long nowNs) {
        final long atNs = provenAtNs;
        return atNs == NONE ? NONE : Math.max(0, nowNs - atNs);
    }

    /** Returns the age of the state in nanoseconds. The result is at most the time since the node started. */
    long ns(final long nowNs) {
        final AtomicLong watched = isWatched ? watchedAtNs : null;
        return Math.max(0, nowNs - (watched == null ? currentAtNs : watched.getAcquire()));
    }

    /** Records, without a tick, that the state was up to date when the loop last checked the other hosts. */
    void onCurrent(final AtomicLong checkedAtNs, final boolean staysCurrent) {
        if (watchedAtNs == null) {
            watchedAtNs = checkedAtNs;
            wasEverCurrent = true;
        }
        currentAtNs = Math.max(currentAtNs, checkedAtNs.getPlain());
        isWatched = staysCurrent;
    }

    /** Lets the state get older from now on. */
    void endWatch() {
        final AtomicLong watched = watchedAtNs;
        if (isWatched && watched != null) {
            onCurrent(watched, false);
        }
    }

    /** Returns whether the node has caught up at least once since its start, and its state is not older than a limit. */
    boolean isWithin(final long limitNs, final long nowNs) {
        return wasEverCurrent && ns(nowNs) <= limitNs;
    }

    /** @param leaderCommitIndex commit index that the current leader has reported, 0 for none */
    void tick(final long nowNs, final long leaderCommitIndex, final long appliedIndex) {
        doubtfulTicks = nowNs - tickAtNs > pauseNs ? noticeTicks : Math.max(0, doubtfulTicks - 1);
        tickAtNs = nowNs;
        if (leaderCommitIndex == 0) {
            notedIndex = NONE;
            return;
        }
        if (notedIndex == NONE || appliedIndex >= leaderCommitIndex) {
            notedIndex = leaderCommitIndex;
            notedAtNs = nowNs;
        }
        if (appliedIndex >= notedIndex) {
            // The index may have been noted before a rest, during which the state was up to date.
            currentAtNs = Math.max(currentAtNs, notedAtNs);
            if (doubtfulTicks == 0) {
                provenAtNs = notedAtNs;
            }
            wasEverCurrent = true;
            notedIndex = NONE;
        }
    }
}
