package io.balsa.bench.load;

import io.balsa.client.ResponseStatus;
import org.agrona.DirectBuffer;

/**
 * A public client of Balsa, as a {@link WorkloadPort} uses it. It has one session with each of its groups.
 *
 * <p>Threading: one thread calls all methods except {@link #wakeup}. Replies and events are delivered on that thread, in {@link #poll}.
 */
interface LoadClient extends AutoCloseable {
    /** Receives the reply to one request. */
    interface Receiver {
        /** Ownership: the buffer is borrowed. */
        void onReply(ResponseStatus status, DirectBuffer buffer, int offset, int length);
    }

    /** Returns whether the cluster accepts requests. Until then, the caller must poll. */
    boolean isConnected();

    /** Sends a copy of a request. Returns false if the client has no room for it now. */
    boolean trySend(int groupId, boolean isQuery, DirectBuffer buffer, int offset, int length, Receiver receiver);

    /**
     * Delivers what has arrived, and returns the number of replies.
     *
     * @param maxWaitNs longest wait if nothing has arrived; 0 for none
     */
    int poll(long maxWaitNs);

    /** Wakes a waiting {@link #poll}. */
    void wakeup();

    @Override
    void close();
}
