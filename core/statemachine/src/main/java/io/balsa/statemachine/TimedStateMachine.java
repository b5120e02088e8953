package io.balsa.statemachine;

/**
 * A state machine that uses the clock of the cluster. {@link CommittedCommand#timeMs} returns the time at which the leader accepted a
 * command. When a timer expires, the node calls {@link #onTimer}. To schedule timers, override {@link #useTimers}.
 *
 * <p>A state machine must not use the clock of its own machine, because each node applies a command at a different time.
 */
public interface TimedStateMachine extends StateMachine {
    /**
     * Returns the first command version in which this state machine uses the clock. If an earlier build did not use the clock, return the new
     * {@link #commandVersion}. The clock then starts when that version becomes active. The default is 0, for a service that has always used the
     * clock.
     */
    default int timedSince() {
        return 0;
    }

    /**
     * Returns the resolution of the clock in milliseconds, at least 1. The time of a command may be behind the leader's
     * clock by up to this amount. With a higher value, the log contains fewer entries that set the clock. Timers still
     * expire on time. The default is 1.
     */
    default int timeStepMs() {
        return 1;
    }

    /**
     * Returns whether the leader keeps setting the clock, once per {@link #timeStepMs}, while it handles many expired timers. The clock then
     * jumps only if the cluster was unavailable, or by at least 1.5 seconds if the leader's time of day is set forward. The timers must not
     * cause endless work, or the nodes would fall further and further behind.
     *
     * <p>The clock also stands still while commands wait for unusually long. It later makes up for that with a jump of at least 1.5 seconds.
     *
     * @hidden only the key-value store uses it
     */
    default boolean needsSteadyClock() {
        return false;
    }

    /**
     * Called when a timer has expired. Like a command, a timer is handled exactly once, at the same position of the log on all nodes. The
     * rules of {@link #apply} for determinism and exceptions also hold for this method. After an exception, the timer counts as expired.
     *
     * @param timerId id from {@link Timers#schedule}
     * @param expiryMs time for which the timer was scheduled; {@link Timers#timeMs} can be later
     */
    void onTimer(long timerId, long expiryMs);
}
