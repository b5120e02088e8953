package io.balsa.typed;

import io.balsa.client.BalsaClient;
import io.balsa.client.ClientException;
import io.balsa.client.ReadMode;
import io.balsa.client.ResponseLostException;
import io.balsa.client.request.DecodingRequest.ResponseReader;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.agrona.DirectBuffer;

/**
 * Sends the commands and queries of a {@link TypedStateMachine} as objects.
 *
 * <p>The methods throw the same exceptions as those of {@link BalsaClient}, and the futures fail with the same exceptions. If the state machine
 * rejects a request, the exception is a {@link io.balsa.client.RequestRejectedException}.
 *
 * <p>Threading: any thread.
 */
public final class TypedClient<C, Q, R> implements AutoCloseable {
    private final BalsaClient client;
    private final Codecs<C, Q, R> codecs;
    private final Runnable release;
    private final ResponseReader<R> results = this::decodeFrom;
    private final AtomicBoolean isClosed = new AtomicBoolean();

    /**
     * Creates a client for a service.
     *
     * @param client the underlying client; it is closed with the last typed client that uses it. A later typed client then
     *     connects again, unless {@link BalsaClient#close} was called
     * @param codecs codecs of the service
     */
    public TypedClient(final BalsaClient client, final Codecs<C, Q, R> codecs) {
        this.client = client.addWrapper();
        this.codecs = codecs;
        release = client::removeWrapper;
    }

    /** Sends a command, waits until it is committed and applied exactly once, and returns its result; see {@link BalsaClient#command}. */
    public R command(final C command) {
        checkOpen();
        return decode(client.send(null, CommandBytes.encode(codecs, command)));
    }

    /** Sends a query. The answer reflects every command that was answered before the call; see {@link BalsaClient#query}. */
    public R query(final Q query) {
        return query(query, ReadMode.LINEARIZABLE);
    }

    /** Sends a query, and lets the caller choose how fresh the answer must be; see {@link BalsaClient#query(byte[], ReadMode)}. */
    public R query(final Q query, final ReadMode mode) {
        checkOpen();
        return decode(client.send(Objects.requireNonNull(mode, "mode"), bytesOf(query)));
    }

    /** Like {@link #command}, without waiting; see {@link BalsaClient#commandAsync}. */
    public CompletableFuture<R> commandAsync(final C command) {
        return isClosed.get()
                ? CompletableFuture.failedFuture(closed())
                : client.sendAsync(null, CommandBytes.encode(codecs, command), results);
    }

    /** Like {@link #query}, without waiting; see {@link BalsaClient#queryAsync}. */
    public CompletableFuture<R> queryAsync(final Q query) {
        return queryAsync(query, ReadMode.LINEARIZABLE);
    }

    /** Like {@link #query(Object, ReadMode)}, without waiting; see {@link BalsaClient#queryAsync}. */
    public CompletableFuture<R> queryAsync(final Q query, final ReadMode mode) {
        return isClosed.get()
                ? CompletableFuture.failedFuture(closed())
                : client.sendAsync(Objects.requireNonNull(mode, "mode"), bytesOf(query), results);
    }

    /** Closes the underlying client, unless another typed client still uses it. */
    @Override
    public void close() {
        if (!isClosed.getAndSet(true)) {
            release.run();
        }
    }

    private void checkOpen() {
        if (isClosed.get()) {
            throw closed();
        }
    }

    private static ClientException closed() {
        return new ClientException("client is closed: the request was not sent");
    }

    private byte[] bytesOf(final Q query) {
        return Values.encodeAfter(0, codecs.queries(), query);
    }

    /** A blocking call decodes on its own thread, so that a slow codec does not delay other callers. */
    private R decode(final byte[] result) {
        try {
            return codecs.results().decode(result);
        } catch (final Exception e) {
            throw unreadable(result.length, e);
        }
    }

    private R decodeFrom(final DirectBuffer buffer, final int offset, final int length) {
        try {
            return codecs.results().decodeFrom(buffer, offset, length);
        } catch (final Exception e) {
            throw unreadable(length, e);
        } catch (final OutOfMemoryError e) {
            throw new ResponseLostException(
                    "request completed, but the heap has no room for the response: length=" + length);
        }
    }

    private static ResponseLostException unreadable(final int length, final Exception cause) {
        final ResponseLostException lost =
                new ResponseLostException("the service carried out the request, but its result cannot be read: length="
                        + length + "; the client must use the same codecs as the service");
        lost.initCause(cause);
        return lost;
    }
}
