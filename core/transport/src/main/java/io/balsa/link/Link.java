package io.balsa.link;

import java.io.IOException;
import java.nio.channels.ByteChannel;

/**
 * Transports the bytes of a client connection: through a socket, or through memory if client and node are in the same process. It never
 * blocks.
 *
 * <p>Threading: each side has one owner.
 */
public interface Link extends ByteChannel {
    /**
     * Sets the operations that the owner waits for. The owner's thread is woken as soon as one of these operations is possible, or
     * immediately if one is already possible.
     *
     * @param operations a sum of {@link java.nio.channels.SelectionKey#OP_READ} and {@link java.nio.channels.SelectionKey#OP_WRITE}
     */
    void interest(int operations);

    /** Returns whether bytes may be damaged on the way, so that frames need checksums. */
    boolean needsChecksums();

    /** Tells the other side that no more bytes follow. Bytes from the other side can still be read. */
    void shutdownOutput() throws IOException;
}
