package io.balsa.log.shared;

import io.balsa.codec.EntryFrame;
import io.balsa.codec.FrameChecksum;
import io.balsa.disk.Disk;
import io.balsa.disk.DiskFile;
import io.balsa.disk.StorageException;
import io.balsa.log.EntryConsumer;
import io.balsa.log.directory.HostLayout;
import io.balsa.log.directory.LogInspection;
import io.balsa.log.directory.LogInspector;
import io.balsa.log.directory.LogSalvage;
import io.balsa.log.directory.NewestSnapshot;
import io.balsa.log.format.SegmentReport;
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
                add(newest, newest, newest.lostIndex);
            } else {
                salvage(group.getKey(), group.getValue());
            }
        }
    }

    private long read(final SegmentReport segment, final SegmentReport.@Nullable FoundDamage damage) {
        files.put(lastPosition + 1, segment.file());
        return LogSalvage.scan(disk, segment.file(), header -> {}, (position, term, type, buffer, offset, length) -> {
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
        StoredGroup entries = null;
        long highestIndex = 0;
        for (final StoredGroup view : views) {
            if (view.statePosition == 0) {
                highestIndex = Math.max(highestIndex, view.lastIndex);
                continue;
            }
            state = view;
            highestIndex = view.lastIndex;
            if (entries == null
                    || view.isRemoved
                    || !view.origin.equals(entries.origin)
                    || view.lastFoundIndex() >= entries.lastFoundIndex()) {
                entries = view;
            }
        }
        if (state == null || entries == null) {
            lostIds.add(groupId);
            return;
        }
        add(state, entries, Math.max(1, Math.max(state.lostIndex, highestIndex)));
        if (!state.isRemoved) {
            harmedIds.add(groupId);
        } else if (highestIndex > 0) {
            lostIds.add(groupId);
        }
    }

    private void add(final StoredGroup state, final StoredGroup entries, final long lostIndex) {
        groups.put(
                state.id,
                new GroupSummary(
                        state.id,
                        state.firstMembers,
                        state.isRemoved,
                        entries.baseIndex,
                        entries.baseTerm,
                        entries.lastFoundIndex(),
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
                    if (!EntryFrame.isValid(frame, 0, frame.capacity(), checksum)) {
                        throw new StorageException("the log has changed while it was read: file=" + path
                                + "; try again, or stop the host");
                    }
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

    private Path fileOf(final long address) {
        return Objects.requireNonNull(files.floorEntry(EntryAddresses.positionOf(address, lastPosition)))
                .getValue();
    }

    private DirectBuffer readFrame(final DiskFile file, final long address) throws IOException {
        final ByteBuffer header = ByteBuffer.allocate(EntryFrame.HEADER_LENGTH);
        file.read(EntryAddresses.placeOf(address), header);
        final int length = EntryFrame.wholeLength(new UnsafeBuffer(header), 0, EntryFrame.MAX_PAYLOAD_LENGTH);
        final ByteBuffer bytes = ByteBuffer.allocate(EntryFrame.align(length));
        file.read(EntryAddresses.placeOf(address), bytes);
        final UnsafeBuffer frame = new UnsafeBuffer(bytes);
        Records.salt(frame, frame.capacity(), EntryAddresses.positionOf(address, lastPosition));
        return frame;
    }
}
