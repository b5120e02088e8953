package io.balsa.log.segment;

import io.balsa.log.format.SegmentLayout;
import java.io.IOException;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Holds the end of the log: appended frames wait here until they are written to the active segment.
 *
 * <pre>
 *   segment offset   base            written              end
 *                     |   in the file   |   only here      |   free            |
 *   memory            0 ....................................................... capacity
 * </pre>
 *
 * <p>Normally, the appender only copies frames into this memory, so it does not wait for the file system. A thread that syncs the log, or
 * reads it with a cursor, writes all waiting frames to the file with one call. If the memory is full, the appender writes the frames
 * itself.
 *
 * <p>Threading: one thread, the appender, calls {@link #claim}, {@link #publish}, {@link #moveTo}, {@link #truncate} and {@link #restart}.
 * Any thread calls {@link #write}. The following rules make the concurrent calls safe:
 *
 * <ul>
 *   <li>The appender stores {@code end} with release semantics after a frame is complete. {@link #write} reads it with acquire semantics.
 *       So only complete frames are written.
 *   <li>{@code base} and {@code segment} change only under the monitor of this object, which {@link #write} holds. So the memory is not
 *       reused and the segment does not change during a write.
 *   <li>Bytes are written to the file once, in the order of their offsets. The first entry of a segment is written only after its header is
 *       durable. The header is written only after all entries of the previous segment are durable. So a crash can leave unfinished bytes
 *       only at the end of the last segment that has a header.
 * </ul>
 *
 * <p>The active segment is <em>pinned</em>: its file stays open and is not reused. The previous segment stays pinned until all its entries
 * are durable. After that, its file can be reused, even if the disk has no room for a new segment.
 *
 * <p>The monitor is held during a write. The first write to a segment also syncs the previous segment and the new header. The sync thread
 * may wait for the monitor. A {@link QueuedLog} avoids it during these syncs. The monitor is not held while the active segment's entries are
 * synced.
 */
final class AppendBuffer {
    /**
     * Maximum number of waiting bytes for which {@code isWriteShort} returns true. Copying this many bytes takes about as long as waking a
     * thread.
     */
    private static final int SHORT_WRITE_BYTES = 64 << 10;

    private static final VarHandle END;

    static {
        try {
            END = MethodHandles.lookup().findVarHandle(AppendBuffer.class, "end", int.class);
        } catch (final ReflectiveOperationException e) {
            throw new ExceptionInInitializerError(e);
        }
    }

    private int capacity;
    private UnsafeBuffer memory;
    private ByteBuffer bytes;
    private ByteBuffer writeView;

    private LogSegment previous;
    private LogSegment segment;
    private int base;
    private int end;

    /**
     * Creates a buffer that appends at the end of {@code segment}. The caller must have pinned that segment, and this buffer releases the
     * pin.
     */
    AppendBuffer(final int capacity, final LogSegment segment) {
        this.capacity = capacity;
        bytes = ByteBuffer.allocateDirect(capacity);
        writeView = bytes.duplicate();
        memory = new UnsafeBuffer(bytes);
        previous = segment;
        this.segment = segment;
        base = segment.written();
        END.setRelease(this, base);
    }

    /**
     * Returns the offset in {@link #memory()} for a frame of {@code alignedLength} bytes.
     *
     * <p>The segment must have room for the frame; see {@link #room()}. If the memory is full, the waiting frames are written first. If the
     * frame is longer than the whole memory, the memory grows, so call {@link #memory()} afterwards.
     */
    int claim(final int alignedLength) throws IOException {
        if (!fits(alignedLength)) {
            synchronized (this) {
                write();
                base = end;
                if (alignedLength > capacity) {
                    allocate(alignedLength);
                }
            }
        }
        return end - base;
    }

    /** Returns whether this many more bytes fit into the memory without a write. Appender only. */
    boolean fits(final int length) {
        return end - base + length <= capacity;
    }

    /**
     * Replaces the memory with a larger buffer; no frames may be waiting. The old memory is not freed here, because a reader may still use
     * a range of it.
     */
    private void allocate(final int length) {
        final ByteBuffer allocated = ByteBuffer.allocateDirect(length);
        bytes = allocated;
        writeView = allocated.duplicate();
        memory = new UnsafeBuffer(allocated);
        capacity = length;
    }

    /** Appends the frame that the caller has written at the offset that {@link #claim} returned. */
    void publish(final int alignedLength) {
        END.setRelease(this, end + alignedLength);
    }

    /**
     * Writes all waiting frames. If the segment has no header yet, writes the header first, even if no frame waits. Only the last file may
     * lack a header, so call this method before another file is created.
     *
     * @return the segment that was written. The entries of all earlier segments are durable
     */
    synchronized LogSegment write() throws IOException {
        final LogSegment active = segment;
        if (!active.hasHeader()) {
            previous.force();
            active.writeHeader();
            unpinPrevious();
        }
        final int to = (int) END.getAcquire(this);
        final int from = active.written();
        if (from != to) {
            writeView.limit(to - base).position(from - base);
            active.write(writeView);
        }
        return active;
    }

    /**
     * Returns whether {@link #write} would only write a few frames. The result is false at the start of a segment, where a write includes
     * syncs. Appender only.
     */
    boolean isWriteShort() {
        return segment.hasHeader() && end - segment.written() <= SHORT_WRITE_BYTES;
    }

    /** Ends the active segment and continues at the start of {@code next}. Takes over the caller's pin of {@code next}. */
    synchronized void moveTo(final LogSegment next, final long lastIndex) throws IOException {
        write();
        segment.seal(lastIndex);
        previous = segment;
        segment = next;
        base = SegmentLayout.FRAMES_OFFSET;
        END.setRelease(this, base);
    }

    /**
     * Removes the frames at and after {@code offset} in the active segment, if none of them was written to the file yet.
     *
     * @return false if some frames were already written; the caller must then remove them from the file
     */
    synchronized boolean truncate(final int offset) {
        if (offset < segment.written()) {
            return false;
        }
        segment.index().truncate(offset);
        END.setRelease(this, offset);
        return true;
    }

    /**
     * Continues to append at the end of {@code other}, and takes over the caller's pin of that segment. Frames that were waiting are
     * discarded.
     *
     * @param other a segment that was truncated or is empty
     */
    synchronized void restart(final LogSegment other) {
        release();
        previous = other;
        segment = other;
        base = other.written();
        END.setRelease(this, base);
    }

    /** Unpins the segments when the log is closed. */
    synchronized void release() {
        unpinPrevious();
        segment.unpin();
    }

    private void unpinPrevious() {
        if (previous != segment) {
            previous.unpin();
            previous = segment;
        }
    }

    /** Returns the size of the memory in bytes. Any thread may call it, and may see an older value. */
    int capacity() {
        return capacity;
    }

    /** Returns the memory. Appender only. */
    UnsafeBuffer memory() {
        return memory;
    }

    /** Returns the memory as a {@code ByteBuffer}, for channel I/O. Only the appender sets its position and limit. */
    ByteBuffer bytes() {
        return bytes;
    }

    /** Returns the active segment. Appender only. */
    LogSegment segment() {
        return segment;
    }

    /** Returns the segment offset of the first byte in memory. Appender only. */
    int base() {
        return base;
    }

    /** Returns the segment offset after the last frame. Any thread. */
    int end() {
        return (int) END.getAcquire(this);
    }

    /** Returns the number of free bytes in the segment. Appender only. */
    int room() {
        return segment.capacity() - end;
    }

    /** Returns the offset of the entry in the active segment. Appender only. */
    int offsetOf(final long index) {
        return segment.offsetOf(index, memory, base);
    }
}
