package io.balsa.log.segment;

import static io.balsa.log.format.SegmentLayout.PAGE_LENGTH;

import io.balsa.log.format.SegmentLayout;
import java.io.IOException;
import java.nio.ByteBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Writes batches of frames to the active segment.
 *
 * <p>The frames are first copied into whole pages, and zeroes fill the rest of the last page. In a reused file, a sector could otherwise
 * hold new bytes followed by old bytes. A write of whole pages also spares the kernel a read of the file. The copy of the last page stays
 * here, because the next batch continues it, and the checksums of its sectors change.
 *
 * <p>Threading: the holder of the monitor of the {@link AppendBuffer}.
 */
final class PageWriter {
    /** Longer writes save no further time. */
    private static final int MOST_BYTES = 1 << 20;

    private final ByteBuffer bytes;
    private final UnsafeBuffer pages;

    // Offsets in the segment: of the first page, of the first unwritten byte, and after the last frame. 0 before the
    // first batch.
    private int base;
    private int from;
    private int end;

    /** @param wantedBytes length of the longest single write */
    PageWriter(final int wantedBytes) {
        final int length = SegmentLayout.pageEnd(Math.min(wantedBytes, MOST_BYTES)) + PAGE_LENGTH;
        bytes = ByteBuffer.allocateDirect(length);
        pages = new UnsafeBuffer(bytes);
    }

    /** Begins a batch after the written frames of a segment. */
    void begin(final LogSegment segment) {
        if (end != segment.written()) {
            end = segment.written();
            from = end;
            base = end - end % PAGE_LENGTH;
            pages.putBytes(0, segment.buffer(), base, end - base);
        }
    }

    /** Adds the unwritten frames of a half to the batch. */
    void add(final LogSegment segment, final BufferHalf half) throws IOException {
        final int until = half.end();
        while (end < until) {
            if (end - base == pages.capacity()) {
                writePages(segment);
            }
            final int length = Math.min(until, base + pages.capacity()) - end;
            pages.putBytes(end - base, half.memory(), end - half.base(), length);
            end += length;
        }
    }

    /** Writes the rest of the batch, and shows it to the readers of the segment. */
    void finish(final LogSegment segment) throws IOException {
        final int until = end;
        if (from < until) {
            writePages(segment);
            segment.onWritten(until);
        }
    }

    private void writePages(final LogSegment segment) throws IOException {
        final int pageEnd = SegmentLayout.pageEnd(end);
        pages.setMemory(end - base, pageEnd - end, (byte) 0);
        final int until = from > pageEnd - PAGE_LENGTH ? end : pageEnd;
        // Compute the checksums first, while the pages are in the processor's cache.
        segment.noteSectors(bytes, base, from, until);
        segment.file().file().write(from, bytes.limit(until - base).position(from - base));

        from = end;
        final int lastPage = end - end % PAGE_LENGTH;
        if (lastPage > base) {
            pages.putBytes(0, pages, lastPage - base, end - lastPage);
            base = lastPage;
        }
    }

    /** Forgets the segment, because it is complete or was cut. */
    void leaveSegment() {
        end = 0;
    }

    int memoryBytes() {
        return pages.capacity();
    }
}
