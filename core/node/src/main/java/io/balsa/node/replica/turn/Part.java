package io.balsa.node.replica.turn;

/** A part of a replica that has work only now and then. The {@link Agenda} calls it while it is marked. Threading: the loop. */
public interface Part {
    /** The {@link #quietTicks} of a part that has nothing to do until it is marked again. */
    long IDLE = Long.MAX_VALUE;

    /** Handles a tick. A replica gets ticks only while its core or one of its parts asks for them. */
    default void tick(final long nowNs) {}

    /** Gives inputs to the core. Returns the amount of work. */
    default int beforeDrain(final long nowNs) {
        return 0;
    }

    /** Acts on the outputs of the core and on the applied entries. Returns the amount of work. */
    default int afterApply() {
        return 0;
    }

    /**
     * Returns through how many ticks the part can sleep, or {@link #IDLE}. With 0, the part stays marked. The result must follow from the
     * state of the part, so that tests can find work for which no mark was set.
     */
    default long quietTicks(final long nowNs) {
        return IDLE;
    }

    /** Returns whether the part stays marked although it needs no tick, because any input of the core may give it work. */
    default boolean watchesCore() {
        return false;
    }
}
