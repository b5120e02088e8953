package io.balsa.network.tcp;

import java.nio.ByteBuffer;
import org.agrona.BufferUtil;
import org.jspecify.annotations.Nullable;

/**
 * Allocates larger buffers for the rare messages that do not fit into the normal ones.
 *
 * <p>Threading: stateless.
 */
final class DirectMemory {
    private DirectMemory() {}

    /**
     * Replaces a buffer with a larger one. The content is copied to the same position, and the old buffer is freed.
     *
     * @param capacity capacity in bytes, more than that of the old buffer
     * @return null if the process may not use more direct memory; the old buffer is then unchanged
     */
    static @Nullable ByteBuffer tryReplace(final ByteBuffer smaller, final int capacity) {
        final ByteBuffer larger;
        try {
            larger = ByteBuffer.allocateDirect(capacity);
        } catch (final OutOfMemoryError e) {
            // Only the limit for direct memory is reached. The heap is not affected, so the node can continue.
            return null;
        }
        larger.put(0, smaller, 0, smaller.capacity());
        BufferUtil.free(smaller);
        return larger;
    }
}
