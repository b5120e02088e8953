package io.balsa.client;

/**
 * Limits the number of queries that are on their way, by the length of recent answers.
 *
 * <p>A node disconnects a client that has too many unread answers, and it can answer faster than a client reads. If the client then sent all
 * its queries again, the node would answer most of them in vain, again and again.
 *
 * <p>A long answer shrinks the window at once. Each shorter one widens it by one query, which doubles it in a round trip.
 *
 * <p>Threading: one owner.
 */
final class QueryWindow {
    /** A quarter of what a node keeps for a client. Long answers may fill only half of each of its buffers. */
    private static final int ANSWER_BYTES = 4 << 20;

    private int size = ANSWER_BYTES;

    /** Returns how many queries may be sent and unanswered; at least 1. */
    int size() {
        return size;
    }

    void onAnswer(final int lengthBytes) {
        size = Math.max(1, Math.min(size + 1, ANSWER_BYTES / Math.max(1, lengthBytes)));
    }
}
