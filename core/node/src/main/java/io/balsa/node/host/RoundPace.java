package io.balsa.node.host;

/**
 * Lets commands share their messages, syncs and wake-ups, when they arrive faster than they are answered.
 *
 * <pre>
 *   |---- round ----| pause |---- round ----| pause |
 *   ^ take          ^ answer^ take all that have arrived
 * </pre>
 *
 * <p>In a <em>round</em>, the loop takes a batch of commands, and answers them. Commands that arrive meanwhile stay in the ingress ring. If
 * there are any, a <em>pause</em> of half its length follows, so that more can join them. A command that finds no round under way and no other command
 * waiting is taken at once. Round and pause together last at most {@link #LONGEST_NS}.
 *
 * <p>Callers that send only after an answer would just be slowed down. Such callers have all joined the batch by the end of a pause, so
 * nothing arrives during the next round. Each pause is judged by this sign. It also counts as useless if the round is too long, as between
 * distant nodes, or if the batch is large anyway. When the useless pauses outweigh the others, the loop takes each command at once again. It retries later,
 * and ever more rarely.
 *
 * <p>Safety does not depend on this class: it only delays requests. Threading: the loop. This class reads no clock.
 */
final class RoundPace {
    static final long LONGEST_NS = 1_500_000;

    /** After a query, nothing waits for this time. Queries need no sync, so they would gain nothing. */
    static final long AFTER_QUERY_NS = 100_000_000;

    /** A batch of this many commands shares the costs of its round well enough. */
    static final int LARGE_BATCH = 128;

    /** Pacing begins when this many batches have overlapped earlier ones, within {@link #WINDOW_NS}. */
    private static final int LEAST_OVERLAPS = 16;

    private static final long WINDOW_NS = 10_000_000;
    private static final int MOST_CREDIT = 32;
    private static final long FIRST_RETRY_NS = 10_000_000;
    private static final long LAST_RETRY_NS = 1_000_000_000;

    private enum Phase {
        OPEN,
        ROUND,
        ROUND_AFTER_PAUSE,
        PAUSE
    }

    private final boolean isAllowed;
    private Phase phase = Phase.OPEN;
    /** Rises with each useful pause, and falls with each useless one. At 0, commands are not paced. */
    private int credit;

    private long retryNs = FIRST_RETRY_NS;
    /** The overlaps are counted from this time on. It may lie in the future. */
    private long windowStartNs;

    private int overlaps;
    private long overlapCommands;
    /** When the last batch was taken, and how long after the one before it. */
    private long batchNs;

    private long periodNs;
    private long batchBytes;
    private long opensNs;

    RoundPace(final boolean isAllowed, final long nowNs) {
        this.isAllowed = isAllowed;
        windowStartNs = nowNs;
        batchNs = nowNs;
    }

    /** Returns for how long requests must stay in the ring; at most 0 if they may be taken. */
    long holdNs(final long nowNs) {
        return phase == Phase.OPEN ? 0 : opensNs - nowNs;
    }

    boolean isPacing() {
        return credit > 0;
    }

    boolean isPausing() {
        return phase == Phase.PAUSE;
    }

    /** Returns whether this object waits for {@link #onAnswered}. */
    boolean isInRound() {
        return phase == Phase.ROUND || phase == Phase.ROUND_AFTER_PAUSE;
    }

    /** Ends the pacing, because a query has arrived. */
    void onQuery(final long nowNs) {
        stop(nowNs + Math.max(AFTER_QUERY_NS, windowStartNs - nowNs));
    }

    /**
     * Records that the loop has taken requests.
     *
     * @param isFull whether a limit would have kept the batch from growing much; a pause would then only lower the rate
     * @param isOverlapping whether earlier commands were still unanswered
     */
    void onBatch(
            final int count, final long bytes, final boolean isFull, final boolean isOverlapping, final long nowNs) {
        final boolean wasPausing = isPausing();
        final boolean isLarge = isFull || count >= LARGE_BATCH;
        if (isInRound() || (wasPausing && isLarge)) {
            judge(false, nowNs);
        } else if (credit == 0 && isAllowed && isOverlapping && nowNs != batchNs) {
            countOverlap(count, nowNs);
        }
        phase = credit == 0 || isLarge ? Phase.OPEN : wasPausing ? Phase.ROUND_AFTER_PAUSE : Phase.ROUND;
        periodNs = nowNs - batchNs;
        batchNs = nowNs;
        batchBytes = bytes;
        opensNs = nowNs + LONGEST_NS;
    }

    /**
     * Ends a round, because all commands that were taken are answered.
     *
     * @param waitingBytes length of the requests that have arrived during the round
     */
    void onAnswered(final long waitingBytes, final long nowNs) {
        final long roundNs = nowNs - batchNs;
        if (phase == Phase.ROUND_AFTER_PAUSE) {
            // Did commands go on arriving, at least a third as fast as before?
            judge(waitingBytes > 0 && 3.0 * waitingBytes * periodNs >= (double) batchBytes * roundNs, nowNs);
        }
        opensNs = batchNs + Math.min(LONGEST_NS, roundNs + roundNs / 2);
        phase = credit > 0 && waitingBytes > 0 && opensNs - nowNs > 0 ? Phase.PAUSE : Phase.OPEN;
    }

    private void countOverlap(final int count, final long nowNs) {
        if (nowNs - windowStartNs > WINDOW_NS) {
            stop(nowNs);
        }
        final long windowNs = nowNs - windowStartNs;
        if (windowNs > 0) {
            overlaps++;
            overlapCommands += count;
            final boolean wouldBeLarge = overlapCommands * LONGEST_NS >= LARGE_BATCH * windowNs;
            credit = overlaps >= LEAST_OVERLAPS && !wouldBeLarge ? 1 : 0;
        }
    }

    private void judge(final boolean isUseful, final long nowNs) {
        credit = Math.min(MOST_CREDIT, credit + (isUseful ? 1 : -1));
        if (credit == MOST_CREDIT) {
            retryNs = FIRST_RETRY_NS;
        } else if (credit == 0) {
            stop(nowNs + retryNs);
            retryNs = Math.min(LAST_RETRY_NS, 2 * retryNs);
        }
    }

    private void stop(final long untilNs) {
        phase = Phase.OPEN;
        credit = 0;
        overlaps = 0;
        overlapCommands = 0;
        windowStartNs = untilNs;
    }
}
