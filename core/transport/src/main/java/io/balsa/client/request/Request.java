package io.balsa.client.request;

import io.balsa.client.ClientException;
import io.balsa.client.ReadMode;
import io.balsa.client.ResponseStatus;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;

/**
 * A request of a {@link io.balsa.client.BalsaClient}. It travels from the caller's thread to the client's thread and back.
 *
 * <p>Threading: one thread at a time; {@link RequestQueue} hands the request over.
 */
public abstract class Request {
    /** The next request in the {@link RequestQueue}. Only the queue uses this field. */
    @Nullable
    Request next;

    /** The thread that waits until this request has a place in the {@link RequestQueue}. Only the queue uses this field. */
    volatile @Nullable Thread waiter;

    /** Returns the read mode, or null if the request is a command. */
    public abstract @Nullable ReadMode mode();

    public boolean isQuery() {
        return mode() != null;
    }

    /** Returns an array that holds the command or query at offset 0. The array may be longer. */
    public abstract byte[] bytes();

    /** Returns the length of the command or query in bytes. */
    public abstract int length();

    public abstract long deadlineNs();

    /** Completes the request with a response. The buffer is borrowed for the call. */
    public abstract void answer(DirectBuffer response, int offset, int length);

    /** Completes the request without a response. Does nothing if the request is already complete. */
    public abstract void fail(ResponseStatus status, ClientException reason);

    /** Called once the request is complete and the client no longer uses it. */
    public void release() {
        // By default, the request is left to the garbage collector.
    }
}
