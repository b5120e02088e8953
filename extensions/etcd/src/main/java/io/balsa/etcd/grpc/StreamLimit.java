package io.balsa.etcd.grpc;

/**
 * Decides how many calls a connection may open. gRPC clients keep further calls in their own memory, so a burst waits there.
 *
 * <p>Only calls without a deadline are limited in this way. A call with a deadline would use up its time unseen, and a stream or a wait for a
 * lock could keep its place forever. So the limit grows by the number of these calls, and the server refuses them if it has no memory.
 *
 * <p>The methods are pure functions.
 *
 * @param baseShare calls that each connection may open
 * @param maxShare calls that a busy connection may open while there is plenty of memory
 */
record StreamLimit(int baseShare, int maxShare) {
    /** So many calls of a connection are accepted even without memory. */
    static final int FEW_CALLS = 8;

    /** The base shares of all connections together take at most this part of the memory. Most of them are unused. */
    private static final int BASE_PART = 4;

    /** @param affordableCalls number of calls with requests of a full window that fit into the memory */
    static StreamLimit of(final long affordableCalls, final int connections) {
        final int max = Math.clamp(affordableCalls, FEW_CALLS, Integer.MAX_VALUE / 4);
        return new StreamLimit(Math.max(FEW_CALLS, max / BASE_PART / Math.max(1, connections)), max);
    }

    /**
     * Returns the limit that suits a connection now.
     *
     * @param open all open calls of the connection
     * @param limited those among them that have no deadline and end by themselves
     */
    int target(final int open, final int limited, final boolean isMemoryScarce) {
        return open - limited + (isMemoryScarce ? baseShare : Math.clamp(2L * open, baseShare, maxShare));
    }

    /** Returns the limit to announce after a call has begun. It changes only in large steps, because each change costs two frames. */
    int next(final int announced, final int open, final int target, final boolean isMemoryFull) {
        final boolean isTooLow = target > announced && announced - open <= (target - open) / 2;
        final boolean isTooHigh = isMemoryFull && announced > target + baseShare;
        return isTooLow || isTooHigh ? target : announced;
    }
}
