package io.balsa.log.segment;

import static io.balsa.log.format.SegmentLayout.PAGE_LENGTH;

import io.balsa.log.format.SegmentLayout;
import java.nio.ByteBuffer;
import java.util.concurrent.atomic.AtomicInteger;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/**
 * One half of the {@link AppendBuffer}: the frames of one segment between two offsets.
 *
 * <p>The pages of the memory match those of the segment, so that direct writes need no copy. For that, a half has one page more than its
 * capacity.
 *
 * <p>Threading: only the appender changes it. {@link AppendBuffer} says when other threads may read it.
 */
final class BufferHalf {
    private final AtomicInteger end = new AtomicInteger();
    private UnsafeBuffer memory;
    private ByteBuffer writerView;
    private LogSegment segment;
    private int from;

    // The part of the memory that belongs to this half.
    private int start;
    private int capacity;

    /**
     * Creates an empty half at the end of a segment. Both halves share one memory, because readers such as checksums allocate when their
     * buffer changes.
     */
    BufferHalf(final UnsafeBuffer memory, final int start, final int frameBytes, final LogSegment segment) {
        this.memory = memory;
        this.start = start;
        this.segment = segment;
        writerView = memory.byteBuffer().duplicate();
        capacity = frameBytes;
        beginAt(segment, segment.written());
    }

    /** Returns the length of the memory of a half with this capacity. */
    static int memoryBytes(final int frameBytes) {
        return SegmentLayout.pageEnd(frameBytes) + PAGE_LENGTH;
    }

    /** Allocates memory that begins at a page boundary. The length must be a multiple of a page. */
    static UnsafeBuffer allocatePages(final int length) {
        return new UnsafeBuffer(
                ByteBuffer.allocateDirect(length + PAGE_LENGTH - 1).alignedSlice(PAGE_LENGTH));
    }

    /** Discards all frames. */
    void beginAt(final LogSegment next, final int offset) {
        segment = next;
        from = offset;
        endAt(offset);
    }

    /** Sets the end with release semantics, so a thread that sees it also sees the frames before it. */
    void endAt(final int offset) {
        end.setRelease(offset);
    }

    /** Gives an empty half its own memory if it is too short. The old memory is not freed, because a reader may still use a range of it. */
    void reserve(final int length) {
        if (length > capacity) {
            memory = allocatePages(memoryBytes(length));
            writerView = memory.byteBuffer().duplicate();
            start = 0;
            capacity = length;
        }
    }

    int capacity() {
        return capacity;
    }

    boolean fits(final int length) {
        return end.getPlain() - from + length <= capacity;
    }

    boolean holds(final @Nullable LogSegment other, final int offset) {
        return other == segment && offset >= from && offset < end.getPlain();
    }

    UnsafeBuffer memory() {
        return memory;
    }

    /** Returns the memory for channel I/O. Only the appender sets its position and limit. */
    ByteBuffer bytes() {
        return memory.byteBuffer();
    }

    /** Returns the bytes between two offsets of the segment. Only for the holder of the monitor of the {@link AppendBuffer}. */
    ByteBuffer rangeToWrite(final int offset, final int until) {
        return writerView.limit(until - base()).position(offset - base());
    }

    /** Returns what to subtract from an offset in the segment to get the offset in the memory. */
    int base() {
        return from - from % PAGE_LENGTH - start;
    }

    /** Returns the segment offset after the last frame. */
    int end() {
        return end.getAcquire();
    }
}
