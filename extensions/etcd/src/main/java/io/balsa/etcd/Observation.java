package io.balsa.etcd;

import io.balsa.etcd.LockMessages.LeaderRequest;
import io.balsa.etcd.LockMessages.LeaderResponse;
import io.balsa.etcd.call.Status;
import io.balsa.kv.KvChange;
import io.balsa.kv.KvRecord;
import io.balsa.kv.KvRecords;
import io.balsa.kv.protocol.KvLockKeys;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Notifies a client of each new leader of an election, and of each new value that a leader proclaims. If the client is slow, it gets only
 * the newest update.
 *
 * <p>Threading: any thread.
 */
final class Observation implements ApiCall.Listener<LeaderRequest>, ClientWatches.Watcher {
    private final ApiCall<LeaderResponse> call;
    private final ClientWatches source;
    private final Locks locks;
    private final Headers headers;
    private byte[] name = new byte[0];
    private ClientWatches.@Nullable Handle watch;
    /** Revision of the last change that was sent to the client. */
    private long sentRevision;

    private boolean hasRequest;
    private boolean isReading;
    private boolean hasChanged;

    Observation(
            final ApiCall<LeaderResponse> call, final ClientWatches source, final Locks locks, final Headers headers) {
        this.call = call;
        this.source = source;
        this.locks = locks;
        this.headers = headers;
    }

    @Override
    public synchronized void onRequest(final LeaderRequest request) {
        name = request.name();
        hasRequest = true;
        read();
    }

    @Override
    public synchronized void onLastRequest() {
        // After a request, the server keeps sending updates until the client ends the call.
        if (!hasRequest) {
            call.end(Status.INTERNAL.withDescription("the call has no request"));
        }
    }

    @Override
    public synchronized void onReady() {
        if (hasChanged) {
            read();
        }
    }

    @Override
    public synchronized void onCancel() {
        final ClientWatches.Handle current = watch;
        if (current != null) {
            current.close();
        }
    }

    @Override
    public synchronized boolean onChanges(final List<KvChange> changes, final long revision) {
        hasChanged = true;
        read();
        return true;
    }

    @Override
    public synchronized void onCompacted(final long oldestRevision) {
        onCancel();
        watch = null;
        hasChanged = true;
        read();
    }

    @Override
    public synchronized void onRefused(final Status status) {
        call.end(status);
    }

    /** Reads the current leader, unless a read is already running. */
    private void read() {
        if (isReading) {
            return;
        }
        isReading = true;
        hasChanged = false;
        locks.holder(name).thenAccept(this::onLeader).whenComplete((done, failure) -> {
            if (failure != null) {
                onCancel();
                call.end(EtcdError.statusOf(failure));
            }
        });
    }

    private synchronized void onLeader(final KvRecords first) {
        isReading = false;
        if (watch == null && !call.isCancelled()) {
            watch = source.watchAfter(call.token(), new KvLockKeys(name).range(), first.revision(), this);
        }
        final KvRecord leader =
                first.records().isEmpty() ? null : first.records().get(0);
        if (leader != null && leader.modRevision() != sentRevision) {
            if (!call.isReady(leader.value().length)) {
                hasChanged = true;
                return;
            }
            sentRevision = leader.modRevision();
            call.send(ElectionService.answer(headers, first));
        }
        if (hasChanged) {
            read();
        }
    }
}
