package io.balsa.client;

import java.util.function.BooleanSupplier;

/**
 * Decides when the session of a group ends. {@link GroupClient#group} hands the same client to all threads, and each of them may close it.
 *
 * <p>Many callers never close the client, as in {@code group(id).command(...)}. So the thread that took it first can end the session with
 * one close, however often it has taken it. Every other thread must have closed what it has taken.
 *
 * <p>Threading: any thread.
 */
final class SessionHolders {
    private long firstThreadId;
    private long firstHolds;
    private long otherHolds;
    /** Number of threads that are queueing a request. */
    private int submitters;

    private boolean hasEnded;
    private volatile boolean isReleased;
    private volatile boolean wasClosed;

    /** Adds the calling thread as a holder. Returns false if the session has ended. */
    synchronized boolean tryHold() {
        if (!isHeld()) {
            firstThreadId = threadId();
        }
        if (firstThreadId == threadId()) {
            firstHolds++;
        } else {
            otherHolds++;
        }
        isReleased = false;
        wasClosed = false;
        return !hasEnded;
    }

    synchronized boolean isHeld() {
        return firstHolds + otherHolds > 0;
    }

    /** Removes one hold. The calling thread may have got the client from the thread that took it. */
    synchronized void dropHold() {
        if (otherHolds > 0 && (firstThreadId != threadId() || firstHolds == 0)) {
            otherHolds--;
        } else if (firstHolds > 0) {
            firstHolds--;
        }
    }

    synchronized void dropAllHolds() {
        firstHolds = 0;
        otherHolds = 0;
    }

    /** Lets the session end, unless another thread holds it. */
    synchronized boolean tryRelease() {
        wasClosed = true;
        isReleased = otherHolds == 0 && (firstHolds == 0 || firstThreadId == threadId());
        return isReleased;
    }

    /** Returns whether the client was closed after it was last taken. */
    boolean wasClosed() {
        return wasClosed;
    }

    /** A group that no longer exists has no session that a holder could lose. */
    synchronized void onGroupUnknown() {
        isReleased = wasClosed;
    }

    boolean isReleased() {
        return isReleased;
    }

    /** Keeps the session until {@link #endSubmit}. Returns false if it has ended. */
    synchronized boolean tryBeginSubmit() {
        submitters += hasEnded ? 0 : 1;
        return !hasEnded;
    }

    synchronized void endSubmit() {
        submitters--;
    }

    /** Ends a released session, unless a request is on its way. */
    synchronized boolean tryEnd(final BooleanSupplier hasNoRequests) {
        hasEnded |= isReleased && submitters == 0 && hasNoRequests.getAsBoolean();
        return hasEnded;
    }

    synchronized boolean hasEnded() {
        return hasEnded;
    }

    @SuppressWarnings("deprecation") // JDK 17 lacks Thread.threadId.
    private static long threadId() {
        return Thread.currentThread().getId();
    }
}
