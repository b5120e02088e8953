package io.balsa.log.shared;

import io.balsa.codec.EntryFrame;
import io.balsa.codec.FrameChecksum;
import io.balsa.disk.Disk;
import io.balsa.disk.DiskFile;
import io.balsa.disk.SnapshotRecord;
import io.balsa.disk.StorageException;
import io.balsa.log.EntryConsumer;
import io.balsa.log.directory.HostLayout;
import io.balsa.log.directory.LogInspection;
import io.balsa.log.directory.LogInspector;
import io.balsa.log.directory.NewestSnapshot;
import io.balsa.log.directory.SalvageScan;
import io.balsa.log.format.SegmentReport;
import io.balsa.log.state.OriginMark;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.LongConsumer;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Reads the files of a shared log, even if they are damaged. It changes nothing and takes no lock.
 *
 * <p>Damage divides the records into <em>stretches</em> of consecutive positions. A lost record may belong to any group, and may be a cut.
 * So the entries of a group are never combined from two stretches. A group is whole if the last stretch has its state and all its entries,
 * and reaches the end of the log. Any other group gets its newest readable state, the longest log of one stretch, and a loss mark.
 * That log must still have its snapshot. If the snapshot records that the group needs are lost, the group starts again with an empty log.
 *
 * <p>Threading: one owner. Errors: {@link StorageException}.
 */
public final class StoredLog {
    private final Disk disk;
    private final LogInspection inspection;
    private final PagePool pool = new PagePool();
    private final List<RecordReplay> stretches = new ArrayList<>();
    /** The segments by their first position. */
    private final NavigableMap<Long, Path> files = new TreeMap<>();

    private final Map<Integer, GroupSummary> groups = new TreeMap<>();
    private final Map<Integer, EntryAddresses> addresses = new TreeMap<>();
    private final Map<Integer, StoredSnapshot> snapshots = new TreeMap<>();
    private final List<Integer> harmedIds = new ArrayList<>();
    private final List<Integer> lostIds = new ArrayList<>();
    private long lastPosition;
    private boolean endsWithDamage;

    /** @param progress receives the length of each file that was read */
    public StoredLog(final HostLayout layout, final int loop, final LongConsumer progress) {
        disk = layout.disk();
        inspection = LogInspector.inspect(
                disk, layout.logOf(loop), layout.identityOf(loop), () -> NewestSnapshot.NONE, progress);
        for (final SegmentReport segment : inspection.segments()) {
            final SegmentReport.FoundDamage damage = segment.damage();
            endsWithDamage |= damage != null;
            if (segment.state() != SegmentReport.State.LEFTOVER && (damage == null || damage.repairable())) {
                progress.accept(read(segment, damage));
            }
        }
        final Map<Integer, List<StoredGroup>> views = new TreeMap<>();
        Map<Integer, StoredGroup> last = Map.of();
        for (final RecordReplay stretch : stretches) {
            last = stretch.finish();
            last.forEach((id, view) ->
                    views.computeIfAbsent(id, none -> new ArrayList<>()).add(view));
        }
        final boolean hasEnd =
                !endsWithDamage && inspection.manifestDamage() == null && lastPosition >= inspection.durableIndex();
        for (final Map.Entry<Integer, List<StoredGroup>> group : views.entrySet()) {
            final StoredGroup newest = last.get(group.getKey());
            if (hasEnd && newest != null && newest.isWhole()) {
                add(newest, newest, newest.snapshot, newest.lostIndex);
            } else {
                salvage(group.getKey(), group.getValue());
            }
        }
    }

    private long read(final SegmentReport segment, final SegmentReport.@Nullable FoundDamage damage) {
        files.put(lastPosition + 1, segment.file());
        return SalvageScan.scan(disk, segment.file(), header -> {}, (position, term, type, buffer, offset, length) -> {
            // Skip the old copy of a segment, and the records after a torn write.
            if (position > lastPosition && (damage != null || position <= segment.lastIndex())) {
                if (stretches.isEmpty() || position != lastPosition + 1) {
                    stretches.add(new RecordReplay(pool, null));
                }
                stretches.get(stretches.size() - 1).onEntry(position, term, type, buffer, offset, length);
                lastPosition = position;
                // A segment may have more damage after its first one.
                endsWithDamage = damage != null;
            }
        });
    }

    /** @param views the group in each stretch that names it, oldest first */
    private void salvage(final int groupId, final List<StoredGroup> views) {
        StoredGroup state = null;
        long highestIndex = 0;
        for (final StoredGroup view : views) {
            state = view.statePosition == 0 ? state : view;
            highestIndex = view.statePosition == 0 ? Math.max(highestIndex, view.lastIndex) : view.lastIndex;
        }
        if (state == null) {
            lostIds.add(groupId);
            return;
        }
        final StoredSnapshot snapshot = state.isRemoved ? null : newestSnapshot(views, state);
        final StoredGroup entries = longestLog(views, snapshot);
        if (entries == null) {
            // As after a removal, the group waits for a snapshot of the same origin.
            state.origin =
                    new OriginMark(state.origin.origin(), state.origin.origin().isKnown());
            state.membershipIndex = 0;
            state.membershipTerm = 0;
        }
        add(
                state,
                entries == null ? new StoredGroup(groupId, pool) : entries,
                snapshot,
                Math.max(1, Math.max(state.lostIndex, highestIndex)));
        if (!state.isRemoved) {
            harmedIds.add(groupId);
        } else if (highestIndex > 0) {
            lostIds.add(groupId);
        }
    }

    /** A snapshot holds only committed entries, so it fits each log of the same origin. */
    private static @Nullable StoredSnapshot newestSnapshot(final List<StoredGroup> views, final StoredGroup state) {
        StoredSnapshot newest = null;
        for (final StoredGroup view : views) {
            final StoredSnapshot snapshot = view.snapshot;
            if (view.isRemoved) {
                newest = null;
            } else if (snapshot != null
                    && snapshot.isFound()
                    && (view.statePosition == 0
                            ? snapshot.index() == state.snapshotIndex()
                            : view.origin.equals(state.origin))) {
                newest = snapshot;
            }
        }
        return newest;
    }

    /** Returns null if each log begins after a lost snapshot record. */
    private static @Nullable StoredGroup longestLog(
            final List<StoredGroup> views, final @Nullable StoredSnapshot snapshot) {
        StoredGroup entries = null;
        for (final StoredGroup view : views) {
            if (view.statePosition != 0
                    && (entries == null
                            || view.isRemoved
                            || !view.origin.equals(entries.origin)
                            || view.lastFoundIndex() >= entries.lastFoundIndex())) {
                entries = view;
            }
        }
        // A snapshot record has replaced the files from which an older log began.
        final boolean needsRecord = views.subList(Math.max(0, views.indexOf(entries)), views.size()).stream()
                .anyMatch(view -> view.snapshot != null);
        return entries != null && needsRecord && entries.baseIndex > (snapshot == null ? 0 : snapshot.index())
                ? null
                : entries;
    }

    private void add(
            final StoredGroup state,
            final StoredGroup entries,
            final @Nullable StoredSnapshot snapshot,
            final long lostIndex) {
        long baseIndex = entries.baseIndex;
        long baseTerm = entries.baseTerm;
        final long foundIndex = entries.lastFoundIndex();
        if (snapshot != null && snapshot.index() > foundIndex) {
            baseIndex = snapshot.index();
            baseTerm = snapshot.term();
        }
        if (snapshot != null && snapshot.index() >= baseIndex) {
            snapshots.put(state.id, snapshot);
        }
        groups.put(
                state.id,
                new GroupSummary(
                        state.id,
                        state.firstMembers,
                        state.isRemoved,
                        baseIndex,
                        baseTerm,
                        Math.max(baseIndex, foundIndex),
                        GroupSummary.Marks.of(state, lostIndex)));
        addresses.put(state.id, entries.addresses);
    }

    public LogInspection inspection() {
        return inspection;
    }

    public boolean isSound() {
        return inspection.isSound() && harmedIds.isEmpty() && lostIds.isEmpty();
    }

    /** Returns the groups and tombstones by id, as they would be after a repair. */
    public Map<Integer, GroupSummary> groups() {
        return groups;
    }

    /** Returns the groups that may have lost entries or a vote. */
    public List<Integer> harmedIds() {
        return harmedIds;
    }

    /** Returns the groups that have entries, but no readable state. A repair leaves them out. */
    public List<Integer> lostIds() {
        return lostIds;
    }

    /** Passes on the entries that a group has in a range of indexes, both inclusive. */
    public void forEachEntry(
            final GroupSummary group, final long fromIndex, final long toIndex, final EntryConsumer consumer) {
        final EntryAddresses places = Objects.requireNonNull(addresses.get(group.id()));
        final long lastIndex = Math.min(toIndex, group.lastIndex());
        final FrameChecksum checksum = new FrameChecksum();
        long index = Math.max(fromIndex, group.baseIndex() + 1);
        while (index <= lastIndex) {
            final Path path = fileOf(places.get(index));
            try (DiskFile file = disk.openToRead(path)) {
                for (; index <= lastIndex && path.equals(fileOf(places.get(index))); index++) {
                    final DirectBuffer frame = readFrame(file, places.get(index));
                    requireValid(frame, checksum, path);
                    consumer.onEntry(
                            index,
                            EntryFrame.term(frame, 0),
                            EntryFrame.type(frame, 0),
                            frame,
                            0,
                            EntryFrame.length(frame, 0) - EntryFrame.HEADER_LENGTH);
                }
            } catch (final IOException e) {
                throw StorageException.of("segment cannot be read", path, e);
            }
        }
    }

    /** Returns the snapshot that a group has in the log, or null. */
    public @Nullable SnapshotRecord snapshotOf(final GroupSummary group) {
        final StoredSnapshot stored = snapshots.get(group.id());
        if (stored == null) {
            return null;
        }
        final Path path = fileAt(stored.position());
        try (DiskFile file = disk.openToRead(path)) {
            final DirectBuffer frame = readAt(file, stored.offset());
            requireValid(frame, new FrameChecksum(), path);
            if (EntryFrame.index(frame, 0) != stored.position()) {
                throw changed(path);
            }
            return Records.decodeSnapshot(frame);
        } catch (final IOException e) {
            throw StorageException.of("segment cannot be read", path, e);
        }
    }

    private static void requireValid(final DirectBuffer frame, final FrameChecksum checksum, final Path path) {
        if (!EntryFrame.isValid(frame, 0, frame.capacity(), checksum)) {
            throw changed(path);
        }
    }

    private static StorageException changed(final Path path) {
        return new StorageException(
                "the log has changed while it was read: file=" + path + "; try again, or stop the host");
    }

    private Path fileOf(final long address) {
        return fileAt(EntryAddresses.positionOf(address, lastPosition));
    }

    private Path fileAt(final long position) {
        return Objects.requireNonNull(files.floorEntry(position)).getValue();
    }

    private DirectBuffer readFrame(final DiskFile file, final long address) throws IOException {
        final UnsafeBuffer frame = readAt(file, EntryAddresses.placeOf(address));
        Records.salt(frame, frame.capacity(), EntryAddresses.positionOf(address, lastPosition));
        return frame;
    }

    private static UnsafeBuffer readAt(final DiskFile file, final int offset) throws IOException {
        final ByteBuffer header = ByteBuffer.allocate(EntryFrame.HEADER_LENGTH);
        file.read(offset, header);
        final int length = EntryFrame.wholeLength(new UnsafeBuffer(header), 0, EntryFrame.MAX_PAYLOAD_LENGTH);
        if (length == EntryFrame.INVALID) {
            throw changed(file.path());
        }
        final ByteBuffer bytes = ByteBuffer.allocate(EntryFrame.align(length));
        file.read(offset, bytes);
        return new UnsafeBuffer(bytes);
    }
}
