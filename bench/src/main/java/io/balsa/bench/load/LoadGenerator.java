package io.balsa.bench.load;

/** Sends load to a cluster until the end of a given time window. */
public interface LoadGenerator {
    /**
     * Sends commands, receives answers and measures. Returns after all answers have arrived, or when the time limit for the last answers
     * has passed.
     */
    LoadResult run();

    /** Returns the number of commands answered so far, including the warm-up. Threading: any thread. */
    long completed();
}
