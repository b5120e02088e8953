package io.balsa.statemachine;

/**
 * The part of {@link SessionStateMachine} that a base class can implement for its subclasses. It has no effect without that interface.
 * Kotlin rejects a class that inherits the same method from two unrelated types.
 */
public interface UsesEvents {
    /**
     * Gives the state machine an object with which it can send events. Called once, before {@link StateMachine#loadSnapshot} and
     * before all other methods of {@link SessionStateMachine}. The default does nothing.
     */
    default void useEvents(final Events events) {}
}
