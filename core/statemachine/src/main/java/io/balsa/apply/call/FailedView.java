package io.balsa.apply.call;

import io.balsa.monitoring.Callbacks;
import io.balsa.snapshot.SnapshotSink;
import io.balsa.statemachine.StateSnapshot;
import java.io.IOException;

/**
 * A placeholder for a snapshot view that the state machine could not create. The snapshot then fails in the same way as after a write
 * error.
 */
record FailedView(Exception cause) implements StateSnapshot {
    @Override
    public boolean write(final SnapshotSink sink) throws IOException {
        throw new IOException(
                "the state machine threw an exception in beginSnapshot: cause=" + Callbacks.textOf(cause), cause);
    }

    @Override
    public void close() {
        // There is no state to release.
    }
}
