package io.balsa.log.directory;

import io.balsa.codec.EntryFrame;
import io.balsa.codec.StoredRecord;
import io.balsa.disk.Damage;
import io.balsa.disk.Disk;
import io.balsa.disk.DiskFile;
import io.balsa.disk.StorageException;
import io.balsa.disk.StorageIdentity;
import io.balsa.log.EntryConsumer;
import io.balsa.log.format.LogConfig;
import io.balsa.log.format.LogManifest;
import io.balsa.log.format.SegmentHeader;
import io.balsa.log.format.SegmentImage;
import io.balsa.log.format.SegmentLayout;
import io.balsa.log.format.SegmentReport;
import io.balsa.log.format.SegmentReport.FoundDamage;
import io.balsa.log.format.SegmentReport.State;
import io.balsa.log.format.SegmentScan;
import io.balsa.log.format.TornTail;
import io.balsa.log.segment.SuffixCut;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Inspects the log in a data directory and reports its state, including damage. It changes nothing and takes no lock.
 *
 * <p>If the node is running, the result is not a consistent view of one moment. A segment that is removed meanwhile is left out, and a
 * truncation that is in progress can look like damage. So inspect again before you trust a report of damage.
 *
 * <p>Threading: one owner. Errors: {@link StorageException} if the directory does not belong to a node or a file cannot be read.
 */
public final class LogInspector {
    private final Disk disk;
    private final Path directory;
    private final StorageIdentity identity;
    private final LongConsumer progress;
    private final SegmentImage image = new SegmentImage();
    private final SegmentScan scan = new SegmentScan();
    private final List<SegmentReport> reports = new ArrayList<>();

    private @Nullable String manifestDamage;
    /** The snapshot that determines where the log may begin; null if the manifest determines that. */
    private @Nullable NewestSnapshot snapshot;

    private boolean baseKnown;
    private long firstSegment;
    private long lastSegment;
    private long baseIndex;
    private long baseTerm;
    private long durableIndex;

    private long lastIndex;
    private long lastTerm;
    private boolean cut;
    /** Text for a damage report: describes the bytes after the valid entries of the last inspected segment. */
    private String foundAtEnd = "";

    private LogInspector(
            final Disk disk, final Path directory, final StorageIdentity identity, final LongConsumer progress) {
        this.disk = disk;
        this.directory = directory;
        this.identity = identity;
        this.progress = progress;
    }

    /** Inspects the log of a data directory. If the manifest is lost, this method assumes that there is no snapshot. */
    public static LogInspection inspect(final Disk disk, final Path dataDirectory) {
        return inspect(disk, DirectoryFiles.logOf(dataDirectory), DirectoryFiles.identityOf(disk, dataDirectory));
    }

    public static LogInspection inspect(final Disk disk, final Path directory, final StorageIdentity identity) {
        return inspect(disk, directory, identity, () -> NewestSnapshot.NONE, bytes -> {});
    }

    /**
     * Inspects a log.
     *
     * @param newestSnapshot called if the manifest is lost
     * @param progress called after each file is read, with the length of that file
     */
    public static LogInspection inspect(
            final Disk disk,
            final Path directory,
            final StorageIdentity identity,
            final Supplier<NewestSnapshot> newestSnapshot,
            final LongConsumer progress) {
        return new LogInspector(disk, directory, identity, progress).inspect(newestSnapshot);
    }

    /**
     * Inspects a damaged log. Ignores damage if the newest snapshot covers the damaged entries. The log can then begin after the damage.
     */
    static LogInspection inspectBehind(
            final NewestSnapshot snapshot, final Disk disk, final Path directory, final StorageIdentity identity) {
        final LogInspector inspector = new LogInspector(disk, directory, identity, bytes -> {});
        inspector.snapshot = snapshot;
        return inspector.inspect(() -> snapshot);
    }

    private LogInspection inspect(final Supplier<NewestSnapshot> newestSnapshot) {
        try {
            return run(newestSnapshot);
        } catch (final IOException e) {
            throw StorageException.of("log cannot be read", directory, e);
        } finally {
            image.close();
        }
    }

    /**
     * Returns the segments that contain {@code fromIndex} or later entries, in order. Reads only headers, unless the manifest is lost.
     *
     * @param fromIndex first wanted index, at least 1
     * @param newestSnapshot called if the manifest is lost
     */
    public static List<Path> segmentsFrom(
            final Disk disk,
            final Path dataDirectory,
            final long fromIndex,
            final Supplier<NewestSnapshot> newestSnapshot) {
        final Path directory = DirectoryFiles.logOf(dataDirectory);
        final LogInspector inspector =
                new LogInspector(disk, directory, DirectoryFiles.identityOf(disk, dataDirectory), bytes -> {});
        try {
            inspector.readManifest();
            if (inspector.manifestDamage != null) {
                inspector.run(newestSnapshot);
            }
            final List<Path> found = new ArrayList<>();
            for (final Path file : disk.list(directory)) {
                if (SegmentLayout.sequence(file.getFileName().toString()) >= inspector.firstSegment) {
                    final long firstIndex = firstIndexUnlessRemoved(disk, file);
                    if (firstIndex > 0 && firstIndex <= fromIndex) {
                        found.clear();
                    }
                    found.add(file);
                }
            }
            return found;
        } catch (final IOException e) {
            throw StorageException.of("log cannot be read", directory, e);
        } finally {
            inspector.image.close();
        }
    }

    private static long firstIndexUnlessRemoved(final Disk disk, final Path file) throws IOException {
        try {
            return SegmentHeader.firstIndexOf(disk, file);
        } catch (final NoSuchFileException e) {
            return 0;
        }
    }

    /**
     * Passes the valid entries of one segment to the consumer. Ends at the first entry that is incomplete, does not follow the previous
     * one, or is being removed. A segment that a running node has removed has no entries.
     *
     * @throws StorageException if the file cannot be read or is not a segment
     */
    public static void forEachEntry(final Disk disk, final Path file, final EntryConsumer consumer) {
        try (DiskFile opened = new SalvagedFile(disk.openToRead(file));
                SegmentImage bytes = new SegmentImage()) {
            final DirectBuffer buffer = bytes.read(opened, (int) Math.min(opened.size(), LogConfig.MAX_SEGMENT_BYTES));
            final SegmentScan scan = new SegmentScan();
            if (buffer.capacity() < LogConfig.MIN_SEGMENT_BYTES) {
                return;
            }
            final StoredRecord header = new StoredRecord();
            header.copyFrom(buffer, SegmentLayout.HEADER_OFFSET);
            final long named = SegmentHeader.firstIndexOf(header);
            final long first = named > 0 ? named : EntryFrame.index(buffer, SegmentLayout.FRAMES_OFFSET);
            scan.begin(bytes, first - 1, 0);
            final SuffixCut pending = SuffixCut.pending(buffer);
            while ((pending == null || scan.index() + 1 < pending.fromIndex()) && scan.next()) {
                final int at = scan.offset();
                consumer.onEntry(
                        scan.index(),
                        scan.term(),
                        EntryFrame.type(buffer, at),
                        buffer,
                        at,
                        EntryFrame.length(buffer, at) - EntryFrame.HEADER_LENGTH);
            }
        } catch (final IOException e) {
            if (!(e instanceof NoSuchFileException) || disk.isTaken(file)) {
                throw StorageException.of("segment cannot be read", file, e);
            }
        }
    }

    private LogInspection run(final Supplier<NewestSnapshot> newestSnapshot) throws IOException {
        if (!disk.isDirectory(directory)) {
            throw Damage.missing(directory, "nothing");
        }
        // Read the manifest before the segments, so that the segments contain all entries that it records as durable.
        readManifest();
        final List<Path> files = disk.list(directory).stream()
                .filter(file -> SegmentLayout.sequence(file.getFileName().toString()) >= 0)
                .toList();
        if (manifestDamage != null) {
            snapshot = newestSnapshot.get();
            firstSegment = files.isEmpty()
                    ? 1
                    : SegmentLayout.sequence(files.get(0).getFileName().toString());
        }
        long expected = firstSegment;
        for (int i = 0; i < files.size() && !cut; i++) {
            final long sequence =
                    SegmentLayout.sequence(files.get(i).getFileName().toString());
            while (sequence > expected) {
                reportMissing(expected);
                // For a gap after the last segment that the manifest lists, report only the first missing file.
                expected = expected > lastSegment ? sequence : expected + 1;
            }
            inspect(files.get(i), sequence, i == files.size() - 1);
            expected = Math.max(expected, sequence + 1);
        }
        while (expected <= lastSegment && !cut) {
            reportMissing(expected++);
        }
        completeLast();
        reportUnknown();
        return new LogInspection(manifestDamage, baseIndex, baseTerm, durableIndex, reports);
    }

    private void readManifest() {
        try (LogManifest manifest = LogManifest.openToRead(disk, directory, identity)) {
            lastSegment = manifest.lastSegment();
            durableIndex = manifest.durableIndex();
            begin(manifest);
            baseKnown = true;
        } catch (final IOException | StorageException e) {
            manifestDamage = e.getMessage();
        }
    }

    private void begin(final LogManifest manifest) {
        firstSegment = manifest.firstSegment();
        baseIndex = manifest.baseIndex();
        baseTerm = manifest.baseTerm();
        lastIndex = baseIndex;
        lastTerm = baseTerm;
    }

    private static SegmentReport leftover(final Path file, final long sequence) {
        return new SegmentReport(file, sequence, State.LEFTOVER, 0, 0, 0, 0, 0, 0, null);
    }

    private static SegmentReport asLeftover(final SegmentReport report) {
        final FoundDamage damage = report.damage();
        return damage == null || damage.repairable() ? leftover(report.file(), report.sequence()) : report;
    }

    private void reportMissing(final long sequence) {
        final Path file = directory.resolve(SegmentLayout.fileName(sequence));
        reports.add(new SegmentReport(
                file, sequence, State.MISSING, 0, 0, 0, 0, 0, 0, new FoundDamage(0, "a segment", "no file", true)));
    }

    private void inspect(final Path file, final long sequence, final boolean last) throws IOException {
        if (sequence < firstSegment) {
            reports.add(leftover(file, sequence));
            return;
        }
        try (SalvagedFile opened = new SalvagedFile(disk.openToRead(file))) {
            final long length = opened.size();
            if (length < LogConfig.MIN_SEGMENT_BYTES || length > LogConfig.MAX_SEGMENT_BYTES) {
                report(file, sequence, State.FULL, length, "a complete segment file", length + " bytes", 0);
                return;
            }
            final DirectBuffer buffer = image.read(opened, (int) length);
            progress.accept(length);
            followCompaction(sequence);
            if (sequence >= firstSegment) {
                inspect(file, sequence, last, buffer);
                reportUnreadable(opened.unreadableFrom());
            }
        } catch (final NoSuchFileException e) {
            // The segment was removed after the directory was listed.
            followCompaction(sequence);
        }
    }

    /** Continues at the new start of the log if a running node has removed this segment. The node may even have reused the file. */
    private void followCompaction(final long sequence) throws IOException {
        if (manifestDamage != null) {
            return;
        }
        try (LogManifest manifest = LogManifest.openToRead(disk, directory, identity)) {
            if (sequence < manifest.firstSegment()) {
                reports.removeIf(report -> report.sequence() >= firstSegment);
                begin(manifest);
            }
        }
    }

    /** Marks the last inspected segment as damaged if the disk could not read part of it. */
    private void reportUnreadable(final long offset) {
        final SegmentReport report = reports.get(reports.size() - 1);
        final FoundDamage known = report.damage();
        if (offset != SalvagedFile.NOWHERE && (known == null || known.repairable())) {
            final long from = known == null ? offset : Math.min(offset, known.offset());
            final String found = "a read error at offset " + offset;
            reports.set(
                    reports.size() - 1,
                    report.as(report.state(), new FoundDamage(from, "bytes that the disk can read", found, true)));
        }
    }

    private void report(
            final Path file,
            final long sequence,
            final State state,
            final long length,
            final String expected,
            final String found,
            final long offset) {
        final FoundDamage damage = new FoundDamage(offset, expected, found, true);
        reports.add(new SegmentReport(file, sequence, state, 0, 0, 0, 0, 0, length, damage));
    }

    private void inspect(final Path file, final long sequence, final boolean last, final DirectBuffer buffer) {
        final StoredRecord record = new StoredRecord();
        record.copyFrom(buffer, SegmentLayout.HEADER_OFFSET);
        if (last && record.isZero()) {
            inspectSpare(file, sequence, buffer);
            return;
        }
        try {
            SegmentHeader.requireOwn(record, file, identity);
        } catch (final StorageException e) {
            final FoundDamage damage =
                    new FoundDamage(0, "a segment of " + identity, String.valueOf(e.getMessage()), false);
            reports.add(new SegmentReport(file, sequence, State.FULL, 0, 0, 0, 0, 0, buffer.capacity(), damage));
            return;
        }
        final FoundDamage damage = SegmentHeader.damageOf(record, sequence, buffer.capacity());
        if (damage != null) {
            reports.add(new SegmentReport(file, sequence, State.FULL, 0, 0, 0, 0, 0, buffer.capacity(), damage));
            return;
        }
        inspectEntries(file, SegmentHeader.decode(record, file, identity, sequence, buffer.capacity()), buffer);
    }

    private void inspectSpare(final Path file, final long sequence, final DirectBuffer buffer) {
        final int dataEnd = TornTail.endOfData(buffer, 0);
        if (dataEnd > 0) {
            final String found = "an all-zero header, followed by data up to offset " + dataEnd;
            report(file, sequence, State.SPARE, buffer.capacity(), "a segment header", found, 0);
            return;
        }
        final boolean loss = sequence == firstSegment && durableIndex > baseIndex;
        final FoundDamage damage =
                loss ? new FoundDamage(0, "entries up to " + durableIndex, "an empty segment", true) : null;
        reports.add(new SegmentReport(file, sequence, State.SPARE, 0, 0, 0, 0, 0, buffer.capacity(), damage));
    }

    private void inspectEntries(final Path file, final SegmentHeader header, final DirectBuffer buffer) {
        final NewestSnapshot newest = snapshot;
        if (newest != null) {
            findBegin(header, newest);
        }
        completePrevious(header.firstIndex(), header.previousTerm());
        final SuffixCut pending = SuffixCut.pending(buffer);
        if (pending != null) {
            // A truncation was interrupted. The next start of the node completes it, so report the log as truncated.
            cut = true;
            image.cut(pending.fromOffset());
            durableIndex = Math.min(durableIndex, pending.fromIndex() - 1);
        }
        scan.begin(image, header.firstIndex() - 1, header.previousTerm());
        long firstTerm = 0;
        while (scan.next()) {
            firstTerm = scan.index() == header.firstIndex() ? scan.term() : firstTerm;
        }
        final boolean follows = header.firstIndex() == lastIndex + 1 && header.previousTerm() == lastTerm;
        final FoundDamage damage = follows
                ? tailDamage(file, buffer)
                : new FoundDamage(
                        0,
                        "a segment that begins with entry " + (lastIndex + 1) + " after term " + lastTerm,
                        "one that begins with entry " + header.firstIndex() + " after term " + header.previousTerm(),
                        true);
        lastIndex = scan.index();
        lastTerm = scan.term();
        foundAtEnd = scan.found();
        reports.add(new SegmentReport(
                file,
                header.sequence(),
                State.ACTIVE,
                header.firstIndex(),
                lastIndex,
                firstTerm,
                firstTerm == 0 ? 0 : lastTerm,
                scan.end(),
                buffer.capacity(),
                damage));
    }

    /**
     * Finds the log's first segment. If entries are missing (a gap) but the newest snapshot covers them, the log begins after the gap.
     * Such a gap has three possible causes: a snapshot replaced the log, files were being prepared for reuse, or old entries are damaged.
     * If the manifest is lost and the snapshot covers no gap, the log begins with the first segment that has a header.
     */
    private void findBegin(final SegmentHeader header, final NewestSnapshot newest) {
        if (manifestDamage == null && header.sequence() == firstSegment) {
            // The manifest says where this segment begins. A file that begins elsewhere is an old copy.
            return;
        }
        final long previousIndex = header.firstIndex() - 1;
        final SegmentReport previous = reports.isEmpty() ? null : reports.get(reports.size() - 1);
        final boolean isGap = previous != null && previous.state() != State.LEFTOVER && previous.firstIndex() == 0;
        final boolean continues =
                baseKnown && !isGap && previousIndex == lastIndex && header.previousTerm() == lastTerm;
        final boolean isBegin = !continues && newest.reaches(previousIndex);
        if (isBegin) {
            firstSegment = header.sequence();
            reports.removeIf(report -> report.state() == State.MISSING);
            reports.replaceAll(LogInspector::asLeftover);
        }
        if (isBegin || !baseKnown) {
            baseKnown = true;
            baseIndex = previousIndex;
            baseTerm = header.previousTerm();
            lastIndex = baseIndex;
            lastTerm = baseTerm;
        }
    }

    /**
     * Returns the damage after the valid entries of a segment, assuming that it is the last segment. If another segment follows,
     * {@link #completePrevious} corrects the result.
     */
    private @Nullable FoundDamage tailDamage(final Path file, final DirectBuffer buffer) {
        if (scan.endsBeforeAnother()) {
            return new FoundDamage(scan.end(), scan.expected(), scan.found(), true);
        }
        final int dataEnd = TornTail.endOfData(buffer, scan.end());
        try {
            if (dataEnd > scan.end()) {
                TornTail.requireTorn(file, scan, dataEnd);
            }
            return null;
        } catch (final StorageException e) {
            return new FoundDamage(scan.end(), scan.expected(), scan.found() + ", and a valid entry after it", true);
        }
    }

    /** Called for a segment that has a header. Marks the previous segment as complete, or as damaged if its entries end too early. */
    private void completePrevious(final long firstIndex, final long previousTerm) {
        final int position = reports.size() - 1;
        final SegmentReport previous = position < 0 ? null : reports.get(position);
        if (previous == null) {
            return;
        }
        final boolean isActive = previous.state() == State.ACTIVE;
        FoundDamage damage = previous.damage();
        if (damage == null && isActive && firstIndex > previous.lastIndex() + 1) {
            damage = new FoundDamage(
                    previous.usedBytes(),
                    "entry " + (previous.lastIndex() + 1) + ", since the next segment begins with " + firstIndex,
                    foundAtEnd,
                    true);
        }
        if (damage != null) {
            // Take index and term from the next segment's header, so that this damage is not reported twice.
            lastIndex = firstIndex - 1;
            lastTerm = previousTerm;
        }
        if (isActive) {
            reports.set(position, previous.as(State.FULL, damage));
        }
    }

    /** Finds the last segment that has entries. Marks it as damaged if it ends before the durable index. */
    private void completeLast() {
        for (int i = reports.size() - 1; i >= 0; i--) {
            final SegmentReport last = reports.get(i);
            if (last.state() == State.MISSING || (last.state() != State.ACTIVE && last.damage() != null)) {
                // This segment is already reported as missing or damaged. Do not report its lost entries again.
                return;
            }
            if (last.state() == State.ACTIVE) {
                if (last.damage() == null && last.lastIndex() < durableIndex) {
                    final FoundDamage damage = new FoundDamage(
                            last.usedBytes(),
                            "entry " + (last.lastIndex() + 1) + ", since entries up to " + durableIndex
                                    + " are durable",
                            foundAtEnd,
                            true);
                    reports.set(i, last.as(State.ACTIVE, damage));
                }
                return;
            }
        }
    }

    /** Marks a segment as damaged if it has entries but the manifest does not list it. */
    private void reportUnknown() throws IOException {
        if (manifestDamage == null) {
            // Read the manifest again: a running node may have added segments meanwhile.
            try (LogManifest manifest = LogManifest.openToRead(disk, directory, identity)) {
                lastSegment = manifest.lastSegment();
            }
        }
        for (int i = 0; i < reports.size(); i++) {
            final SegmentReport report = reports.get(i);
            if (manifestDamage == null && !cut && report.firstIndex() > 0 && report.sequence() > lastSegment) {
                final FoundDamage damage =
                        new FoundDamage(0, "no entries (the manifest does not list this segment)", "entries", true);
                reports.set(i, report.as(report.state(), damage));
            }
        }
    }
}
