package io.balsa.node.replica;

/** Asks the loop for a <em>turn</em>: one cycle in which the loop calls the steps of a replica. The methods allocate nothing. */
public interface Schedule {
    /** Reports an input. Only the loop's thread may call this. */
    void markReady();

    /** Like {@link #markReady}, for an input that does not end the {@link Routine}. It must arrive before the cycle drains the cores. */
    void markRoutine();

    /** Reports work that the caller has already published, and wakes the loop. Any thread may call this. */
    void wakeUp();

    /** Returns the number of ticks that the loop has run. Only its thread may call this. */
    long ticks();
}
