package io.balsa.client;

import java.util.function.BooleanSupplier;
import org.agrona.collections.LongHashSet;
import org.jspecify.annotations.Nullable;

/**
 * Decides when the session of a group ends. {@link GroupClient#group} hands the same client to all threads, and each of them may close it.
 *
 * <p>Many callers never close the client, as in {@code group(id).command(...)}. So the thread that took it first can end the session with
 * one close, however often it has taken it. Every other thread must have closed what it has taken. But a thread that takes the client
 * and closes it without a call, as in {@code group(id).close()}, ends the session for all threads.
 *
 * <p>Threading: any thread.
 */
final class SessionHolders {
    private static final long NO_THREAD = 0;
    /** Limits the memory for threads that take the client and then neither call nor close it. */
    private static final int MOST_TAKERS = 1024;

    /** A thread that has made no call since it last took the client. The set has further such threads, and is rarely needed. */
    private long takerId = NO_THREAD;

    private @Nullable LongHashSet otherTakerIds;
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
            firstThreadId = Thread.currentThread().threadId();
        }
        if (firstThreadId == Thread.currentThread().threadId()) {
            firstHolds++;
        } else {
            otherHolds++;
        }
        addTaker();
        isReleased = false;
        wasClosed = false;
        return !hasEnded;
    }

    private void addTaker() {
        if (takerId != NO_THREAD && takerId != Thread.currentThread().threadId()) {
            if (otherTakerIds == null || otherTakerIds.size() >= MOST_TAKERS) {
                otherTakerIds = new LongHashSet();
            }
            otherTakerIds.add(takerId);
        }
        takerId = Thread.currentThread().threadId();
    }

    private boolean removeTaker() {
        final boolean isLast = takerId == Thread.currentThread().threadId();
        takerId = isLast ? NO_THREAD : takerId;
        return (otherTakerIds != null
                        && otherTakerIds.remove(Thread.currentThread().threadId()))
                || isLast;
    }

    synchronized boolean isHeld() {
        return firstHolds + otherHolds > 0;
    }

    /**
     * Removes one hold. The calling thread may have got the client from the thread that took it.
     *
     * @return whether the calling thread has taken the client, and has made no call since then
     */
    synchronized boolean dropHold() {
        if (otherHolds > 0 && (firstThreadId != Thread.currentThread().threadId() || firstHolds == 0)) {
            otherHolds--;
        } else if (firstHolds > 0) {
            firstHolds--;
        }
        return removeTaker();
    }

    synchronized void dropAllHolds() {
        firstHolds = 0;
        otherHolds = 0;
    }

    /** Lets the session end, unless another thread holds it. */
    synchronized boolean tryRelease() {
        wasClosed = true;
        isReleased = otherHolds == 0
                && (firstHolds == 0 || firstThreadId == Thread.currentThread().threadId());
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
        removeTaker();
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
}
