package io.balsa.snapshot;

import java.io.IOException;
import java.nio.ByteBuffer;

/**
 * There is not enough direct memory for a chunk of a snapshot. The state machine may have used it up. The heap, the file and the disk are
 * not affected. So only the snapshot fails, and the node continues.
 */
final class MemoryShortage extends IOException {
    private static final long serialVersionUID = 1L;

    private MemoryShortage(final String action, final int length, final OutOfMemoryError cause) {
        super(
                "too little direct memory to " + action + " a snapshot: bytes=" + length
                        + "; start Java with a higher -XX:MaxDirectMemorySize",
                cause);
    }

    /**
     * Allocates the buffer for a chunk.
     *
     * @param action verb for the error message, such as "write"
     */
    static ByteBuffer allocateTo(final String action, final int length) throws MemoryShortage {
        try {
            return ByteBuffer.allocateDirect(length);
        } catch (final OutOfMemoryError e) {
            throw new MemoryShortage(action, length, e);
        }
    }
}
