package io.balsa.log.format;

import io.balsa.codec.EntryFrame;
import io.balsa.codec.FrameChecksum;
import io.balsa.disk.DiskFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Reads the frames in a file piece by piece, and verifies their checksums.
 *
 * <p>Threading: one owner. Ownership: the memory is borrowed until the next {@link #read}.
 */
public final class FrameReader {
    private static final int PIECE_BYTES = 512 << 10;

    private final FrameChecksum checksum = new FrameChecksum();
    private ByteBuffer bytes = ByteBuffer.allocateDirect(PIECE_BYTES);
    private final UnsafeBuffer buffer = new UnsafeBuffer(bytes);

    /**
     * Reads frames from the file into {@link #buffer}, at offset 0. Stops before the first frame that is incomplete or damaged.
     *
     * @param offset start of a frame in the file
     * @param end end of the frames in the file, exclusive
     * @return length of the valid frames in bytes, 0 if the first one is not valid
     */
    public int read(final DiskFile file, final long offset, final long end) throws IOException {
        final int available = (int) Math.min(end - offset, bytes.capacity());
        if (available < EntryFrame.HEADER_LENGTH) {
            return 0;
        }
        file.read(offset, bytes.clear().limit(available));
        final int firstLength = EntryFrame.length(buffer, 0);
        if (firstLength <= EntryFrame.HEADER_LENGTH + EntryFrame.MAX_PAYLOAD_LENGTH
                && EntryFrame.align(firstLength) > bytes.capacity()) {
            bytes = ByteBuffer.allocateDirect(Math.max(EntryFrame.align(firstLength), 2 * bytes.capacity()));
            buffer.wrap(bytes);
            return read(file, offset, end);
        }
        int length = 0;
        while (EntryFrame.isValid(buffer, length, available - length, checksum)) {
            length = next(length);
        }
        return length;
    }

    /** Returns the offset in {@link #buffer} at which the next frame starts. */
    public int next(final int frameOffset) {
        return frameOffset + EntryFrame.align(EntryFrame.length(buffer, frameOffset));
    }

    /** Returns the memory with the frames. */
    public DirectBuffer buffer() {
        return buffer;
    }

    /** Returns a range of the memory with the frames as a {@code ByteBuffer}, so that the caller can write it to a file. */
    public ByteBuffer bytes(final int from, final int toExclusive) {
        return bytes.clear().limit(toExclusive).position(from);
    }
}
