package io.balsa.client.request;

/**
 * Limits how many commands, or how many queries, are sent but not answered yet. The limit is called the window. It begins fully open, and
 * only two things shrink it:
 *
 * <ul>
 *   <li><b>Long answers.</b> A node disconnects a client that has too many unread answers. If the client then sent all its requests again,
 *       the node would disconnect it again.
 *   <li><b>A node says so.</b> After a deferral, the window is what the node has taken. After a host has ended the connection, the window
 *       halves, and grows back slowly.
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
    /** In slow growth, the window grows by one request for this many answers. */
    private static final int SLOW_GROWTH_ANSWERS = 8;

    private final int mostSize;
    private int size;
    private int slowUntilSize;
    private boolean isCutByNode;
    private int meanBytes;
    private int answersSinceGrowth;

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

    public void onAnswer(final int lengthBytes) {
        meanBytes += (lengthBytes - meanBytes) / MEAN_ANSWERS;
        if (size >= slowUntilSize) {
            size = Math.min(mostSize, size + GROWTH);
        } else if (++answersSinceGrowth >= Math.min(size, SLOW_GROWTH_ANSWERS)) {
            answersSinceGrowth = 0;
            size++;
        }
        if ((long) size * meanBytes > ANSWER_BYTES) {
            size = Math.max(1, ANSWER_BYTES / meanBytes);
            isCutByNode = false;
        }
    }

    /** Called when the node had no room for this many requests. */
    public void onOverloaded(final int sentCount) {
        if (sentCount > 0) {
            shrinkTo(Math.min(size, sentCount) / 2);
            slowUntilSize = Math.min(mostSize, 2 * size);
        }
    }

    /** Called when the node has room for only this many requests. */
    public void shrinkTo(final int count) {
        size = Math.max(1, Math.min(size, count));
        isCutByNode = true;
        slowUntilSize = 0;
    }

    /** Returns whether some of this many requests wait because a node has said so. */
    public boolean holdsBack(final int count) {
        return isCutByNode && count > size;
    }

    /** Doubles the window without an answer. */
    public void widen() {
        size = Math.min(mostSize, 2 * size);
    }
}
