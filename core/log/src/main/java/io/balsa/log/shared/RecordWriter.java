package io.balsa.log.shared;

import io.balsa.codec.EntryFrame;
import io.balsa.codec.FrameChecksum;
import io.balsa.disk.SnapshotRecord;
import io.balsa.log.LogRange;
import io.balsa.log.segment.EntryBytes;
import io.balsa.log.segment.QueuedLog;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Queue;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Turns the changes of all groups into records. Consecutive entries of one group collect in an open run. A changed state is written
 * before the group's next entry, or at the end of the cycle.
 *
 * <p>Threading: the duty cycle.
 */
final class RecordWriter {
    private static final int MOST_RUN_BYTES = 64 << 10;
    /** A run and a snapshot take at most this part of a segment, and the reserve for copies at least. */
    private static final int SEGMENT_PART = 16;
    /** An address holds only 32 bits of a position. */
    private static final long MOST_RECORDS = Integer.MAX_VALUE;
    /** The reserve for votes must fit into a segment, so it counts at most this many groups. */
    private static final int MOST_RESERVED_GROUPS = 1 << 19;

    private final QueuedLog log;
    private final EntryBytes places;
    private final SyncQueue syncs;
    private final ForcedRecords forced;
    private final Records records = new Records();
    private final FrameChecksum checksum = new FrameChecksum();
    private final UnsafeBuffer state = new UnsafeBuffer(0, 0);
    private final Queue<StoredGroup> changed = new ArrayDeque<>();
    private final Queue<StoredGroup> withNewPeerIndex = new ArrayDeque<>();
    private final int mostRunBytes;
    private final int segmentBytes;
    /** Holds most runs. It is outside the heap, so that a socket can send from it. */
    private final UnsafeBuffer shortRun;
    /** Holds a run with a single long entry. */
    private final UnsafeBuffer longRun = new UnsafeBuffer(0, 0);

    private UnsafeBuffer run;
    private @Nullable StoredGroup runGroup;
    private int runLength;
    private int voteReserveBytes;
    private long writtenBytes;
    private long entryBytes;
    private long snapshotBytes;
    private long eraseBefore;

    RecordWriter(final QueuedLog log, final SyncQueue syncs, final ForcedRecords forced, final int segmentBytes) {
        this.log = log;
        this.syncs = syncs;
        this.forced = forced;
        places = new EntryBytes(log);
        this.segmentBytes = segmentBytes;
        mostRunBytes = Math.min(MOST_RUN_BYTES, segmentBytes / SEGMENT_PART);
        shortRun = new UnsafeBuffer(ByteBuffer.allocateDirect(mostRunBytes));
        checksum.prepare(shortRun);
        run = shortRun;
    }

    void append(
            final StoredGroup group,
            final long term,
            final int type,
            final DirectBuffer payload,
            final int offset,
            final int length) {
        final int at = claim(group, EntryFrame.alignedLength(length));
        EntryFrame.putHeader(run, at, length, term, group.lastIndex + 1, type);
        run.putBytes(at + EntryFrame.HEADER_LENGTH, payload, offset, length);
        EntryFrame.seal(run, at, checksum);
        count(group, EntryFrame.alignedLength(length));
    }

    void appendFrame(final StoredGroup group, final DirectBuffer frame, final int offset, final int length) {
        copy(group, frame, offset, length);
        count(group, length);
    }

    /** Writes an entry without changing the end of the group's log. After old entries, {@link #flush} before the next {@link #tryLendRun}. */
    void copy(final StoredGroup group, final DirectBuffer frame, final int offset, final int length) {
        // The claim may choose another buffer.
        final int at = claim(group, length);
        run.putBytes(at, frame, offset, length);
    }

    private void count(final StoredGroup group, final int length) {
        group.lastIndex++;
        group.bytes += length;
        group.totalBytes += length;
        entryBytes += length;
    }

    private int claim(final StoredGroup group, final int length) {
        // Recovery must see a cut before the entries that replace the removed ones.
        writeIfChanged(group);
        if (group != runGroup || runLength + length > mostRunBytes) {
            endRun();
            run = Records.CONTENT_OFFSET + length > mostRunBytes ? longRun : shortRun;
            if (Records.CONTENT_OFFSET + length > run.capacity()) {
                run.wrap(new byte[Records.CONTENT_OFFSET + length]);
            }
            run.putInt(0, group.id, EntryFrame.BYTE_ORDER);
            runGroup = group;
            runLength = Records.CONTENT_OFFSET;
        }
        runLength += length;
        return runLength - length;
    }

    /**
     * Sets a range to the open run, if that consists of exactly the wanted entries. So a leader sends its new entries without a search or a
     * copy. The range is borrowed until the next call of the log by any group.
     */
    boolean tryLendRun(
            final StoredGroup group, final long fromIndex, final long count, final int maxBytes, final LogRange range) {
        final int length = runLength - Records.CONTENT_OFFSET;
        final boolean isWanted = group == runGroup
                && runLength <= mostRunBytes
                && length <= maxBytes
                && fromIndex == EntryFrame.index(run, Records.CONTENT_OFFSET)
                && fromIndex + count - 1 == group.lastIndex;
        if (isWanted) {
            range.wrap(run, run.byteBuffer(), Records.CONTENT_OFFSET, length, (int) count);
        }
        return isWanted;
    }

    /** Gives all entries of a group their addresses. */
    void endRunOf(final StoredGroup group) {
        if (group == runGroup) {
            endRun();
        }
    }

    private void endRun() {
        final StoredGroup group = runGroup;
        if (group == null) {
            return;
        }
        final int length = runLength;
        runGroup = null;
        runLength = 0;
        final long position = log.lastIndex() + 1;
        for (int at = Records.CONTENT_OFFSET; at < length; at += Records.frameBytes(run, at)) {
            Records.salt(run, at + Records.frameBytes(run, at), position);
        }
        write(Records.RUN, run, length);
        for (int at = Records.CONTENT_OFFSET; at < length; at += Records.frameBytes(run, at)) {
            group.addresses.put(EntryFrame.index(run, at), position, places.placeInLast(length, at));
        }
    }

    /** Sets both ends of a group's log: for a cut, a compaction, a reset or a removal. */
    void keep(final StoredGroup group, final long baseIndex, final long baseTerm, final long lastIndex) {
        endRunOf(group);
        entryBytes -= group.bytes;
        snapshotBytes -= group.snapshotBytes();
        group.keep(baseIndex, baseTerm, lastIndex);
        snapshotBytes += group.snapshotBytes();
        entryBytes += group.bytes;
        onChanged(group);
    }

    /** Requests a durable write of a group's state. */
    void onChanged(final StoredGroup group) {
        group.requirePresent();
        group.changeTicket = syncs.request(group);
        if (!group.isChanged) {
            group.isChanged = true;
            changed.add(group);
        }
    }

    /** Notes a change that may wait for {@link #writePeerIndexes}. */
    void onPeerIndex(final StoredGroup group) {
        if (!group.hasNewPeerIndex) {
            group.hasNewPeerIndex = true;
            withNewPeerIndex.add(group);
        }
    }

    /** Writes the states of groups with new peer indexes, and returns whether none is left. */
    boolean writePeerIndexes(final int mostGroups) {
        for (int i = 0; i < mostGroups && !withNewPeerIndex.isEmpty() && canTake(Records.STATE_BYTES); i++) {
            final StoredGroup group = withNewPeerIndex.remove();
            group.hasNewPeerIndex = false;
            if (!group.isRemoved) {
                writeState(group);
                syncs.request();
            }
        }
        return withNewPeerIndex.isEmpty();
    }

    private void writeIfChanged(final StoredGroup group) {
        if (group.isChanged) {
            group.isChanged = false;
            writeState(group);
            forced.need(log.lastIndex());
        }
    }

    void writeState(final StoredGroup group) {
        endRun();
        write(Records.STATE, state, records.encode(group, eraseBefore, state));
        group.statePosition = log.lastIndex();
    }

    /**
     * Writes a new snapshot, or a copy. The record is written at once, so that it precedes the state of the next compaction. In the other
     * order, a crash could leave a group with neither the entries nor the snapshot.
     */
    void writeSnapshot(final StoredGroup group, final SnapshotRecord snapshot) {
        group.requirePresent();
        writeIfChanged(group);
        endRun();
        final long position = log.lastIndex() + 1;
        final DirectBuffer payload = Records.encodeSnapshot(group.id, snapshot, position);
        write(Records.SNAPSHOT, payload, payload.capacity());
        final StoredSnapshot written =
                new StoredSnapshot(snapshot.index(), snapshot.term(), snapshot.bytes().length, position, 0, snapshot);
        snapshotBytes += written.lengthBytes() - group.snapshotBytes();
        group.snapshot = written;
        forced.need(position);
        syncs.afterSync(() -> {
            if (written.equals(group.snapshot)) {
                group.snapshot = written.synced();
            }
        });
    }

    /** Returns the position before which the files may hold records of removed groups. */
    long eraseBefore() {
        return eraseBefore;
    }

    /** Sets that position. Each later state record carries it. */
    void eraseBefore(final long position) {
        eraseBefore = position;
    }

    int mostSnapshotBytes() {
        return mostRunBytes;
    }

    /** Returns the length of the snapshots that the groups still need. */
    long snapshotBytes() {
        return snapshotBytes;
    }

    private void write(final int type, final DirectBuffer payload, final int length) {
        log.append(log.lastIndex() + 1, Records.TERM, type, payload, 0, length);
        writtenBytes += EntryFrame.alignedLength(length);
    }

    /** Appends the records for all changes so far. */
    void flush() {
        endRun();
        while (!changed.isEmpty()) {
            writeIfChanged(changed.remove());
        }
    }

    /** Runs a task when all changes so far are durable, with every sync policy. */
    void whenDurable(final Runnable task) {
        flush();
        forced.need(log.lastIndex());
        syncs.afterSync(task);
    }

    /** Counts a recovered or new group. */
    void onGroup(final StoredGroup group) {
        snapshotBytes += group.snapshotBytes();
        entryBytes += group.bytes;
    }

    /** Sets the number of groups that may vote. The reserve grows in few steps, because a step may lengthen the next segment. */
    void reserveVotes(final int groupCount) {
        voteReserveBytes = 2 * Integer.highestOneBit(Math.min(groupCount, MOST_RESERVED_GROUPS)) * Records.STATE_BYTES;
    }

    /** Returns the room that a copy needs. It must leave room for votes. */
    int roomForCopy(final int bytes) {
        return bytes + runLength + voteReserveBytes;
    }

    /** Returns the room that new entries need. They must also leave room for the copies that free a segment on a full disk. */
    int roomForEntries(final int bytes) {
        return roomForCopy(bytes) + (int) Math.min(segmentBytes / SEGMENT_PART + snapshotBytes, segmentBytes / 2);
    }

    boolean canTake(final int bytes) {
        return !hasTooManyRecords() && log.canTake(roomForEntries(bytes));
    }

    boolean isBusy(final int bytes) {
        return log.isBusy(roomForEntries(bytes));
    }

    String whyNoRoom() {
        return hasTooManyRecords() ? "the shared log has 2^31 records; lower snapshot.log.bytes" : log.whyNoRoom();
    }

    private boolean hasTooManyRecords() {
        return log.lastIndex() - log.firstIndex() >= MOST_RECORDS;
    }

    /** Returns the length of all records since the start. */
    long writtenBytes() {
        return writtenBytes;
    }

    /** Returns about how many bytes of the log the groups still need. */
    long liveBytes() {
        return entryBytes + snapshotBytes + voteReserveBytes;
    }
}
