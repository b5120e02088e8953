package io.balsa.client.request;

import io.balsa.client.ClientException;
import io.balsa.client.ReadMode;
import io.balsa.client.ResponseStatus;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;

/**
 * A {@link Request} whose future gets an object, which is read from the response without a copy. The future fails like a dependent stage of a
 * {@link FutureRequest}: with a {@link CompletionException} around the cause.
 *
 * <p>Ownership: the request takes the array over.
 */
public final class DecodingRequest<T> extends Request {
    /** Reads an object from a borrowed response, on the client's thread. */
    @FunctionalInterface
    public interface ResponseReader<T> {
        T read(DirectBuffer buffer, int offset, int length);
    }

    private final @Nullable ReadMode mode;
    private final byte[] bytes;
    private final long deadlineNs;
    private final ResponseReader<T> reader;
    private final CompletableFuture<T> future = new CompletableFuture<>();

    /** @param mode read mode of a query; null for a command */
    public DecodingRequest(
            final @Nullable ReadMode mode, final byte[] bytes, final long deadlineNs, final ResponseReader<T> reader) {
        this.mode = mode;
        this.bytes = bytes;
        this.deadlineNs = deadlineNs;
        this.reader = reader;
    }

    public CompletableFuture<T> future() {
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

    /** Whatever the reader throws ends only this request, because the client also serves other callers. */
    @Override
    public void answer(final DirectBuffer response, final int offset, final int length) {
        final T value;
        try {
            value = reader.read(response, offset, length);
        } catch (final Throwable e) {
            future.completeExceptionally(new CompletionException(e));
            return;
        }
        future.complete(value);
    }

    @Override
    public void fail(final ResponseStatus status, final ClientException reason) {
        future.completeExceptionally(new CompletionException(reason));
    }
}
