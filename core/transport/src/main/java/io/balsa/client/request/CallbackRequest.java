package io.balsa.client.request;

import io.balsa.client.ClientException;
import io.balsa.client.ReadMode;
import io.balsa.client.ReplyHandler;
import io.balsa.client.ResponseStatus;
import io.balsa.monitoring.Callbacks;
import io.balsa.monitoring.Logs;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.function.Consumer;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/**
 * A {@link Request} that ends with a callback. The object is reused afterwards, so a request allocates nothing.
 *
 * <p>Ownership: the request keeps its own copy of the bytes.
 */
public final class CallbackRequest extends Request {
    private static final System.Logger LOGGER = Logs.named("io.balsa.client.BalsaClient");

    private final Consumer<CallbackRequest> pool;
    private final UnsafeBuffer bytes;
    private @Nullable ReadMode mode;
    private int length;
    private long deadlineNs;
    private long id;
    private @Nullable ReplyHandler handler;

    /**
     * @param capacityBytes longest command or query that the request can hold
     * @param pool takes the request back when it can be reused
     */
    CallbackRequest(final int capacityBytes, final Consumer<CallbackRequest> pool) {
        this.pool = pool;
        bytes = new UnsafeBuffer(new byte[capacityBytes]);
    }

    /**
     * Prepares the object for its next request.
     *
     * @param newMode read mode of a query; null for a command
     */
    public void begin(
            final @Nullable ReadMode newMode,
            final DirectBuffer buffer,
            final int offset,
            final int newLength,
            final long newDeadlineNs,
            final long newId,
            final ReplyHandler newHandler) {
        mode = newMode;
        bytes.putBytes(0, buffer, offset, newLength);
        length = newLength;
        deadlineNs = newDeadlineNs;
        id = newId;
        handler = newHandler;
    }

    int capacityBytes() {
        return bytes.capacity();
    }

    @Override
    public @Nullable ReadMode mode() {
        return mode;
    }

    @Override
    public byte[] bytes() {
        return Objects.requireNonNull(bytes.byteArray());
    }

    @Override
    public int length() {
        return length;
    }

    @Override
    public long deadlineNs() {
        return deadlineNs;
    }

    @Override
    public void answer(final DirectBuffer response, final int offset, final int responseLength) {
        tell(ResponseStatus.OK, response, offset, responseLength);
    }

    @Override
    public void fail(final ResponseStatus status, final ClientException reason) {
        final UnsafeBuffer text =
                new UnsafeBuffer(String.valueOf(reason.getMessage()).getBytes(StandardCharsets.UTF_8));
        tell(status, text, 0, text.capacity());
    }

    @Override
    public void release() {
        pool.accept(this);
    }

    /** Calls the handler. An exception from the handler must not stop the client, because the client also serves other callers. */
    private void tell(final ResponseStatus status, final DirectBuffer buffer, final int offset, final int bodyLength) {
        final ReplyHandler caller = handler;
        // Clear the field before calling the handler, so that the handler is not called again even if it throws an
        // error.
        handler = null;
        if (caller == null) {
            return;
        }
        try {
            if (isQuery()) {
                caller.onQueryReply(id, status, buffer, offset, bodyLength);
            } else {
                caller.onCommandReply(id, status, buffer, offset, bodyLength);
            }
        } catch (final Throwable e) {
            Callbacks.report(LOGGER, "a reply handler", "id=" + id + ", status=" + status, e);
        }
    }
}
