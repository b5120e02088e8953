package io.balsa.consensus;

/**
 * Numbers the rounds in which a leader asks its followers whether they still follow it (dissertation, 6.4). Each message to followers
 * contains the number of the current round, and each answer repeats that number. This class also stores the start time of each round.
 *
 * <p>An answer to a round proves that its sender still followed this leader at some time after the start of the round. Round numbers are
 * not reset in a new term.
 *
 * <p>The start time of a round comes from the last call of {@link #onClock} before the round. This time may be earlier than the real start,
 * but is never later. So a lease that starts at this time never ends too late (dissertation, 6.4.1).
 *
 * <p>Threading: the owner of the {@link Raft}.
 */
final class ReadRounds {
    /**
     * With a {@link Failover}, only a round with at least this number can give a lease. An answer also confirms all earlier rounds, so the
     * mark must be a high number, and not a flag of one round.
     */
    static final long FIRST_MARKED = 1L << 60;

    private static final long[] NONE = {};

    /** Number of rounds whose start time is stored. Answers to older rounds do not extend a lease. */
    private static final int REMEMBERED = 128;

    private static final long NEVER = Long.MIN_VALUE;

    private long[] beganNs = NONE;
    private long newest;
    private long nowNs = NEVER;

    /** Makes the next round and all later ones marked. */
    void mark() {
        newest = Math.max(newest, FIRST_MARKED - 1);
    }

    /** Returns the number of the newest round, 0 for none. */
    long newest() {
        return newest;
    }

    /** Sets the current time. A time earlier than that of the previous call is a usage error and has no effect. */
    void onClock(final long timeNs) {
        nowNs = Math.max(nowNs, timeNs);
    }

    /** Starts a round. */
    long begin(final boolean remembersTime) {
        newest++;
        if (remembersTime && beganNs.length == 0) {
            beganNs = new long[REMEMBERED];
            forgetTimes();
        }
        if (beganNs.length > 0) {
            // Overwrite the array element even if this round has no start time. Otherwise it would keep the time of an
            // older round.
            beganNs[(int) (newest % REMEMBERED)] = remembersTime ? nowNs : NEVER;
        }
        return newest;
    }

    /** Forgets the start times of all rounds so far. Answers to these rounds then neither start nor extend a lease. */
    void forgetTimes() {
        for (int i = 0; i < beganNs.length; i++) {
            beganNs[i] = NEVER;
        }
    }

    /** Returns whether less than {@code durationNs} have passed since the start of a round. */
    boolean isWithin(final long round, final long durationNs, final long timeNs) {
        if (round <= 0 || newest - round >= REMEMBERED || beganNs.length == 0) {
            return false;
        }
        final long began = beganNs[(int) (round % REMEMBERED)];
        return began != NEVER && timeNs >= began && timeNs - began < durationNs;
    }
}
