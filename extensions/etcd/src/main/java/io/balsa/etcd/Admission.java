package io.balsa.etcd;

import java.util.concurrent.TimeUnit;

/**
 * Decides how many calls are in the store at once, and whether a call can still be answered before its deadline.
 *
 * <p>The store gets just enough calls to stay busy. The others wait in the gateway, where they can be refused without any effect. This
 * record is the whole state of the policy, and its methods are pure functions.
 *
 * @param window number of calls that may be in the store
 * @param roundTripNs time of an answer without a queue, as last measured
 * @param provenNs the part of that time which a later call has needed, too; one slow round trip, such as an election, refuses no call
 * @param measuredNs when the round trip was last measured
 * @param refusedNs when a call was last refused
 */
record Admission(int window, long roundTripNs, long provenNs, long measuredNs, long refusedNs) {
    /** So many calls may always be in the store. They count as no queue, so their answers measure the round trip. */
    static final int MIN_WINDOW = 2;

    /** The window of a new or idle gateway. It is smaller only while answers are late. */
    static final int FIRST_WINDOW = 16;

    /** The window grows only with answers, and at most by this factor in a round trip. */
    private static final int GROWTH = 4;

    /** A call may take this many round trips in a busy store: it waits for the running sync, and then for its own. */
    private static final int ROUND_TRIPS = 3;

    /** A call may take this much longer, so that the calls form batches even if a round trip is very short. */
    private static final long QUEUE_NS = TimeUnit.MILLISECONDS.toNanos(20);

    /** A round trip that is too slow for all calls is measured again after this time. */
    private static final long MEMORY_NS = TimeUnit.SECONDS.toNanos(2);

    /** A call waits until only this part of its timeout is left. The rest is for the way to the client. */
    private static final int LAST_PART = 5;

    /** The time in the store varies, so a call needs this multiple of the expected time. */
    private static final double MARGIN = 1.5;

    /** What to do with the next call. */
    enum Decision {
        SEND,
        /** The call may still fit when the store has answered others. */
        WAIT,
        /** The call makes room for younger ones. Otherwise each call would reach the store with too little time left. */
        REFUSE
    }

    static Admission start(final long nowNs) {
        return new Admission(FIRST_WINDOW, 0, 0, nowNs, nowNs);
    }

    /** Returns for how long a call with this timeout may wait in the gateway. */
    static long longestWaitNs(final long timeoutNs) {
        return timeoutNs - timeoutNs / LAST_PART;
    }

    /** @param inStore number of calls in the store when the answered call was sent, with that call */
    Admission onAnswer(final long sentNs, final long nowNs, final int inStore) {
        final long tookNs = Math.max(1, nowNs - sentNs);
        final boolean isLater = sentNs - measuredNs >= 0;
        final boolean measures = isLater && inStore <= MIN_WINDOW;
        final long newRoundTripNs = measures ? tookNs : Math.min(roundTripNs, tookNs);
        final double fitting = inStore * Math.min(GROWTH, (double) targetNs(newRoundTripNs) / tookNs);
        final int least = fitting < inStore ? MIN_WINDOW : Math.min(window, FIRST_WINDOW);
        return new Admission(
                (int) Math.max(least, fitting),
                newRoundTripNs,
                Math.min(isLater ? roundTripNs : provenNs, tookNs),
                measures ? nowNs : measuredNs,
                refusedNs);
    }

    Admission onRefusal(final long nowNs) {
        return new Admission(window, roundTripNs, provenNs, measuredNs, nowNs);
    }

    /**
     * Decides about a call for which the window has room.
     *
     * @param remainingNs time until its deadline, or {@link Long#MAX_VALUE}
     */
    Decision decide(final long waitedNs, final long remainingNs, final long nowNs, final int inStore) {
        final boolean isOutdated = inStore == 0 && nowNs - measuredNs >= MEMORY_NS;
        final double neededNs =
                isOutdated ? 0 : Math.max((double) provenNs, MARGIN * targetNs(provenNs) * inStore / window);
        if (waitedNs < remainingNs) {
            return remainingNs > neededNs ? Decision.SEND : Decision.WAIT;
        }
        // If calls are refused anyway, the store gets those that have the most time to spare.
        final boolean isOverloaded = nowNs - refusedNs < waitedNs;
        return remainingNs > neededNs && !isOverloaded ? Decision.SEND : Decision.REFUSE;
    }

    /** Returns the time that a call should take while the window is full. */
    private static long targetNs(final long roundTripNs) {
        return ROUND_TRIPS * roundTripNs + QUEUE_NS;
    }
}
