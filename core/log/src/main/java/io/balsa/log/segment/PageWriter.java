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
 * <p>A batch consists of whole pages, which spares the kernel a read of the file. Long runs of them are written straight from the halves of
 * the {@link AppendBuffer}. The other pages are copies:
 *
 * <pre>
 *   | first page | older half ...            | page of both | current half ...          | last page, zeroes |
 *   |    copy    |                           |     copy     |                           |       copy        |
 * </pre>
 *
 * <p>The last page is a copy because the appender goes on filling it, while the file needs zeroes after the last frame. In a reused file, a
 * sector could otherwise hold new bytes followed by old bytes. That copy stays here, and is the first page of the next batch.
 *
 * <p>Threading: the holder of the monitor of the {@link AppendBuffer}.
 */
final class PageWriter {
    /** Shorter runs are copied, too. A batch in one piece needs fewer system calls. */
    private static final int LEAST_RUN_BYTES = 4 * PAGE_LENGTH;

    private static final int MOST_PIECES = 5;

    private final UnsafeBuffer copies = BufferHalf.allocatePages(2 * (LEAST_RUN_BYTES + PAGE_LENGTH));
    private final ByteBuffer[] viewsOfCopies = new ByteBuffer[MOST_PIECES];
    private final ByteBuffer[] pieces = new ByteBuffer[MOST_PIECES];
    private int pieceCount;

    // Offsets in the copies: of the first byte that is in no piece yet, and after the last frame.
    private int copiedFrom;
    private int copiedEnd;

    /** Offset in the segment after the last frame. 0 before the first batch. */
    private int end;

    /** Whether the last page went to the page cache, so that a part of it can be written without a read. */
    private boolean isPageCached;

    private @Nullable DiskFile directFile;
    private boolean hasTriedDirectFile;

    PageWriter() {
        for (int i = 0; i < MOST_PIECES; i++) {
            viewsOfCopies[i] = copies.byteBuffer().duplicate();
        }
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
    void begin(final LogSegment segment) {
        pieceCount = 0;
        copiedFrom = 0;
        if (end != segment.written()) {
            end = segment.written();
            copiedEnd = end % PAGE_LENGTH;
            copies.putBytes(0, segment.buffer(), end - copiedEnd, copiedEnd);
            isPageCached = true;
        }
    }

    /** Adds the unwritten frames of a half to the batch. */
    void add(final BufferHalf half) {
        final int until = half.end();
        final int runFrom = SegmentLayout.pageEnd(end);
        final int runUntil = until - until % PAGE_LENGTH;
        if (runUntil - runFrom >= LEAST_RUN_BYTES) {
            copy(half, runFrom);
            endCopies();
            pieces[pieceCount++] = half.rangeToWrite(runFrom, runUntil);
            end = runUntil;
        }
        copy(half, until);
    }

    private void copy(final BufferHalf half, final int until) {
        if (end < until) {
            copies.putBytes(copiedEnd, half.memory(), end - half.base(), until - end);
            copiedEnd += until - end;
            end = until;
        }
    }

    private void endCopies() {
        final int pageEnd = SegmentLayout.pageEnd(copiedEnd);
        if (copiedFrom < pageEnd) {
            copies.setMemory(copiedEnd, pageEnd - copiedEnd, (byte) 0);
            pieces[pieceCount] = viewsOfCopies[pieceCount].limit(pageEnd).position(copiedFrom);
            pieceCount++;
            copiedFrom = pageEnd;
        }
    }

    /**
     * Writes the batch, and shows it to the readers of the segment.
     *
     * @param isDirect whether to write directly, and to sync. All earlier frames must be durable
     */
    void finish(final LogSegment segment, final boolean isDirect) throws IOException {
        final int from = segment.written();
        if (from == end) {
            return;
        }
        endCopies();
        final int pageStart = from - from % PAGE_LENGTH;
        noteSectors(segment, pageStart, from);
        if (isDirect) {
            writeDirectly(segment, pageStart);
        } else {
            writeToCache(segment, pageStart, from);
        }
        final int lastBytes = end % PAGE_LENGTH;
        if (copiedEnd > lastBytes) {
            copies.putBytes(0, copies, copiedEnd - lastBytes, lastBytes);
            copiedEnd = lastBytes;
        }
    }

    private void noteSectors(final LogSegment segment, final int pageStart, final int from) {
        // A page that had frames before has its zeroes already.
        final int until = isWithinOldPage(pageStart, from) ? end : SegmentLayout.pageEnd(end);
        for (int i = 0, at = pageStart; i < pieceCount; at += pieces[i++].remaining()) {
            final ByteBuffer piece = pieces[i];
            final int position = piece.position();
            final int limit = piece.limit();
            segment.noteSectors(piece, at - position, Math.max(at, from), Math.min(at + limit - position, until));
            piece.limit(limit).position(position);
        }
    }

    private boolean isWithinOldPage(final int pageStart, final int from) {
        return from > pageStart && end <= pageStart + PAGE_LENGTH;
    }

    private void writeToCache(final LogSegment segment, final int pageStart, final int from) throws IOException {
        final int start = isPageCached ? from : pageStart;
        if (isPageCached && isWithinOldPage(pageStart, from)) {
            pieces[0].limit(end - pageStart);
        }
        pieces[0].position(pieces[0].position() + start - pageStart);
        segment.file().file().write(start, pieces, pieceCount);
        isPageCached = true;
        segment.onWritten(end);
    }

    private void writeDirectly(final LogSegment segment, final int pageStart) throws IOException {
        final DiskFile file = Objects.requireNonNull(directFile);
        file.write(pageStart, pieces, pieceCount);
        file.force();
        isPageCached = false;
        segment.onSynced(end);
    }

    /** Forgets the segment, because it is complete or was cut. */
    void leaveSegment() {
        // A direct file holds no unwritten bytes, so a failed close loses nothing.
        CloseHelper.quietClose(directFile);
        directFile = null;
        hasTriedDirectFile = false;
        end = 0;
    }

    int memoryBytes() {
        return copies.capacity();
    }
}
