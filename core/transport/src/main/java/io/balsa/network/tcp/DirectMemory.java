package io.balsa.network.tcp;

import java.nio.ByteBuffer;
import org.agrona.BufferUtil;
import org.jspecify.annotations.Nullable;

/**
 * Allocates larger buffers for messages that do not fit into the current ones.
 *
 * <p>Threading: stateless.
 */
final class DirectMemory {
    private DirectMemory() {}

    /**
     * Replaces a buffer with a larger one. Copies all bytes to the same offsets in the new buffer, and frees the old buffer.
     *
     * @param capacity capacity in bytes, more than that of the old buffer
     * @return null if the process may not use more direct memory; the old buffer is then unchanged
     */
    static @Nullable ByteBuffer tryReplace(final ByteBuffer smaller, final int capacity) {
        final ByteBuffer larger;
        try {
            larger = ByteBuffer.allocateDirect(capacity);
        } catch (final OutOfMemoryError e) {
            // The direct memory is used up, but the heap is not affected. So the node can continue.
            return null;
        }
        larger.put(0, smaller, 0, smaller.capacity());
        BufferUtil.free(smaller);
        return larger;
    }
}
