package io.balsa.ranges.client;

import io.balsa.ranges.Transaction;
import io.balsa.ranges.protocol.Id;

/** Shows the simulation which attempt a function runs in. */
public final class Attempts {
    private Attempts() {}

    public static Id idOf(final Transaction transaction) {
        return ((Attempt) transaction).id();
    }
}
