package io.balsa.client.connection;

/**
 * Limits the unanswered requests after a host has closed a channel because too many were waiting. If the client sent all of them again, the
 * host would close the next channel, too, and no answer would ever arrive.
 *
 * <p>Threading: one owner.
 */
public final class SendLimit {
    private int limit = Integer.MAX_VALUE;
    private int answers;

    public int get() {
        return limit;
    }

    public void onOverloaded(final int maxOutstanding) {
        limit = Math.max(1, Math.min(limit, maxOutstanding) / 4);
        answers = 0;
    }

    /** Raises the limit by one request per round trip. */
    public void onAnswer() {
        if (limit < Integer.MAX_VALUE && ++answers >= limit) {
            answers = 0;
            limit++;
        }
    }
}
