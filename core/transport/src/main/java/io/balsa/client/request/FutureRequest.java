package io.balsa.client.request;

import io.balsa.client.ClientException;
import io.balsa.client.ReadMode;
import io.balsa.client.ResponseLostException;
import io.balsa.client.ResponseStatus;
import java.util.concurrent.CompletableFuture;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;

/**
 * A {@link Request} whose caller holds a future.
 *
 * <p>Ownership: the request keeps its own copy of the bytes. So a caller that stops waiting can reuse its array at once, even if the
 * request is still queued.
 */
public final class FutureRequest extends Request {
    private final @Nullable ReadMode mode;
    private final byte[] bytes;
    private final long deadlineNs;
    private final CompletableFuture<byte[]> future;

    /** @param mode read mode of a query; null for a command */
    public FutureRequest(final @Nullable ReadMode mode, final byte[] bytes, final long deadlineNs) {
        this(mode, bytes.clone(), deadlineNs, new CompletableFuture<>());
    }

    public FutureRequest(
            final @Nullable ReadMode mode,
            final byte[] bytes,
            final long deadlineNs,
            final CompletableFuture<byte[]> future) {
        this.mode = mode;
        this.bytes = bytes;
        this.deadlineNs = deadlineNs;
        this.future = future;
    }

    public CompletableFuture<byte[]> future() {
        return future;
    }

    @Override
    public @Nullable ReadMode mode() {
        return mode;
    }

    @Override
    public byte[] bytes() {
        return bytes;
    }

    @Override
    public int length() {
        return bytes.length;
    }

    @Override
    public long deadlineNs() {
        return deadlineNs;
    }

    /** Completes the future with a copy of the response. If the heap is full, only this caller loses its response. */
    @Override
    public void answer(final DirectBuffer response, final int offset, final int length) {
        final byte[] copy;
        try {
            copy = new byte[length];
        } catch (final OutOfMemoryError e) {
            fail(
                    ResponseStatus.RESPONSE_TOO_LARGE,
                    new ResponseLostException(
                            "request completed, but the heap has no room for the response: length=" + length));
            return;
        }
        response.getBytes(offset, copy);
        future.complete(copy);
    }

    @Override
    public void fail(final ResponseStatus status, final ClientException reason) {
        future.completeExceptionally(reason);
    }
}
