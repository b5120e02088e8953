package io.balsa.etcd;

import io.balsa.etcd.LockMessages.LockRequest;
import io.balsa.etcd.LockMessages.LockResponse;
import io.balsa.etcd.LockMessages.UnlockRequest;
import io.balsa.etcd.LockMessages.UnlockResponse;
import io.balsa.kv.KvDelete;
import io.balsa.kv.KvRange;
import io.balsa.kv.KvStateMachine;
import io.balsa.kv.KvTxn;
import io.balsa.kv.KvTxnResult;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** The service {@code v3lockpb.Lock}. */
final class LockService {
    private static final String NAME = "v3lockpb.Lock/";
    private static final String PATH = "/v3/lock/";

    private final StoreAccess access;
    private final KvStateMachine store;
    private final ClientWatches source;
    private final Headers headers;

    LockService(
            final StoreAccess access, final KvStateMachine store, final ClientWatches source, final Headers headers) {
        this.access = access;
        this.store = store;
        this.source = source;
        this.headers = headers;
    }

    List<ApiMethod<?, ?>> methods() {
        return List.of(
                ApiMethod.unary(NAME + "Lock", PATH + "lock", LockRequest.class, LockResponse.class, this::lock),
                ApiMethod.unary(
                        NAME + "Unlock",
                        PATH + "unlock",
                        UnlockRequest.class,
                        UnlockResponse.class,
                        (call, request) -> unlock(access.of(call), request)));
    }

    private CompletableFuture<LockResponse> lock(final ApiCall<?> call, final LockRequest request) {
        call.expectLongWait();
        final Locks locks = Locks.of(call, access, source);
        return ApiMethod.cancelling(
                locks.acquire(request.name(), request.lease(), new byte[0]),
                own -> new LockResponse(headers.at(Math.max(store.revision(), locks.enteredRevision())), own.key()));
    }

    private CompletableFuture<UnlockResponse> unlock(final StoreAccess user, final UnlockRequest request) {
        TxnChecks.checkKey(request.key());
        return user.command(KvTxn.create()
                        .then(KvDelete.of(KvRange.key(request.key())))
                        .toCommand())
                .thenApply(response -> new UnlockResponse(
                        headers.at(KvTxnResult.decode(response).revision())));
    }
}
