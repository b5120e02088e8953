package io.balsa.client.request;

import java.util.Queue;
import java.util.function.Consumer;
import org.agrona.BitUtil;
import org.agrona.concurrent.ManyToManyConcurrentArrayQueue;

/**
 * A pool of reusable requests, so that requests with callbacks allocate nothing.
 *
 * <p>Threading: any thread.
 */
public final class RequestPool {
    private final int leastBytes;
    private final int requestBytes;
    private final Queue<CallbackRequest> free;
    private final Consumer<CallbackRequest> taker = this::give;

    /**
     * Creates an empty pool.
     *
     * @param requestBytes largest command or query that a reusable request can hold; for a longer one, a new request is created each time
     * @param maxRequests maximum number of requests that the pool keeps
     */
    public RequestPool(final int requestBytes, final int maxRequests) {
        this(requestBytes, requestBytes, maxRequests);
    }

    /** @param leastBytes size of the smallest reusable request; the pool replaces requests that turn out to be too small */
    public RequestPool(final int leastBytes, final int requestBytes, final int maxRequests) {
        this.leastBytes = leastBytes;
        this.requestBytes = requestBytes;
        free = new ManyToManyConcurrentArrayQueue<>(maxRequests);
    }

    /** Returns a request that can hold a command or query of this length. */
    public CallbackRequest take(final int length) {
        if (length > requestBytes) {
            return new CallbackRequest(length, taker);
        }
        final CallbackRequest used = free.poll();
        if (used != null && used.capacityBytes() >= length) {
            return used;
        }
        return new CallbackRequest(
                Math.min(requestBytes, Math.max(leastBytes, BitUtil.findNextPositivePowerOfTwo(length))), taker);
    }

    /** Takes back a request that is no longer in use. */
    private void give(final CallbackRequest request) {
        if (request.capacityBytes() <= requestBytes) {
            free.offer(request);
        }
    }
}
