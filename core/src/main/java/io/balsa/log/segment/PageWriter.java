package io.balsa.log.segment;

import static io.balsa.log.format.SegmentLayout.PAGE_LENGTH;

import io.balsa.disk.DiskFile;
import io.balsa.log.format.SegmentLayout;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Objects;
import org.agrona.CloseHelper;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Writes batches of frames to the active segment, through the page cache or directly to the device.
 *
 * <p>The frames are first copied into aligned pages, and zeroes fill the rest of the last page. In a reused file, a sector could otherwise
 * hold new bytes followed by old bytes. The copy of the last page stays here, because the next batch continues it. So neither kind of write
 * makes the kernel read the file.
 *
 * <p>Threading: the holder of the monitor of the {@link AppendBuffer}.
 */
final class PageWriter {
    /** Longer writes save no further time. */
    private static final int MOST_BYTES = 1 << 20;

    private final ByteBuffer bytes;
    private final UnsafeBuffer pages;
    private @Nullable DiskFile directFile;
    private boolean hasTriedDirectFile;
    private boolean hasWrittenDirectly;
    private boolean isDirect;

    /** Whether the last page went to the page cache, so that a part of it can be written without a read. */
    private boolean isPageCached;

    // Offsets in the segment: of the first page, of the first unwritten byte, and after the last frame. 0 before the
    // first batch.
    private int base;
    private int from;
    private int end;

    /** @param wantedBytes length of the longest single write */
    PageWriter(final int wantedBytes) {
        final int length = SegmentLayout.pageEnd(Math.min(wantedBytes, MOST_BYTES)) + PAGE_LENGTH;
        bytes = ByteBuffer.allocateDirect(length + PAGE_LENGTH - 1).alignedSlice(PAGE_LENGTH);
        pages = new UnsafeBuffer(bytes);
    }

    /** Returns whether the file system takes direct writes. The first call for a segment opens its file, and allocates. */
    boolean canWriteDirectly(final LogSegment segment) {
        if (!hasTriedDirectFile) {
            hasTriedDirectFile = true;
            directFile = segment.file().tryOpenDirect();
        }
        return directFile != null;
    }

    /** Begins a batch after the written frames of a segment. */
    void begin(final LogSegment segment, final boolean isDirectBatch) {
        isDirect = isDirectBatch;
        if (end != segment.written()) {
            end = segment.written();
            from = end;
            base = end - end % PAGE_LENGTH;
            pages.putBytes(0, segment.buffer(), base, end - base);
            isPageCached = true;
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
        final int start = isDirect || !isPageCached ? base : from;
        final int until = start > pageEnd - PAGE_LENGTH ? end : pageEnd;
        // Compute the checksums first, while the pages are in the processor's cache.
        segment.noteSectors(bytes, base, start, until);
        isDirect = isDirect && tryWriteDirectly(start, until);
        if (!isDirect) {
            segment.file().file().write(start, range(start, until));
        }

        isPageCached = !isDirect;
        from = end;
        final int lastPage = end - end % PAGE_LENGTH;
        if (lastPage > base) {
            pages.putBytes(0, pages, lastPage - base, end - lastPage);
            base = lastPage;
        }
    }

    /**
     * A file system may open a file for direct writes, and then refuse them. Java does not tell this from a broken disk. So if the first
     * write fails, the page cache gets the same pages, and their sync decides.
     */
    private boolean tryWriteDirectly(final int start, final int until) throws IOException {
        try {
            Objects.requireNonNull(directFile).write(start, range(start, until));
            hasWrittenDirectly = true;
            return true;
        } catch (final IOException e) {
            if (hasWrittenDirectly) {
                throw e;
            }
            closeDirectFile();
            return false;
        }
    }

    private ByteBuffer range(final int start, final int until) {
        return bytes.limit(until - base).position(start - base);
    }

    private void closeDirectFile() {
        // A direct file holds no unwritten bytes, so a failed close loses nothing.
        CloseHelper.quietClose(directFile);
        directFile = null;
    }

    /** Forgets the segment, because it is complete or was cut. */
    void leaveSegment() {
        closeDirectFile();
        hasTriedDirectFile = false;
        end = 0;
    }

    int memoryBytes() {
        return pages.capacity();
    }
}
