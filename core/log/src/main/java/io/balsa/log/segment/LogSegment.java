package io.balsa.log.segment;

import io.balsa.codec.EntryFrame;
import io.balsa.codec.StoredRecord;
import io.balsa.disk.Damage;
import io.balsa.disk.StorageException;
import io.balsa.disk.StorageIdentity;
import io.balsa.log.format.SectorTable;
import io.balsa.log.format.SegmentHeader;
import io.balsa.log.format.SegmentLayout;
import io.balsa.log.format.SegmentScan;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/**
 * One file of the log. It holds consecutive entries from a first index on; {@link SegmentLayout} shows its layout.
 *
 * <p>{@link PageWriter} writes to the file; reads use a mapping of the whole file. Both need a pin. {@link #pin} opens and maps the file if
 * {@link OpenSegments} has closed it, and keeps it open until {@link #unpin}.
 *
 * <p>Threading: {@link AppendBuffer} describes the writers. {@link #written()} is set after the bytes are in the file. So all entries below
 * this offset are visible in the mapping, for readers on any thread.
 */
final class LogSegment {
    /** The {@link #lastIndex()} of a segment that still grows. */
    static final long OPEN = Long.MAX_VALUE;

    private final OpenSegments open;
    private final StorageIdentity identity;
    private final long sequence;
    private final SegmentFile file;
    private final OffsetIndex index;
    private final UnsafeBuffer buffer;
    private final SegmentBlocks blocks;

    private long firstIndex;
    private long previousTerm;
    private volatile boolean hasHeader;
    private volatile long lastIndex = OPEN;
    private volatile int written = SegmentLayout.FRAMES_OFFSET;
    private volatile int forced = SegmentLayout.FRAMES_OFFSET;
    private volatile @Nullable SectorTable sectors;

    /** Creates an object for a file. The file is opened by the first pin. */
    LogSegment(final OpenSegments open, final StorageIdentity identity, final long sequence, final SegmentFile file) {
        this.open = open;
        this.identity = identity;
        this.sequence = sequence;
        this.file = file;
        index = file.index();
        buffer = file.buffer();
        blocks = new SegmentBlocks(file.capacity());
    }

    /**
     * Keeps the file open and mapped until {@link #unpin}. Any thread.
     *
     * @return false if the segment was removed from the log
     */
    boolean pin() throws IOException {
        return open.pin(file);
    }

    /** Releases a pin. Afterwards, the caller must not use the memory or file of the segment. Any thread. */
    void unpin() {
        open.unpin(file);
    }

    /** Returns whether the segment is pinned. Once it is discarded and has no pins left, it can never be pinned again. Any thread. */
    boolean isPinned() {
        return open.isPinned(file);
    }

    /** Permanently releases the memory and the file. If the segment is pinned, this happens when the last pin is released. */
    void discard() {
        open.discard(file);
    }

    /**
     * Turns a spare (a file that was created in advance) into the next segment. Changes only this object; {@link #writeHeader} changes the
     * file.
     */
    void begin(final long index, final long termBefore) {
        firstIndex = index;
        previousTerm = termBefore;
    }

    /** Initializes the segment from the header that recovery has read. */
    void recovered(final SegmentHeader header) {
        begin(header.firstIndex(), header.previousTerm());
        hasHeader = true;
    }

    /** Sets the offset after the last entry that recovery found. */
    void recovered(final int endOffset) {
        onSynced(endOffset);
    }

    /** Returns whether the file has a header. A spare (a file that was created in advance) has none. Any thread. */
    boolean hasHeader() {
        return hasHeader;
    }

    /** Writes and syncs the header. This happens before the first entry is written to the file. */
    void writeHeader() throws IOException {
        final StoredRecord record = new StoredRecord();
        new SegmentHeader(identity, sequence, firstIndex, previousTerm, file.capacity()).encode(record);
        file.file().write(SegmentLayout.HEADER_OFFSET, record.bytes());
        file.file().force();
        hasHeader = true;
    }

    /** Durably removes the header of an empty segment. */
    void clearHeader() throws IOException {
        writeRecord(SegmentLayout.HEADER_OFFSET, new StoredRecord());
        hasHeader = false;
    }

    /** Records that the entries before this offset are in the file. */
    void onWritten(final int offset) {
        written = offset;
    }

    /** Records that the entries before this offset are in the file, and durable. */
    void onSynced(final int offset) {
        written = offset;
        forced = offset;
    }

    /** Returns whether all written entries are durable. */
    boolean isSynced() {
        return forced == written;
    }

    /** Records written bytes; see {@link SectorTable#note}. */
    void noteSectors(final ByteBuffer content, final int base, final int from, final int until) {
        final SectorTable table = sectors;
        if (table != null) {
            table.note(content, base, from, until);
        }
    }

    /** Sets the table that describes the file from now on, or null for none. */
    void sectors(final @Nullable SectorTable table) {
        sectors = table;
    }

    boolean hasSectors() {
        return sectors != null;
    }

    /**
     * Makes all earlier writes durable, unless the segment was removed. Any thread may call this without a pin. Two calls can overlap:
     * that of the sync thread, and that of a thread that starts the next segment in {@link AppendBuffer#write}.
     */
    void force() throws IOException {
        final int end = written;
        if (end != forced && pin()) {
            try {
                file.file().force();
                forced = end;
            } finally {
                unpin();
            }
        }
    }

    /**
     * Writes the content of the file again and makes it durable. This includes the header, the entries between {@code from} and {@code to},
     * zeroes up to the end of the page, and an empty cut record. A sync alone is not enough: after a failed sync, the page cache may differ
     * from the disk, and a later sync saves only bytes that are written again.
     *
     * @param image content of the whole file, as it was read
     * @param to end of the entries, exclusive
     */
    void writeAgain(final ByteBuffer image, final int from, final int to) throws IOException {
        file.file().write(SegmentLayout.HEADER_OFFSET, image.slice(SegmentLayout.HEADER_OFFSET, StoredRecord.LENGTH));
        file.file().write(from, image.slice(from, to - from));
        // Zero the rest of the page, because the next write expects zeroes there. A reused file may still contain old
        // bytes, even where the given image has zeroes.
        file.file().writeZeroes(to, SegmentLayout.pageEnd(to) - to);
        writeRecord(SegmentLayout.CUT_OFFSET, new StoredRecord());
    }

    /** Replaces a record of the header page and makes it durable. */
    void writeRecord(final int offset, final StoredRecord record) throws IOException {
        file.file().write(offset, record.bytes());
        file.file().force();
    }

    /**
     * Durably removes everything from {@code offset} on. The removed bytes become zero, at least to the end of the page.
     *
     * @param until end of the bytes that must become zero, exclusive
     */
    void cut(final int offset, final int until) throws IOException {
        final int end = Math.max(until, SegmentLayout.pageEnd(offset));
        if (end > offset) {
            file.file().writeZeroes(offset, end - offset);
        }
        file.file().force();
        endAt(offset);
    }

    /** Removes everything from {@code offset} on. Changes only this object; {@link #cut} changes the file. */
    void endAt(final int offset) {
        index.truncate(offset);
        sectors = null;
        lastIndex = OPEN;
        onSynced(offset);
    }

    /** Marks the segment as complete: it accepts no more entries. */
    void seal(final long index) {
        lastIndex = index;
    }

    /**
     * Returns the offset of an entry, which must be in this segment.
     *
     * @param tail the append buffer, if the caller is the appender. Otherwise null, and the entry must be in the file
     */
    int offsetOf(final long entryIndex, final @Nullable AppendBuffer tail) {
        final int slot = index.slotBefore((int) (entryIndex - firstIndex));
        int offset = index.offsetAt(slot);
        for (long i = firstIndex + index.entryAt(slot); i < entryIndex; i++) {
            final BufferHalf half = halfWith(offset, tail);
            offset = half == null
                    ? skipInFile(i, offset, tail)
                    : offset + EntryFrame.align(EntryFrame.length(half.memory(), offset - half.base()));
        }
        return offset;
    }

    private @Nullable BufferHalf halfWith(final int offset, final @Nullable AppendBuffer tail) {
        return tail == null ? null : tail.holding(this, offset);
    }

    /** Returns the offset of the next entry. A damaged length leads to a wrong one; after a cut there, part of an entry would remain. */
    private int skipInFile(final long entryIndex, final int offset, final @Nullable AppendBuffer tail) {
        final int length = EntryFrame.wholeLength(buffer, offset, file.capacity() - offset);
        final int next = offset + EntryFrame.align(length);
        if (length == EntryFrame.INVALID || halfWith(next - 1, tail) != null) {
            throw damaged(entryIndex, offset);
        }
        if (!begins(entryIndex + 1, next, halfWith(next, tail))) {
            throw damaged(entryIndex + 1, next);
        }
        return next;
    }

    private boolean begins(final long entryIndex, final int offset, final @Nullable BufferHalf half) {
        final DirectBuffer memory = half == null ? buffer : half.memory();
        final int at = half == null ? offset : offset - half.base();
        return at <= memory.capacity() - EntryFrame.HEADER_LENGTH && EntryFrame.index(memory, at) == entryIndex;
    }

    private StorageException damaged(final long entryIndex, final int offset) {
        return Damage.at(file.path(), offset, "entry " + entryIndex, SegmentScan.describe(buffer, offset));
    }

    /** Returns the lookup table for entry offsets. The appender updates this table. */
    OffsetIndex index() {
        return index;
    }

    SegmentBlocks blocks() {
        return blocks;
    }

    SegmentFile file() {
        return file;
    }

    /** Returns the file. */
    Path path() {
        return file.path();
    }

    /** Returns the sequence number of the segment. */
    long sequence() {
        return sequence;
    }

    /** Returns the length of the file in bytes. */
    int capacity() {
        return file.capacity();
    }

    /** Returns the index of the first entry. */
    long firstIndex() {
        return firstIndex;
    }

    /** Returns the term of the entry before the first, 0 when there is none. */
    long previousTerm() {
        return previousTerm;
    }

    /** Returns the index of the last entry if the segment is complete, otherwise {@link #OPEN}. */
    long lastIndex() {
        return lastIndex;
    }

    /** Returns the offset after the last entry that was written to the file. */
    int written() {
        return written;
    }

    /** Returns the number of bytes of entries in the file. */
    int usedBytes() {
        return written - SegmentLayout.FRAMES_OFFSET;
    }

    /** Returns the mapped file for reading. The segment must be pinned. */
    UnsafeBuffer buffer() {
        return buffer;
    }

    /**
     * Returns the mapped file as a {@code ByteBuffer}, for channel I/O. Only the appender sets its position and limit. The segment must be
     * pinned.
     */
    ByteBuffer bytes() {
        return file.bytes();
    }
}
