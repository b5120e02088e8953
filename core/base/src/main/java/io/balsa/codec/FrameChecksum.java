package io.balsa.codec;

import java.nio.ByteBuffer;
import java.util.zip.CRC32C;
import org.agrona.DirectBuffer;

/**
 * Computes the CRC32C (Castagnoli) of a range of a buffer, with the JDK's intrinsic.
 *
 * <p>An instance caches a duplicate of the direct {@link ByteBuffer} that it has read last. If an instance is always used with the same
 * buffer, it allocates nothing after the first call. So use a separate object for each long-lived buffer.
 *
 * <p>Threading: one thread at a time. Ownership: buffers are borrowed for the call, and their positions do not change.
 */
public final class FrameChecksum {
    private static final ByteBuffer NONE = ByteBuffer.allocateDirect(0);

    /**
     * Maximum number of bytes per CRC32C call, for data that is not in the processor's cache. Longer calls are slower for such data. The
     * JDK then reads from three positions at once (640 or 2,048 bytes apart), and the processor's prefetching works poorly.
     */
    private static final int COLD_PIECE_LENGTH = 1536;

    private final CRC32C crc = new CRC32C();
    private final int pieceLength;
    private ByteBuffer source = NONE;
    private ByteBuffer view = NONE;
    private long sourceAddress;

    /** Creates a calculator for bytes that are probably in the processor's cache, because they were used recently. */
    public FrameChecksum() {
        this(Integer.MAX_VALUE);
    }

    private FrameChecksum(final int pieceLength) {
        this.pieceLength = pieceLength;
    }

    /**
     * Creates a calculator for bytes that are not in the processor's cache, such as those of files. It computes the same checksums as any
     * other calculator.
     */
    public static FrameChecksum forColdBytes() {
        return new FrameChecksum(COLD_PIECE_LENGTH);
    }

    /** Allocates now what the first call of {@link #compute} with this buffer would allocate. */
    public void prepare(final DirectBuffer buffer) {
        compute(buffer, 0, 0);
    }

    /**
     * Returns the CRC32C of {@code length} bytes from {@code offset}.
     *
     * @param buffer backed by a byte array or by a {@link ByteBuffer}
     */
    @SuppressWarnings("ReferenceEquality") // Equal buffers may use different memory, so compare identity.
    public int compute(final DirectBuffer buffer, final int offset, final int length) {
        buffer.boundsCheck(offset, length);
        if (source != buffer.byteBuffer()) {
            final byte[] array = buffer.byteArray();
            if (array != null) {
                crc.reset();
                crc.update(array, buffer.wrapAdjustment() + offset, length);
                return (int) crc.getValue();
            }
            look(buffer);
        }
        final ByteBuffer range = view;
        final int start = (int) (buffer.addressOffset() - sourceAddress) + offset;
        final int end = start + length;
        range.limit(end).position(start);
        crc.reset();
        for (int rest = length; rest > pieceLength; rest -= pieceLength) {
            range.limit(end - rest + pieceLength);
            crc.update(range);
        }
        range.limit(end);
        crc.update(range);
        return (int) crc.getValue();
    }

    private void look(final DirectBuffer buffer) {
        source = buffer.byteBuffer();
        sourceAddress = buffer.addressOffset() - buffer.wrapAdjustment();
        view = source.duplicate();
    }
}
