package io.balsa.node;

/**
 * The external inputs of the duty cycle, such as socket events. The duty cycle waits here if there is no work.
 *
 * <p>Threading: one thread polls and waits. Any thread may call {@link #wakeUp}.
 */
public interface Arrivals {
    /**
     * Processes the available inputs without waiting.
     *
     * @return number of processed inputs
     */
    int poll();

    /**
     * Announces that this thread will call {@link #await} next. After this, the caller must check once more whether other threads have
     * work for it.
     */
    void prepareToWait();

    /** Cancels {@link #prepareToWait}. */
    void cancelWait();

    /**
     * Waits for an input, a call of {@link #wakeUp} or the timeout. Then processes the inputs.
     *
     * @param timeoutNs maximum time in nanoseconds, at least 0
     * @return number of processed inputs
     */
    int await(long timeoutNs);

    /**
     * Sets an action that {@link #await} runs after it has waited, before it processes the first input.
     *
     * @return false if this is not supported; the node then wakes up for every tick
     */
    default boolean tryRunBeforeInputs(final Runnable action) {
        return false;
    }

    /** Ends the current or the next wait. */
    void wakeUp();
}
