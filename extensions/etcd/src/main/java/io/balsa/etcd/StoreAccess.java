package io.balsa.etcd;

import io.balsa.client.ReadMode;
import io.balsa.kv.KvState;
import io.balsa.kv.KvStatus;
import io.balsa.kv.protocol.KvLogins;
import io.balsa.kv.protocol.KvResponseLayout;
import java.util.concurrent.CompletableFuture;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Access to the replicated store. The futures complete with the response of the store, or fail with the status for the client.
 *
 * <p>Threading: any thread. Futures complete on a thread that must not be blocked.
 */
interface StoreAccess {
    /** Sends a command to the leader. */
    CompletableFuture<byte[]> command(byte[] command);

    /** Sends a query to this node. */
    CompletableFuture<byte[]> query(byte[] query, ReadMode mode);

    /** Completes when this node has applied every command that was answered before this call, by any node. Needs no rights. */
    default CompletableFuture<?> catchUp() {
        return query(KvState.toQuery(), ReadMode.LINEARIZABLE);
    }

    /** Delays the answer to a command until this node has applied the command. If that wait fails, the answer is returned anyway. */
    default <A> CompletableFuture<A> afterApplying(final A answer) {
        return catchUp().handle((done, failure) -> answer);
    }

    /**
     * Returns an object that sends requests as a user. The store checks the rights.
     *
     * @param token token of the user, null if the client has none
     */
    default StoreAccess as(final @Nullable String token) {
        return token == null ? this : wrapping(this, Tokens.parse(token));
    }

    /** Returns an object whose first request begins a call, see {@link StoreQueue}. */
    default StoreAccess beginning(final ApiCall<?> call) {
        return this;
    }

    /** Returns an object that sends the requests of a call, as its user. */
    default StoreAccess of(final ApiCall<?> call) {
        return beginning(call).as(call.token());
    }

    /** Returns the token that the store expects in place of a client's token, see {@link RetiredTokens}. */
    default byte[] tokenFor(final byte[] token) {
        return token;
    }

    static StoreAccess wrapping(final StoreAccess outer, final byte[] token) {
        return new StoreAccess() {
            @Override
            public CompletableFuture<byte[]> command(final byte[] command) {
                return outer.command(KvLogins.asUser(token, command));
            }

            @Override
            public CompletableFuture<byte[]> query(final byte[] query, final ReadMode mode) {
                final byte[] asUser = KvLogins.asUser(token, query);
                // If this node is behind, it may not know the token yet. So if it rejects the token in a local query,
                // repeat the query as a linearizable one.
                return outer.query(asUser, mode)
                        .thenCompose(response -> mode.isLocal() && isInvalidToken(response)
                                ? outer.query(asUser, ReadMode.LINEARIZABLE)
                                : CompletableFuture.completedFuture(response));
            }
        };
    }

    static boolean isInvalidToken(final byte[] response) {
        return KvResponseLayout.status(new UnsafeBuffer(response), 0) == KvStatus.INVALID_TOKEN.code();
    }
}
