package io.balsa.snapshot;

import java.io.IOException;
import java.io.OutputStream;
import java.util.Objects;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Receives the bytes of a state, in order.
 *
 * <p>Threading: one thread. Ownership: buffers are borrowed for the call.
 */
@FunctionalInterface
public interface SnapshotSink {
    /**
     * Receives the next bytes of the state.
     *
     * @param length number of bytes, at least 0
     * @throws IOException if the bytes cannot be written; the snapshot is then discarded
     */
    void write(DirectBuffer buffer, int offset, int length) throws IOException;

    /**
     * Returns a stream that writes to this sink. It has no buffer, and closing it has no effect. All parts of a snapshot go to the same sink, so
     * one stream can serve them all.
     */
    default OutputStream asOutputStream() {
        return new OutputStream() {
            private final byte[] single = new byte[1];
            private final UnsafeBuffer view = new UnsafeBuffer();

            @Override
            public void write(final int value) throws IOException {
                single[0] = (byte) value;
                write(single, 0, 1);
            }

            @Override
            public void write(final byte[] bytes, final int offset, final int length) throws IOException {
                Objects.checkFromIndexSize(offset, length, bytes.length);
                view.wrap(bytes);
                SnapshotSink.this.write(view, offset, length);
            }
        };
    }
}
