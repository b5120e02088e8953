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
import io.balsa.etcd.call.CallKind;
import io.balsa.etcd.memory.CallMemory;
import io.balsa.etcd.protobuf.SpooledList;
import io.balsa.kv.KvException;
import io.balsa.kv.KvLease;
import io.balsa.kv.KvStatus;
import io.balsa.kv.protocol.KvLeaseLayout;
import io.balsa.kv.protocol.KvResponses;
import io.balsa.node.NodeStatus;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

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
    private final NodeStatus node;

    LeaseService(final StoreAccess store, final Headers headers, final NodeStatus node) {
        this.node = node;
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
                        (call, request) -> grant(store.of(call), request)),
                ApiMethod.unary(
                                NAME + "LeaseRevoke",
                                PATH + "revoke",
                                LeaseRevokeRequest.class,
                                LeaseRevokeResponse.class,
                                (call, request) -> revoke(store.of(call), request))
                        .alsoAt(OLD_PATH + "revoke"),
                ApiMethod.streaming(
                        NAME + "LeaseKeepAlive",
                        CallKind.BIDI_STREAM,
                        PATH + "keepalive",
                        LeaseKeepAliveRequest.class,
                        LeaseKeepAliveResponse.class,
                        call -> new Renewals(call, store.as(call.token()), headers::at, () -> node.leaderId() != 0)),
                ApiMethod.unary(
                                NAME + "LeaseTimeToLive",
                                PATH + "timetolive",
                                LeaseTimeToLiveRequest.class,
                                LeaseTimeToLiveResponse.class,
                                this::timeToLive)
                        .alsoAt(OLD_PATH + "timetolive"),
                ApiMethod.unary(
                                NAME + "LeaseLeases",
                                PATH + "leases",
                                LeaseLeasesRequest.class,
                                LeaseLeasesResponse.class,
                                (call, request) -> leases(call))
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

    private CompletableFuture<LeaseTimeToLiveResponse> timeToLive(
            final ApiCall<?> call, final LeaseTimeToLiveRequest request) {
        call.markReadOnly();
        final LeaseKeys keys = new LeaseKeys(request, request.keys() ? SpooledList.ofBytes(call.memory()) : List.of());
        return QueryLoop.run(store.of(call), ReadMode.LINEARIZABLE, keys)
                .thenApply(done -> Objects.requireNonNull(keys.answer));
    }

    private CompletableFuture<LeaseLeasesResponse> leases(final ApiCall<?> call) {
        call.markReadOnly();
        final CallMemory memory = call.memory();
        final AllLeases leases = new AllLeases(memory);
        return QueryLoop.run(store.of(call), ReadMode.LINEARIZABLE, leases)
                .thenCompose(done -> memory.process(leases::answer));
    }

    private ResponseHeader header(final byte[] response) {
        return headers.at(KvResponses.revision(response));
    }

    /** Reads a lease, and its keys if the client wants them. */
    private final class LeaseKeys implements QueryLoop.Reader {
        private final LeaseTimeToLiveRequest request;
        private final List<byte[]> keys;
        private byte[] lastKey = new byte[0];
        private @Nullable LeaseTimeToLiveResponse answer;

        LeaseKeys(final LeaseTimeToLiveRequest request, final List<byte[]> keys) {
            this.request = request;
            this.keys = keys;
        }

        @Override
        public byte @Nullable [] nextQuery() {
            return answer == null ? KvLeaseLayout.lease(request.id(), lastKey) : null;
        }

        @Override
        public void onResponse(final byte[] response) {
            final KvLease lease;
            try {
                lease = KvLeaseLayout.decodeLease(request.id(), response);
            } catch (final KvException e) {
                if (e.status() != KvStatus.LEASE_NOT_FOUND) {
                    throw e;
                }
                answer = new LeaseTimeToLiveResponse(headers.at(e.revision()), request.id(), -1, 0, List.of());
                return;
            }
            if (request.keys()) {
                keys.addAll(lease.keys());
            }
            if (request.keys() && KvLeaseLayout.hasMore(response)) {
                lastKey = lease.keys().get(lease.keys().size() - 1);
            } else {
                answer = new LeaseTimeToLiveResponse(
                        header(response), request.id(), lease.remainingMs() / MS_PER_S, lease.ttlMs() / MS_PER_S, keys);
            }
        }
    }

    private record ListedLease(long id, long remainingMs) {}

    /** Reads all leases. Like etcd, the answer starts with the lease that ends first. */
    private final class AllLeases implements QueryLoop.Reader {
        private final CallMemory memory;
        private final SpooledList<ListedLease> leases;
        private long lastId;
        private long revision;
        private boolean hasMore = true;

        AllLeases(final CallMemory memory) {
            this.memory = memory;
            leases = SpooledList.of(ListedLease.class, memory);
        }

        @Override
        public byte @Nullable [] nextQuery() {
            return hasMore ? KvLeaseLayout.leases(lastId) : null;
        }

        @Override
        public void onResponse(final byte[] response) {
            for (final KvLease lease : KvLeaseLayout.decodeLeases(response)) {
                leases.add(new ListedLease(lease.id(), lease.remainingMs()));
                lastId = lease.id();
            }
            hasMore = KvLeaseLayout.hasMore(response);
            revision = KvResponses.revision(response);
        }

        LeaseLeasesResponse answer() {
            final List<LeaseStatus> ids = SpooledList.of(LeaseStatus.class, memory);
            leases.sorted(Comparator.comparingLong(ListedLease::remainingMs))
                    .forEach(each -> ids.add(new LeaseStatus(each.id())));
            return new LeaseLeasesResponse(headers.at(revision), ids);
        }
    }
}
