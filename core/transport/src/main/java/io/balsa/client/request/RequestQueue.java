package io.balsa.client.request;

import java.util.concurrent.atomic.AtomicIntegerFieldUpdater;
import java.util.concurrent.atomic.AtomicReferenceFieldUpdater;
import java.util.concurrent.locks.LockSupport;
import java.util.function.IntUnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Passes requests from callers' threads to the client's thread, in order of arrival. If the queue is full, further requests wait for a
 * place, also in order of arrival. This includes requests whose callers do not block.
 *
 * <p>All requests have the same timeout, so the order of arrival is also the order of their deadlines. The client relies on that: it
 * watches only the deadline of the oldest request. If a request overtook an earlier one, the earlier request could time out late, by up to
 * one whole timeout.
 *
 * <p>The requests themselves form linked lists, so the queue needs no memory of its own:
 *
 * <pre>
 *   waiting   first  -> ... -> last        requests without a place; empty unless the queue is full
 *   arrived   newest -> ... -> oldest      requests with a place; the client's thread takes all
 *   oldest    oldest -> ... -> newest      the same requests, in reverse order
 * </pre>
 *
 * <p>Threading: one thread at a time calls {@link #peek} and {@link #poll}; any thread calls the other methods. Only the list of waiting
 * requests needs a lock.
 */
public final class RequestQueue {
    // These are constants because the first use of a lambda allocates. The queue must also work when the heap is full.
    private static final IntUnaryOperator TAKE_IF_FREE = count -> count > 0 ? count - 1 : count;
    private static final IntUnaryOperator FREE_UNLESS_AWAITED = count -> count < 0 ? count : count + 1;

    private static final AtomicReferenceFieldUpdater<RequestQueue, @Nullable Request> ARRIVED =
            AtomicReferenceFieldUpdater.newUpdater(RequestQueue.class, Request.class, "arrived");
    private static final AtomicIntegerFieldUpdater<RequestQueue> FREE_COUNT =
            AtomicIntegerFieldUpdater.newUpdater(RequestQueue.class, "freeCount");

    private volatile @Nullable Request arrived;
    /**
     * Number of free places. If requests are waiting, the value is negative: -3 means that three are waiting. A thread must hold the lock
     * to change the value from or to a negative number.
     */
    private volatile int freeCount;

    /** No caller stops waiting for room before this value of {@link System#nanoTime}. */
    private volatile long earliestEndNs = System.nanoTime();

    private final Object waitingLock = new Object();
    private @Nullable Request firstWaiting;
    private @Nullable Request lastWaiting;
    private @Nullable Request oldest;

    /** Creates an empty queue with the given capacity. */
    public RequestQueue(final int placeCount) {
        freeCount = placeCount;
    }

    /**
     * Adds a request, and waits for room if necessary. Returns false if the wait times out; the request is then not in the queue.
     *
     * @throws InterruptedException if the thread is interrupted before the request has a place; the request is then not in the queue
     */
    public boolean offer(final Request request, final long waitNs) throws InterruptedException {
        if (!Thread.currentThread().isInterrupted() && (offerAtOnce(request) || addAndWait(request, waitNs))) {
            return true;
        }
        if (Thread.interrupted()) {
            throw new InterruptedException();
        }
        return false;
    }

    /** Returns whether requests wait for room. */
    public boolean isAwaited() {
        return freeCount < 0;
    }

    /** Lets all callers that wait for room wait for at least this long from now on. */
    public void prolongWaits(final long waitNs) {
        earliestEndNs = System.nanoTime() + waitNs;
    }

    /** Adds a request if there is room. */
    public boolean offerAtOnce(final Request request) {
        if (FREE_COUNT.getAndUpdate(this, TAKE_IF_FREE) <= 0) {
            return false;
        }
        push(request);
        return true;
    }

    /** Adds a request even if the queue is full. This is for threads that must not wait, such as the thread that empties the queue. */
    public void add(final Request request) {
        if (!offerAtOnce(request)) {
            addLast(request);
        }
    }

    /** Returns the oldest request without removing it, or null if the queue is empty. */
    public @Nullable Request peek() {
        if (oldest == null) {
            takeArrived();
        }
        return oldest;
    }

    /** Removes and returns the oldest request, or returns null if the queue is empty. */
    public @Nullable Request poll() {
        final Request request = peek();
        if (request != null) {
            oldest = request.next;
            request.next = null;
            freePlace();
        }
        return request;
    }

    private boolean addAndWait(final Request request, final long waitNs) {
        final Thread caller = Thread.currentThread();
        final long endNs = System.nanoTime() + waitNs;
        request.waiter = caller;
        addLast(request);
        while (request.waiter != null) {
            final long leftNs = endNs + Math.max(0, earliestEndNs - endNs) - System.nanoTime();
            if (leftNs <= 0 || caller.isInterrupted()) {
                return !withdraw(request);
            }
            LockSupport.parkNanos(this, leftNs);
        }
        return true;
    }

    /** Appends a request to the list of waiting requests. If the queue has room again, adds the request to the queue instead. */
    private void addLast(final Request request) {
        synchronized (waitingLock) {
            if (FREE_COUNT.getAndDecrement(this) > 0) {
                admit(request);
                return;
            }
            request.next = null;
            if (lastWaiting == null) {
                firstWaiting = request;
            } else {
                lastWaiting.next = request;
            }
            lastWaiting = request;
        }
    }

    private void freePlace() {
        if (FREE_COUNT.getAndUpdate(this, FREE_UNLESS_AWAITED) < 0) {
            admitFirstWaiting();
        }
    }

    /**
     * Moves the first waiting request into a free place in the queue. The waiting thread must not do this itself, because a later request
     * could then overtake its request.
     */
    private void admitFirstWaiting() {
        synchronized (waitingLock) {
            final Request first = firstWaiting;
            if (first != null) {
                unlink(first);
                admit(first);
            }
            FREE_COUNT.incrementAndGet(this);
        }
    }

    /** Removes a request that waits for room in the queue. Returns false if the request no longer waits. */
    private boolean withdraw(final Request request) {
        synchronized (waitingLock) {
            if (request.waiter == null) {
                return false;
            }
            unlink(request);
            FREE_COUNT.incrementAndGet(this);
            return true;
        }
    }

    @SuppressWarnings("ReferenceEquality")
    private void unlink(final Request request) {
        Request before = null;
        for (Request other = firstWaiting; other != null && other != request; other = other.next) {
            before = other;
        }
        if (before == null) {
            firstWaiting = request.next;
        } else {
            before.next = request.next;
        }
        if (request.next == null) {
            lastWaiting = before;
        }
    }

    private void admit(final Request request) {
        final Thread waiter = request.waiter;
        push(request);
        if (waiter != null) {
            // Wake the waiting thread only after the push. Otherwise its next request could overtake this one.
            request.waiter = null;
            LockSupport.unpark(waiter);
        }
    }

    private void push(final Request request) {
        Request newest;
        do {
            newest = arrived;
            request.next = newest;
        } while (!ARRIVED.compareAndSet(this, newest, request));
    }

    private void takeArrived() {
        Request request = arrived == null ? null : ARRIVED.getAndSet(this, null);
        while (request != null) {
            final Request before = request.next;
            request.next = oldest;
            oldest = request;
            request = before;
        }
    }
}
