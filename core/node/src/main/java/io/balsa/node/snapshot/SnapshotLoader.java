package io.balsa.node.snapshot;

import io.balsa.apply.OwnedState;
import io.balsa.apply.StateSnapshots;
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
 * see {@link StateSnapshots#awaitRestore}. All other methods run in a turn of the {@link SnapshotJobs}. Errors: any exception stops the replica,
 * because the state may be partly replaced. A state on disk that has no room is loaded again later.
 */
final class SnapshotLoader implements Agent {
    /** A snapshot, and the state that the duty cycle has passed on for it. */
    private record Load(StateSnapshots state, SnapshotReader snapshot) {}

    private final Runnable onLoaded;
    private final AtomicReference<@Nullable Load> offered = new AtomicReference<>();

    /** @param onLoaded wakes the consensus duty cycle */
    SnapshotLoader(final Runnable onLoaded) {
        this.onLoaded = onLoaded;
    }

    @Override
    public String roleName() {
        return "snapshot-loader";
    }

    /** Passes the state and a snapshot to the loader, which closes the snapshot later. */
    void offer(final OwnedState state, final SnapshotReader snapshot) {
        final Load load = new Load(state.snapshots(), snapshot);
        load.state.awaitRestore();
        offered.setRelease(load);
    }

    /** Returns the snapshot that {@link #doWork} will load, or null. */
    @Nullable
    SnapshotReader next() {
        final Load load = offered.get();
        return load == null ? null : load.snapshot;
    }

    @Override
    public int doWork() {
        final Load load = offered.getAndSet(null);
        if (load == null) {
            return 0;
        }
        boolean mustWait = false;
        try {
            mustWait = !load.state.restore(load.snapshot);
        } finally {
            if (!mustWait) {
                load.snapshot.close();
            }
        }
        if (mustWait) {
            offered.setRelease(load);
            return 0;
        }
        onLoaded.run();
        return 1;
    }

    @Override
    public void onClose() {
        final Load load = offered.getAndSet(null);
        CloseHelper.close(load == null ? null : load.snapshot);
    }
}
