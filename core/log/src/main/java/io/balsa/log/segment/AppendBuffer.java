package io.balsa.log.segment;

import io.balsa.codec.EntryFrame;
import io.balsa.log.format.SegmentLayout;
import java.io.IOException;
import java.util.concurrent.atomic.AtomicBoolean;
import org.agrona.BitUtil;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Holds the end of the log: appended frames wait here until they are written, and stay a while longer for readers.
 *
 * <pre>
 *   segment offset                       written                 end
 *                    |    also in the file  |   only here         |   free        |
 *   memory           |         older half          |         current half         |
 * </pre>
 *
 * <p>Normally, the appender only copies frames into this memory, so it does not wait for the file system. A thread that syncs the log
 * writes all waiting frames. When the current half is full, the halves change places. If the older half is not written by then, the
 * appender writes it itself.
 *
 * <p>That thread bypasses the page cache if {@link #suitsDirectWrite} allows it. The memory then is the only quick way to the newest frames.
 *
 * <p>Threading: any thread calls {@link #write} and {@link #writeForSync}. Only the appender calls the other methods, unless they say
 * otherwise. The following rules make the concurrent calls safe:
 *
 * <ul>
 *   <li>The appender moves the end of a half only after a frame is complete. So only complete frames are written.
 *   <li>The appender reuses the older half only after the writers have left it.
 *   <li>The segment changes only under the monitor of this object, which writers hold.
 *   <li>Frames are written in the order of their offsets. The first entry of a segment is written only after its header is durable. The
 *       header is written only after all entries of the previous segment are durable. So a crash can leave unfinished bytes only at the end
 *       of the last segment that has a header.
 * </ul>
 *
 * <p>The active segment is <em>pinned</em>: its file stays open and is not reused. The previous segment stays pinned until all its entries
 * are durable. After that, its file can be reused, even if the disk has no room for a new segment.
 *
 * <p>Two kinds of writes hold the monitor while they wait for the disk: the first write to a segment, and a direct write. A
 * {@link QueuedLog} avoids both with {@link #tryWrite}.
 */
final class AppendBuffer {
    /**
     * Maximum number of waiting bytes for which {@code isWriteShort} returns true. Copying this many bytes takes about as long as waking a
     * thread.
     */
    private static final int SHORT_WRITE_BYTES = 64 << 10;

    /** The last part of a segment is not written directly, so that the appender can move to the next segment without a wait. */
    private static final int LAST_PART = 32;

    /** After {@link #expectLateReader}, the page cache gets the frames until the halves have changed places so many times. */
    private static final int CACHED_HALVES = 2;

    private final PageWriter writer = new PageWriter();

    /** Set during a direct write and during {@link #tryWrite}, so that they exclude each other. */
    private final AtomicBoolean isTaken = new AtomicBoolean();

    private LogSegment previous;
    private LogSegment segment;
    private BufferHalf older;
    private volatile BufferHalf current;

    /** The half in which the next write begins. */
    private volatile BufferHalf writing;

    private volatile int cachedHalves;
    private volatile boolean hasFileReader;

    /**
     * Creates a buffer that appends at the end of {@code segment}. The caller must have pinned that segment, and this buffer releases the
     * pin.
     */
    AppendBuffer(final int capacity, final LogSegment segment) {
        previous = segment;
        this.segment = segment;
        final int halfBytes = BitUtil.align(capacity / 2, EntryFrame.ALIGNMENT);
        final UnsafeBuffer memory = BufferHalf.allocatePages(2 * BufferHalf.memoryBytes(halfBytes));
        current = new BufferHalf(memory, 0, halfBytes, segment);
        older = new BufferHalf(memory, memory.capacity() / 2, halfBytes, segment);
        writing = current;
    }

    /**
     * Returns the offset in {@link #memory()} for a frame of {@code alignedLength} bytes.
     *
     * <p>The segment must have room for the frame; see {@link #room()}. If the memory is full, the waiting frames are written first. The
     * memory may change, so call {@link #memory()} afterwards.
     */
    int claim(final int alignedLength) throws IOException {
        if (!current.fits(alignedLength)) {
            if (writing != current) {
                write();
            }
            swapHalves(end(), alignedLength);
        }
        final BufferHalf half = current;
        return half.end() - half.base();
    }

    private void swapHalves(final int offset, final int leastBytes) {
        final BufferHalf next = older;
        next.beginAt(segment, offset);
        next.reserve(leastBytes);
        older = current;
        current = next;
        cachedHalves = Math.max(0, cachedHalves - 1);
    }

    /** Returns whether frames of this total length fit into the memory without a write. */
    boolean fits(final int length) {
        return current.fits(length) || (writing == current && length <= older.capacity());
    }

    /** Appends the frame that the caller has written at the offset that {@link #claim} returned. */
    void publish(final int alignedLength) {
        final BufferHalf half = current;
        half.endAt(half.end() + alignedLength);
    }

    /**
     * Writes all waiting frames to the page cache. If the segment has no header yet, writes the header first, even if no frame waits. Only
     * the last file may lack a header, so call this method before another file is created.
     */
    synchronized void write() throws IOException {
        writeHeader();
        writeFrames(false);
    }

    /** Like {@link #write}, but returns false instead of waiting for the disk. After a success, no write waits until the next append. */
    boolean tryWrite() throws IOException {
        if (!segment.hasHeader() || !isTaken.compareAndSet(false, true)) {
            return false;
        }
        try {
            write();
            return true;
        } finally {
            isTaken.set(false);
        }
    }

    /**
     * Like {@link #write}, but may bypass the page cache.
     *
     * @return the segment to sync. The entries of all earlier segments are durable
     */
    synchronized LogSegment writeForSync() throws IOException {
        final LogSegment active = segment;
        writeHeader();
        // Ask the writer first: it allocates for each segment, which should happen at the start of that segment.
        final boolean isDirect =
                writer.canWriteDirectly(active) && suitsDirectWrite() && isTaken.compareAndSet(false, true);
        try {
            writeFrames(isDirect);
            return active;
        } finally {
            if (isDirect) {
                isTaken.set(false);
            }
        }
    }

    /** A direct write syncs only its own frames, and a reader of the file would have to fetch them from the device. */
    private boolean suitsDirectWrite() {
        return end() > segment.written()
                && segment.isSynced()
                && room() >= segment.capacity() / LAST_PART
                && cachedHalves == 0
                && !hasFileReader;
    }

    private void writeHeader() throws IOException {
        if (!segment.hasHeader()) {
            previous.force();
            segment.writeHeader();
            unpinPrevious();
        }
    }

    private void writeFrames(final boolean isDirect) throws IOException {
        // Read the current half first: the end of the other one is then final.
        final BufferHalf last = current;
        writer.begin(segment);
        final boolean hasOlder = writing != last;
        if (hasOlder) {
            writer.add(writing);
        }
        writer.add(last);
        writer.finish(segment, isDirect);
        if (hasOlder) {
            writing = last;
        }
    }

    /**
     * Returns whether {@link #write} would only write a few frames. The result is false at the start of a segment, where a write includes
     * syncs.
     */
    boolean isWriteShort() {
        return segment.hasHeader() && end() - segment.written() <= SHORT_WRITE_BYTES;
    }

    /** Ends the active segment and continues at the start of {@code next}. Takes over the caller's pin of {@code next}. */
    synchronized void moveTo(final LogSegment next, final long lastIndex) throws IOException {
        write();
        writer.leaveSegment();
        segment.seal(lastIndex);
        previous = segment;
        segment = next;
        swapHalves(SegmentLayout.FRAMES_OFFSET, 0);
        writing = current;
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
        if (older.holds(segment, offset)) {
            older.endAt(offset);
            current.beginAt(segment, offset);
        } else {
            current.endAt(offset);
        }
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
        older.beginAt(other, other.written());
        current.beginAt(other, other.written());
        writing = current;
    }

    /** Unpins the segments when the log is closed. */
    synchronized void release() {
        writer.leaveSegment();
        unpinPrevious();
        segment.unpin();
    }

    private void unpinPrevious() {
        if (previous != segment) {
            previous.unpin();
            previous = segment;
        }
    }

    /** Returns the half with the byte at an offset of a segment. If the result is null, the byte is in the file. */
    @Nullable
    BufferHalf holding(final @Nullable LogSegment other, final int offset) {
        final BufferHalf half = current;
        if (half.holds(other, offset)) {
            return half;
        }
        return older.holds(other, offset) ? older : null;
    }

    /** Notes that a reader lags or is away. It will need the next frames after they have left this memory. */
    void expectLateReader() {
        if (cachedHalves != CACHED_HALVES) {
            cachedHalves = CACHED_HALVES;
        }
    }

    /** Notes that another thread reads each applied entry from its file. Call it before the first sync. */
    void addFileReader() {
        hasFileReader = true;
    }

    boolean hasFileReader() {
        return hasFileReader;
    }

    /** Returns the size of the memory in bytes. Any thread may call it, and may see an older value. */
    int capacity() {
        return older.capacity() + current.capacity() + writer.memoryBytes();
    }

    /** Returns the memory of the current half. */
    UnsafeBuffer memory() {
        return current.memory();
    }

    /** Returns the active segment. */
    LogSegment segment() {
        return segment;
    }

    /** Returns the segment offset after the last frame. */
    int end() {
        return current.end();
    }

    /** Returns the number of free bytes in the segment. */
    int room() {
        return segment.capacity() - end();
    }
}
