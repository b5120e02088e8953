package io.balsa.client.request;

/**
 * Limits how many commands, or how many queries, are sent but not answered yet. The limit is called the window. It begins fully open, and
 * only two things shrink it:
 *
 * <ul>
 *   <li><b>Long answers.</b> A node disconnects a client that has too many unread answers. If the client then sent all its requests again,
 *       the node would disconnect it again.
 *   <li><b>A node says so.</b> After a deferral, the window is what the node has taken. After a host has ended the connection, the window
 *       halves. If the node sets about the same limit again, the window grows slowly for a while, so that few requests are sent twice.
 * </ul>
 *
 * <p>Threading: one owner.
 */
public final class RequestWindow {
    /**
     * Limit for the bytes of all expected answers: a quarter of the node's buffer space for one client. The limit is this low because long
     * answers may leave half of each buffer unused.
     */
    private static final int ANSWER_BYTES = 4 << 20;
    /** The mean length of answers follows about this many of them. */
    private static final int MEAN_ANSWERS = 16;
    /** Each answer widens the window by this many requests, as fast as a leader lets a burst grow. */
    private static final int GROWTH = 3;
    /** In slow growth, the window takes a step of one request for this many answers. */
    private static final int STEP_ANSWERS = 6;
    /** Slow growth lasts until the window has doubled, and at least this long. A node that is still overloaded says so within that time. */
    private static final long SLOW_GROWTH_NS = 500_000_000;

    private final int mostSize;
    private int size;
    private int meanBytes;
    private boolean isCutByNode;
    /** Whether no answer has arrived since the last cut, so that more deferrals may follow. */
    private boolean isCutting;
    /** What the node has recently taken. Up to this size, the window always grows quickly. */
    private int takenSize;

    private boolean isSlow;
    private long cutNs;
    private int answersSinceCut;

    public RequestWindow(final int mostSize) {
        this.mostSize = mostSize;
        size = mostSize;
    }

    /** Returns the limit for requests that are sent but not answered yet; at least 1. */
    public int size() {
        return size;
    }

    /** Returns why further requests are not sent, although there is a connection. */
    public WaitReason whyUnsent(final int sentCount) {
        if (sentCount < size) {
            return WaitReason.NETWORK;
        }
        return isCutByNode ? WaitReason.DEFERRED : WaitReason.ANSWERS;
    }

    public void onAnswer(final int lengthBytes, final long nowNs) {
        meanBytes += (lengthBytes - meanBytes) / MEAN_ANSWERS;
        if (isCutting) {
            isCutting = false;
            // A limit that has more than doubled since the last cut is still rising.
            isSlow = size <= 2 * takenSize;
            takenSize = Math.max(size, (takenSize + size) / 2);
        }
        if (!isSlow || size < takenSize) {
            size = Math.min(isSlow ? takenSize : mostSize, size + GROWTH);
        } else if (++answersSinceCut % STEP_ANSWERS == 0) {
            size = Math.min(mostSize, size + 1);
        } else {
            isSlow = !hasOutgrownCut() || nowNs - cutNs < SLOW_GROWTH_NS;
        }
        if ((long) size * meanBytes > ANSWER_BYTES) {
            size = Math.max(1, ANSWER_BYTES / meanBytes);
            isCutByNode = false;
        }
    }

    /** Called when the node had no room for this many requests. */
    public void onOverloaded(final int sentCount, final long nowNs) {
        if (sentCount > 0) {
            shrinkTo(Math.min(size, sentCount) / 2, nowNs);
        }
    }

    /** Called when the node has room for only this many requests. */
    public void shrinkTo(final int count, final long nowNs) {
        size = Math.max(1, Math.min(size, count));
        isCutByNode = true;
        isCutting = true;
        cutNs = nowNs;
        answersSinceCut = 0;
    }

    /** Returns whether some of this many requests wait because a node has said so. */
    public boolean holdsBack(final int count) {
        return isCutByNode && count > size;
    }

    /** Widens the window without an answer. */
    public void widen() {
        size = Math.min(mostSize, (hasOutgrownCut() ? 1 + GROWTH : 2) * size);
    }

    private boolean hasOutgrownCut() {
        return size > 2 * (takenSize + 1);
    }
}
