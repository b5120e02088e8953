package io.balsa.statemachine;

/**
 * The replicated clock of the cluster and its timers. They are part of the replicated state, so they are the same on all nodes, even after
 * a restart or a change of leader.
 *
 * <p>The leader sets the clock with entries of the log. The clock does not change between two of these entries, and it never goes back. It
 * follows the clock of the leader's machine. The machine's clock can be behind the clock of the cluster, for example after a change of leader.
 * The clock of the cluster then runs at 9/10 of the normal speed until the machine's clock has caught up.
 *
 * <p>Threading: the apply thread. The state machine may call the methods only while it handles a command, an expired timer, or the start or
 * end of a session. During a query or {@link StateMachine#canTake}, it may also call {@link #timeMs}, {@link #count}, {@link #ids} and
 * {@link #expiryMs}, but no other method.
 */
public interface Timers {
    /** Value of {@link #expiryMs} if there is no such timer. */
    long NOT_SCHEDULED = Long.MAX_VALUE;

    /** Returns the time of the cluster in milliseconds since 1970, UTC, or 0 before the first entry that sets the clock. */
    long timeMs();

    /**
     * Starts a timer. When it has expired, {@link TimedStateMachine#onTimer} is called once. Timers expire in the order of their times.
     * Timers with the same time expire in the order of their ids.
     *
     * <p>If a timer with this id exists, it gets the new time. If the time is not in the future, the timer expires in the next millisecond.
     *
     * @param timerId any number that the state machine has chosen
     * @param timeMs time in milliseconds since 1970, UTC
     */
    void schedule(long timerId, long timeMs);

    /** Stops a timer. Returns false if there is none with this id. */
    boolean cancel(long timerId);

    /** Returns the time at which a timer expires, or {@link #NOT_SCHEDULED}. */
    long expiryMs(long timerId);

    /**
     * During {@link TimedStateMachine#onTimer}, returns the term of the leader whose entry advanced the clock to the
     * expiry of the timer. At all other times, it returns 0. Between two terms, the clock may jump forward, because the
     * cluster had no leader for a while, or because the clock of the new leader is ahead.
     */
    long expiryTerm();

    /** Returns the number of timers that have not expired. */
    int count();

    /**
     * Returns the ids of the timers that have not expired, in ascending order, for example to choose those that a
     * {@linkplain CommittedCommand#split(int, StateMachine, long...) split} moves. The call copies and sorts them all.
     */
    default long[] ids() {
        throw new UnsupportedOperationException(
                "these timers cannot be listed: class=" + getClass().getName());
    }
}
