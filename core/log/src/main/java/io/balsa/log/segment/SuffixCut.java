package io.balsa.log.segment;

import io.balsa.codec.StoredRecord;
import io.balsa.codec.sbe.storage.MessageHeaderDecoder;
import io.balsa.codec.sbe.storage.MessageHeaderEncoder;
import io.balsa.codec.sbe.storage.SuffixCutDecoder;
import io.balsa.codec.sbe.storage.SuffixCutEncoder;
import io.balsa.disk.Disk;
import io.balsa.disk.DiskFile;
import io.balsa.log.format.SegmentLayout;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Removes all entries of a segment after an offset. Even after a crash, either all of them are removed or none.
 *
 * <p>This removal, the cut, is recorded on disk for two reasons. First, a crash must never leave removed entries after their replacements.
 * Removed entries still have valid checksums, and a replacement may have a lower term (figure 8 of the Raft paper). So if a removed entry
 * followed a new entry, recovery could not detect this by index or term. Second, an interrupted cut must not look like damage in the middle
 * of the log. So the cut has three steps, each durable before the next:
 *
 * <ol>
 *   <li>Write the record "cut from here" to the header page of the segment.
 *   <li>Lower the durable index in the manifest, empty the next file, delete all later files, and set the removed bytes to zero.
 *   <li>Set the record to zero.
 * </ol>
 *
 * <p>New entries are appended only afterwards. After a crash in step 1, there is no valid record, and the log is unchanged. After a crash
 * in step 2, recovery finds the record and repeats step 2, regardless of how far step 2 had got. After a crash in step 3, the log is
 * already cut. The record is then invalid, or removes nothing.
 *
 * <p>The emptied file becomes the spare. It is not deleted, because the log relies on its space: for the entries that replace the removed
 * ones, and for the first entries of new leaders. The spare gets the file name of the first removed segment, because a full disk may have
 * no space for a new directory entry.
 *
 * @param fromIndex first removed index
 * @param fromOffset offset of its frame
 */
public record SuffixCut(long fromIndex, int fromOffset) {
    /** Writes the record of the cut to the header page (step 1). */
    void begin(final LogSegment segment) throws IOException {
        final StoredRecord record = new StoredRecord();
        new SuffixCutEncoder()
                .wrapAndApplyHeader(record.buffer(), StoredRecord.MESSAGE_OFFSET, new MessageHeaderEncoder())
                .fromIndex(fromIndex)
                .fromOffset(fromOffset);
        record.seal(SuffixCutEncoder.BLOCK_LENGTH);
        segment.writeRecord(SegmentLayout.CUT_OFFSET, record);
    }

    /**
     * Overwrites the removed bytes with zeroes, and then clears the record of the cut. This completes steps 2 and 3. The later files
     * must already be emptied or deleted.
     *
     * @param until offset at which the overwriting ends, exclusive
     */
    void finish(final LogSegment segment, final int until) throws IOException {
        segment.cut(fromOffset, until);
        segment.writeRecord(SegmentLayout.CUT_OFFSET, new StoredRecord());
    }

    /**
     * Deletes the files of removed segments, except for one. If possible, the longest file is kept, because the log may already rely on its
     * space for new entries. The kept file gets the name of the first removed segment.
     *
     * @param removed the removed segments in order, at least one
     * @return the segment whose file remains
     */
    static LogSegment keepLongest(final Disk disk, final List<LogSegment> removed) throws IOException {
        final LogSegment first = removed.get(0);
        LogSegment kept = first;
        for (final LogSegment other : removed.subList(1, removed.size())) {
            if (other.capacity() > kept.capacity() && tryRename(disk, other.path(), first.path())) {
                kept = other;
            } else {
                disk.delete(other.path());
            }
        }
        return kept;
    }

    private static boolean tryRename(final Disk disk, final Path from, final Path to) {
        try {
            disk.rename(from, to);
            return true;
        } catch (final IOException e) {
            // Ignore the error: the cut must be completed. The shorter file is kept instead.
            return false;
        }
    }

    /**
     * Durably turns the file of a removed segment into a spare. A reused file stays marked as reused.
     *
     * @param until end of the entries in the file, exclusive
     */
    static void empty(final Disk disk, final Path path, final int until) throws IOException {
        try (DiskFile file = disk.open(path)) {
            file.writeZeroes(SegmentLayout.HEADER_OFFSET, SegmentLayout.REUSE_OFFSET);
            file.writeZeroes(SegmentLayout.FRAMES_OFFSET, SegmentLayout.pageEnd(until) - SegmentLayout.FRAMES_OFFSET);
            file.force();
        }
    }

    /** Returns the unfinished cut in a segment, or null if there is none. */
    public static @Nullable SuffixCut pending(final DirectBuffer segment) {
        final StoredRecord record = new StoredRecord();
        record.copyFrom(segment, SegmentLayout.CUT_OFFSET);
        final MessageHeaderDecoder header = new MessageHeaderDecoder();
        if (!record.holds(SuffixCutDecoder.TEMPLATE_ID, header)) {
            return null;
        }
        final SuffixCutDecoder cut =
                new SuffixCutDecoder().wrapAndApplyHeader(record.buffer(), StoredRecord.MESSAGE_OFFSET, header);
        return new SuffixCut(cut.fromIndex(), cut.fromOffset());
    }
}
