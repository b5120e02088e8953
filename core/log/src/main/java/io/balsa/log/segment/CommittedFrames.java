package io.balsa.log.segment;

import io.balsa.codec.EntryFrame;
import io.balsa.disk.Damage;
import io.balsa.disk.Disk;
import io.balsa.disk.DiskFile;
import io.balsa.log.format.FrameReader;
import io.balsa.log.format.SegmentLayout;
import io.balsa.log.format.SegmentScan;
import java.io.IOException;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Reads applied entries from the files of an open log, for a thread that must never delay the log.
 *
 * <p>Unlike a {@code LogCursor}, this class pins no segment, and has a file open only during a call. So the log can reuse its files, be
 * replaced or be closed at any time. An error in this class does not stop the log.
 *
 * <p>The caller may ask only for entries that are applied. Otherwise, it could get an uncommitted entry that another leader or a snapshot
 * replaces later.
 *
 * <p>Threading: one owner, on any thread. Ownership: the frames are borrowed until the next {@link #read}.
 */
public final class CommittedFrames {
    private final Disk disk;
    private final SegmentedLog log;
    private final FrameReader reader = new FrameReader();

    /** The entry at {@link #nextIndex} begins at {@link #nextOffset} of this segment, unless the segment ends there. */
    private @Nullable LogSegment segment;

    private long nextIndex;
    private int nextOffset;
    private int lastSeal;

    /** Creates a reader. From now on, the log writes each entry to the page cache before it is applied. */
    public CommittedFrames(final Disk disk, final SegmentedLog log) {
        this.disk = disk;
        this.log = log;
        log.tail().addFileReader();
    }

    /** Returns the index of the oldest entry in the log. */
    public long firstIndex() {
        return log.firstIndex();
    }

    /**
     * Reads one or more consecutive entries.
     *
     * @param fromIndex index of the first entry
     * @param appliedIndex the last index that may be read, at least {@code fromIndex}
     * @return their frames, or null if the first entry is no longer in the log, or not yet in a file
     * @throws io.balsa.disk.StorageException if the first entry is damaged
     */
    public @Nullable ByteBuffer read(final long fromIndex, final long appliedIndex) throws IOException {
        final LogSegment holder = log.segments().holding(fromIndex);
        if (fromIndex < holder.firstIndex()) {
            return null;
        }
        if (!holder.equals(segment) || fromIndex < nextIndex) {
            segment = holder;
            nextIndex = holder.firstIndex();
            nextOffset = SegmentLayout.FRAMES_OFFSET;
        }
        final int end = holder.written();
        ByteBuffer frames = null;
        try (DiskFile file = disk.openToRead(holder.path())) {
            boolean isIntact = true;
            while (isIntact && frames == null && nextOffset < end) {
                final int offset = nextOffset;
                frames = take(reader.read(file, offset, end), fromIndex, appliedIndex);
                isIntact = nextOffset > offset;
            }
            if (!isIntact && isInLog(holder)) {
                throw Damage.at(
                        holder.path(), nextOffset, "entry " + nextIndex, SegmentScan.describe(reader.buffer(), 0));
            }
        } catch (final IOException e) {
            if (isInLog(holder)) {
                throw e;
            }
        }
        // Check after the read that the segment is still in the log. If it is, its file was not reused during the read.
        return isInLog(holder) ? frames : null;
    }

    private boolean isInLog(final LogSegment holder) {
        return holder.sequence() >= log.segments().first().sequence();
    }

    /**
     * Returns the frames in the buffer from {@code fromIndex} to {@code appliedIndex}, or null for none. Advances {@code nextIndex} and
     * {@code nextOffset} past these frames.
     */
    private @Nullable ByteBuffer take(final int length, final long fromIndex, final long appliedIndex) {
        int from = 0;
        int to = 0;
        while (to < length && nextIndex <= appliedIndex && EntryFrame.index(reader.buffer(), to) == nextIndex) {
            lastSeal = EntryFrame.seal(reader.buffer(), to);
            to = reader.next(to);
            from = nextIndex < fromIndex ? to : from;
            nextIndex++;
        }
        nextOffset += to;
        return to > from ? reader.bytes(from, to) : null;
    }

    /** Returns the index of the last entry that {@link #read} has returned. */
    public long lastIndex() {
        return nextIndex - 1;
    }

    /** Returns the checksum of the last entry that was read. */
    public int lastSeal() {
        return lastSeal;
    }
}
