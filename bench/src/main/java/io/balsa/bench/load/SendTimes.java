package io.balsa.bench.load;

import java.util.Arrays;

/**
 * Stores when each outstanding command was due and when it was sent. The command's tag is the key. Tags are consecutive numbers that start
 * at 0. Answers may arrive in any order.
 *
 * <p>The times are kept in a ring. A new tag must wait while an unanswered command still uses its slot. So the size of the ring limits the
 * number of outstanding commands.
 */
final class SendTimes {
    static final int CAPACITY = 1 << 18;
    private static final int MASK = CAPACITY - 1;
    private static final long FREE = Long.MIN_VALUE;

    private final long[] sentNs = new long[CAPACITY];
    private final long[] dueNs = new long[CAPACITY];
    private int outstanding;
    private long newestTag;

    SendTimes() {
        Arrays.fill(sentNs, FREE);
    }

    boolean hasRoom(final long tag) {
        return sentNs[(int) tag & MASK] == FREE;
    }

    /** Adds a command. */
    void onSent(final long tag, final long commandDueNs, final long nowNs) {
        sentNs[(int) tag & MASK] = nowNs;
        dueNs[(int) tag & MASK] = commandDueNs;
        outstanding++;
        newestTag = tag;
    }

    /** Returns the time at which a command was due. If the ring no longer has the command, returns the oldest time that it has. */
    long dueNs(final long tag) {
        return dueNs[(int) Math.max(tag, newestTag - MASK) & MASK];
    }

    /** Removes a command and returns the time at which it was sent. */
    long onAnswered(final long tag) {
        final long time = sentNs[(int) tag & MASK];
        if (time == FREE) {
            throw new IllegalStateException("a command was answered twice, or was never sent: tag=" + tag);
        }
        sentNs[(int) tag & MASK] = FREE;
        outstanding--;
        return time;
    }

    int outstanding() {
        return outstanding;
    }
}
