package io.balsa.etcd;

import io.balsa.etcd.MaintenanceMessages.SnapshotRequest;
import io.balsa.etcd.MaintenanceMessages.SnapshotResponse;
import io.balsa.etcd.bolt.ScratchFile;
import io.balsa.kv.KvStateMachine;
import io.balsa.kv.machine.KvCallers;
import io.balsa.node.NodeConfig;
import io.balsa.node.NodeSetting;
import io.grpc.Status;
import java.io.IOException;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.agrona.CloseHelper;
import org.jspecify.annotations.Nullable;

/**
 * Sends a snapshot of the store as an etcd database file, followed by the hash of that file. The stream sends only as fast as the client
 * reads, and only while the client has the role root.
 *
 * <p>Threading: any thread.
 */
final class SnapshotStream implements ApiCall.Listener<SnapshotRequest> {
    private static final int BLOB_LENGTH = 32 * 1024;
    /** An export leaves room on the disk for this many segments of the log. */
    private static final int SPARE_SEGMENTS = 4;

    private final ApiCall<SnapshotResponse> call;
    private final StoreAccess user;
    private final KvStateMachine state;
    private final NodeConfig config;
    private final StoreScans scans;
    private final BlockingCalls executor;
    private final MessageDigest hash;
    private final CompletableFuture<Status> end = new CompletableFuture<>();
    private boolean isRequested;
    private @Nullable ScratchFile file;
    private long offset;

    /**
     * @param user access to the store, with the rights of the client
     * @param executor runs short blocking tasks
     */
    SnapshotStream(
            final ApiCall<SnapshotResponse> call,
            final StoreAccess user,
            final KvStateMachine state,
            final NodeConfig config,
            final StoreScans scans,
            final BlockingCalls executor) {
        this.call = call;
        this.user = user;
        this.state = state;
        this.config = config;
        this.scans = scans;
        this.executor = executor;
        try {
            hash = MessageDigest.getInstance("SHA-256");
        } catch (final NoSuchAlgorithmException e) {
            throw new IllegalStateException("SHA-256 is not available, although Java requires it", e);
        }
    }

    @Override
    public void onRequest(final SnapshotRequest request) {
        isRequested = true;
        final CompletionStage<Status> ended = end;
        ended.exceptionally(EtcdError::statusOf).thenAccept(this::finish);
        // Check that the user has the role root: only a root user can read all rights.
        scans.start(executor.submit(() -> AuthService.users(user).read()), end, this::export);
    }

    private void export() throws IOException {
        final List<Path> folders = List.of(Path.of(System.getProperty("java.io.tmpdir")), config.dataDirectory());
        final long spareBytes = (long) SPARE_SEGMENTS * config.get(NodeSetting.SEGMENT_BYTES);
        send(DatabaseExport.write(user, folders, spareBytes));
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
                if (!KvCallers.of(state).isRoot(token == null ? null : Tokens.parse(token))) {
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
