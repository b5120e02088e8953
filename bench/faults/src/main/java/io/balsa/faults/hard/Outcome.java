package io.balsa.faults.hard;

import io.balsa.client.LeaderDiskFullException;
import io.balsa.client.RequestRejectedException;

/** How a call has ended. */
public enum Outcome {
    ANSWERED,
    /** The system has said that it has no room, and that the call has no effect. That is right under overload. */
    REFUSED,
    /** A timeout, an unknown outcome, a lost session or response, or any other error. */
    FAILED;

    /** Returns the outcome of a call for which a client of Balsa has thrown an exception. */
    public static Outcome of(final Throwable error) {
        return error instanceof LeaderDiskFullException || error instanceof RequestRejectedException ? REFUSED : FAILED;
    }
}
