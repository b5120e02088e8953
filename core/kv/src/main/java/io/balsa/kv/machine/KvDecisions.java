package io.balsa.kv.machine;

import java.util.Arrays;

/** Records the chosen branch of a transaction and of each nested transaction, in the order of execution. Threading: one owner. */
final class KvDecisions {
    private boolean[] decisions = new boolean[16];
    private int count;
    private int next;

    void clear() {
        count = 0;
        next = 0;
    }

    void add(final boolean isThen) {
        if (count == decisions.length) {
            decisions = Arrays.copyOf(decisions, 2 * count);
        }
        decisions[count] = isThen;
        count++;
    }

    /** Moves the read position back to the first decision. */
    void restart() {
        next = 0;
    }

    /** Returns the next decision without advancing the read position. */
    boolean peek() {
        return decisions[next];
    }

    /** Returns the next decision, and moves to the one after it. */
    boolean next() {
        return decisions[next++];
    }
}
