package io.balsa.client.request;

/**
 * Limits the number of unanswered queries. The limit depends on the length of recent answers.
 *
 * <p>A node can answer faster than a client reads, and it disconnects a client that has too many unread answers. If the client then sent
 * all its queries again, the node would disconnect it again, and most answers would be lost each time.
 *
 * <p>The limit is called the window. A long answer shrinks the window at once. After that, each short answer widens the window by one
 * query, so the window doubles in each round trip.
 *
 * <p>Threading: one owner.
 */
public final class QueryWindow {
    /**
     * Limit for the bytes of all expected answers: a quarter of the node's buffer space for one client. The limit is this low because long
     * answers may leave half of each buffer unused.
     */
    private static final int ANSWER_BYTES = 4 << 20;

    private int size = ANSWER_BYTES;

    /** Returns the limit for queries that are sent but not answered yet; at least 1. */
    public int size() {
        return size;
    }

    public void onAnswer(final int lengthBytes) {
        size = Math.max(1, Math.min(size + 1, ANSWER_BYTES / Math.max(1, lengthBytes)));
    }
}
