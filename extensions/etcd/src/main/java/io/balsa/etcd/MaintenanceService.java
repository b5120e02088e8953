package io.balsa.etcd;

import io.balsa.client.ReadMode;
import io.balsa.etcd.MaintenanceMessages.AlarmRequest;
import io.balsa.etcd.MaintenanceMessages.AlarmResponse;
import io.balsa.etcd.MaintenanceMessages.DefragmentRequest;
import io.balsa.etcd.MaintenanceMessages.DefragmentResponse;
import io.balsa.etcd.MaintenanceMessages.HashKvRequest;
import io.balsa.etcd.MaintenanceMessages.HashKvResponse;
import io.balsa.etcd.MaintenanceMessages.HashRequest;
import io.balsa.etcd.MaintenanceMessages.HashResponse;
import io.balsa.etcd.MaintenanceMessages.MoveLeaderRequest;
import io.balsa.etcd.MaintenanceMessages.MoveLeaderResponse;
import io.balsa.etcd.MaintenanceMessages.SnapshotRequest;
import io.balsa.etcd.MaintenanceMessages.SnapshotResponse;
import io.balsa.etcd.MaintenanceMessages.StatusRequest;
import io.balsa.etcd.MaintenanceMessages.StatusResponse;
import io.balsa.etcd.call.CallKind;
import io.balsa.kv.KvRange;
import io.balsa.kv.KvRead;
import io.balsa.kv.KvRecords;
import io.balsa.kv.KvStateMachine;
import io.balsa.node.NodeStatus;
import io.balsa.node.RaftNode;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** The service {@code etcdserverpb.Maintenance}: the state of this node, and requests of operators. */
final class MaintenanceService {
    /** Clients enable features depending on this version. The tests compare the gateway with it; {@code .ci/programs.sh} reads this line. */
    static final String VERSION = "3.5.30";

    private static final String NAME = "etcdserverpb.Maintenance/";
    private static final String PATH = "/v3/maintenance/";

    private final RaftNode node;
    private final StoreAccess store;
    private final KvStateMachine state;
    private final Headers headers;
    private final ClusterService cluster;
    private final StoreScans scans;
    private final AdminGate gate;
    private final Alarms alarms;

    MaintenanceService(
            final RaftNode node,
            final StoreAccess store,
            final KvStateMachine state,
            final Headers headers,
            final ClusterService cluster,
            final StoreScans scans,
            final AdminGate gate) {
        this.node = node;
        this.store = store;
        this.state = state;
        this.headers = headers;
        this.cluster = cluster;
        this.scans = scans;
        this.gate = gate;
        alarms = new Alarms(node, store, state, headers);
    }

    Alarms alarms() {
        return alarms;
    }

    List<ApiMethod<?, ?>> methods() {
        return List.of(
                ApiMethod.unary(
                        NAME + "Status",
                        PATH + "status",
                        StatusRequest.class,
                        StatusResponse.class,
                        (call, request) -> CompletableFuture.completedFuture(status())),
                ApiMethod.unary(
                        NAME + "Alarm",
                        PATH + "alarm",
                        AlarmRequest.class,
                        AlarmResponse.class,
                        (call, request) -> alarms.execute(call.token(), request)),
                ApiMethod.unary(
                        NAME + "Defragment",
                        PATH + "defragment",
                        DefragmentRequest.class,
                        DefragmentResponse.class,
                        // The store reuses free memory by itself.
                        (call, request) -> CompletableFuture.completedFuture(new DefragmentResponse(headers.at(0)))),
                ApiMethod.unary(
                        NAME + "Hash",
                        PATH + "hash",
                        HashRequest.class,
                        HashResponse.class,
                        (call, request) -> ApiMethod.cancelling(
                                contentHash(store.as(call.token()), 0),
                                result -> new HashResponse(headers.at(result.revision()), result.hash()))),
                ApiMethod.unary(
                        NAME + "HashKV",
                        PATH + "hashkv",
                        HashKvRequest.class,
                        HashKvResponse.class,
                        (call, request) -> hash(store.as(call.token()), request)),
                ApiMethod.streaming(
                        NAME + "Snapshot",
                        CallKind.SERVER_STREAM,
                        PATH + "snapshot",
                        SnapshotRequest.class,
                        SnapshotResponse.class,
                        call -> new SnapshotStream(call, store, state, node, scans, gate)),
                ApiMethod.unary(
                        NAME + "MoveLeader",
                        PATH + "transfer-leadership",
                        MoveLeaderRequest.class,
                        MoveLeaderResponse.class,
                        (call, request) -> cluster.lead(call, request.targetId())
                                .thenApply(done -> new MoveLeaderResponse(headers.at(0)))));
    }

    private CompletableFuture<ContentHash> contentHash(final StoreAccess access, final long revision) {
        // This read needs the same rights as the hash, but visits almost no records.
        final KvRead trial =
                KvRead.of(KvRange.all()).after(new byte[1]).keysOnly().limit(1);
        final CompletableFuture<ContentHash> hash = new CompletableFuture<>();
        scans.start(
                access.query(trial.toQuery(), ReadMode.LOCAL).thenAccept(KvRecords::decode),
                hash,
                () -> hash.complete(ContentHash.of(access, revision)));
        return hash;
    }

    private CompletableFuture<HashKvResponse> hash(final StoreAccess access, final HashKvRequest request) {
        final long compactedRevision = state.compactedRevision();
        return ApiMethod.cancelling(contentHash(access, request.revision()), result -> {
            // Like etcd, refuse to hash the records at the revision of the last compaction, although they are readable.
            if (request.revision() > 0 && request.revision() == compactedRevision) {
                throw EtcdError.COMPACTED.exception();
            }
            return new HashKvResponse(
                    headers.at(Math.max(state.revision(), result.revision())),
                    result.hash(),
                    compactedRevision,
                    result.revision());
        });
    }

    /** Returns the status of this node. Every client may see it, even while there is no leader. */
    private StatusResponse status() {
        final NodeStatus status = node.status();
        final List<String> errors = new ArrayList<>();
        if (status.leaderId() == 0) {
            errors.add(String.valueOf(EtcdError.NO_LEADER.status().description()));
        }
        alarms.known()
                .forEach(alarm -> errors.add(
                        "memberID:" + Long.toUnsignedString(alarm.memberId()) + " alarm:" + alarm.alarm() + " "));
        final long sizeBytes = state.room().sizeBytes();
        return new StatusResponse(
                headers.at(state.revision()),
                VERSION,
                sizeBytes,
                status.leaderId(),
                status.commitIndex(),
                status.term(),
                status.appliedIndex(),
                errors,
                sizeBytes,
                status.membership().isLearner(node.config().nodeId()));
    }
}
