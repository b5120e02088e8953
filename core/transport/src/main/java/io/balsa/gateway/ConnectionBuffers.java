package io.balsa.gateway;

import io.balsa.monitoring.Logs;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.concurrent.TimeUnit;
import org.agrona.BufferUtil;
import org.jspecify.annotations.Nullable;

/**
 * Memory for the bytes of client connections. A connection borrows a buffer only while it has bytes to keep, so an idle connection uses
 * none.
 *
 * <p>Buffers that stayed unused for a whole interval are freed, except for a few. Threading: the gateway's thread.
 */
final class ConnectionBuffers {
    private static final Logger LOGGER = Logs.named(ConnectionBuffers.class.getName());
    /** Number of unused buffers that are never freed. So a node with ordinary load does not have to allocate after each idle period. */
    static final int KEPT_SPARE = 64;

    private static final long TRIM_INTERVAL_NS = TimeUnit.SECONDS.toNanos(10);

    private final int bufferBytes;
    private final long maxBuffers;
    private ByteBuffer[] spare = new ByteBuffer[KEPT_SPARE];
    private int spareCount;
    private long bufferCount;
    /** Smallest number of unused buffers in the current interval. The method {@code trim} starts each interval. */
    private int leastSpareCount;

    private long trimmedNs;
    private boolean hasTrimmed;
    /**
     * Whether an allocation has failed. If so, no allocation is tried until {@code trim} resets this flag. Each failed
     * attempt makes the JVM collect garbage and block for half a second.
     */
    private boolean ranOut;

    /**
     * Creates an empty pool.
     *
     * @param bufferBytes size of each buffer
     * @param maxBytes limit for all buffers together; one buffer is always allowed
     */
    ConnectionBuffers(final int bufferBytes, final long maxBytes) {
        this.bufferBytes = bufferBytes;
        maxBuffers = Math.max(1, maxBytes / bufferBytes);
    }

    /** Lends a buffer; returns null if the limit is reached or the process has no memory. */
    @Nullable
    ByteBuffer take() {
        if (spareCount == 0) {
            return allocate();
        }
        spareCount--;
        leastSpareCount = Math.min(leastSpareCount, spareCount);
        return spare[spareCount];
    }

    /**
     * Lends another buffer to a connection that already has one. Returns null if half of the memory is in use, because the other half is
     * reserved for connections without a buffer.
     */
    @Nullable
    ByteBuffer takeMore() {
        return bufferCount - spareCount < maxBuffers / 2 ? take() : null;
    }

    /** Takes a buffer back. */
    void give(final ByteBuffer buffer) {
        if (spareCount == spare.length) {
            spare = Arrays.copyOf(spare, 2 * spareCount);
        }
        spare[spareCount] = buffer;
        spareCount++;
    }

    /** Frees the buffers that were not needed during the last interval. The gateway calls this periodically. */
    void trim(final long nowNs) {
        if (hasTrimmed && nowNs - trimmedNs < TRIM_INTERVAL_NS) {
            return;
        }
        hasTrimmed = true;
        trimmedNs = nowNs;
        for (int count = leastSpareCount - KEPT_SPARE; count > 0; count--) {
            spareCount--;
            BufferUtil.free(spare[spareCount]);
            bufferCount--;
        }
        leastSpareCount = spareCount;
        ranOut = false;
    }

    /** Returns the total size of all buffers, lent or unused, in bytes. */
    long reservedBytes() {
        return bufferCount * bufferBytes;
    }

    private @Nullable ByteBuffer allocate() {
        if (ranOut) {
            return null;
        }
        if (bufferCount < maxBuffers) {
            try {
                final ByteBuffer buffer = ByteBuffer.allocateDirect(bufferBytes);
                bufferCount++;
                return buffer;
            } catch (final OutOfMemoryError e) {
                runOut(e.getMessage());
                return null;
            }
        }
        runOut("client buffers have reached their limit (the remaining memory is kept for the state machine)");
        return null;
    }

    private void runOut(final @Nullable String cause) {
        ranOut = true;
        LOGGER.log(
                Level.WARNING,
                "no memory for more client buffers, so connections that need a buffer are closed: reservedBytes="
                        + reservedBytes() + ", cause=" + cause
                        + "; raise -XX:MaxDirectMemorySize, or lower connection.max or"
                        + " connection.buffer.bytes");
    }
}
