package io.balsa.node.host;

/** The work of a {@link DutyCycle} that belongs to no replica. Threading: that duty cycle. */
public interface Chores {
    void tick(long nowNs);

    /** Called before each cycle. */
    default void enter() {}

    /** Called when the sockets have been read, before all other inputs. Returns the amount of work. */
    default int doWork() {
        return 0;
    }

    /** Returns whether {@link #doWork} has work, so that the loop must not wait. */
    default boolean isPending() {
        return false;
    }

    /** Called after each cycle, even a failed one. */
    default void leave(final int workCount) {}

    /** Called when the duty cycle has ended. */
    default void close() {}
}
