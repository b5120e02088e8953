package io.balsa.client.connection;

/**
 * Decides when a client sends a ping, and when a node has been silent for too long.
 *
 * <p>A ping is due if either side was silent for the ping interval. So a client that only receives data also sends pings, which tell the
 * node that the client is alive.
 *
 * <p>On a slow network, sending a large request may take longer than the timeout, and the ping waits behind it. So the node also counts as
 * alive if the socket's send buffer was full and now has room again. This shows that the node is receiving.
 *
 * <p>Threading: one owner.
 */
public final class SilenceTimer {
    private static final long STRETCH_NS = 60_000_000_000L;

    private final long pingIntervalNs;
    private final long usualTimeoutNs;
    private long timeoutNs;
    private long stretchedNs;
    private long receivedNs;
    private long sentNs;
    private boolean isPinging;
    private long pingedNs;
    /** Whether the last write left bytes unsent because the send buffer was full. */
    private boolean isFull;

    /** @param timeoutNs longest time from a ping to the next received byte */
    public SilenceTimer(final long pingIntervalNs, final long timeoutNs) {
        this.pingIntervalNs = pingIntervalNs;
        usualTimeoutNs = timeoutNs;
        this.timeoutNs = timeoutNs;
    }

    /** Doubles the timeout for the next minute, up to a limit. */
    public void stretch(final long mostNs, final long nowNs) {
        timeoutNs = Math.max(usualTimeoutNs, Math.min(2 * timeoutNs, mostNs));
        stretchedNs = nowNs;
    }

    public void onReceived(final long nowNs) {
        receivedNs = nowNs;
        isPinging = false;
    }

    public void onSent(final long nowNs) {
        sentNs = nowNs;
    }

    /**
     * Called after the client has written to the connection.
     *
     * @param count number of bytes that the connection accepted
     * @param left number of bytes for which it had no room
     */
    public void onWritten(final int count, final int left, final long nowNs) {
        if (isFull && count > 0) {
            onReceived(nowNs);
        }
        isFull = left > 0;
    }

    /**
     * Called when the client sends a ping. Call this even if the ping does not fit into the buffer: a full send buffer
     * means that the node is not reading.
     */
    public void onPing(final long nowNs) {
        isPinging = true;
        pingedNs = nowNs;
        timeoutNs = nowNs - stretchedNs < STRETCH_NS ? timeoutNs : usualTimeoutNs;
    }

    /** Returns whether to send a ping. */
    public boolean isPingDue(final long nowNs) {
        return !isPinging && nowNs - dueNs() >= 0;
    }

    /** Returns whether the node has not answered a ping in time. */
    public boolean isOver(final long nowNs) {
        return isPinging && nowNs - dueNs() >= 0;
    }

    /** Returns the time at which the next ping is due, or at which the wait for an answer to a ping times out. */
    public long dueNs() {
        return isPinging ? pingedNs + timeoutNs : Math.min(receivedNs, sentNs) + pingIntervalNs;
    }

    /** Returns for how long the node has sent nothing. */
    public long silentNs(final long nowNs) {
        return nowNs - receivedNs;
    }
}
