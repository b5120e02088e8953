package io.balsa.etcd;

import io.balsa.client.ReadMode;
import io.balsa.etcd.call.Status;
import io.balsa.kv.KvChange;
import io.balsa.kv.KvCompare;
import io.balsa.kv.KvCompare.Property;
import io.balsa.kv.KvCompare.Relation;
import io.balsa.kv.KvDelete;
import io.balsa.kv.KvPagedRead;
import io.balsa.kv.KvPut;
import io.balsa.kv.KvRange;
import io.balsa.kv.KvRead;
import io.balsa.kv.KvRecord;
import io.balsa.kv.KvRecords;
import io.balsa.kv.KvTxn;
import io.balsa.kv.KvTxnResult;
import io.balsa.kv.protocol.KvLeaseLayout;
import io.balsa.kv.protocol.KvLockKeys;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Acquires and releases locks for clients of etcd. An election is a lock, too: its holder is the leader. {@link KvLockKeys} describes how the
 * clients wait.
 *
 * <p>All calls with the same lease use the same key, even on different nodes. Each call writes the key, even if it exists. A failed call
 * deletes the key, unless a later call has written the key again. Without this rule, a cancelled call could release the lock that its
 * retry has acquired.
 *
 * <p>Threading: any thread.
 */
final class Locks {
    /** Time to live of the lease that the gateway creates for a client without a lease. */
    private static final long TTL_MS = 60_000;

    private static final long ASK_AGAIN_MS = 1_000;

    private final StoreAccess store;
    private final ClientWatches source;
    private final @Nullable String login;
    private final Runnable onWait;
    private volatile long enteredRevision;

    /** @param login token of the client, or null */
    Locks(final StoreAccess access, final ClientWatches source, final @Nullable String login) {
        this(access, source, login, () -> {});
    }

    private Locks(
            final StoreAccess access, final ClientWatches source, final @Nullable String login, final Runnable onWait) {
        this.onWait = onWait;
        store = access.as(login);
        this.login = login;
        this.source = source;
    }

    static Locks of(final ApiCall<?> call, final StoreAccess access, final ClientWatches source) {
        return new Locks(access.beginning(call), source, call.token(), call::onEndlessWait);
    }

    /**
     * The key of a client that holds a lock or waits for it.
     *
     * @param token create revision of the key
     */
    record ClientKey(byte[] key, long leaseId, long token) {
        /** Returns a condition that holds as long as this key is not deleted. */
        KvCompare isHeld() {
            return KvCompare.number(KvRange.key(key), Property.CREATE_REVISION, Relation.EQUAL, token);
        }
    }

    /**
     * Acquires a lock. If the returned future is cancelled, the client leaves the queue. If the client has just got the lock, the
     * cancellation releases the lock.
     *
     * @param name name of the lock
     * @param leaseId lease of the client, or 0 for a new lease. A client that already waits with this lease keeps its place. A client that
     *     already holds the lock keeps the lock, even if this call fails
     * @param value value of the client's key
     */
    CompletableFuture<ClientKey> acquire(final byte[] name, final long leaseId, final byte[] value) {
        final CompletableFuture<ClientKey> acquired = new CompletableFuture<>();
        final CompletionStage<Boolean> end = lease(leaseId).thenCompose(lease -> enter(name, lease, value, acquired));
        end.exceptionally(acquired::completeExceptionally);
        return acquired;
    }

    /** Returns the revision at which {@link #acquire} has written the client's key. This node may not have applied it yet. */
    long enteredRevision() {
        return enteredRevision;
    }

    private CompletableFuture<Long> lease(final long leaseId) {
        return leaseId != 0
                ? CompletableFuture.completedFuture(leaseId)
                : store.command(KvLeaseLayout.grant(0, TTL_MS))
                        .thenApply(response -> KvLeaseLayout.granted(response).id());
    }

    /** Writes the key of a client. Then waits for the client's turn, unless the client already holds the lock. */
    private CompletionStage<Boolean> enter(
            final byte[] name, final long leaseId, final byte[] value, final CompletableFuture<ClientKey> acquired) {
        final KvLockKeys keys = new KvLockKeys(name);
        final byte[] key = keys.key(leaseId);
        // To find the holder, the store must read the keys of all waiting clients. That is expensive. So do it only if
        // this client already has a key, and may therefore be the holder.
        final KvTxn transaction = KvTxn.create()
                .then(
                        KvTxn.create()
                                .when(KvCompare.isMissing(key))
                                .orElse(
                                        KvRead.of(KvRange.key(key)).keysOnly(),
                                        keys.holder().keysOnly()),
                        KvPut.of(key, value).lease(leaseId));
        return store.command(transaction.toCommand()).thenCompose(response -> {
            final KvTxnResult result = KvTxnResult.decode(response);
            final KvTxnResult before = (KvTxnResult) result.results().get(0);
            final long written = result.revision();
            enteredRevision = written;
            if (before.isThen()) {
                return awaitTurn(name, new ClientKey(key, leaseId, written), written, acquired);
            }
            final ClientKey own = new ClientKey(
                    key, leaseId, before.records(0).records().get(0).createRevision());
            return Arrays.equals(before.records(1).records().get(0).key(), key)
                    ? CompletableFuture.completedFuture(acquired.complete(own))
                    : awaitTurn(name, own, written, acquired);
        });
    }

    /** Changes the value of a client's key. Nothing changes if the key was deleted. */
    CompletableFuture<KvTxnResult> publish(final ClientKey own, final byte[] value) {
        final KvTxn transaction =
                KvTxn.create().when(own.isHeld()).then(KvPut.of(own.key, value).lease(own.leaseId));
        return store.command(transaction.toCommand()).thenApply(KvTxnResult::decode);
    }

    /**
     * Waits until a client holds the lock. If the client gets an error or cancels the call, its key is deleted. Otherwise the client could
     * later get the lock and not know it. The key is not deleted if a later call, such as a retry, has written it again.
     *
     * @param written revision at which this call has written the key
     */
    private CompletionStage<Boolean> awaitTurn(
            final byte[] name, final ClientKey own, final long written, final CompletableFuture<ClientKey> acquired) {
        return await(name, own, acquired)
                .thenCompose(done -> confirm(own, written))
                .thenApply(done -> {
                    if (!acquired.complete(own)) {
                        throw new CancellationException();
                    }
                    return true;
                })
                .exceptionallyCompose(failure -> isKeyGone(failure)
                        ? CompletableFuture.failedFuture(failure)
                        : delete(own, KvCompare.unchanged(own.key, written))
                                .handle((revision, unknown) -> failure)
                                .thenCompose(CompletableFuture::failedFuture));
    }

    private static boolean isKeyGone(final Throwable failure) {
        return EtcdError.LEASE_NOT_FOUND.status().equals(EtcdError.statusOf(failure));
    }

    /** Waits until no key of this lock is older than the client's key. */
    private CompletionStage<Void> await(final byte[] name, final ClientKey own, final CompletableFuture<?> acquired) {
        if (acquired.isDone()) {
            return CompletableFuture.failedFuture(new CancellationException());
        }
        return read(new KvLockKeys(name).previous(own.token)).thenCompose(older -> {
            if (older.records().isEmpty()) {
                return CompletableFuture.completedFuture(null);
            }
            onWait.run();
            final CompletableFuture<Void> changed = new CompletableFuture<>();
            final KvRange previous = KvRange.key(older.records().get(0).key());
            final ClientWatches.Handle watch =
                    source.watchAfter(login, previous, older.revision(), new FirstDelete(changed));
            if (source.isBehind(older.revision())) {
                // The leader has answered for this node, which may need long to catch up.
                final CompletableFuture<Void> unused =
                        changed.completeOnTimeout(null, ASK_AGAIN_MS, TimeUnit.MILLISECONDS);
            }
            final CompletionStage<?> end = acquired;
            end.whenComplete((done, failure) -> changed.complete(null));
            return changed.thenCompose(done -> {
                watch.close();
                return await(name, own, acquired);
            });
        });
    }

    /**
     * Checks that the client's key still exists. If the key is gone, the next client may hold the lock already. If another call has written
     * the key after this call, this method writes the key again. Otherwise a failure of that other call would delete the key.
     */
    private CompletionStage<Void> confirm(final ClientKey own, final long written) {
        final byte[] query = KvLockKeys.own(own.key, own.token).toQuery();
        return store.query(query, ReadMode.LINEARIZABLE).thenCompose(response -> {
            final List<KvRecord> found = KvRecords.decode(response).records();
            if (found.isEmpty()) {
                throw EtcdError.LEASE_NOT_FOUND.exception();
            }
            if (found.get(0).modRevision() == written) {
                return CompletableFuture.completedFuture(null);
            }
            final KvTxn again = KvTxn.create()
                    .when(own.isHeld())
                    .then(KvPut.keepingValue(own.key).keepingLease());
            return store.command(again.toCommand()).thenAccept(result -> {
                if (!KvTxnResult.decode(result).isThen()) {
                    throw EtcdError.LEASE_NOT_FOUND.exception();
                }
            });
        });
    }

    /** Releases a lock, or stops waiting for it. The result is the newest revision of the store. */
    CompletionStage<Long> release(final ClientKey own) {
        return delete(own, own.isHeld());
    }

    private CompletionStage<Long> delete(final ClientKey own, final KvCompare condition) {
        final KvTxn transaction = KvTxn.create().when(condition).then(KvDelete.of(KvRange.key(own.key)));
        return store.command(transaction.toCommand())
                .thenApply(response -> KvTxnResult.decode(response).revision());
    }

    /**
     * Returns the key of the client that holds a lock, and the newest revision of the store. The result has no record if the lock is free.
     */
    CompletionStage<KvRecords> holder(final byte[] name) {
        return read(new KvLockKeys(name).holder());
    }

    /** Reads in slices, because any number of keys may begin with the name of a lock. */
    private CompletionStage<KvRecords> read(final KvRead read) {
        final KvPagedRead paged = new KvPagedRead(read);
        final QueryLoop.Reader reader = new QueryLoop.Reader() {
            @Override
            public byte @Nullable [] nextQuery() {
                return paged.nextQuery();
            }

            @Override
            public void onResponse(final byte[] response) {
                paged.onResponse(response);
            }
        };
        return QueryLoop.run(store, ReadMode.LINEARIZABLE, reader).thenApply(done -> paged.result());
    }

    /** Ends a wait when a key is deleted. */
    record FirstDelete(CompletableFuture<Void> deleted) implements ClientWatches.Watcher {
        @Override
        public boolean onChanges(final List<KvChange> changes, final long revision) {
            if (changes.stream().anyMatch(KvChange::isDelete)) {
                deleted.complete(null);
            }
            return true;
        }

        @Override
        public void onCompacted(final long oldestRevision) {
            // The watch may have missed the deletion because of the compaction. End the wait, so that the caller checks
            // the older keys again.
            deleted.complete(null);
        }

        @Override
        public void onRefused(final Status status) {
            deleted.completeExceptionally(status.asRuntimeException());
        }
    }
}
