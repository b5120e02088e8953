package io.balsa.etcd;

import io.balsa.client.ReadMode;
import io.balsa.kv.KvStateMachine;
import io.balsa.kv.protocol.KvLeaseLayout;
import io.balsa.kv.protocol.KvLogins;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The access to the store that all services use. It has no rights of its own: the store decides about each request by the client's token.
 *
 * <p>Threading: any thread.
 */
final class ClientAccess implements StoreAccess {
    /** A token that is in use is extended about this often. */
    private static final long EXTENSION_INTERVAL_MS = 60_000;

    private final StoreAccess store;
    private final KvStateMachine state;
    private final LongSupplier clockMs;
    private final RetiredTokens retired;
    /** The times of recent requests to extend tokens. It holds only tokens that the store knows. */
    private final Map<ByteBuffer, Long> extensions;
    /** The access for requests of the gateway itself. */
    private final StoreAccess own;

    /** @param clockMs returns the milliseconds since 1970 */
    ClientAccess(final StoreAccess store, final KvStateMachine state, final LongSupplier clockMs) {
        this.store = store;
        this.state = state;
        this.clockMs = clockMs;
        retired = new RetiredTokens(state);
        extensions = new ConcurrentHashMap<>();
        own = store;
    }

    private ClientAccess(final ClientAccess shared, final ApiCall<?> call) {
        store = shared.store.beginning(call);
        state = shared.state;
        clockMs = shared.clockMs;
        retired = shared.retired;
        extensions = shared.extensions;
        own = shared.own;
    }

    @Override
    public StoreAccess beginning(final ApiCall<?> call) {
        return new ClientAccess(this, call);
    }

    /**
     * {@inheritDoc} The command of an unknown client is not sent. All clients of this gateway share one session, and a refusal by the leader
     * would make the session repeat the commands of the others.
     */
    @Override
    public CompletableFuture<byte[]> command(final byte[] command) {
        if (state.callers().refusalOf(command) == null) {
            return store.command(command);
        }
        // This node may not know the login yet.
        return own.catchUp().thenCompose(done -> {
            final byte[] refusal = state.callers().refusalOf(command);
            return refusal == null ? store.command(command) : CompletableFuture.completedFuture(refusal);
        });
    }

    @Override
    public CompletableFuture<byte[]> query(final byte[] query, final ReadMode mode) {
        return store.query(query, mode);
    }

    @Override
    public StoreAccess as(final @Nullable String token) {
        if (token == null) {
            return this;
        }
        final byte[] bytes = Tokens.parse(token);
        keepAlive(bytes);
        if (KvLogins.isOfGateway(bytes)) {
            retired.onValid(bytes);
        }
        return new StoreAccess() {
            @Override
            public CompletableFuture<byte[]> command(final byte[] command) {
                return send(bytes, user -> user.command(command));
            }

            @Override
            public CompletableFuture<byte[]> query(final byte[] query, final ReadMode mode) {
                return send(bytes, user -> user.query(query, mode));
            }

            @Override
            public byte[] tokenFor(final byte[] token) {
                return retired.current(token);
            }
        };
    }

    private CompletableFuture<byte[]> send(
            final byte[] token, final Function<StoreAccess, CompletableFuture<byte[]>> request) {
        final Supplier<CompletableFuture<byte[]>> attempt =
                () -> request.apply(StoreAccess.wrapping(this, tokenFor(token)));
        return attempt.get().thenCompose(response -> {
            if (!StoreAccess.isInvalidToken(response)) {
                retired.onValid(token);
            } else if (KvLogins.isOfGateway(token) || retired.hasSuccessor(token)) {
                // The token may have just been retired, or a new leader did not know its user yet.
                return catchUp().thenCompose(done -> attempt.get());
            }
            return CompletableFuture.completedFuture(response);
        });
    }

    @Override
    public byte[] tokenFor(final byte[] token) {
        return retired.current(token);
    }

    RetiredTokens retired() {
        return retired;
    }

    /**
     * Keeps a token from expiring. Only a command extends a token, so a client that only reads or watches needs an empty command.
     *
     * @return whether a command was sent
     */
    boolean keepAlive(final byte[] token) {
        final long nowMs = clockMs.getAsLong();
        final boolean isDue = state.callers().isUnusedSince(token, nowMs - EXTENSION_INTERVAL_MS)
                && extensions.putIfAbsent(ByteBuffer.wrap(token), nowMs) == null;
        if (isDue) {
            // If this fails, a later use of the token tries again.
            final CompletableFuture<?> unused = own.command(KvLogins.asUser(token, KvLeaseLayout.renew()));
        }
        return isDue;
    }

    /** Called once a second. */
    void tick() {
        retired.tick();
        final long nowMs = clockMs.getAsLong();
        extensions.values().removeIf(sentMs -> Math.abs(nowMs - sentMs) >= EXTENSION_INTERVAL_MS);
    }
}
