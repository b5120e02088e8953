package io.balsa.disk;

import java.nio.ByteBuffer;

/**
 * A part of a file that is mapped into memory for reading.
 *
 * <p>Threading: any thread can read. Ownership: {@link #buffer()} and all buffers made from it are borrowed until {@link #close}. Access
 * after that can crash the process.
 */
public interface DiskMapping extends AutoCloseable {
    /**
     * Length of the parts that are loaded together. A slow disk reads one in a few milliseconds, and a sync may have to wait that long.
     *
     * @hidden only the node uses it
     */
    int BLOCK_BYTES = 512 << 10;

    /**
     * Returns the number of blocks in a mapping. The last one may be short.
     *
     * @hidden only the node uses it
     */
    static int blockCount(final int length) {
        return (int) (((long) length + BLOCK_BYTES - 1) / BLOCK_BYTES);
    }

    /** Returns the memory as a direct buffer. Always returns the same buffer. */
    ByteBuffer buffer();

    /**
     * Returns whether a block can be read without waiting for the device. False may also mean that this is unknown. Allocates nothing.
     *
     * @hidden only the node uses it
     */
    default boolean isLoaded(final int block) {
        return true;
    }

    /**
     * Reads a block from the device, and waits for that.
     *
     * @hidden only the node uses it
     */
    default void load(final int block) {}

    /** Releases the memory. */
    @Override
    void close();
}
