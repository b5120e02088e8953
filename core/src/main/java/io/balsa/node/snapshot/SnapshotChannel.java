package io.balsa.node.snapshot;

import io.balsa.snapshot.SnapshotConfig;

/** The host's two rings between the duty cycle and the snapshot thread. */
public final class SnapshotChannel {
    final SnapshotRing in = new SnapshotRing(SnapshotConfig.MAX_CHUNK_LENGTH);
    final SnapshotRing out = new SnapshotRing(SnapshotConfig.MAX_CHUNK_LENGTH);
    final Runnable wakeConsensus;

    /** @param wakeConsensus wakes the duty cycle; called on the snapshot thread */
    public SnapshotChannel(final Runnable wakeConsensus) {
        this.wakeConsensus = wakeConsensus;
    }
}
