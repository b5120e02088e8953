package io.balsa.node.replica.turn;

/** The place of a replica on its loop. Only the loop's thread may call the methods, except {@link #wakeUp}. They allocate nothing. */
public interface Schedule {
    /** Asks for a turn. */
    void markReady();

    /** Reports that the core has had an input. The loop drains the core at once, or gives the replica a turn. */
    void onInput();

    /** Reports work that the caller has already published. The next turn visits all parts. Any thread may call this. */
    void wakeUp();

    /** Returns whether a {@link #wakeUp} still waits for its turn. */
    boolean isWoken();

    /** Returns whether no other replica of the loop has had a turn for an election timeout. */
    boolean isAlone();

    /** Returns the number of ticks that the loop has run. */
    long ticks();

    /** Like {@link #ticks}, with the ticks that long cycles have missed. */
    long elapsedTicks();
}
