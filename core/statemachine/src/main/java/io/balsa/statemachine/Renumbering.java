package io.balsa.statemachine;

/**
 * Lets a restored state skip the numbers that the old cluster may have given out, see {@link RestoreEpoch}. This interface is internal.
 *
 * <p>While the renumbering is due, the leader writes no time entry before the command version {@link #sinceVersion}, and then one at once.
 * That entry precedes all commands and timers, so all replicas raise their numbers equally, before the first change.
 *
 * <p>Threading: the owner of the state. Any thread may call {@link #isDue} and {@link #sinceVersion}.
 *
 * @hidden only the node and the key-value store use it
 */
public interface Renumbering {
    /** For a state without such numbers. */
    Renumbering NONE = new Renumbering() {};

    /** Called after a snapshot with this index was loaded. */
    default void onLoaded(final long index) {}

    /** Returns whether the state comes from a restore, and still has the old numbers. */
    default boolean isDue() {
        return false;
    }

    /** Returns the first command version in which {@link #run} is called. */
    default int sinceVersion() {
        return 0;
    }

    /** Raises the numbers at a time entry, before its timers expire. */
    default void run(final long index, final long timeMs) {}
}
