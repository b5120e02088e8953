package io.balsa.node.snapshot;

import io.balsa.apply.AppliedSnapshot;
import io.balsa.disk.SnapshotRecord;
import io.balsa.snapshot.CheckpointScan;
import io.balsa.snapshot.SnapshotDraft;
import io.balsa.snapshot.SnapshotFile;
import io.balsa.snapshot.SnapshotStore;
import java.io.IOException;
import java.util.concurrent.atomic.AtomicReference;
import org.agrona.CloseHelper;
import org.agrona.concurrent.Agent;
import org.jspecify.annotations.Nullable;

/**
 * Writes snapshots, one at a time. Each duty cycle writes a limited number of bytes.
 *
 * <p>Threading: the apply thread calls {@link #offer}, {@link #isBusy} and {@link #poll}. All other methods run on the
 * thread of the agent. That must be a separate thread, because it blocks on disk I/O. Snapshots and results pass
 * between the threads through release stores and acquire loads.
 *
 * <p>Errors: if the disk or the state view fails, or if memory runs out, only this snapshot fails. {@link #poll} reports the error, the
 * file is deleted, and the previous snapshot stays the newest one.
 */
public final class SnapshotAgent implements Agent {
    /** Reading loads the disk less than writing. So this many bytes of a checkpoint count as one written byte. */
    private static final int READS_PER_WRITE = 4;

    private final SnapshotStore store;
    private final Runnable onResult;
    private final AtomicReference<@Nullable AppliedSnapshot> offered = new AtomicReference<>();
    private final AtomicReference<@Nullable SnapshotResult> result = new AtomicReference<>();
    private volatile boolean closed;
    private boolean busy;
    /** Published together with the offered snapshot. */
    private int recordBytes;

    private @Nullable SnapshotRecord record;

    private @Nullable AppliedSnapshot snapshot;
    private @Nullable SnapshotDraft writer;
    private @Nullable CheckpointScan scan;
    private long checkpointBytes;

    /**
     * Creates an idle agent.
     *
     * @param onResult wakes the thread that polls; called by the thread of the agent
     */
    public SnapshotAgent(final SnapshotStore store, final Runnable onResult) {
        this.store = store;
        this.onResult = onResult;
    }

    @Override
    public String roleName() {
        return "snapshot";
    }

    /** Returns whether a snapshot is being written, or a result was not polled yet. */
    public boolean isBusy() {
        return busy;
    }

    /** Passes a snapshot to the agent, which closes it later. The agent must not be {@link #isBusy busy}. */
    public void offer(final AppliedSnapshot taken) {
        offer(taken, 0);
    }

    /** Like the other {@code offer}, but a snapshot of at most {@code mostRecordBytes} becomes a record instead of a file. */
    void offer(final AppliedSnapshot taken, final int mostRecordBytes) {
        if (busy) {
            throw new IllegalStateException("another snapshot is still being written: offered=" + taken.head());
        }
        busy = true;
        recordBytes = mostRecordBytes;
        // This must be a volatile write. Otherwise onClose could miss the snapshot while this thread misses the closed
        // flag, and the snapshot would never be closed.
        offered.set(taken);
        if (closed) {
            closeOffered();
        }
    }

    /** Returns whether {@link #poll} has a result. Any thread may call this. */
    public boolean isEnded() {
        return result.getAcquire() != null;
    }

    /** Returns the result of the last snapshot, or null if there is no new result. Each result is returned only once. */
    public @Nullable SnapshotResult poll() {
        final SnapshotResult ended = result.getAcquire();
        if (ended != null) {
            result.setRelease(null);
            busy = false;
        }
        return ended;
    }

    /**
     * Returns the number of bytes written so far for the current snapshot, or 0 if there is none. Only the agent's
     * thread may call this.
     */
    public long writtenBytes() {
        final SnapshotDraft opened = writer;
        return opened == null ? 0 : opened.contentLength();
    }

    /** Returns whether {@link #doWork} has a step to do. */
    boolean hasSnapshot() {
        return snapshot != null || offered.get() != null;
    }

    /** Returns whether the replica is short of memory because of the current snapshot. */
    boolean isUrgent() {
        final AppliedSnapshot underWay = snapshot == null ? offered.get() : snapshot;
        return underWay != null && underWay.brake().isUrgent();
    }

    /** Gives up the current snapshot for a newer one that will be loaded. Its view would keep the whole old state beside the new one. */
    void dropFor(final SnapshotFile received) {
        final AppliedSnapshot underWay = snapshot == null ? take() : snapshot;
        if (underWay != null && !underWay.head().hasFiles()) {
            end(underWay, received, null);
        }
    }

    /** Same as {@link #writtenBytes}, plus the bytes that were written to a checkpoint, and a share of those that were read from it. */
    long pacedBytes() {
        return writtenBytes() + checkpointBytes + (scan == null ? 0 : scan.readBytes() / READS_PER_WRITE);
    }

    @Override
    public int doWork() {
        final AppliedSnapshot underWay = snapshot == null ? take() : snapshot;
        if (underWay == null) {
            return 0;
        }
        try {
            step(underWay);
        } catch (final Exception e) {
            end(underWay, null, e);
        } catch (final OutOfMemoryError | StackOverflowError e) {
            // The state is unchanged, so fail only this snapshot, and do not stop the node. Stopping could take down
            // the whole cluster, because every node may get this error when it writes a snapshot.
            end(underWay, null, new IllegalStateException("too little memory to write the snapshot: cause=" + e, e));
        }
        return 1;
    }

    @Override
    public void onClose() {
        closed = true;
        closeOffered();
        final AppliedSnapshot underWay = snapshot;
        if (underWay != null) {
            end(underWay, null, new IllegalStateException("the node stopped while it was writing the snapshot"));
        }
    }

    private @Nullable AppliedSnapshot take() {
        snapshot = offered.getAndSet(null);
        return snapshot;
    }

    private void step(final AppliedSnapshot underWay) throws IOException {
        final SnapshotDraft opened = writer;
        if (scan == null && underWay.head().hasFiles()) {
            final long bytes = underWay.stepCheckpoint();
            checkpointBytes += bytes;
            if (bytes <= 0) {
                underWay.finishCheckpoint();
                scan = new CheckpointScan(store, underWay.head());
            }
        } else if (opened == null) {
            if (scan == null || !scan.step()) {
                begin(underWay);
            }
        } else if (!underWay.write(opened)) {
            record = opened.toRecord();
            end(underWay, record == null ? opened.file().publish() : null, null);
        }
    }

    private void begin(final AppliedSnapshot underWay) throws IOException {
        final SnapshotFile newest = store.latest();
        if (newest != null && newest.head().index() >= underWay.head().index()) {
            // A snapshot that is at least as new arrived from another node meanwhile, so do not write this one.
            end(underWay, newest, null);
        } else {
            writer = new SnapshotDraft(store, underWay.head(), recordBytes);
            if (scan != null) {
                writer.file().list(scan);
            }
        }
    }

    private void end(final AppliedSnapshot ended, final @Nullable SnapshotFile file, final @Nullable Exception error) {
        final SnapshotDraft opened = writer;
        writer = null;
        snapshot = null;
        CloseHelper.close(scan);
        scan = null;
        checkpointBytes = 0;
        Exception told = error;
        try (ended;
                opened) {
            if (ended.head().hasFiles()) {
                store.deleteCheckpoints();
            }
        } catch (final Exception e) {
            if (told == null) {
                told = e;
            } else {
                told.addSuppressed(e);
            }
        }
        result.setRelease(
                new SnapshotResult(ended.head(), told == null ? file : null, told == null ? record : null, told));
        record = null;
        onResult.run();
    }

    private void closeOffered() {
        final AppliedSnapshot late = offered.getAndSet(null);
        if (late != null) {
            late.close();
        }
    }
}
