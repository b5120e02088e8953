package io.balsa.etcd;

import io.balsa.etcd.MaintenanceMessages.SnapshotRequest;
import io.balsa.etcd.MaintenanceMessages.SnapshotResponse;
import io.grpc.Status;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;
import java.util.concurrent.Executor;
import org.agrona.CloseHelper;
import org.jspecify.annotations.Nullable;

/**
 * Sends a snapshot of the store as an etcd database file, followed by the hash of that file. The stream sends only as fast as the client
 * reads.
 *
 * <p>Threading: any thread.
 */
final class SnapshotStream implements ApiCall.Listener<SnapshotRequest> {
    private static final int BLOB_LENGTH = 32 * 1024;

    private final ApiCall<SnapshotResponse> call;
    private final StoreAccess user;
    private final StoreAccess all;
    private final Executor executor;
    private final MessageDigest hash;
    private @Nullable FileChannel file;
    private long offset;

    /**
     * @param user access to the store, with the rights of the client
     * @param all access to the store, with all rights
     * @param executor runs blocking tasks
     */
    SnapshotStream(
            final ApiCall<SnapshotResponse> call,
            final StoreAccess user,
            final StoreAccess all,
            final Executor executor) {
        this.call = call;
        this.user = user;
        this.all = all;
        this.executor = executor;
        try {
            hash = MessageDigest.getInstance("SHA-256");
        } catch (final NoSuchAlgorithmException e) {
            throw new IllegalStateException("SHA-256 is not available, although Java requires it", e);
        }
    }

    @Override
    public void onRequest(final SnapshotRequest request) {
        executor.execute(() -> {
            try {
                // Check that the user has the role root: only a root user can read all rights.
                AuthService.users(user).read();
                start(new DatabaseExport(all).write());
            } catch (final IOException e) {
                fail(e);
            } catch (final RuntimeException e) {
                call.end(EtcdError.statusOf(e));
            }
        });
    }

    private synchronized void start(final FileChannel database) {
        file = database;
        onReady();
    }

    @Override
    public void onLastRequest() {
        // Do not end the call here: sending the snapshot may not have finished yet.
    }

    @Override
    public synchronized void onReady() {
        final FileChannel database = file;
        if (database == null) {
            return;
        }
        try {
            if (call.isCancelled()) {
                onCancel();
                return;
            }
            final long length = database.size();
            while (offset < length && call.isReady(BLOB_LENGTH)) {
                final ByteBuffer blob = ByteBuffer.allocate((int) Math.min(BLOB_LENGTH, length - offset));
                final int count = database.read(blob, offset);
                final byte[] bytes = Arrays.copyOf(blob.array(), count);
                offset += count;
                hash.update(bytes);
                call.send(new SnapshotResponse(null, length - offset, bytes));
            }
            if (offset == length) {
                call.send(new SnapshotResponse(null, 0, hash.digest()));
                call.end(Status.OK);
                onCancel();
            }
        } catch (final IOException e) {
            fail(e);
            onCancel();
        }
    }

    private void fail(final IOException cause) {
        call.end(Status.INTERNAL.withDescription("balsa: no snapshot: " + cause).withCause(cause));
    }

    @Override
    public synchronized void onCancel() {
        CloseHelper.quietClose(file);
        file = null;
    }
}
