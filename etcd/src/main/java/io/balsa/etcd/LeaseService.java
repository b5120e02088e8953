package io.balsa.etcd;

import io.balsa.client.ReadMode;
import io.balsa.etcd.KvMessages.ResponseHeader;
import io.balsa.etcd.LeaseMessages.LeaseGrantRequest;
import io.balsa.etcd.LeaseMessages.LeaseGrantResponse;
import io.balsa.etcd.LeaseMessages.LeaseKeepAliveRequest;
import io.balsa.etcd.LeaseMessages.LeaseKeepAliveResponse;
import io.balsa.etcd.LeaseMessages.LeaseLeasesRequest;
import io.balsa.etcd.LeaseMessages.LeaseLeasesResponse;
import io.balsa.etcd.LeaseMessages.LeaseRevokeRequest;
import io.balsa.etcd.LeaseMessages.LeaseRevokeResponse;
import io.balsa.etcd.LeaseMessages.LeaseStatus;
import io.balsa.etcd.LeaseMessages.LeaseTimeToLiveRequest;
import io.balsa.etcd.LeaseMessages.LeaseTimeToLiveResponse;
import io.balsa.kv.KvException;
import io.balsa.kv.KvLease;
import io.balsa.kv.KvLeaseLayout;
import io.balsa.kv.KvResponses;
import io.balsa.kv.KvStatus;
import io.grpc.MethodDescriptor;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** The service {@code etcdserverpb.Lease}. */
final class LeaseService {
    private static final String NAME = "etcdserverpb.Lease/";
    private static final String PATH = "/v3/lease/";
    private static final String OLD_PATH = "/v3/kv/lease/";
    private static final long MAX_TTL_S = 9_000_000_000L;
    /** Shortest lease in seconds. etcd has the same minimum with its default election timeout. */
    private static final long MIN_TTL_S = 2;

    private static final long MS_PER_S = 1000;

    private final StoreAccess store;
    private final Headers headers;

    LeaseService(final StoreAccess store, final Headers headers) {
        this.store = store;
        this.headers = headers;
    }

    List<ApiMethod<?, ?>> methods() {
        return List.of(
                ApiMethod.unary(
                        NAME + "LeaseGrant",
                        PATH + "grant",
                        LeaseGrantRequest.class,
                        LeaseGrantResponse.class,
                        (call, request) -> grant(store.as(call.token()), request)),
                ApiMethod.unary(
                                NAME + "LeaseRevoke",
                                PATH + "revoke",
                                LeaseRevokeRequest.class,
                                LeaseRevokeResponse.class,
                                (call, request) -> revoke(store.as(call.token()), request))
                        .alsoAt(OLD_PATH + "revoke"),
                ApiMethod.streaming(
                        NAME + "LeaseKeepAlive",
                        MethodDescriptor.MethodType.BIDI_STREAMING,
                        PATH + "keepalive",
                        LeaseKeepAliveRequest.class,
                        LeaseKeepAliveResponse.class,
                        call -> new Renewals(call, store.as(call.token()), headers::at)),
                ApiMethod.unary(
                                NAME + "LeaseTimeToLive",
                                PATH + "timetolive",
                                LeaseTimeToLiveRequest.class,
                                LeaseTimeToLiveResponse.class,
                                (call, request) ->
                                        readKeys(store.as(call.token()), request, new byte[0], new ArrayList<>()))
                        .alsoAt(OLD_PATH + "timetolive"),
                ApiMethod.unary(
                                NAME + "LeaseLeases",
                                PATH + "leases",
                                LeaseLeasesRequest.class,
                                LeaseLeasesResponse.class,
                                (call, request) -> leases(store.as(call.token()), 0, new ArrayList<>()))
                        .alsoAt(OLD_PATH + "leases"));
    }

    private CompletableFuture<LeaseGrantResponse> grant(final StoreAccess access, final LeaseGrantRequest request) {
        if (request.ttl() > MAX_TTL_S) {
            throw EtcdError.LEASE_TTL_TOO_LARGE.exception();
        }
        return access.command(KvLeaseLayout.grant(request.id(), Math.max(MIN_TTL_S, request.ttl()) * MS_PER_S))
                .thenApply(response -> {
                    final KvLease lease = KvLeaseLayout.granted(response);
                    return new LeaseGrantResponse(header(response), lease.id(), lease.ttlMs() / MS_PER_S, "");
                });
    }

    private CompletableFuture<LeaseRevokeResponse> revoke(final StoreAccess access, final LeaseRevokeRequest request) {
        return access.command(KvLeaseLayout.revoke(request.id()))
                .thenApply(response -> new LeaseRevokeResponse(header(response)));
    }

    /** Reads a lease, and those of its keys that follow the given key. Sends more queries if the keys do not fit into one response. */
    private CompletableFuture<LeaseTimeToLiveResponse> readKeys(
            final StoreAccess access,
            final LeaseTimeToLiveRequest request,
            final byte[] after,
            final List<byte[]> keys) {
        return access.query(KvLeaseLayout.lease(request.id(), after), ReadMode.LINEARIZABLE)
                .thenCompose(response -> {
                    final KvLease lease;
                    try {
                        lease = KvLeaseLayout.decodeLease(request.id(), response);
                    } catch (final KvException e) {
                        if (e.status() != KvStatus.LEASE_NOT_FOUND) {
                            throw e;
                        }
                        return CompletableFuture.completedFuture(
                                new LeaseTimeToLiveResponse(headers.at(e.revision()), request.id(), -1, 0, List.of()));
                    }
                    if (request.keys()) {
                        keys.addAll(lease.keys());
                        if (KvLeaseLayout.hasMore(response)) {
                            return readKeys(access, request, keys.get(keys.size() - 1), keys);
                        }
                    }
                    return CompletableFuture.completedFuture(new LeaseTimeToLiveResponse(
                            header(response),
                            request.id(),
                            lease.remainingMs() / MS_PER_S,
                            lease.ttlMs() / MS_PER_S,
                            keys));
                });
    }

    /** Reads all leases whose ids follow the given id, with as many queries as necessary. */
    private CompletableFuture<LeaseLeasesResponse> leases(
            final StoreAccess access, final long afterId, final List<KvLease> leases) {
        return access.query(KvLeaseLayout.leases(afterId), ReadMode.LINEARIZABLE)
                .thenCompose(response -> {
                    leases.addAll(KvLeaseLayout.decodeLeases(response));
                    if (KvLeaseLayout.hasMore(response)) {
                        return leases(access, leases.get(leases.size() - 1).id(), leases);
                    }
                    return CompletableFuture.completedFuture(new LeaseLeasesResponse(
                            header(response),
                            leases.stream()
                                    .sorted(Comparator.comparingLong(KvLease::remainingMs))
                                    .map(lease -> new LeaseStatus(lease.id()))
                                    .toList()));
                });
    }

    private ResponseHeader header(final byte[] response) {
        return headers.at(KvResponses.revision(response));
    }
}
