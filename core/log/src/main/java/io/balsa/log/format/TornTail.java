package io.balsa.log.format;

import io.balsa.codec.EntryFrame;
import io.balsa.disk.Damage;
import io.balsa.disk.StorageException;
import java.nio.file.Path;
import org.agrona.DirectBuffer;

/**
 * Decides whether an invalid entry is damaged, or only incomplete because a power cut interrupted its write.
 *
 * <p>Before the write, the file contained zeroes. If the file is reused, {@link SegmentImage} shows sectors with old content as zeroes.
 * An interrupted (torn) write stores only some pieces of the data, in any combination, and the other pieces stay zero. So an incomplete
 * entry is torn if one of its pieces contains only zeroes. Complete entries after it do not prove damage, because they may be part of the
 * same interrupted write. An entry is damaged if its checksum is wrong, none of its pieces is zero, and a complete entry follows it.
 *
 * <p>A piece has {@link #PIECE_LENGTH} bytes, which is less than a sector. A disk writes whole sectors, but Linux allows changes to a page
 * while the disk reads it from memory. So the disk may store a sector in which only some cache lines already hold the new entries.
 *
 * <p>These rules apply only to entries that are not yet durable according to the {@link LogManifest}. One case stays ambiguous: an entry
 * that was acknowledged after the manifest was last synced, less than a second before the power cut. Damage to such an entry looks like a
 * torn write if the entry is the last one, or if a piece of it is zero. In a reused file, damage also looks like a torn write if a sector
 * of the entry has the same bytes as before the reuse.
 */
public final class TornTail {
    /** Result of {@link #wholeEntryBehind} if there is no such entry. */
    public static final int NONE = -1;

    /** Smallest part of an interrupted write that can be missing, in bytes: one cache line. The class comment explains why. */
    static final int PIECE_LENGTH = 64;

    private TornTail() {}

    /**
     * Checks that the first invalid entry is a torn write, not damage. The log must not be truncated at a damaged entry.
     *
     * @param scan positioned at the end of the last segment's valid entries
     * @param dataEnd offset from which the file contains only zeroes
     * @throws StorageException if the entry is damaged
     */
    public static void requireTorn(final Path file, final SegmentScan scan, final int dataEnd) {
        final DirectBuffer buffer = scan.buffer();
        final int bad = scan.end();
        if (lacksPiece(buffer, bad, buffer.capacity())) {
            return;
        }
        final int offset = wholeEntryBehind(scan, dataEnd);
        if (offset != NONE) {
            throw Damage.at(
                    file,
                    bad,
                    scan.expected(),
                    scan.found() + ", and a valid entry " + EntryFrame.index(buffer, offset) + " at offset " + offset);
        }
    }

    /** Returns the offset of the first complete entry after the offset where the scan stopped, or {@link #NONE}. */
    public static int wholeEntryBehind(final SegmentScan scan, final int dataEnd) {
        final DirectBuffer buffer = scan.buffer();
        final int last = Math.min(dataEnd, buffer.capacity() - EntryFrame.HEADER_LENGTH + 1);
        for (int offset = scan.end(); offset < last; offset += EntryFrame.ALIGNMENT) {
            if (EntryFrame.term(buffer, offset) >= scan.term()
                    && scan.isFrameOf(
                            scan.index() + 1, SegmentLayout.lastIndex(scan.index(), scan.end(), offset), offset)) {
                return offset;
            }
        }
        return NONE;
    }

    /** Returns whether a piece of the frame at {@code offset} was never written. The end of the frame is taken from its length field. */
    private static boolean lacksPiece(final DirectBuffer buffer, final int offset, final int capacity) {
        if (isZero(buffer, offset, pieceEnd(offset))) {
            return true;
        }
        final int length = EntryFrame.wholeLength(buffer, offset, capacity - offset);
        final int end = length == EntryFrame.INVALID ? offset : offset + EntryFrame.align(length);
        int from = pieceEnd(offset);
        while (from < end) {
            final int to = Math.min(end, pieceEnd(from));
            if (isZero(buffer, from, to)) {
                return true;
            }
            from = to;
        }
        return false;
    }

    private static int pieceEnd(final int offset) {
        return (offset / PIECE_LENGTH + 1) * PIECE_LENGTH;
    }

    private static boolean isZero(final DirectBuffer buffer, final int from, final int to) {
        for (int i = from; i < to; i++) {
            if (buffer.getByte(i) != 0) {
                return false;
            }
        }
        return true;
    }

    /** Returns the offset from which the buffer contains only zeroes. The result is at least {@code from}. */
    public static int endOfData(final DirectBuffer buffer, final int from) {
        for (int offset = buffer.capacity() - Long.BYTES; offset >= from; offset -= Long.BYTES) {
            if (buffer.getLong(offset) != 0) {
                return offset + Long.BYTES;
            }
        }
        return from;
    }
}
