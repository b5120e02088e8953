package io.balsa.log;

/** Gets the requests of a shared log to delete the entries that hold its old files. Threading: the duty cycle. */
@FunctionalInterface
public interface UnwantedEntries {
    /** Asks the group to compact up to an index. Must not change the log. */
    void onUnwanted(long index);

    /** Returns about how many bytes of a snapshot the group must write before it can compact up to an index. */
    default long costBytes(final long index) {
        return 0;
    }
}
