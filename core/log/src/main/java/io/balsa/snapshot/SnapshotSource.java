package io.balsa.snapshot;

import java.io.InputStream;
import java.util.Objects;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Returns the bytes of a state, in the order in which they were written.
 *
 * <p>Threading: one thread. Ownership: buffers are borrowed for the call.
 */
public interface SnapshotSource {
    /** Returns the number of bytes that were not read yet. */
    long remaining();

    /**
     * Copies the next bytes of the state.
     *
     * @param length number of bytes, from 0 to {@link #remaining}
     * @throws io.balsa.disk.StorageException if the bytes are damaged, cannot be read or do not exist
     */
    void read(MutableDirectBuffer target, int offset, int length);

    /** Returns a stream of the remaining bytes. It has no buffer, and closing it has no effect. It throws the same exceptions as {@link #read}. */
    default InputStream asInputStream() {
        return new InputStream() {
            private final byte[] single = new byte[1];
            private final UnsafeBuffer view = new UnsafeBuffer();

            @Override
            public int read() {
                return read(single, 0, 1) < 0 ? -1 : Byte.toUnsignedInt(single[0]);
            }

            @Override
            public int read(final byte[] bytes, final int offset, final int length) {
                Objects.checkFromIndexSize(offset, length, bytes.length);
                final int count = Math.min(length, available());
                if (count == 0) {
                    return length == 0 ? 0 : -1;
                }
                view.wrap(bytes);
                SnapshotSource.this.read(view, offset, count);
                return count;
            }

            @Override
            public int available() {
                return (int) Math.min(remaining(), Integer.MAX_VALUE);
            }
        };
    }
}
