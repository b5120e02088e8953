package io.balsa.node.snapshot;

import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * Lets the replicas of a host take a snapshot before it stops, so that the next start replays little. It knows only the replicas for which
 * that is worthwhile. These snapshots are written at full speed, because the stop waits for them.
 *
 * <p>Threading: thread-safe.
 */
public final class LastSnapshots {
    /** A stop waits at most this long for all replicas together. */
    private static final int TIMEOUT_SECONDS = 8;

    /** A longer snapshot could not end in that time. */
    static final long MOST_BYTES = 4L << 30;

    /** The actions that wake the replicas. */
    private final Set<Runnable> awaited = new HashSet<>();

    private volatile boolean isAsked;

    LastSnapshots() {}

    /** Returns false if the host is already stopping. */
    synchronized boolean tryAdd(final Runnable wakeReplica) {
        if (!isAsked) {
            awaited.add(wakeReplica);
        }
        return !isAsked;
    }

    synchronized void remove(final Runnable wakeReplica) {
        awaited.remove(wakeReplica);
        notifyAll();
    }

    boolean isAsked() {
        return isAsked;
    }

    /** Asks for the snapshots, and waits for them while the duty cycles still run. An interrupt ends the wait. */
    public synchronized void take() {
        isAsked = true;
        awaited.forEach(Runnable::run);
        final long endNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(TIMEOUT_SECONDS);
        try {
            while (!awaited.isEmpty() && endNs - System.nanoTime() > 0) {
                TimeUnit.NANOSECONDS.timedWait(this, endNs - System.nanoTime());
            }
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
