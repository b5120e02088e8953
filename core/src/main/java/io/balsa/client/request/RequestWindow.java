package io.balsa.client.request;

/**
 * Limits how many commands, or how many queries, are sent but not answered yet. The limit is called the window.
 *
 * <p>Each answer widens the window by one request, so it doubles in each round trip. Three things stop that:
 *
 * <ul>
 *   <li><b>Slow answers.</b> The window holds what the node answers in half a second more than its quickest round trip. More requests would
 *       only wait in the node, where they delay other clients, and where a failure leaves their outcome unknown. Slow queries may
 *       also run side by side without waiting. So this rule applies to queries only while the node reports a backlog.
 *   <li><b>Long answers.</b> A node disconnects a client that has too many unread answers. If the client then sent all its requests again,
 *       the node would disconnect it again.
 *   <li><b>A node without room.</b> The window halves, and then grows slowly.
 * </ul>
 *
 * <p>To find the speed of the answers, the window times one <em>round</em> after another. A round begins when a request is sent, and ends
 * with the answer to that request.
 *
 * <p>Threading: one owner.
 */
public final class RequestWindow {
    /**
     * Limit for the bytes of all expected answers: a quarter of the node's buffer space for one client. The limit is this low because long
     * answers may leave half of each buffer unused.
     */
    private static final int ANSWER_BYTES = 4 << 20;
    /** This many answers of the longest default length fit into {@link #ANSWER_BYTES}. */
    private static final int FIRST_SIZE = 64;
    /** Slow answers leave at least this window, so that the node still has requests to work on together. */
    private static final int LEAST_SLOW_SIZE = 16;

    private static final long WAIT_NS = 500_000_000L;
    /** A node reports a backlog at least once in this time. */
    private static final long BACKLOG_NS = 4 * WAIT_NS;
    /** The mean length of answers follows about this many of them. */
    private static final int MEAN_ANSWERS = 16;
    /** After an overload, the window grows by one request for this many answers. */
    private static final int SLOW_GROWTH_ANSWERS = 32;

    private static final long NO_ROUND = 0;

    private final boolean isForQueries;
    private final int mostSize;
    private final long mostRoundNs;
    private int size;
    /** The window that suits the speed of the last round. */
    private int timelySize;

    /** Whether requests have spent much of the last round waiting in the node. */
    private boolean isSlow;

    private int meanBytes;
    private boolean growsSlowly;
    private int answersSinceGrowth;

    /** Sequence number of the request that ends the round. */
    private long roundSequence = NO_ROUND;

    private long roundStartNs;
    private int roundAnswers;
    /** Whether the first answer of this round waits for no earlier request. */
    private boolean isRoundFirst;

    private long quickestNs = Long.MAX_VALUE - WAIT_NS;

    private boolean hasBacklog;
    private long backlogNs;

    private RequestWindow(final boolean isForQueries, final int mostSize, final long timeoutNs) {
        this.isForQueries = isForQueries;
        this.mostSize = mostSize;
        mostRoundNs = timeoutNs / 2;
        size = Math.min(FIRST_SIZE, mostSize);
        timelySize = mostSize;
    }

    /** @param timeoutNs timeout of a request; a round may take at most half of it */
    public static RequestWindow forCommands(final int mostSize, final long timeoutNs) {
        return new RequestWindow(false, mostSize, timeoutNs);
    }

    /** See {@link #forCommands}. */
    public static RequestWindow forQueries(final int mostSize, final long timeoutNs) {
        return new RequestWindow(true, mostSize, timeoutNs);
    }

    /** Returns the limit for requests that are sent but not answered yet; at least 1. */
    public int size() {
        return size;
    }

    /** Returns whether the client may accept another request. Before a slow service, it keeps few, so that the callers wait instead. */
    public boolean accepts(final int unansweredCount) {
        return !isSlow || unansweredCount < Math.max(FIRST_SIZE, 2 * size);
    }

    /**
     * Called when some requests were sent.
     *
     * @param lastSequence sequence number of the last of them, at least 1
     * @param areFirst whether all earlier requests are answered
     */
    public void onSent(final long lastSequence, final boolean areFirst, final long nowNs) {
        if (roundSequence == NO_ROUND || areFirst) {
            roundSequence = lastSequence;
            roundStartNs = nowNs;
            roundAnswers = 0;
            isRoundFirst = areFirst;
        }
    }

    /** Called when the node reports that requests wait for long. */
    public void onBacklog(final long nowNs) {
        hasBacklog = true;
        backlogNs = nowNs;
    }

    public void onAnswer(final long sequence, final int lengthBytes, final long nowNs) {
        hasBacklog &= nowNs - backlogNs < BACKLOG_NS;
        if (roundSequence != NO_ROUND) {
            time(sequence, Math.max(1, nowNs - roundStartNs));
        }
        meanBytes += (lengthBytes - meanBytes) / MEAN_ANSWERS;
        if (size < mostSize && (!growsSlowly || ++answersSinceGrowth >= Math.min(size, SLOW_GROWTH_ANSWERS))) {
            answersSinceGrowth = 0;
            size++;
            growsSlowly &= size < mostSize;
        }
        size = Math.min(size, timelySize);
        if ((long) size * meanBytes > ANSWER_BYTES) {
            size = Math.max(1, ANSWER_BYTES / meanBytes);
        }
    }

    private void time(final long sequence, final long roundNs) {
        if (roundAnswers++ == 0 && isRoundFirst) {
            quickestNs = Math.min(quickestNs, roundNs);
        }
        final boolean mayWait = hasBacklog || !isForQueries;
        final long allowedNs = mayWait ? Math.min(quickestNs + WAIT_NS, mostRoundNs) : mostRoundNs;
        final boolean isLate = roundNs > allowedNs;
        if (isLate || sequence >= roundSequence) {
            isSlow = isLate || (mayWait && roundNs > quickestNs + WAIT_NS / 2);
            // A quick round with few requests is no reason to send fewer.
            final int leastSize = Math.max(LEAST_SLOW_SIZE, isLate ? 0 : size);
            timelySize = (int) Math.max(leastSize, Math.min(mostSize, (double) roundAnswers * allowedNs / roundNs));
            roundSequence = sequence >= roundSequence ? NO_ROUND : roundSequence;
        }
    }

    /** Called when the node had no room for this many requests. */
    public void onOverloaded(final int sentCount) {
        if (sentCount > 0) {
            size = Math.max(1, Math.min(size, sentCount) / 2);
            growsSlowly = true;
            answersSinceGrowth = 0;
        }
    }
}
