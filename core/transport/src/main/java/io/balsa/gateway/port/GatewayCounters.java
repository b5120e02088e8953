package io.balsa.gateway.port;

import java.util.concurrent.atomic.AtomicLong;

/**
 * Counters of the gateway since it started.
 *
 * <p>Threading: only the thread of the {@link ClientPort} calls the {@code on} methods; any thread reads.
 */
public final class GatewayCounters {
    private final AtomicLong connections = new AtomicLong();
    private final AtomicLong accepted = new AtomicLong();
    private final AtomicLong refused = new AtomicLong();
    private final AtomicLong badFrames = new AtomicLong();
    private final AtomicLong slowReaders = new AtomicLong();
    private final AtomicLong timeouts = new AtomicLong();
    private final AtomicLong backPressure = new AtomicLong();
    private final AtomicLong commands = new AtomicLong();
    private final AtomicLong replies = new AtomicLong();

    /** Creates counters with value 0, for a {@link ClientPort}. */
    public GatewayCounters() {}

    /** Returns the number of open connections. */
    public long connections() {
        return connections.get();
    }

    /** Returns the number of accepted connections. */
    public long accepted() {
        return accepted.get();
    }

    /**
     * Returns the number of connections that were rejected because the client expected another cluster or protocol
     * version, or because there were too many clients.
     */
    public long refused() {
        return refused.get();
    }

    /** Returns the number of frames that were damaged, truncated, too large or invalid. Each one closed its connection. */
    public long badFrames() {
        return badFrames.get();
    }

    /** Returns the number of connections closed because the client did not read its replies. */
    public long slowReaders() {
        return slowReaders.get();
    }

    /** Returns the number of connections closed because the client was silent. */
    public long timeouts() {
        return timeouts.get();
    }

    /** Returns how often a connection had to wait because the ingress ring was full. */
    public long backPressure() {
        return backPressure.get();
    }

    /** Returns the number of commands put on the ingress ring. */
    public long commands() {
        return commands.get();
    }

    /** Returns how many replies were passed to a connection. Replies to both commands and queries count. */
    public long replies() {
        return replies.get();
    }

    /** Counts an accepted connection. */
    public void onAccepted() {
        increment(accepted);
    }

    /** Sets the number of open connections. */
    public void onConnections(final int count) {
        connections.setRelease(count);
    }

    /** Counts a rejected connection. */
    public void onRefused() {
        increment(refused);
    }

    /** Counts an invalid frame. */
    public void onBadFrame() {
        increment(badFrames);
    }

    /** Counts a connection that was closed because the client did not read its replies. */
    public void onSlowReader() {
        increment(slowReaders);
    }

    /** Counts a connection that was closed because the client was silent. */
    public void onTimeout() {
        increment(timeouts);
    }

    /** Counts a connection that has to wait because the ingress ring is full. */
    public void onBackPressure() {
        increment(backPressure);
    }

    /** Counts a command put on the ingress ring. */
    public void onCommand() {
        increment(commands);
    }

    /** Counts a reply passed to a connection. */
    public void onReply() {
        increment(replies);
    }

    /** Adds 1 to a counter. There is only one writer, so no atomic addition is needed, only a store that readers can see. */
    private static void increment(final AtomicLong counter) {
        counter.setRelease(counter.getPlain() + 1);
    }
}
