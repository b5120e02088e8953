package io.balsa.log.segment;

/** Receives the runs of a log, in order. A run is a sequence of entries with the same term. */
@FunctionalInterface
public interface TermRunConsumer {
    /**
     * Receives a run: the entries from {@code firstIndex} up to the next run have {@code term}.
     *
     * @param firstIndex higher in each call
     * @param term higher in each call
     */
    void onTermRun(long firstIndex, long term);
}
