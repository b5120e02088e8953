package io.balsa.node.snapshot;

import org.agrona.concurrent.NanoClock;

/**
 * Shows whether the snapshot thread gets on while a state machine writes or loads a snapshot. A load may take any time while it reads.
 *
 * <p>Threading: the snapshot thread reports, and any thread may read.
 */
public final class ViewCalls {
    private final NanoClock clock;
    private volatile long heardNs;
    private volatile boolean isTimed;
    private volatile boolean isRunning;

    ViewCalls(final NanoClock clock) {
        this.clock = clock;
    }

    /** @param showsProgress false for a state on disk, which works on its files without the node */
    void begin(final boolean showsProgress) {
        onProgress();
        isTimed = showsProgress;
        isRunning = true;
    }

    void onProgress() {
        heardNs = clock.nanoTime();
    }

    void end() {
        isRunning = false;
    }

    /** Returns whether a snapshot is being written or loaded in this moment. */
    public boolean isRunning() {
        return isRunning;
    }

    /** Returns for how long the running call has shown no progress, or 0. */
    public long silentNs(final long nowNs) {
        return isRunning && isTimed ? nowNs - heardNs : 0;
    }
}
