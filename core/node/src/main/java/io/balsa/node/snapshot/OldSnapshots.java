package io.balsa.node.snapshot;

import io.balsa.disk.StorageException;
import io.balsa.snapshot.SnapshotStore;
import java.io.IOException;
import org.agrona.concurrent.Agent;

/**
 * Deletes all snapshots except the newest, if the disk has no room for the log or for a new snapshot. After this deletion, the node no
 * longer needs the log entries before the newest snapshot.
 *
 * <p>Threading: the consensus duty cycle calls {@link #giveUp}, and the snapshot thread calls {@link #doWork}, which may block on disk I/O.
 */
final class OldSnapshots implements Agent {
    private final int nodeId;
    private final SnapshotStore store;
    private final Runnable wakeSnapshots;
    private final Runnable onEnded;
    private volatile boolean isAsked;
    private volatile boolean isWorking;

    /**
     * @param wakeSnapshots wakes the snapshot thread
     * @param onEnded wakes the duty cycle
     */
    OldSnapshots(final int nodeId, final SnapshotStore store, final Runnable wakeSnapshots, final Runnable onEnded) {
        this.nodeId = nodeId;
        this.store = store;
        this.wakeSnapshots = wakeSnapshots;
        this.onEnded = onEnded;
    }

    /** Requests the deletion. */
    void giveUp() {
        isAsked = true;
        wakeSnapshots.run();
    }

    /**
     * Returns whether a requested deletion is still running. That can take long, because the whole newest snapshot is read and checked
     * first.
     */
    boolean isBusy() {
        return isAsked || isWorking;
    }

    @Override
    public String roleName() {
        return "old-snapshots";
    }

    @Override
    public int doWork() {
        if (!isAsked) {
            return 0;
        }
        isWorking = true;
        isAsked = false;
        try {
            store.keepOnlyNewest();
        } catch (final StorageException e) {
            if (e.isDamage()) {
                SnapshotEvents.damaged(nodeId, e);
            }
        } catch (final IOException e) {
            // Ignore the error. The remaining old snapshots are deleted after the next snapshot is taken.
            return 1;
        } finally {
            isWorking = false;
            onEnded.run();
        }
        return 1;
    }
}
