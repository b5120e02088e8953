package io.balsa.etcd;

import io.balsa.client.ReadMode;
import io.balsa.kv.KvLogin;
import io.balsa.kv.KvPagedRead;
import io.balsa.kv.KvRecords;
import io.balsa.kv.KvResponseLayout;
import io.balsa.kv.KvState;
import io.balsa.kv.KvStatus;
import java.util.HexFormat;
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

    /** Reads a result that may need several responses, by sending one query after another to this node. */
    default CompletableFuture<KvRecords> readAll(final KvPagedRead read, final ReadMode mode) {
        final byte[] query = read.nextQuery();
        return query == null
                ? CompletableFuture.completedFuture(read.result())
                : query(query, mode).thenCompose(response -> {
                    read.onResponse(response);
                    return readAll(read, mode);
                });
    }

    /**
     * Returns an object that sends requests as a user. The store checks the rights.
     *
     * @param token token of the user, null if the client has none
     */
    default StoreAccess as(final @Nullable String token) {
        if (token == null) {
            return this;
        }
        final byte[] bytes;
        try {
            bytes = HexFormat.of().parseHex(token);
        } catch (final IllegalArgumentException e) {
            throw EtcdError.INVALID_AUTH_TOKEN.exception();
        }
        return wrapping(this, bytes);
    }

    /** Returns an object that sends the gateway's own queries. This node executes them locally, with all rights. */
    default StoreAccess asGateway() {
        final StoreAccess outer = this;
        return new StoreAccess() {
            @Override
            public CompletableFuture<byte[]> command(final byte[] command) {
                return outer.command(command);
            }

            @Override
            public CompletableFuture<byte[]> query(final byte[] query, final ReadMode mode) {
                return outer.query(KvLogin.asThisProcess(query), ReadMode.LOCAL);
            }
        };
    }

    private static StoreAccess wrapping(final StoreAccess outer, final byte[] token) {
        return new StoreAccess() {
            @Override
            public CompletableFuture<byte[]> command(final byte[] command) {
                return outer.command(KvLogin.asUser(token, command));
            }

            @Override
            public CompletableFuture<byte[]> query(final byte[] query, final ReadMode mode) {
                final byte[] asUser = KvLogin.asUser(token, query);
                // If this node is behind, it may not know the token yet. So if it rejects the token in a local query,
                // repeat the query as a linearizable one.
                return outer.query(asUser, mode)
                        .thenCompose(response -> mode.isLocal() && isInvalidToken(response)
                                ? outer.query(asUser, ReadMode.LINEARIZABLE)
                                : CompletableFuture.completedFuture(response));
            }
        };
    }

    private static boolean isInvalidToken(final byte[] response) {
        return KvResponseLayout.status(new UnsafeBuffer(response), 0) == KvStatus.INVALID_TOKEN.code();
    }
}
