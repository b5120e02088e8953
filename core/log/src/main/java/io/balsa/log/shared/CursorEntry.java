package io.balsa.log.shared;

import io.balsa.codec.EntryFrame;
import io.balsa.log.segment.ColdReads;
import io.balsa.log.segment.EntryBytes;
import io.balsa.log.segment.QueuedLog;
import io.balsa.log.segment.SegmentedLog;
import org.agrona.DirectBuffer;

/**
 * The entry that a cursor of the loop has read last. An entry in the append buffer stays there, and its seal is not restored. Any other entry
 * is copied.
 *
 * <p>Threading: the duty cycle. Ownership: {@link #buffer} is borrowed until the next {@link #read}, or the next append of any group.
 */
final class CursorEntry {
    private final SegmentedLog files;
    private final EntryBytes source;
    private final EntryReader reader;
    private DirectBuffer buffer;
    private int offset;
    private long readCount;
    private long lastPosition;

    CursorEntry(final QueuedLog log, final EntryBytes source) {
        this.source = source;
        files = log.files();
        reader = new EntryReader(log, source);
        buffer = reader.frames();
    }

    /** Returns whether {@link #read} would not wait for the disk. If it would, the waiter is woken after a load. */
    boolean isLoaded(final long address, final ColdReads.Waiter waiter) {
        return files.coldReads().isLoaded(reader.positionOf(address), waiter);
    }

    /** Reads the entry at an address, and returns the number of this read. */
    long read(final StoredGroup group, final long index, final long address) {
        lastPosition = files.lastIndex();
        offset = reader.find(group, index, address);
        buffer = source.buffer();
        // The memory of a record that waits in the queue may move without an append.
        if (source.isInFile() || reader.positionOf(address) > lastPosition) {
            reader.read(group, index, 1, 1);
            buffer = reader.frames();
            offset = 0;
        }
        return ++readCount;
    }

    /** Returns whether the result of a read is still there. An append may reuse the memory. */
    boolean holds(final long read) {
        return read == readCount && lastPosition == files.lastIndex();
    }

    DirectBuffer buffer() {
        return buffer;
    }

    long term() {
        return EntryFrame.term(buffer, offset);
    }

    int type() {
        return EntryFrame.type(buffer, offset);
    }

    int payloadOffset() {
        return offset + EntryFrame.HEADER_LENGTH;
    }

    int payloadLength() {
        return EntryFrame.length(buffer, offset) - EntryFrame.HEADER_LENGTH;
    }
}
