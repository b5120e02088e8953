package io.balsa.log.shared;

import io.balsa.codec.EntryFrame;
import io.balsa.codec.FrameChecksum;
import io.balsa.disk.StorageException;
import io.balsa.log.LogRange;
import io.balsa.log.segment.ColdReads;
import io.balsa.log.segment.EntryBytes;
import io.balsa.log.segment.QueuedLog;
import java.nio.ByteBuffer;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Copies consecutive entries of a group out of their records, and restores their seals. Entries from a file are verified.
 *
 * <p>Threading: the duty cycle. Ownership: {@link #frames} is borrowed until the next {@link #read}.
 */
final class EntryReader {
    private static final int LEAST_BYTES = 4096;

    /** A record in a file costs a peer as much of its share as this many bytes, because it may need a search and a page fault. */
    private static final int RECORD_COST_BYTES = 2048;

    private final QueuedLog log;
    private final EntryBytes source;
    private final ColdReads coldReads;
    private final FrameChecksum checksum = new FrameChecksum();
    private ByteBuffer bytes = ByteBuffer.allocateDirect(LEAST_BYTES);
    private UnsafeBuffer frames = new UnsafeBuffer(bytes);
    private int length;

    EntryReader(final QueuedLog log, final EntryBytes source) {
        this.log = log;
        this.source = source;
        coldReads = log.files().coldReads();
    }

    /** Reads at least one entry, and returns their number. The entries must have their addresses. */
    int read(final StoredGroup group, final long fromIndex, final long maxEntries, final int maxBytes) {
        length = 0;
        int count = 0;
        while (count < maxEntries && tryAdd(group, fromIndex + count, maxBytes)) {
            count++;
        }
        return count;
    }

    /** Like {@link #read}, but see {@link io.balsa.log.LogStore#tryMap}. */
    int tryRead(
            final StoredGroup group,
            final long fromIndex,
            final long maxEntries,
            final int maxBytes,
            final int peerId,
            final ColdReads.Waiter waiter) {
        length = 0;
        int count = 0;
        long admitted = 0;
        boolean isFromFile = false;
        for (; count < maxEntries; count++) {
            final long position = positionOf(group, fromIndex + count);
            final long until = position == admitted ? ColdReads.BUFFERED : coldReads.loadedUntil(position, waiter);
            if (until != ColdReads.BUFFERED) {
                if (until == position || !coldReads.hasShare(peerId, waiter)) {
                    break;
                }
                coldReads.take(peerId, RECORD_COST_BYTES);
                isFromFile = true;
            }
            admitted = position;
            if (!tryAdd(group, fromIndex + count, maxBytes)) {
                break;
            }
        }
        if (isFromFile) {
            coldReads.take(peerId, length);
        }
        return count;
    }

    /** See {@link ColdReads#isLoaded}. The entry must have its address. */
    boolean isLoaded(final StoredGroup group, final long index, final ColdReads.Waiter waiter) {
        return coldReads.isLoaded(positionOf(group, index), waiter);
    }

    private long positionOf(final StoredGroup group, final long index) {
        return positionOf(group.addresses.get(index));
    }

    long positionOf(final long address) {
        return EntryAddresses.positionOf(address, log.lastIndex());
    }

    /** Returns the offset of an entry in {@link EntryBytes#buffer}. Only its length and index are checked. */
    int find(final StoredGroup group, final long index, final long address) {
        final int at = source.find(positionOf(address), EntryAddresses.placeOf(address));
        final DirectBuffer record = source.buffer();
        if (EntryFrame.wholeLength(record, at, record.capacity() - at) == EntryFrame.INVALID
                || EntryFrame.index(record, at) != index) {
            throw damage(group, index, at);
        }
        return at;
    }

    private boolean tryAdd(final StoredGroup group, final long index, final int maxBytes) {
        final long address = group.addresses.get(index);
        final int at = find(group, index, address);
        final DirectBuffer record = source.buffer();
        final int frameBytes = Records.frameBytes(record, at);
        final int end = length + frameBytes;
        if (length > 0 && end > maxBytes) {
            return false;
        }
        if (end > frames.capacity()) {
            bytes = ByteBuffer.allocateDirect(Math.max(end, 2 * length)).put(0, bytes.clear(), 0, length);
            frames = new UnsafeBuffer(bytes);
        }
        frames.putBytes(length, record, at, frameBytes);
        Records.salt(frames, end, positionOf(address));
        if (source.isInFile() && !EntryFrame.areSealed(frames, length, frameBytes, checksum)) {
            throw damage(group, index, at);
        }
        length = end;
        return true;
    }

    private StorageException damage(final StoredGroup group, final long index, final int offset) {
        return source.damage(offset, "entry " + index + " of group " + group.id);
    }

    DirectBuffer frames() {
        return frames;
    }

    int length() {
        return length;
    }

    void lend(final LogRange range, final int entryCount) {
        range.wrap(frames, bytes, 0, length, entryCount);
    }
}
