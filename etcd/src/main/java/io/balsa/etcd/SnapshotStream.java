package io.balsa.etcd;

import io.balsa.client.ReadMode;
import io.balsa.disk.PathText;
import io.balsa.etcd.MaintenanceMessages.SnapshotRequest;
import io.balsa.etcd.MaintenanceMessages.SnapshotResponse;
import io.balsa.etcd.bolt.ScratchFile;
import io.balsa.etcd.call.Status;
import io.balsa.kv.KvStateMachine;
import io.balsa.kv.machine.KvCallers;
import io.balsa.monitoring.Logs;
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
import java.util.function.Function;
import org.agrona.CloseHelper;
import org.jspecify.annotations.Nullable;

/**
 * Sends a snapshot of the store as an etcd database file, followed by the hash of that file. The stream sends only as fast as the client
 * reads, and only while the client has the role root.
 *
 * <p>Threading: any thread.
 */
final class SnapshotStream implements ApiCall.Listener<SnapshotRequest> {
    private static final System.Logger LOGGER = Logs.named(EtcdGateway.class.getName());
    private static final long MAJORITY_TIMEOUT_MS = 3000;
    private static final int BLOB_LENGTH = 32 * 1024;
    /** An export leaves room on the disk for this many segments of the log. */
    private static final int SPARE_SEGMENTS = 4;

    private final ApiCall<SnapshotResponse> call;
    private final StoreAccess user;
    private final KvStateMachine state;
    private final RaftNode node;

    /** The end of the log when the gateway started. */
    private final long startIndex;

    private final StoreScans scans;
    private final BlockingCalls executor;
    private final MessageDigest hash = DatabaseExport.newHash();
    private final CompletableFuture<Status> end = new CompletableFuture<>();
    private boolean isRequested;
    private volatile boolean isNewest;
    private @Nullable ScratchFile file;
    private long offset;

    /**
     * @param user access to the store, with the rights of the client
     * @param executor runs short blocking tasks
     */
    private SnapshotStream(
            final ApiCall<SnapshotResponse> call,
            final StoreAccess user,
            final KvStateMachine state,
            final RaftNode node,
            final long startIndex,
            final StoreScans scans,
            final BlockingCalls executor) {
        this.call = call;
        this.user = user;
        this.state = state;
        this.node = node;
        this.startIndex = startIndex;
        this.scans = scans;
        this.executor = executor;
    }

    /** Returns the handler of the method. Called when the gateway starts. */
    static Function<ApiCall<SnapshotResponse>, ApiCall.Listener<SnapshotRequest>> handler(
            final RaftNode node,
            final StoreAccess store,
            final KvStateMachine state,
            final StoreScans scans,
            final BlockingCalls executor) {
        final long startIndex = node.status().lastIndex();
        return call -> new SnapshotStream(call, store.as(call.token()), state, node, startIndex, scans, executor);
    }

    @Override
    public void onRequest(final SnapshotRequest request) {
        isRequested = true;
        final CompletionStage<Status> ended = end;
        ended.exceptionally(EtcdError::statusOf).thenAccept(this::finish);
        // Prefer the newest state. Without a majority, this node's state is the best that is left.
        final CompletableFuture<Boolean> isNewest = user.catchUp()
                .handle((done, failure) -> failure == null)
                .completeOnTimeout(false, MAJORITY_TIMEOUT_MS, TimeUnit.MILLISECONDS);
        scans.start(isNewest.thenCompose(this::check), end, this::export);
    }

    private CompletableFuture<?> check(final boolean isNewest) {
        final NodeStatus status = node.status();
        // A node that has applied nothing is new, or has lost its data.
        if (!isNewest && status.appliedIndex() < Math.max(1, Math.min(startIndex, status.lastIndex()))) {
            throw Status.FAILED_PRECONDITION
                    .withDescription(
                            "balsa: this node has not applied its log since its start, so a snapshot would lack writes: appliedIndex="
                                    + status.appliedIndex() + ", lastIndex=" + status.lastIndex()
                                    + "; wait for a leader, ask another node, or use "
                                    + PathText.command("backup recover"))
                    .asRuntimeException();
        }
        this.isNewest = isNewest;
        // Only a user with the role root can read all rights.
        return executor.submit(() -> AuthService.users(user, ReadMode.LOCAL).read());
    }

    private void export() throws IOException {
        if (!isNewest) {
            LOGGER.log(
                    System.Logger.Level.WARNING,
                    "a snapshot for etcd may lack the newest writes, because no majority has answered: revision="
                            + state.revision());
        }
        final NodeConfig config = node.config();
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
                if (!KvCallers.of(state).isRoot(token == null ? null : user.tokenFor(Tokens.parse(token)))) {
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
