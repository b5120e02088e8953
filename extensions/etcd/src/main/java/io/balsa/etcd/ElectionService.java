package io.balsa.etcd;

import io.balsa.etcd.KvMessages.KeyValue;
import io.balsa.etcd.LockMessages.CampaignRequest;
import io.balsa.etcd.LockMessages.CampaignResponse;
import io.balsa.etcd.LockMessages.LeaderKey;
import io.balsa.etcd.LockMessages.LeaderRequest;
import io.balsa.etcd.LockMessages.LeaderResponse;
import io.balsa.etcd.LockMessages.ProclaimRequest;
import io.balsa.etcd.LockMessages.ProclaimResponse;
import io.balsa.etcd.LockMessages.ResignRequest;
import io.balsa.etcd.LockMessages.ResignResponse;
import io.balsa.etcd.call.CallKind;
import io.balsa.etcd.call.Status;
import io.balsa.etcd.call.StatusException;
import io.balsa.kv.KvRecords;
import io.balsa.kv.KvStateMachine;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** The service {@code v3electionpb.Election}. The leader of an election is the candidate with the oldest key. */
final class ElectionService {
    private static final String NAME = "v3electionpb.Election/";
    private static final String PATH = "/v3/election/";

    private final KvStateMachine store;
    private final ClientWatches source;
    private final StoreAccess access;
    private final Headers headers;

    ElectionService(
            final KvStateMachine store, final ClientWatches source, final StoreAccess access, final Headers headers) {
        this.store = store;
        this.source = source;
        this.access = access;
        this.headers = headers;
    }

    List<ApiMethod<?, ?>> methods() {
        return List.of(
                ApiMethod.unary(
                        NAME + "Campaign",
                        PATH + "campaign",
                        CampaignRequest.class,
                        CampaignResponse.class,
                        this::campaign),
                ApiMethod.unary(
                        NAME + "Proclaim",
                        PATH + "proclaim",
                        ProclaimRequest.class,
                        ProclaimResponse.class,
                        (call, request) -> proclaim(locks(call), request)),
                ApiMethod.unary(
                        NAME + "Leader", PATH + "leader", LeaderRequest.class, LeaderResponse.class, this::leader),
                ApiMethod.streaming(
                        NAME + "Observe",
                        CallKind.SERVER_STREAM,
                        PATH + "observe",
                        LeaderRequest.class,
                        LeaderResponse.class,
                        call -> new Observation(call, source, locks(call), headers)),
                ApiMethod.unary(
                        NAME + "Resign",
                        PATH + "resign",
                        ResignRequest.class,
                        ResignResponse.class,
                        (call, request) -> resign(locks(call), request)));
    }

    private Locks locks(final ApiCall<?> call) {
        return Locks.of(call, access, source);
    }

    private CompletableFuture<CampaignResponse> campaign(final ApiCall<?> call, final CampaignRequest request) {
        call.expectLongWait();
        // Keep only the name. A reference to the request would keep the candidate's proposed value in memory during the
        // wait.
        final byte[] name = request.name();
        final Locks locks = locks(call);
        return ApiMethod.cancelling(
                locks.acquire(name, request.lease(), request.value()),
                own -> new CampaignResponse(
                        headers.at(Math.max(store.revision(), locks.enteredRevision())),
                        new LeaderKey(name, own.key(), own.token(), own.leaseId())));
    }

    private CompletableFuture<ProclaimResponse> proclaim(final Locks locks, final ProclaimRequest request) {
        return locks.publish(key(request.leader()), request.value()).thenApply(result -> {
            if (!result.isThen()) {
                throw unknown("election: not leader");
            }
            return new ProclaimResponse(headers.at(result.revision()));
        });
    }

    private CompletionStage<LeaderResponse> leader(final ApiCall<?> call, final LeaderRequest request) {
        call.markReadOnly();
        return locks(call).holder(request.name()).thenApply(first -> {
            if (first.records().isEmpty()) {
                throw unknown("election: no leader");
            }
            return answer(headers, first);
        });
    }

    static LeaderResponse answer(final Headers headers, final KvRecords first) {
        final KeyValue leader = Translation.keyValue(first.records().get(0));
        return new LeaderResponse(headers.at(first.revision()), leader);
    }

    private CompletionStage<ResignResponse> resign(final Locks locks, final ResignRequest request) {
        return locks.release(key(request.leader())).thenApply(revision -> new ResignResponse(headers.at(revision)));
    }

    private static Locks.ClientKey key(final @Nullable LeaderKey leader) {
        if (leader == null) {
            throw unknown("\"leader\" field must be provided");
        }
        TxnChecks.checkKey(leader.key());
        return new Locks.ClientKey(leader.key(), leader.lease(), leader.rev());
    }

    private static StatusException unknown(final String text) {
        return Status.UNKNOWN.withDescription(text).asRuntimeException();
    }
}
