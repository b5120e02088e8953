package io.balsa.client;

import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * Passes requests from callers' threads to the client's thread. If the queue is full, callers wait in order of arrival. So deadlines never
 * decrease along the queue, and no caller is delayed by a later one.
 *
 * <p>The requests themselves form linked lists, so the queue needs no memory of its own:
 *
 * <pre>
 *   arrived   newest -> ... -> oldest      the callers' threads add requests; the client's thread takes all
 *   oldest    oldest -> ... -> newest      the same requests, in reverse order
 * </pre>
 *
 * <p>Threading: one thread at a time calls {@link #peek} and {@link #poll}; any thread calls the other methods.
 */
final class RequestQueue {
    private final AtomicReference<@Nullable Request> arrived = new AtomicReference<>();
    private final Places places;
    private @Nullable Request oldest;

    /** Creates an empty queue with the given capacity. */
    RequestQueue(final int placeCount) {
        places = new Places(placeCount);
    }

    /** Adds a request, and waits for room if necessary. Returns false if the wait times out. */
    boolean offer(final Request request, final long waitNs) throws InterruptedException {
        if (!places.tryAcquire(waitNs, TimeUnit.NANOSECONDS)) {
            return false;
        }
        push(request);
        return true;
    }

    /** Adds a request if there is room and no other caller is waiting. */
    boolean offerAtOnce(final Request request) {
        if (places.hasQueuedThreads() || !places.tryAcquire()) {
            return false;
        }
        push(request);
        return true;
    }

    /** Adds a request even if the queue is full. This is for threads that must not wait, such as the thread that empties the queue. */
    void add(final Request request) {
        places.takeOne();
        push(request);
    }

    /** Returns the oldest request without removing it, or null if the queue is empty. */
    @Nullable
    Request peek() {
        if (oldest == null) {
            takeArrived();
        }
        return oldest;
    }

    /** Removes and returns the oldest request, or returns null if the queue is empty. */
    @Nullable
    Request poll() {
        final Request request = peek();
        if (request != null) {
            oldest = request.next;
            request.next = null;
            places.release();
        }
        return request;
    }

    private void push(final Request request) {
        Request newest;
        do {
            newest = arrived.get();
            request.next = newest;
        } while (!arrived.compareAndSet(newest, request));
    }

    private void takeArrived() {
        Request request = arrived.get() == null ? null : arrived.getAndSet(null);
        while (request != null) {
            final Request before = request.next;
            request.next = oldest;
            oldest = request;
            request = before;
        }
    }

    private static final class Places extends Semaphore {
        private static final long serialVersionUID = 1;

        private Places(final int count) {
            super(count, true);
        }

        private void takeOne() {
            reducePermits(1);
        }
    }
}
