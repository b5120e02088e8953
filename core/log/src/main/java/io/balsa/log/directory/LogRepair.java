package io.balsa.log.directory;

import io.balsa.codec.EntryFrame;
import io.balsa.codec.StoredRecord;
import io.balsa.disk.Disk;
import io.balsa.disk.DiskFile;
import io.balsa.disk.Folders;
import io.balsa.disk.StorageException;
import io.balsa.disk.StorageIdentity;
import io.balsa.disk.WholeFile;
import io.balsa.log.format.LogConfig;
import io.balsa.log.format.LogManifest;
import io.balsa.log.format.SegmentHeader;
import io.balsa.log.format.SegmentImage;
import io.balsa.log.format.SegmentLayout;
import io.balsa.log.format.SegmentReport;
import io.balsa.log.format.SegmentReport.FoundDamage;
import io.balsa.log.format.SegmentReport.State;
import io.balsa.log.format.SegmentScan;
import io.balsa.log.segment.EmptyLog;
import io.balsa.log.segment.SegmentedLog;
import io.balsa.log.state.StateFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Repairs a damaged log by cutting it before its first damaged entry. The node can then start and get the missing entries from the other
 * nodes.
 *
 * <p>The damage may be outside of the entries: in unused space, or in bytes that should be zero. Such a segment keeps all its entries, and
 * the log continues after it. It is also possible that the newest snapshot contains the damaged entries and all earlier ones. The log then
 * begins with the first segment after the damage, and no entry is lost.
 *
 * <p>Lost entries may have been acknowledged, and other nodes may rely on them. So the repair first records the loss in a mark, see
 * {@link StateFile#CATCH_UP}. The node votes only after it has again reached the highest index that it may have acknowledged. The repair
 * has three steps, each durable before the next:
 *
 * <ol>
 *   <li>Write the mark, unless no entry is lost.
 *   <li>Copy the damaged segments to {@code log/damaged-n}. Move the segments that leave the log to the same directory, the last one first.
 *   <li>Replace each damaged segment with a new file that has the remaining entries, or is empty. Then update the manifest.
 * </ol>
 *
 * <p>Damaged files are never written to. If the disk cannot read a page, the page stays unreadable until the whole page is overwritten.
 * The log often writes only a part of a page, so it could not use such a page again.
 *
 * <p>After a crash during the repair, the log is still damaged, and the repair must run again. The mark never decreases, and moved files
 * stay where they are.
 *
 * <p>Threading: one owner, which has locked the directory.
 */
public final class LogRepair {
    static final String DAMAGED = "damaged-";

    /** Upper limit for the number of entries in a segment. */
    private static final int MOST_ENTRIES = LogConfig.MAX_SEGMENT_BYTES / EntryFrame.alignedLength(0);

    private final Disk disk;
    private final Path root;
    private final Path directory;
    private final StorageIdentity identity;
    private final LogConfig config;
    private final NewestSnapshot snapshot;

    /**
     * Result of a repair.
     *
     * @param lastIndex last index of the log after the repair
     * @param isComplete whether the log still has every entry that the node may have acknowledged
     * @param mustCatchUpTo the node votes again only after it has every committed entry up to this index
     * @param removedTo directory with copies of all damaged and removed segments
     * @param file first damaged file
     * @param damage description of its damage
     */
    public record Outcome(
            long lastIndex, boolean isComplete, long mustCatchUpTo, Path removedTo, Path file, String damage) {}

    LogRepair(
            final Disk disk,
            final Path root,
            final StorageIdentity identity,
            final LogConfig config,
            final NewestSnapshot snapshot) {
        this.disk = disk;
        this.root = root;
        this.identity = identity;
        this.config = config;
        this.snapshot = snapshot;
        directory = DirectoryFiles.logOf(root);
    }

    /** Returns the result that {@link #run} would have; changes nothing. */
    Outcome preview() throws IOException {
        final LogInspection damaged = inspectDamaged();
        final LogInspection usable = inspectUsable();
        final long lastIndex = lastIndex(usable, usable.usableSegments());
        final boolean isComplete = isComplete(usable);
        return outcome(
                lastIndex,
                isComplete,
                mustCatchUpTo(damaged, isComplete),
                nextRemovedDirectory(),
                damaged.firstDamaged());
    }

    Outcome run() throws IOException {
        final LogInspection damaged = inspectDamaged();
        final LogInspection usable = inspectUsable();
        final boolean isComplete = isComplete(usable);
        final long until = mustCatchUpTo(damaged, isComplete);
        try (StateFile.Writer mark = StateFile.CATCH_UP.open(disk, root, identity)) {
            mark.store(0, until);
            mark.force();
        }
        final Path removedTo = makeRemovedDirectory();
        move(firstSegment(damaged), firstSegment(usable), removedTo);
        final SegmentReport lossy = usable.firstLossy();
        final List<SegmentReport> kept = usable.usableSegments();
        if (lossy != null) {
            move(lossy.sequence() + (kept.contains(lossy) ? 1 : 0), Long.MAX_VALUE, removedTo);
        }
        for (final SegmentReport segment : kept) {
            if (segment.damage() != null) {
                copy(segment.file(), removedTo.resolve(segment.file().getFileName()));
                disk.syncDirectory(removedTo);
                replace(segment);
            }
        }
        restoreManifest(usable, kept);
        final long lastIndex;
        try (SegmentedLog log = SegmentedLog.open(disk, directory, identity, config)) {
            lastIndex = log.lastIndex();
        }
        return outcome(lastIndex, isComplete, until, removedTo, damaged.firstDamaged());
    }

    private static long lastIndex(final LogInspection inspection, final List<SegmentReport> kept) {
        long lastIndex = inspection.baseIndex();
        for (final SegmentReport segment : kept) {
            lastIndex = Math.max(lastIndex, segment.lastIndex());
        }
        return lastIndex;
    }

    private LogInspection inspectDamaged() {
        final LogInspection inspection = LogInspector.inspect(disk, directory, identity, () -> snapshot, bytes -> {});
        if (inspection.isSound()) {
            throw new StorageException("log needs no repair: directory=" + directory + "; start the node");
        }
        refuseWhatIsNoDamage(inspection.segments());
        return inspection;
    }

    private LogInspection inspectUsable() {
        return LogInspector.inspectBehind(snapshot, disk, directory, identity);
    }

    /** Returns the number of the segment that the log begins with. */
    private static long firstSegment(final LogInspection inspection) {
        return inspection.segments().stream()
                .filter(segment -> segment.state() != State.LEFTOVER)
                .mapToLong(SegmentReport::sequence)
                .findFirst()
                .orElse(1);
    }

    /**
     * Returns true if the damage affects no entry that the log needs. Returns false if the manifest is lost, because entries may then be
     * missing at the end of the log.
     */
    private static boolean isComplete(final LogInspection usable) {
        return usable.manifestDamage() == null && usable.firstLossy() == null;
    }

    private long mustCatchUpTo(final LogInspection inspection, final boolean isComplete) throws IOException {
        final long earlier = StateFile.CATCH_UP.read(disk, root, identity).value();
        return isComplete ? earlier : Math.max(earlier, highestIndex(disk, inspection));
    }

    private Outcome outcome(
            final long lastIndex,
            final boolean isComplete,
            final long until,
            final Path removedTo,
            final @Nullable SegmentReport damaged) {
        return damaged == null
                ? new Outcome(
                        lastIndex,
                        isComplete,
                        until,
                        removedTo,
                        directory.resolve(LogManifest.FILE_NAME),
                        "expected=a valid log manifest, found=nothing that can be read")
                : new Outcome(lastIndex, isComplete, until, removedTo, damaged.file(), describe(damaged));
    }

    private static String describe(final SegmentReport damaged) {
        final FoundDamage damage = damaged.damage();
        return damage == null
                ? ""
                : "offset=" + damage.offset() + ", expected=" + damage.expected() + ", found=" + damage.found();
    }

    /** Throws if an intact segment belongs to another node or version. */
    public static void refuseWhatIsNoDamage(final List<SegmentReport> segments) {
        for (final SegmentReport segment : segments) {
            final FoundDamage damage = segment.damage();
            if (damage != null && !damage.repairable()) {
                throw new StorageException(
                        "log not repaired, because an intact file belongs to another node or version: "
                                + damage.found());
            }
        }
    }

    /** Returns the highest index that the node may have acknowledged, according to the manifest and the entries. */
    static long highestIndex(final Disk disk, final LogInspection inspection) throws IOException {
        long highest = Math.max(inspection.durableIndex(), inspection.baseIndex());
        // Track the highest index that a segment can contain. A frame with a higher index is not a real entry, but
        // payload bytes that look like a frame. If the manifest is damaged, there is no such bound at first.
        long most = inspection.manifestDamage() == null ? inspection.baseIndex() : Long.MAX_VALUE;
        for (final SegmentReport segment : inspection.segments()) {
            most = segment.firstIndex() > 0 ? segment.lastIndex() : most;
            if (segment.damage() != null) {
                most = Math.min(most, Long.MAX_VALUE - MOST_ENTRIES) + MOST_ENTRIES;
                highest = segment.state() == State.MISSING
                        ? highest
                        : Math.max(highest, highestIndexBehind(disk, segment, highest, most));
            }
            highest = Math.max(highest, segment.lastIndex());
        }
        return highest;
    }

    /** Searches for complete entries after the damage in a segment. */
    private static long highestIndexBehind(
            final Disk disk, final SegmentReport segment, final long known, final long most) throws IOException {
        try (DiskFile file = new SalvagedFile(disk.openToRead(segment.file()));
                SegmentImage image = new SegmentImage()) {
            final DirectBuffer buffer = image.read(file, (int) Math.min(file.size(), LogConfig.MAX_SEGMENT_BYTES));
            final SegmentScan scan = new SegmentScan();
            scan.begin(image, 0, 0);
            long highest = known;
            final int last = buffer.capacity() - EntryFrame.HEADER_LENGTH;
            int at = Math.max(SegmentLayout.FRAMES_OFFSET, (int) segment.usedBytes());
            while (at <= last) {
                if (scan.isFrameOf(1, most, at)) {
                    highest = Math.max(highest, EntryFrame.index(buffer, at));
                    at += EntryFrame.align(EntryFrame.length(buffer, at));
                } else {
                    at += EntryFrame.ALIGNMENT;
                }
            }
            return highest;
        }
    }

    private Path nextRemovedDirectory() {
        return Folders.freeName(disk, directory.resolve(DAMAGED));
    }

    private Path makeRemovedDirectory() throws IOException {
        final Path made = nextRemovedDirectory();
        disk.createDirectories(made);
        return made;
    }

    /** Moves segment files out of the log, if their numbers are in the given range. */
    private void move(final long from, final long untilExclusive, final Path removedTo) throws IOException {
        // Move all files, not only the inspected ones. An interrupted truncation may have left files that no longer
        // belong to the log.
        final List<Path> files = new ArrayList<>();
        for (final Path file : disk.list(directory)) {
            final long sequence = SegmentLayout.sequence(file.getFileName().toString());
            if (sequence >= from && sequence < untilExclusive) {
                files.add(file);
            }
        }
        for (int i = files.size() - 1; i >= 0; i--) {
            final Path file = files.get(i);
            disk.rename(file, removedTo.resolve(file.getFileName()));
        }
        disk.syncDirectory(removedTo);
        disk.syncDirectory(directory);
    }

    private void copy(final Path from, final Path to) throws IOException {
        try (DiskFile source = new SalvagedFile(disk.openToRead(from));
                DiskFile target = disk.create(to)) {
            final ByteBuffer bytes = ByteBuffer.allocateDirect((int) source.size());
            source.read(0, bytes);
            target.write(0, bytes.flip());
            target.force();
        }
    }

    /** Replaces a damaged file with a new file that contains only the valid entries. The replacement is atomic. */
    private void replace(final SegmentReport damaged) throws IOException {
        WholeFile.replace(disk, damaged.file(), target -> writeValidEntries(damaged, target));
    }

    private void writeValidEntries(final SegmentReport damaged, final DiskFile target) throws IOException {
        final Path file = damaged.file();
        try (DiskFile source = new SalvagedFile(disk.openToRead(file))) {
            final int length = (int) source.size();
            final StoredRecord record = new StoredRecord();
            source.read(SegmentLayout.HEADER_OFFSET, record.bytes());
            final SegmentHeader header =
                    SegmentHeader.decode(record, file, identity, damaged.sequence(), damaged.capacityBytes());
            // Use the whole file length as the capacity. A reused file had a smaller capacity, because it ended with
            // the checksums of its old sectors.
            new SegmentHeader(identity, damaged.sequence(), header.firstIndex(), header.previousTerm(), length)
                    .encode(record);
            final ByteBuffer entries =
                    ByteBuffer.allocateDirect((int) damaged.usedBytes() - SegmentLayout.FRAMES_OFFSET);
            source.read(SegmentLayout.FRAMES_OFFSET, entries);
            target.writeZeroes(0, length);
            target.write(SegmentLayout.HEADER_OFFSET, record.bytes());
            target.write(SegmentLayout.FRAMES_OFFSET, entries.flip());
        }
    }

    private void restoreManifest(final LogInspection inspection, final List<SegmentReport> kept) throws IOException {
        try (LogManifest manifest = openManifest(inspection, kept)) {
            manifest.compacted(firstSegment(inspection), inspection.baseIndex(), inspection.baseTerm());
            if (kept.isEmpty()) {
                makeEmptySegment(manifest);
            } else {
                manifest.cut(kept.get(kept.size() - 1).sequence(), lastIndex(inspection, kept));
            }
        }
    }

    private LogManifest openManifest(final LogInspection inspection, final List<SegmentReport> kept)
            throws IOException {
        if (inspection.manifestDamage() == null) {
            return LogManifest.open(disk, directory, identity);
        }
        final long first = firstSegment(inspection);
        final long last = kept.isEmpty() ? first : kept.get(kept.size() - 1).sequence();
        return LogManifest.create(
                disk, directory, identity, first, last, inspection.baseIndex(), inspection.baseTerm());
    }

    private void makeEmptySegment(final LogManifest manifest) throws IOException {
        manifest.cut(manifest.firstSegment(), manifest.baseIndex());
        EmptyLog.makeFirst(disk, directory, identity, config, manifest);
    }
}
