package io.balsa.typed;

import io.balsa.client.BalsaClient;
import io.balsa.client.ClientException;
import io.balsa.client.ReadMode;
import io.balsa.client.ResponseLostException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;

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
        return decode(client.command(CommandBytes.encode(codecs, command)));
    }

    /** Sends a query. The answer reflects every command that was answered before the call; see {@link BalsaClient#query}. */
    public R query(final Q query) {
        checkOpen();
        return decode(client.query(codecs.queries().encode(query)));
    }

    /** Sends a query, and lets the caller choose how fresh the answer must be; see {@link BalsaClient#query(byte[], ReadMode)}. */
    public R query(final Q query, final ReadMode mode) {
        checkOpen();
        return decode(client.query(codecs.queries().encode(query), mode));
    }

    /** Like {@link #command}, without waiting; see {@link BalsaClient#commandAsync}. */
    public CompletableFuture<R> commandAsync(final C command) {
        return isClosed.get()
                ? CompletableFuture.failedFuture(closed())
                : client.commandAsync(CommandBytes.encode(codecs, command)).thenApply(this::decode);
    }

    /** Like {@link #query}, without waiting; see {@link BalsaClient#queryAsync}. */
    public CompletableFuture<R> queryAsync(final Q query) {
        return queryAsync(query, ReadMode.LINEARIZABLE);
    }

    /** Like {@link #query(Object, ReadMode)}, without waiting; see {@link BalsaClient#queryAsync}. */
    public CompletableFuture<R> queryAsync(final Q query, final ReadMode mode) {
        return isClosed.get()
                ? CompletableFuture.failedFuture(closed())
                : client.queryAsync(codecs.queries().encode(query), mode).thenApply(this::decode);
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

    private R decode(final byte[] result) {
        try {
            return codecs.results().decode(result);
        } catch (final Exception e) {
            final ResponseLostException lost = new ResponseLostException(
                    "the service carried out the request, but its result cannot be read: length=" + result.length
                            + "; the client must use the same codecs as the service");
            lost.initCause(e);
            throw lost;
        }
    }
}
