package io.balsa.simulation.tcp;

/** The methods that a {@link SimSelector} needs from its channels. */
interface SimChannel {
    /** Returns the operations that are possible without waiting, as bits of {@link java.nio.channels.SelectionKey}. */
    int readyOps();

    /** Sets the key to notify when an operation becomes possible. */
    void onRegistered(SimKey key);
}
