package io.balsa.node.snapshot;

import io.balsa.apply.ApplyAgent;
import io.balsa.snapshot.SnapshotReader;
import java.util.concurrent.atomic.AtomicReference;
import org.agrona.CloseHelper;
import org.agrona.concurrent.Agent;
import org.jspecify.annotations.Nullable;

/**
 * Loads a received snapshot into the state machine, in parallel with the duty cycle. Meanwhile, the node still answers its leader. It also
 * stores and acknowledges new entries, which it applies after the snapshot was loaded.
 *
 * <p>Threading: the consensus duty cycle calls {@link #offer}. After that, it does not use the state machine until the snapshot is loaded,
 * see {@link io.balsa.apply.StateSnapshots#awaitRestore}. All other methods run in a turn of the {@link SnapshotJobs}. Errors: any exception stops the replica,
 * because the state may be partly replaced. A state on disk that has no room is loaded again later.
 */
final class SnapshotLoader implements Agent {
    private final ApplyAgent apply;
    private final Runnable onLoaded;
    private final AtomicReference<@Nullable SnapshotReader> offered = new AtomicReference<>();

    /** @param onLoaded wakes the consensus duty cycle */
    SnapshotLoader(final ApplyAgent apply, final Runnable onLoaded) {
        this.apply = apply;
        this.onLoaded = onLoaded;
    }

    @Override
    public String roleName() {
        return "snapshot-loader";
    }

    /** Passes a snapshot to the loader, which closes it later. The state must be {@linkplain ApplyAgent#isAtHand at hand}. */
    void offer(final SnapshotReader snapshot) {
        apply.snapshots().awaitRestore();
        offered.setRelease(snapshot);
    }

    @Override
    public int doWork() {
        final SnapshotReader snapshot = offered.getAndSet(null);
        if (snapshot == null) {
            return 0;
        }
        boolean mustWait = false;
        try {
            mustWait = !apply.snapshots().restore(snapshot);
        } finally {
            if (!mustWait) {
                snapshot.close();
            }
        }
        if (mustWait) {
            offered.setRelease(snapshot);
            return 0;
        }
        onLoaded.run();
        return 1;
    }

    @Override
    public void onClose() {
        CloseHelper.close(offered.getAndSet(null));
    }
}
