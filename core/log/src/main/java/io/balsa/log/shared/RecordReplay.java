package io.balsa.log.shared;

import io.balsa.codec.EntryFrame;
import io.balsa.codec.EntryType;
import io.balsa.disk.StorageException;
import io.balsa.log.EntryConsumer;
import io.balsa.log.segment.RecoveredEntries;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.agrona.DirectBuffer;
import org.agrona.collections.Int2ObjectHashMap;
import org.jspecify.annotations.Nullable;

/** Rebuilds the groups from consecutive records, in one pass. Threading: one owner. */
final class RecordReplay implements EntryConsumer {
    private record Head(long term, int type) {}

    /** A group, and the entries that its {@link RecoveredEntries} may need. They are sorted here, because copies come in any order. */
    private static final class Found {
        private final StoredGroup group;
        private final NavigableMap<Long, Head> heads = new TreeMap<>();
        private long previousIndex;
        private long previousTerm;

        private long seenCount;

        Found(final StoredGroup group) {
            this.group = group;
        }
    }

    private final Int2ObjectHashMap<Found> groups = new Int2ObjectHashMap<>();
    private final Records records = new Records();
    private final PagePool pool;
    private final @Nullable Tombstones tombstones;
    private boolean hasRemovedEntries;
    private long eraseBefore;

    /** @param tombstones takes the removed groups at once, which saves memory; null to keep them among the others */
    RecordReplay(final PagePool pool, final @Nullable Tombstones tombstones) {
        this.pool = pool;
        this.tombstones = tombstones;
    }

    /** Returns the position before which the files may hold records of removed groups. An older release has not stored it. */
    long eraseBefore() {
        return hasRemovedEntries ? Erasure.EVERYTHING : eraseBefore;
    }

    @Override
    public void onEntry(
            final long position,
            final long term,
            final int type,
            final DirectBuffer buffer,
            final int frameOffset,
            final int payloadLength) {
        final int payload = frameOffset + EntryFrame.HEADER_LENGTH;
        final int groupId = buffer.getInt(payload, EntryFrame.BYTE_ORDER);
        Found found = groups.get(groupId);
        if (found == null) {
            found = new Found(new StoredGroup(groupId, pool));
            groups.put(groupId, found);
        }
        if (type == Records.STATE) {
            final int snapshotBytes = found.group.snapshotBytes();
            records.decode(buffer, payload, found.group);
            eraseBefore = records.eraseBefore();
            onState(found, position);
            if (tombstones != null && found.group.isRemoved) {
                tombstones.put(found.group);
                groups.remove(groupId);
                hasRemovedEntries |= found.group.totalBytes + snapshotBytes > 0;
            } else if (tombstones != null) {
                tombstones.supersede(groupId);
            }
        } else if (type == Records.RUN) {
            for (int at = payload + Records.CONTENT_OFFSET;
                    at < payload + payloadLength;
                    at += Records.frameBytes(buffer, at)) {
                onFrame(found, position, buffer, at);
            }
        } else if (type == Records.SNAPSHOT) {
            found.group.snapshot = Records.describeSnapshot(buffer, frameOffset);
        } else {
            throw new StorageException("unknown record in a shared log: position=" + position + ", type=" + type
                    + "; use the version of Balsa that wrote this directory");
        }
    }

    private static void onState(final Found found, final long position) {
        final StoredGroup group = found.group;
        group.statePosition = position;
        found.heads
                .tailMap(group.lastIndex == group.baseIndex ? 0 : group.lastIndex, false)
                .clear();
        if (found.heads.isEmpty() || found.previousIndex > group.lastIndex) {
            found.previousTerm = 0;
        }
    }

    private static void onFrame(final Found found, final long position, final DirectBuffer buffer, final int at) {
        final long index = EntryFrame.index(buffer, at);
        final long term = EntryFrame.term(buffer, at);
        final int type = EntryFrame.type(buffer, at);
        if (index != found.previousIndex + 1
                || term != found.previousTerm
                || type == EntryType.NO_OP
                || type == EntryType.MEMBERSHIP) {
            found.heads.put(index, new Head(term, type));
        }
        found.previousIndex = index;
        found.previousTerm = term;
        found.group.totalBytes += Records.frameBytes(buffer, at);
        found.seenCount++;
        found.group.addresses.put(index, position, at);
        found.group.lastIndex = Math.max(found.group.lastIndex, index);
    }

    /** Returns the groups by id. If records are lost, a group may lack its state, its snapshot or some entries. */
    NavigableMap<Integer, StoredGroup> finish() {
        final NavigableMap<Integer, StoredGroup> all = new TreeMap<>();
        for (final Found found : groups.values()) {
            final StoredGroup group = found.group;
            group.bytes = group.totalBytes / Math.max(1, found.seenCount) * (group.lastIndex - group.baseIndex);
            final long firstIndex = group.baseIndex + 1;
            final Map.Entry<Long, Head> before = found.heads.floorEntry(firstIndex);
            final RecoveredEntries recovered = new RecoveredEntries();
            if (before != null && before.getKey() < firstIndex) {
                recovered.add(firstIndex, before.getValue().term(), EntryType.COMMAND);
            }
            found.heads.tailMap(firstIndex).forEach((index, head) -> recovered.add(index, head.term(), head.type()));
            group.recovered = recovered;
            all.put(group.id, group);
        }
        return all;
    }
}
