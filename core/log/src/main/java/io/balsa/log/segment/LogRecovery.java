package io.balsa.log.segment;

import io.balsa.codec.EntryFrame;
import io.balsa.codec.StoredRecord;
import io.balsa.disk.Damage;
import io.balsa.disk.Disk;
import io.balsa.disk.DiskFile;
import io.balsa.disk.DiskFullException;
import io.balsa.disk.RoomToOverwrite;
import io.balsa.disk.StorageException;
import io.balsa.disk.StorageIdentity;
import io.balsa.log.EntryConsumer;
import io.balsa.log.format.LogConfig;
import io.balsa.log.format.LogManifest;
import io.balsa.log.format.SegmentHeader;
import io.balsa.log.format.SegmentImage;
import io.balsa.log.format.SegmentLayout;
import io.balsa.log.format.SegmentScan;
import io.balsa.log.format.TornTail;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Reads the segments of a log after it was closed or after a crash, and prepares them for new entries.
 *
 * <p>Every entry is verified: the frame is complete, the checksum matches, the index is the previous entry's index plus 1, and the term
 * does not decrease. Invalid bytes are one of two things:
 *
 * <ul>
 *   <li>A <em>torn tail</em>: bytes that were being written when the node stopped, and were never acknowledged. They can only be at the end
 *       of the last segment; {@link AppendBuffer} explains why. They always follow the last entry that {@link LogManifest} records as durable.
 *       {@link TornTail} describes how they look. Recovery durably sets them to zero before new entries are appended. So no later recovery
 *       mistakes old bytes for a new entry.
 *   <li>Damage: everything else, such as an invalid acknowledged entry, a missing segment or a segment of another node. Truncating the
 *       log at the damage would silently remove acknowledged entries. So nothing is changed, and the node does not start.
 * </ul>
 *
 * <p>Recovery also completes changes that a crash interrupted: a truncation (cut), and the removal of files before the first segment.
 *
 * <p>Cost: one pass over the log, limited by the speed of the checksum.
 */
final class LogRecovery {
    private final Disk disk;
    private final Path directory;
    private final StorageIdentity identity;
    private final LogConfig config;
    private final EntryConsumer consumer;
    private final OpenSegments open;
    /**
     * Holds the segment that is being read; {@code previousImage} holds the segment before it. Recovery detects an error at the end of a
     * segment only after it has read the next segment. So recovery keeps the bytes of both segments.
     */
    private SegmentImage image = new SegmentImage();

    private SegmentImage previousImage = new SegmentImage();
    private final SegmentScan scan = new SegmentScan();
    private final List<LogSegment> segments = new ArrayList<>();
    private final List<Path> leftovers = new ArrayList<>();
    private final RecoveredEntries entries = new RecoveredEntries();

    private @Nullable LogManifest manifest;
    private @Nullable LogSegment spare;
    private @Nullable RetiredSegments retired;
    private @Nullable SegmentAllocator allocator;
    private @Nullable RoomToOverwrite roomToOverwrite;
    private long durableIndex;
    /** End offset of the entries up to {@link #durableIndex}, within the last scanned segment. */
    private int durableEnd = SegmentLayout.FRAMES_OFFSET;

    private long lastIndex;
    private long lastTerm;

    private LogRecovery(
            final Disk disk,
            final Path directory,
            final StorageIdentity identity,
            final LogConfig config,
            final EntryConsumer consumer) {
        this.disk = disk;
        this.directory = directory;
        this.identity = identity;
        this.config = config;
        this.consumer = consumer;
        open = new OpenSegments(config.maxMappedSegments());
    }

    /**
     * Recovers a log.
     *
     * @throws StorageException if the log is damaged or cannot be read; the message has file, offset, expected and found value
     */
    static LogRecovery recover(
            final Disk disk,
            final Path directory,
            final StorageIdentity identity,
            final LogConfig config,
            final EntryConsumer consumer) {
        final LogRecovery recovery = new LogRecovery(disk, directory, identity, config, consumer);
        boolean done = false;
        try {
            recovery.run();
            done = true;
        } catch (final IOException e) {
            throw StorageException.of("log cannot be read", directory, e);
        } finally {
            recovery.image.close();
            recovery.previousImage.close();
            if (!done) {
                recovery.close();
            }
        }
        return recovery;
    }

    private void run() throws IOException {
        if (!disk.isDirectory(directory)) {
            throw Damage.missing(directory, "nothing");
        }
        // A killed process may have created files without syncing the directory. Sync it before the manifest refers to
        // these files.
        disk.syncDirectory(directory);
        final LogManifest read = LogManifest.open(disk, directory, identity);
        manifest = read;
        durableIndex = read.durableIndex();
        lastIndex = read.baseIndex();
        lastTerm = read.baseTerm();
        recoverSegments(read, segmentFiles(read.firstSegment()));
        final LogSegment last = lastSegment();
        cutTornTail(last);
        roomToOverwrite = newRoomToOverwrite();
        read.recovered(last.sequence() + (spare == null ? 0 : 1), lastIndex);
        // Delete leftover files only after the manifest was synced. Otherwise a power cut could bring back an older
        // manifest that needs them.
        for (final Path leftover : leftovers) {
            disk.delete(leftover);
        }
        final RetiredSegments none = new RetiredSegments(disk, read);
        final SegmentAllocator made = new SegmentAllocator(
                disk, directory, identity, open, read, none, newRoomToOverwrite(), config.segmentBytes());
        made.continueAt(last.sequence() + 1, spare);
        retired = none;
        allocator = made;
    }

    private RoomToOverwrite newRoomToOverwrite() throws IOException {
        return new RoomToOverwrite(disk.roomToOverwrite(directory), LogRoom.LEAST_BYTES_TO_OVERWRITE);
    }

    private List<Path> segmentFiles(final long firstSegment) throws IOException {
        final List<Path> files = new ArrayList<>();
        for (final Path file : disk.list(directory)) {
            final String name = file.getFileName().toString();
            final long sequence = SegmentLayout.sequence(name);
            if (name.endsWith(SegmentLayout.UNFINISHED_SUFFIX) || (sequence >= 0 && sequence < firstSegment)) {
                leftovers.add(file);
            } else if (sequence >= 0) {
                files.add(file);
            }
        }
        return files;
    }

    private void recoverSegments(final LogManifest read, final List<Path> files) throws IOException {
        for (int i = 0; i < files.size(); i++) {
            final long sequence = read.firstSegment() + i;
            final Path expected = directory.resolve(SegmentLayout.fileName(sequence));
            if (!files.get(i).equals(expected)) {
                throw Damage.missing(expected, files.get(i).getFileName().toString());
            }
            turnImages();
            final DirectBuffer bytes = readSegment(expected);
            final LogSegment segment = openSegment(expected, sequence, bytes.capacity());
            final StoredRecord record = new StoredRecord();
            record.copyFrom(bytes, SegmentLayout.HEADER_OFFSET);
            if (i == files.size() - 1 && record.isZero()) {
                checkZero(expected, bytes);
                takeSpare(segment, i == 0);
            } else {
                takeSegment(segment, record, sequence > read.lastSegment());
                final SuffixCut cut = SuffixCut.pending(bytes);
                if (cut != null) {
                    finishCut(read, segment, cut, files.subList(i + 1, files.size()));
                    scanEntries(segment, readSegment(expected));
                    return;
                }
                scanEntries(segment, bytes);
            }
        }
        final long found = read.firstSegment() + files.size() - 1;
        if (found < read.lastSegment()) {
            throw Damage.missing(
                    directory.resolve(SegmentLayout.fileName(read.lastSegment())),
                    files.isEmpty() ? "no segment at all" : "segments up to " + found);
        }
    }

    private void turnImages() {
        final SegmentImage turned = previousImage;
        previousImage = image;
        image = turned;
    }

    private DirectBuffer readSegment(final Path path) throws IOException {
        try (DiskFile file = disk.open(path)) {
            final long length = file.size();
            if (length < LogConfig.MIN_SEGMENT_BYTES || length > LogConfig.MAX_SEGMENT_BYTES) {
                throw Damage.at(path, length, "a complete segment file", "the end of the file");
            }
            return read(file, (int) length);
        }
    }

    private DirectBuffer read(final DiskFile file, final int length) {
        try {
            return image.read(file, length);
        } catch (final IOException e) {
            throw Damage.unreadable(file.path(), e);
        }
    }

    private LogSegment openSegment(final Path path, final long sequence, final int length) throws IOException {
        final LogSegment segment = new LogSegment(open, identity, sequence, new SegmentFile(disk, path, length));
        segment.pin();
        // Store the segment as the spare for now, so that close() releases it if recovery fails.
        spare = segment;
        return segment;
    }

    /**
     * Handles a segment without a header. It is the spare (the file prepared for the next segment), or the first segment of an empty
     * log.
     */
    private void takeSpare(final LogSegment segment, final boolean only) {
        if (only) {
            spare = null;
            segments.add(segment);
            segment.begin(lastIndex + 1, lastTerm);
            scan.begin(image, lastIndex, lastTerm);
            if (lastIndex == 0) {
                // Once the log has two segments, each start reads two segments into memory. Allocate the memory for the
                // second one now, so that a new node reports a lack of memory at its first start.
                previousImage.reserve(segment.capacity());
            }
        }
    }

    private void takeSegment(final LogSegment segment, final StoredRecord record, final boolean unknown)
            throws IOException {
        final SegmentHeader header =
                SegmentHeader.decode(record, segment.path(), identity, segment.sequence(), segment.capacity());
        if (unknown) {
            throw Damage.at(
                    segment.path(),
                    SegmentLayout.HEADER_OFFSET,
                    "no entries (the manifest does not list this segment)",
                    "entries");
        }
        if (!segments.isEmpty()) {
            checkComplete(lastSegment(), header);
        }
        if (header.firstIndex() != lastIndex + 1 || header.previousTerm() != lastTerm) {
            throw Damage.at(
                    segment.path(),
                    SegmentLayout.HEADER_OFFSET,
                    "a segment that begins with entry " + (lastIndex + 1) + " after term " + lastTerm,
                    "one that begins with entry " + header.firstIndex() + " after term " + header.previousTerm());
        }
        if (!segments.isEmpty()) {
            lastSegment().seal(lastIndex);
            lastSegment().unpin();
        }
        segment.recovered(header);
        spare = null;
        segments.add(segment);
    }

    /** Checks that no entry is missing between this segment and the next segment. */
    private void checkComplete(final LogSegment segment, final SegmentHeader following) {
        if (following.firstIndex() > lastIndex + 1) {
            throw Damage.at(
                    segment.path(),
                    scan.end(),
                    scan.expected() + ", since the next segment begins with " + following.firstIndex(),
                    scan.found());
        }
    }

    /** Checks that a segment without a header is empty, because the header is always written first. */
    private static void checkZero(final Path path, final DirectBuffer bytes) {
        final int end = TornTail.endOfData(bytes, 0);
        if (end > 0) {
            throw Damage.at(
                    path,
                    SegmentLayout.HEADER_OFFSET,
                    "a segment header",
                    "an all-zero header, followed by data up to offset " + end);
        }
    }

    private void finishCut(
            final LogManifest read, final LogSegment segment, final SuffixCut cut, final List<Path> later)
            throws IOException {
        durableIndex = Math.min(durableIndex, cut.fromIndex() - 1);
        // Write the record that announces the cut (truncation) again: it may exist only in the page cache.
        cut.begin(segment);
        read.cut(segment.sequence(), cut.fromIndex() - 1);
        final Path next = directory.resolve(SegmentLayout.fileName(segment.sequence() + 1));
        for (final Path file : later) {
            if (!file.equals(next) || !tryEmptyAsSpare(next, segment.sequence() + 1)) {
                disk.delete(file);
            }
        }
        disk.syncDirectory(directory);
        // Overwrite the rest of the file with zeroes, even where it already reads as zero. After a failed sync, the
        // page cache may show zeroes that are not on the disk.
        cut.finish(segment, segment.capacity());
    }

    /**
     * Zeroes the file that follows a truncated segment, and makes this file the spare. Returns false if that is impossible. The whole
     * file is written, because an interrupted cut may have left any part of it unchanged.
     */
    private boolean tryEmptyAsSpare(final Path path, final long sequence) throws IOException {
        final long length;
        try (DiskFile file = disk.open(path)) {
            length = file.size();
            if (length < LogConfig.MIN_SEGMENT_BYTES || length > LogConfig.MAX_SEGMENT_BYTES) {
                return false;
            }
            file.writeZeroes(0, length);
            file.force();
        } catch (final DiskFullException e) {
            // A copy-on-write file system needs space to overwrite a file.
            return false;
        }
        openSegment(path, sequence, (int) length);
        return true;
    }

    private void scanEntries(final LogSegment segment, final DirectBuffer bytes) {
        scan.begin(image, lastIndex, lastTerm);
        durableEnd = scan.end();
        while (scan.next()) {
            durableEnd = scan.index() <= durableIndex ? scan.end() : durableEnd;
            segment.index().add((int) (scan.index() - segment.firstIndex()), scan.offset());
            final int type = EntryFrame.type(bytes, scan.offset());
            entries.add(scan.index(), scan.term(), type);
            final int payloadLength = EntryFrame.length(bytes, scan.offset()) - EntryFrame.HEADER_LENGTH;
            consumer.onEntry(scan.index(), scan.term(), type, bytes, scan.offset(), payloadLength);
        }
        if (scan.endsBeforeAnother()) {
            throw Damage.at(segment.path(), scan.end(), scan.expected(), scan.found());
        }
        segment.recovered(scan.end());
        lastIndex = scan.index();
        lastTerm = scan.term();
    }

    private void cutTornTail(final LogSegment segment) throws IOException {
        final int end = scan.end();
        if (lastIndex < durableIndex) {
            throw Damage.at(
                    segment.path(),
                    end,
                    scan.expected() + ", since entries up to " + durableIndex + " are durable",
                    scan.found());
        }
        final int dataEnd = TornTail.endOfData(scan.buffer(), end);
        if (dataEnd > end) {
            TornTail.requireTorn(segment.path(), scan, dataEnd);
            final boolean heldEntries = TornTail.wholeEntryBehind(scan, dataEnd) != TornTail.NONE;
            entries.cutBehind(new CutTail(segment.path(), end, dataEnd - end, lastIndex, durableIndex, heldEntries));
            // First record the cut, then overwrite the torn tail with zeroes and sync them. If that sync fails, the
            // next start finds the record and writes the zeroes again.
            final SuffixCut cut = new SuffixCut(lastIndex + 1, end);
            cut.begin(segment);
            cut.finish(segment, dataEnd);
        }
        final ByteBuffer bytes = Objects.requireNonNull(scan.buffer().byteBuffer());
        segment.writeAgain(bytes, durableEnd, end);
    }

    private void close() {
        final LogSegment last = spare;
        if (last != null) {
            segments.add(last);
        }
        for (final LogSegment segment : segments) {
            segment.discard();
        }
        // Close pinned files, too: they will never be unpinned.
        open.closeAll();
        try {
            if (manifest != null) {
                manifest.close();
            }
        } catch (final IOException e) {
            // Ignore this error, so that the caller gets the exception that made recovery fail.
            return;
        }
    }

    private LogSegment lastSegment() {
        return segments.get(segments.size() - 1);
    }

    /** Returns the segments in order, at least one; the last one is pinned. */
    LogSegment[] segments() {
        return segments.toArray(new LogSegment[0]);
    }

    /** Returns the set of open segment files. */
    OpenSegments open() {
        return open;
    }

    /** Returns the manifest. */
    LogManifest manifest() {
        return Objects.requireNonNull(manifest);
    }

    /** Returns the list of old segments whose files can be reused. */
    RetiredSegments retired() {
        return Objects.requireNonNull(retired);
    }

    /** Returns the allocator for the next segments. */
    SegmentAllocator allocator() {
        return Objects.requireNonNull(allocator);
    }

    /** Returns the object with which the appender checks the free space on copy-on-write file systems. */
    RoomToOverwrite roomToOverwrite() {
        return Objects.requireNonNull(roomToOverwrite);
    }

    /** Returns a summary of the recovered entries. */
    RecoveredEntries entries() {
        return entries;
    }

    /** Returns the index of the last entry, 0 if there is none. */
    long lastIndex() {
        return lastIndex;
    }

    /** Returns the term of the last entry, 0 if there is none. */
    long lastTerm() {
        return lastTerm;
    }
}
