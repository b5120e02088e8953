package io.balsa.log.shared;

import io.balsa.log.segment.ColdReads;
import io.balsa.log.segment.QueuedLog;
import io.balsa.log.segment.SegmentedLog;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;

/**
 * Frees the older half of a shared log, in bounded steps. A <em>round</em> frees the segments before a position, the <em>horizon</em>:
 *
 * <ol>
 *   <li>Groups with many entries, some of them before the horizon, are asked to take a snapshot and compact. The round asks a few
 *       groups at a time, and keeps pace with the new entries. So the snapshots take a small and steady share of the processor.
 *       A group is not asked if its snapshot would be much longer than its entries, and the disk has room.
 *   <li>The round waits for these groups, but only for a limited time and growth of the log.
 *   <li>All states, snapshots and entries that remain before the horizon are copied to the end of the log.
 *   <li>When the copies are durable, the segments leave the log.
 * </ol>
 *
 * <p>A <em>purge</em> is a round that asks no group. Its horizon is the boundary of an {@link Erasure}.
 *
 * <p>Threading: the duty cycle.
 */
final class Collector {
    private enum Phase {
        IDLE,
        ASK,
        WAIT,
        COPY,
        SYNC
    }

    /** The log may be this many times as long as the data that it must keep. So copies are a small part of all writes. */
    private static final int SLACK = 4;
    /** Groups that are too small for a snapshot hold together at most this part of the budget. */
    private static final int SMALL_PART = 8;

    private static final int SMALL_GROUP_BYTES = 1 << 20;
    private static final int STEP_GROUPS = 256;
    private static final int STEP_BYTES = 256 << 10;
    /** A look at an address counts as much as a copy of this many bytes. */
    private static final int LOOK_BYTES = 16;

    /** All groups are asked while the log grows by this part of the budget. */
    private static final int ASK_PART = 3;
    /** If the log grows slowly, the round asks this many groups at once, and then one more per {@link #ASK_NS}. */
    private static final int FIRST_ASKS = 8;

    private static final long ASK_NS = TimeUnit.MILLISECONDS.toNanos(10);
    private static final long WAIT_NS = TimeUnit.SECONDS.toNanos(60);
    private static final long FULL_WAIT_NS = TimeUnit.SECONDS.toNanos(2);
    private static final long PURGE_RETRY_NS = TimeUnit.SECONDS.toNanos(10);

    private final LogParts parts;
    private final QueuedLog log;
    private final RecordWriter writer;
    private final SegmentedLog files;
    private final List<StoredGroup> groups;
    private final Tombstones tombstones;
    private final Erasure erasure;
    private final SharedLogConfig config;
    private final LongSupplier freeBytes;
    private final Queue<StoredGroup> asked = new ArrayDeque<>();
    private final ColdReads.Waiter waiter = new ColdReads.Waiter();

    private volatile Phase phase = Phase.IDLE;
    private final AtomicLong endedRounds = new AtomicLong();
    private long fileBytes;
    private long budgetBytes;
    private boolean isDiskSmall;
    private long horizon;
    private long startNs;
    /** The written bytes of the log at the start of the round. */
    private long startBytes;

    private boolean wasFull;
    private int nextGroup;
    private int nextTombstone;
    private long nextIndex;
    /** The written bytes of the log at the end of the last step. */
    private long writtenBytes;

    private long stepTicket;
    private boolean awaitsLoad;
    private long leftBytes;
    private long copiedBytes;
    private long liveBytesAfterRound;

    private boolean isPurge;
    /** The horizon of the last attempt to purge, and its time. */
    private long triedHorizon;

    private long triedNs;

    /** @param groups all groups, and some removed ones; the list never shrinks */
    Collector(
            final LogParts parts,
            final SegmentedLog files,
            final List<StoredGroup> groups,
            final Tombstones tombstones,
            final Erasure erasure,
            final SharedLogConfig config,
            final LongSupplier freeBytes) {
        this.parts = parts;
        this.files = files;
        this.groups = groups;
        this.tombstones = tombstones;
        this.erasure = erasure;
        this.config = config;
        this.freeBytes = freeBytes;
        log = parts.log();
        writer = parts.writer();
        waiter.wakeWith(() -> awaitsLoad = false);
    }

    /** Threading: any thread. */
    boolean isInRound() {
        return phase != Phase.IDLE;
    }

    /** Threading: any thread. */
    long endedRounds() {
        return endedRounds.get();
    }

    void tick(final long nowNs) {
        final boolean isFull = !writer.whyNoRoom().isEmpty();
        final long boundary = erasure.tick(nowNs, liveBytes());
        if (boundary != 0
                && (boundary != triedHorizon || nowNs - triedNs >= PURGE_RETRY_NS)
                && !isFull
                && (phase == Phase.IDLE || phase == Phase.ASK || phase == Phase.WAIT)) {
            triedHorizon = boundary;
            triedNs = nowNs;
            beginPurge(boundary);
        } else if (phase == Phase.IDLE) {
            measure();
            noteLateCompactions();
            if (isFull ? !wasFull || nowNs - startNs > FULL_WAIT_NS : isDue()) {
                // On a full disk, free only the first segment, which needs the fewest copies.
                horizon = log.firstIndexWithin(isFull ? fileBytes - 1 : fileBytes / 2, log.lastIndex());
                asked.clear();
                startNs = nowNs;
                startBytes = writer.writtenBytes();
                wasFull = isFull;
                isPurge = false;
                enter(horizon > log.firstIndex() ? Phase.ASK : Phase.IDLE);
            }
        } else if (phase == Phase.ASK) {
            ask(nowNs, isFull);
        } else if (phase == Phase.WAIT) {
            while (!asked.isEmpty() && !hasOldStart(asked.element())) {
                asked.remove();
            }
            if (asked.isEmpty()
                    || nowNs - startNs > (isFull ? FULL_WAIT_NS : WAIT_NS)
                    || writer.writtenBytes() - startBytes > budgetBytes / 2) {
                enter(!wasFull || doCopiesFit() ? Phase.COPY : Phase.IDLE);
                copiedBytes = 0;
            }
        }
    }

    /** The copies must not fill the disk. Usual rounds then make room first, because the budget follows the free space. */
    private void beginPurge(final long boundary) {
        if (liveBytes() <= freeBytes.getAsLong() / 2) {
            horizon = boundary;
            wasFull = false;
            isPurge = true;
            copiedBytes = 0;
            enter(Phase.COPY);
        }
    }

    /**
     * Does a whole erasure without waiting, before the host runs. If the disk lacks room, the work stays due.
     *
     * @param awaitDisk does the work of the other threads
     */
    void eraseNow(final Runnable awaitDisk) {
        erasure.askForFile();
        awaitDisk.run();
        final long boundary = erasure.trySetBoundary();
        if (boundary != 0) {
            beginPurge(boundary);
        }
        awaitDisk.run();
        while (phase == Phase.COPY) {
            copy(config.log().bufferBytes());
            awaitDisk.run();
        }
    }

    private long liveBytes() {
        return writer.liveBytes() + (long) tombstones.rowCount() * Records.STATE_BYTES;
    }

    /** Copies that free no segment would waste the last room. A later round would then lack it. */
    private boolean doCopiesFit() {
        long bytes = 0;
        for (int row = 0; row < tombstones.rowCount(); row++) {
            bytes += tombstones.isBefore(row, horizon) ? Records.STATE_BYTES : 0;
        }
        for (final StoredGroup group : groups) {
            bytes += group.hasSnapshotBefore(horizon) ? group.snapshotBytes() : 0;
        }
        for (final StoredGroup group : asked) {
            bytes += hasOldStart(group) ? (lastOldIndex(group) - group.baseIndex) * group.bytesPerEntry() : 0;
        }
        return bytes == 0 || (bytes < config.log().segmentBytes() / 2 && !log.isFull(writer.roomForCopy((int) bytes)));
    }

    private void measure() {
        final long bytes = log.bytesUntil(Long.MAX_VALUE);
        if (bytes != fileBytes) {
            fileBytes = bytes;
            // Leave most of a small disk to the snapshots.
            final long affordable = bytes / SLACK + freeBytes.getAsLong() / SLACK;
            // Each round writes the snapshot records again, so they must be a small part of the log.
            final long wanted = Math.max(config.budgetBytes(), SLACK * writer.snapshotBytes());
            isDiskSmall = affordable < wanted;
            budgetBytes =
                    Math.max(Math.min(wanted, affordable), 2L * config.log().segmentBytes());
        }
    }

    /** If all groups that missed the last round have compacted since, they were only slow. The next round need not copy them again. */
    private void noteLateCompactions() {
        while (!asked.isEmpty() && hasCompacted(asked.element())) {
            asked.remove();
            copiedBytes = asked.isEmpty() ? 0 : copiedBytes;
        }
    }

    private static boolean hasCompacted(final StoredGroup group) {
        return group.baseIndex >= Math.min(group.unwantedIndex, group.lastIndex);
    }

    private boolean isDue() {
        final long liveBytes = liveBytes();
        final boolean wouldCopyAgain = fileBytes <= SLACK * copiedBytes && liveBytes >= liveBytesAfterRound / 2;
        final long worthwhileBytes = SLACK * Math.max(liveBytes, config.log().segmentBytes());
        return !wouldCopyAgain && fileBytes > Math.min(budgetBytes, worthwhileBytes);
    }

    private void enter(final Phase next) {
        phase = next;
        nextGroup = 0;
        nextTombstone = 0;
        nextIndex = 0;
        writtenBytes = writer.writtenBytes();
    }

    /** A step waits for the sync of the previous one, so that no commit waits for many copies. */
    boolean isPending() {
        return phase == Phase.COPY && !awaitsLoad && parts.syncs().isDone(stepTicket);
    }

    /** Does one step. No run may be open. */
    int doWork() {
        if (!isPending()) {
            return 0;
        }
        copy(STEP_BYTES);
        return 1;
    }

    private void ask(final long nowNs, final boolean isFull) {
        final long smallBytes =
                wasFull ? 0 : Math.min(SMALL_GROUP_BYTES, budgetBytes / SMALL_PART / Math.max(1, groups.size()));
        final double grown = (double) (writer.writtenBytes() - startBytes) * ASK_PART / budgetBytes;
        final long dueGroups = isFull ? groups.size() : (long) (grown * groups.size());
        final long dueAsks = FIRST_ASKS + (nowNs - startNs) / ASK_NS;
        final int endGroup = Math.min(groups.size(), nextGroup + STEP_GROUPS);
        while (nextGroup < endGroup && (nextGroup < dueGroups || asked.size() < dueAsks)) {
            final StoredGroup group = groups.get(nextGroup++);
            if (group.bytes > smallBytes && hasOldStart(group)) {
                askUnlessCopyIsCheaper(group, lastOldIndex(group));
            }
        }
        if (nextGroup == groups.size()) {
            startNs = nowNs;
            enter(Phase.WAIT);
        }
    }

    /** The groups that are not asked keep at most a quarter of their snapshots' length, so the log stays shorter than all snapshots. */
    private void askUnlessCopyIsCheaper(final StoredGroup group, final long index) {
        if (wasFull || isDiskSmall || group.listener.costBytes(index) <= SLACK * group.bytes) {
            group.unwantedIndex = index;
            group.listener.onUnwanted(index);
            asked.add(group);
        }
    }

    private boolean hasOldStart(final StoredGroup group) {
        writer.endRunOf(group);
        return group.lastIndex > group.baseIndex && isOld(group, group.baseIndex + 1);
    }

    /** The search may miss old entries after copied ones. These are then copied, too. */
    private long lastOldIndex(final StoredGroup group) {
        long low = group.baseIndex + 1;
        long high = group.lastIndex;
        while (low < high) {
            final long middle = (low + high + 1) >>> 1;
            if (isOld(group, middle)) {
                low = middle;
            } else {
                high = middle - 1;
            }
        }
        return low;
    }

    private boolean isOld(final StoredGroup group, final long index) {
        return EntryAddresses.positionOf(group.addresses.get(index), log.lastIndex()) < horizon;
    }

    private void copy(final int stepBytes) {
        final long beforeBytes = writer.writtenBytes();
        // Keep pace with the new entries.
        leftBytes =
                Math.min(stepBytes + beforeBytes - writtenBytes, config.log().bufferBytes());
        while (nextGroup < groups.size() && tryCopy(groups.get(nextGroup))) {
            nextGroup++;
            nextIndex = 0;
        }
        while (nextGroup == groups.size() && nextTombstone < tombstones.rowCount() && tryCopyTombstone()) {
            nextTombstone++;
        }
        writer.flush();
        writtenBytes = writer.writtenBytes();
        // The copies of a purge say nothing about groups that cannot compact.
        copiedBytes += isPurge ? 0 : writtenBytes - beforeBytes;
        if (nextGroup == groups.size() && nextTombstone == tombstones.rowCount()) {
            phase = Phase.SYNC;
            writer.whenDurable(this::free);
        } else {
            stepTicket = parts.syncs().request();
        }
    }

    /** Returns whether nothing of the group is left before the horizon. */
    private boolean tryCopy(final StoredGroup group) {
        final EntryReader reader = parts.ranges();
        for (nextIndex = Math.max(nextIndex, group.baseIndex + 1); nextIndex <= group.lastIndex; nextIndex++) {
            if (leftBytes <= 0) {
                return false;
            }
            leftBytes -= LOOK_BYTES;
            if (isOld(group, nextIndex)) {
                awaitsLoad = !reader.isLoaded(group, nextIndex, waiter);
                if (awaitsLoad) {
                    return false;
                }
                reader.read(group, nextIndex, 1, 1);
                if (!hasRoomToCopy(reader.length())) {
                    return false;
                }
                writer.copy(group, reader.frames(), 0, reader.length());
                leftBytes -= reader.length();
            }
        }
        writer.endRunOf(group);
        if (group.hasSnapshotBefore(horizon)) {
            if (leftBytes <= 0 || !hasRoomToCopy(group.snapshotBytes()) || !isSnapshotLoaded(group)) {
                return false;
            }
            writer.writeSnapshot(group, Objects.requireNonNull(new GroupSnapshot(group, parts).read()));
            leftBytes -= group.snapshotBytes();
        }
        if (group.statePosition < horizon && !group.isRemoved) {
            if (leftBytes <= 0 || !hasRoom(Records.STATE_BYTES)) {
                return false;
            }
            writer.writeState(group);
            leftBytes -= Records.STATE_BYTES;
        }
        return true;
    }

    private boolean isSnapshotLoaded(final StoredGroup group) {
        final long position = Objects.requireNonNull(group.snapshot).position();
        awaitsLoad = !files.coldReads().isLoaded(position, waiter);
        return !awaitsLoad;
    }

    private boolean tryCopyTombstone() {
        if (leftBytes <= 0) {
            return false;
        }
        leftBytes -= LOOK_BYTES;
        if (tombstones.isBefore(nextTombstone, horizon)) {
            if (!hasRoom(writer.roomForCopy(Records.STATE_BYTES))) {
                return false;
            }
            final StoredGroup tombstone = tombstones.at(nextTombstone);
            writer.writeState(tombstone);
            tombstones.put(tombstone);
            leftBytes -= Records.STATE_BYTES;
        }
        return true;
    }

    private boolean hasRoomToCopy(final int bytes) {
        return hasRoom(wasFull ? writer.roomForCopy(bytes) : writer.roomForEntries(bytes));
    }

    /** Ends the round if the disk is full. The next round need not repeat the copies. */
    private boolean hasRoom(final int bytes) {
        if (log.isFull(bytes)) {
            phase = Phase.IDLE;
            return false;
        }
        return log.canTake(bytes);
    }

    private void free() {
        parts.source().release();
        log.compactPrefix(horizon);
        liveBytesAfterRound = liveBytes();
        endedRounds.incrementAndGet();
        phase = Phase.IDLE;
    }
}
