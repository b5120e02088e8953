package io.balsa.log.format;

import io.balsa.codec.StoredRecord;
import io.balsa.disk.DiskFile;
import io.balsa.disk.StorageException;
import java.io.IOException;
import java.nio.ByteBuffer;
import org.agrona.BufferUtil;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Reads whole segments into memory, one after another. Sectors that were never written are returned as zeroes.
 *
 * <p>A reused file still holds sectors of an earlier segment. This class sets these sectors to zero, so that no other class needs to know
 * about {@link StaleSectors}. The class clears only sectors after the last entry. So a complete entry stays valid, even if one of its
 * sectors equals the old content by chance.
 *
 * <p>The class reads the file instead of mapping it. For a single pass over a log, the page faults of a mapping cost several times as much
 * as reads and checksums together. And if the disk fails, a read throws an exception, while access to a mapping crashes the process.
 *
 * <p>Threading: one owner. Ownership: the result of {@link #buffer} is borrowed until the next {@link #read}.
 */
public final class SegmentImage implements AutoCloseable {
    private static final int HEAP_STEP_BYTES = 1 << 20;
    private static final ByteBuffer NOTHING = ByteBuffer.allocateDirect(0);

    private ByteBuffer memory = NOTHING;
    /** This buffer starts at a page boundary. With other start addresses, AMD processors copy whole pages at a quarter of the speed. */
    private ByteBuffer bytes = memory;
    /** The whole file. A reused file ends with the checksums of its old sectors, which are not part of the segment. */
    private final UnsafeBuffer file = new UnsafeBuffer(bytes);

    private final UnsafeBuffer buffer = new UnsafeBuffer(bytes);
    private final SectorChecksum checksum = new SectorChecksum();

    /** Reads the first {@code length} bytes of a file and returns the segment that these bytes contain. */
    public DirectBuffer read(final DiskFile source, final int length) throws IOException {
        reserve(length);
        // Read into a heap buffer in small steps: for each read, Java allocates a temporary direct buffer of the same
        // size.
        final int step = bytes.isDirect() ? length : HEAP_STEP_BYTES;
        for (int from = 0; from < length; from += step) {
            source.read(from, bytes.clear().limit(Math.min(length, from + step)).position(from));
        }
        file.wrap(bytes, 0, length);
        buffer.wrap(bytes, 0, StaleSectors.capacity(file));
        if (isReused()) {
            buffer.setMemory(SegmentLayout.REUSE_OFFSET, StoredRecord.LENGTH, (byte) 0);
            final StoredRecord header = new StoredRecord();
            header.copyFrom(buffer, SegmentLayout.HEADER_OFFSET);
            if (header.isZero()) {
                zeroStale(SegmentLayout.FRAMES_OFFSET);
            }
        }
        return buffer;
    }

    /** Allocates the memory for a file of this length. */
    public void reserve(final int length) {
        if (bytes.capacity() < length) {
            close();
            memory = allocate(SegmentLayout.pageEnd(length) + SegmentLayout.PAGE_LENGTH);
            bytes = memory.isDirect() ? memory.alignedSlice(SegmentLayout.PAGE_LENGTH) : memory;
        }
    }

    /**
     * Allocates direct memory, or heap memory if the limit for direct memory is reached. The heap usually has room, because it is almost
     * empty when a node starts.
     */
    private static ByteBuffer allocate(final int length) {
        try {
            return ByteBuffer.allocateDirect(length);
        } catch (final OutOfMemoryError e) {
            return allocateInHeap(length);
        }
    }

    private static ByteBuffer allocateInHeap(final int length) {
        try {
            return ByteBuffer.allocate(length);
        } catch (final OutOfMemoryError e) {
            // Throw an exception instead of the OutOfMemoryError: only this allocation has failed, and the process can
            // continue.
            throw new StorageException(
                    "too little direct memory to read a log segment: bytes=" + length
                            + "; start Java with a higher -XX:MaxDirectMemorySize:"
                            + " at least three times this number of bytes",
                    e);
        }
    }

    private boolean isReused() {
        return buffer.capacity() < file.capacity();
    }

    /**
     * Zeroes the sectors in the buffer that still hold data from an earlier use of the file. Starts at {@code from}, the end of the
     * entries.
     */
    void zeroStale(final int from) {
        if (!isReused()) {
            return;
        }
        final ByteBuffer sectors = bytes.duplicate();
        int begin = from;
        while (begin < buffer.capacity()) {
            final int sector = begin / SegmentLayout.SECTOR_LENGTH;
            final int start = sector * SegmentLayout.SECTOR_LENGTH;
            final int end = start + SegmentLayout.SECTOR_LENGTH;
            if (checksum.compute(sectors, start)
                    == file.getInt(buffer.capacity() + sector * Integer.BYTES, SectorTable.BYTE_ORDER)) {
                buffer.setMemory(begin, end - begin, (byte) 0);
            }
            begin = end;
        }
    }

    /** Sets everything from an offset on to zero, like a completed {@link io.balsa.log.segment.SuffixCut}. */
    public void cut(final int from) {
        buffer.setMemory(from, buffer.capacity() - from, (byte) 0);
    }

    /** Returns the segment that was read most recently. */
    public DirectBuffer buffer() {
        return buffer;
    }

    @Override
    public void close() {
        if (memory.capacity() > 0) {
            BufferUtil.free(memory);
            memory = NOTHING;
            bytes = NOTHING;
        }
    }
}
