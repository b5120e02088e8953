package io.balsa.etcd;

import io.balsa.access.Administrators.Scope;
import io.balsa.client.ReadMode;
import io.balsa.disk.PathText;
import io.balsa.etcd.MaintenanceMessages.SnapshotRequest;
import io.balsa.etcd.MaintenanceMessages.SnapshotResponse;
import io.balsa.etcd.bolt.ScratchFile;
import io.balsa.etcd.call.Status;
import io.balsa.kv.KvState;
import io.balsa.kv.KvStateMachine;
import io.balsa.kv.protocol.KvLogins;
import io.balsa.kv.protocol.KvResponses;
import io.balsa.node.NodeConfig;
import io.balsa.node.NodeSetting;
import io.balsa.node.NodeStatus;
import io.balsa.node.RaftNode;
import java.io.IOException;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import org.agrona.CloseHelper;
import org.jspecify.annotations.Nullable;

/**
 * Sends a snapshot of the store as an etcd database file, followed by the hash of that file. The stream sends only as fast as the client
 * reads, and only while the client is an administrator.
 *
 * <p>Threading: any thread.
 */
final class SnapshotStream implements ApiCall.Listener<SnapshotRequest> {
    private static final long UNCONFIRMED = Long.MAX_VALUE;
    private static final long MAJORITY_TIMEOUT_MS = 3000;
    private static final int BLOB_LENGTH = 32 * 1024;
    /** An export leaves room on the disk for this many segments of the log. */
    private static final int SPARE_SEGMENTS = 4;

    private final ApiCall<SnapshotResponse> call;
    private final KvStateMachine state;
    private final RaftNode node;
    private final StoreAccess store;
    private final StoreScans scans;
    private final AdminGate gate;
    private final MessageDigest hash = DatabaseExport.newHash();
    private final CompletableFuture<Status> end = new CompletableFuture<>();
    private boolean isRequested;
    private @Nullable ScratchFile file;
    private long offset;

    SnapshotStream(
            final ApiCall<SnapshotResponse> call,
            final StoreAccess store,
            final KvStateMachine state,
            final RaftNode node,
            final StoreScans scans,
            final AdminGate gate) {
        this.call = call;
        this.store = store;
        this.state = state;
        this.node = node;
        this.scans = scans;
        this.gate = gate;
    }

    @Override
    public void onRequest(final SnapshotRequest request) {
        isRequested = true;
        final CompletionStage<Status> ended = end;
        ended.exceptionally(EtcdError::statusOf).thenAccept(this::finish);
        final CompletableFuture<Long> newest = store.query(
                        KvLogins.asThisProcess(KvState.toQuery()), ReadMode.LINEARIZABLE)
                .thenApply(KvResponses::revision)
                .exceptionally(_ -> UNCONFIRMED)
                .completeOnTimeout(UNCONFIRMED, MAJORITY_TIMEOUT_MS, TimeUnit.MILLISECONDS);
        scans.start(newest.thenCompose(this::check), end, this::export);
    }

    /** @param newestRevision the revision that a majority has confirmed. The leader may have answered for a node that is cut off */
    private CompletableFuture<?> check(final long newestRevision) {
        final NodeStatus status = node.status();
        if (status.leaderId() == 0 || state.revision() < newestRevision) {
            throw Status.FAILED_PRECONDITION
                    .withDescription(
                            "balsa: no majority confirms the state of this node, so a snapshot could lack writes:"
                                    + " leaderId=" + status.leaderId() + ", revision=" + state.revision()
                                    + "; wait for a leader, ask another node, or use "
                                    + PathText.command("backup recover"))
                    .asRuntimeException();
        }
        return gate.admit(call, Scope.GROUP, ReadMode.LOCAL);
    }

    private void export() throws IOException {
        final NodeConfig config = node.config();
        final List<Path> folders = List.of(Path.of(System.getProperty("java.io.tmpdir")), config.dataDirectory());
        final long spareBytes = (long) SPARE_SEGMENTS * config.get(NodeSetting.SEGMENT_BYTES);
        // An administrator need not be a user of the store.
        send(DatabaseExport.write(StoreAccess.wrapping(store, KvLogins.OF_THIS_PROCESS), folders, spareBytes));
    }

    private synchronized void send(final ScratchFile database) throws IOException {
        if (end.isDone()) {
            database.close();
        } else {
            file = database;
            onReady();
        }
    }

    @Override
    public void onLastRequest() {
        if (!isRequested) {
            call.end(Status.INTERNAL.withDescription("the call has no request"));
        }
    }

    @Override
    public synchronized void onReady() {
        final ScratchFile database = file;
        if (database == null) {
            return;
        }
        try {
            final String token = call.token();
            final long length = database.length();
            while (offset < length && call.isReady(BLOB_LENGTH)) {
                if (!gate.isNamedOrMember(call)
                        && !state.callers().isRoot(token == null ? null : store.tokenFor(Tokens.parse(token)))) {
                    end.completeExceptionally(EtcdError.PERMISSION_DENIED.exception());
                    return;
                }
                final byte[] blob = database.read(offset, (int) Math.min(BLOB_LENGTH, length - offset));
                offset += blob.length;
                hash.update(blob);
                call.send(new SnapshotResponse(null, length - offset, blob));
            }
            if (offset == length && !end.isDone()) {
                call.send(new SnapshotResponse(null, 0, hash.digest()));
                end.complete(Status.OK);
            }
        } catch (final IOException e) {
            end.completeExceptionally(StoreScans.failure(e));
        }
    }

    @Override
    public void onCancel() {
        end.completeExceptionally(Status.CANCELLED.asRuntimeException());
    }

    private synchronized void finish(final Status status) {
        CloseHelper.quietClose(file);
        file = null;
        call.end(status);
    }
}
