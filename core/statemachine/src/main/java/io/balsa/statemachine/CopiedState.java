package io.balsa.statemachine;

import io.balsa.snapshot.SnapshotSink;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayDeque;
import java.util.Objects;
import java.util.Queue;
import org.agrona.concurrent.UnsafeBuffer;

/** A copy of a state on the heap, in pieces of the size that one call of {@link #write} should have. */
final class CopiedState implements StateSnapshot {
    static final int PIECE_BYTES = 64 << 10;

    private final Queue<byte[]> pieces = new ArrayDeque<>();
    private byte[] last = {};
    private int lastLength;

    private CopiedState() {}

    static CopiedState of(final StateWriter content) {
        try {
            return copy(content);
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        } catch (final OutOfMemoryError e) {
            // With the error as its cause, the exception would stop the node, although its state is intact.
            throw new IllegalStateException(
                    "the heap has no room for a copy of the state; start Java with a higher -Xmx, or return a view from beginSnapshot");
        }
    }

    private static CopiedState copy(final StateWriter content) throws IOException {
        final CopiedState copy = new CopiedState();
        content.writeTo((buffer, offset, length) -> {
            Objects.checkFromIndexSize(offset, length, buffer.capacity());
            for (int done = 0; done < length; ) {
                final int step = Math.min(length - done, copy.makeRoom());
                buffer.getBytes(offset + done, copy.last, copy.lastLength, step);
                copy.lastLength += step;
                done += step;
            }
        });
        return copy;
    }

    /** Returns how many bytes fit into the last piece, at least 1. */
    private int makeRoom() {
        if (lastLength == last.length) {
            // The pieces grow, so that a host with many small groups copies little.
            last = new byte[Math.clamp(4L * last.length, 256, PIECE_BYTES)];
            lastLength = 0;
            pieces.add(last);
        }
        return last.length - lastLength;
    }

    @Override
    public boolean write(final SnapshotSink sink) throws IOException {
        final byte[] piece = pieces.poll();
        if (piece != null) {
            sink.write(new UnsafeBuffer(piece), 0, pieces.isEmpty() ? lastLength : piece.length);
        }
        return !pieces.isEmpty();
    }

    @Override
    public long keptBytes() {
        return 0;
    }

    @Override
    public void close() {
        pieces.clear();
    }
}
