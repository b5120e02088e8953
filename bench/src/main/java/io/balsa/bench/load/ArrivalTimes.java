package io.balsa.bench.load;

/** An endless sequence of the times at which commands are due. Threading: one thread. Allocates nothing. */
public interface ArrivalTimes {
    /** Returns the time at which the next command is due, in nanoseconds on the monotonic clock. The times never decrease. */
    long nextNs();
}
