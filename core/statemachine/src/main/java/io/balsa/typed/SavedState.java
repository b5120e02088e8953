package io.balsa.typed;

import io.balsa.monitoring.Logs;
import io.balsa.snapshot.SnapshotSink;
import io.balsa.statemachine.StateSnapshot;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.agrona.concurrent.UnsafeBuffer;

/** A copy of the saved state of a service, which is written to a snapshot while the service continues to apply commands. */
final class SavedState implements StateSnapshot {
    private static final System.Logger LOG = Logs.named("io.balsa.typed");
    /** If saving the state takes longer than this, a warning is logged. The value is a quarter of the shortest default election timeout. */
    private static final long LONG_MS = 100;

    private static final int PIECE_BYTES = 64 * 1024;

    private final UnsafeBuffer bytes;
    private int writtenBytes;

    private SavedState(final byte[] bytes) {
        this.bytes = new UnsafeBuffer(bytes);
    }

    /** Saves the state of the service. The bytes are copied, because the service may change its array later. */
    static SavedState of(final Supplier<byte[]> save) {
        final long beginNs = System.nanoTime();
        final byte[] bytes = copy(save);
        final long tookMs = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - beginNs);
        if (tookMs > LONG_MS) {
            LOG.log(
                    Level.WARNING,
                    "the service needed a long time to save its state, and blocked the node during that time: ms="
                            + tookMs
                            + ", bytes=" + bytes.length + "; implement StateMachine.beginSnapshot for a state of this"
                            + " size");
        }
        return new SavedState(bytes);
    }

    /**
     * Returns a copy of the bytes that {@code save} returns. If the heap is too small, the state is still intact, and the node can keep
     * running. So this method throws an exception instead of the {@code OutOfMemoryError}. The error must not be set as the cause of that
     * exception, or the node would stop. All other nodes would stop too, because they save a state of the same size.
     */
    private static byte[] copy(final Supplier<byte[]> save) {
        try {
            return save.get().clone();
        } catch (final OutOfMemoryError e) {
            throw new IllegalStateException(
                    "the heap has no room for the saved state; start Java with a higher -Xmx, or implement"
                            + " StateMachine.beginSnapshot");
        }
    }

    @Override
    public boolean write(final SnapshotSink sink) throws IOException {
        final int length = Math.min(PIECE_BYTES, bytes.capacity() - writtenBytes);
        sink.write(bytes, writtenBytes, length);
        writtenBytes += length;
        return writtenBytes < bytes.capacity();
    }

    @Override
    public long keptBytes() {
        return 0;
    }

    @Override
    public void close() {
        // Nothing to release: the garbage collector frees the bytes.
    }
}
