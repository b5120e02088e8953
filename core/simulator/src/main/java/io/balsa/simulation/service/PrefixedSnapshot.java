package io.balsa.simulation.service;

import io.balsa.snapshot.SnapshotSink;
import io.balsa.statemachine.StateSnapshot;
import java.io.IOException;
import org.agrona.DirectBuffer;

/** The snapshot of a state machine that wraps another one: first its own bytes, then the snapshot of the other one. */
final class PrefixedSnapshot implements StateSnapshot {
    private final DirectBuffer prefix;
    private final StateSnapshot rest;
    private boolean isPrefixWritten;

    PrefixedSnapshot(final DirectBuffer prefix, final StateSnapshot rest) {
        this.prefix = prefix;
        this.rest = rest;
    }

    @Override
    public boolean write(final SnapshotSink sink) throws IOException {
        if (isPrefixWritten) {
            return rest.write(sink);
        }
        isPrefixWritten = true;
        sink.write(prefix, 0, prefix.capacity());
        return true;
    }

    @Override
    public void close() {
        rest.close();
    }
}
