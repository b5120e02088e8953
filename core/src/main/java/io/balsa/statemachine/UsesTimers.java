package io.balsa.statemachine;

/**
 * The part of {@link TimedStateMachine} that a base class can implement for its subclasses. It has no effect without that interface.
 * Kotlin rejects a class that inherits the same method from two unrelated types.
 */
public interface UsesTimers {
    /**
     * Gives the state machine the clock and the timers. Called once, before {@link StateMachine#loadSnapshot} and
     * before all other methods of {@link TimedStateMachine}. The default does nothing.
     */
    default void useTimers(final Timers timers) {}
}
