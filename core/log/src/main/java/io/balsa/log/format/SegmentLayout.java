package io.balsa.log.format;

import io.balsa.codec.EntryFrame;
import io.balsa.codec.StoredRecord;
import io.balsa.disk.FileNumber;
import io.balsa.disk.WholeFile;
import org.agrona.BitUtil;

/**
 * The layout of a segment file.
 *
 * <pre>
 *   0                 512               1024              1536       4096
 *   +-----------------+-----------------+-----------------+----------+---------+---------+-----+----------------------+
 *   | SegmentHeader   | SuffixCut       | zero, see below | zero ... | frame   | frame   | ... | zero ...             |
 *   +-----------------+-----------------+-----------------+----------+---------+---------+-----+----------------------+
 *   |<------------------------ header page ------------------------->|<------------- entries ------------>|           |
 *   |<------------------------------------------------ capacity ----------------------------------------------------->|
 * </pre>
 *
 * <p>A <em>cut</em> removes entries from the end of the log. The header and the record of a cut have separate sectors, so a torn write of
 * one does not affect the other. Their page holds no entries, so writing entries never rewrites these two records. A segment whose header
 * is still zero is a spare: it is prepared, but not in use yet. All numbers are little-endian.
 *
 * <p>In a reused file, a record in the third sector marks the file as reused. The checksums of the file's old sectors start at the offset
 * {@code capacity}. After the last entry, zeroes fill only the rest of that page. {@link StaleSectors} describes the later pages.
 */
public final class SegmentLayout {
    /** Size of the header page. Segment sizes are a multiple of it. */
    public static final int PAGE_LENGTH = 4096;
    /** Offset of the first frame. */
    public static final int FRAMES_OFFSET = PAGE_LENGTH;
    /** Offset of the header. */
    public static final int HEADER_OFFSET = 0;
    /** Offset of the {@code SuffixCut} record, which marks an unfinished removal of entries. */
    public static final int CUT_OFFSET = 512;
    /** Offset of the record that marks a file as reused. */
    public static final int REUSE_OFFSET = 1024;
    /** Size of the unit that a disk writes completely or not at all. Some disks have larger units, none has smaller ones. */
    static final int SECTOR_LENGTH = StoredRecord.LENGTH;
    /** Suffix of segment file names. */
    static final String SUFFIX = ".log";
    /** Suffix of a segment file that is not finished; its content is always ignored. */
    public static final String UNFINISHED_SUFFIX = WholeFile.UNFINISHED_SUFFIX;

    private static final int DIGITS = 10;

    private SegmentLayout() {}

    /** Rounds an offset up to a page boundary. An offset at the start of a page is returned unchanged. */
    public static int pageEnd(final int offset) {
        return BitUtil.align(offset, PAGE_LENGTH);
    }

    /**
     * Returns an upper bound for the index of the entry at {@code offset}. The bound assumes that all entries between {@code end} and
     * {@code offset} have no payload.
     *
     * @param index index of an earlier entry
     * @param end offset at which that earlier entry ends
     */
    static long lastIndex(final long index, final int end, final int offset) {
        return index + 1 + (offset - end) / EntryFrame.alignedLength(0);
    }

    /** Returns the file name of a segment. */
    public static String fileName(final long sequence) {
        return FileNumber.of(sequence, DIGITS) + SUFFIX;
    }

    /** Returns the segment number in a file name, or -1 if it is not the name of a segment. */
    public static long sequence(final String fileName) {
        if (fileName.length() != DIGITS + SUFFIX.length() || !fileName.endsWith(SUFFIX)) {
            return -1;
        }
        long sequence = 0;
        for (int i = 0; i < DIGITS; i++) {
            final char digit = fileName.charAt(i);
            if (digit < '0' || digit > '9') {
                return -1;
            }
            sequence = sequence * 10 + (digit - '0');
        }
        return sequence;
    }
}
