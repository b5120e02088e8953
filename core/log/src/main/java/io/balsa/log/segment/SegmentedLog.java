package io.balsa.log.segment;

import io.balsa.codec.EntryFrame;
import io.balsa.codec.FrameChecksum;
import io.balsa.disk.Disk;
import io.balsa.disk.StorageException;
import io.balsa.disk.StorageIdentity;
import io.balsa.log.DurableLog;
import io.balsa.log.EntryConsumer;
import io.balsa.log.LogCursor;
import io.balsa.log.LogRange;
import io.balsa.log.LogUsage;
import io.balsa.log.format.LogConfig;
import io.balsa.log.format.LogManifest;
import java.io.IOException;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.file.Path;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongSupplier;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/**
 * The log on disk. It consists of segment files of equal size; the last one grows through an {@link AppendBuffer}.
 *
 * <p>An append copies the payload once and computes its checksum; it does not touch a file. A sync writes all waiting entries with one call
 * and syncs the file. Reads do not copy: they use the mapped files, or the append buffer for the newest entries.
 *
 * <p>Threading: see {@code LogStore}. Lock order: first the force lock, then the monitor of the append buffer. Syncing, cutting and closing
 * hold the force lock. So no file is closed during a sync, and no sync records removed entries as durable.
 * Appends need neither lock, unless the append buffer is full or a segment ends.
 *
 * <p>Allocation: none per operation. Each new segment needs a few small objects, on the thread that prepares it.
 */
public final class SegmentedLog implements DurableLog {
    private static final Runnable NO_STEP = () -> {};
    private static final VarHandle LAST_INDEX;

    static {
        try {
            LAST_INDEX = MethodHandles.lookup().findVarHandle(SegmentedLog.class, "lastIndex", long.class);
        } catch (final ReflectiveOperationException e) {
            throw new ExceptionInInitializerError(e);
        }
    }

    private final SegmentAllocator allocator;
    private final SegmentList segments;
    private final AppendBuffer tail;
    private final LogRoom room;
    private final RangeReader ranges;
    private final ColdReads coldReads;
    private final OpenSegments open;
    private final LogManifest manifest;
    private final RetiredSegments retired;
    private final RecoveredEntries recoveredEntries;
    private final FrameChecksum checksum = new FrameChecksum();
    private final Object forceLock = new Object();

    private final LogCondition condition;

    /** Held while another thread works on the next file. The appender only tries this lock, so it never waits for that work. */
    private final ReentrantLock spareLock = new ReentrantLock();

    /** Whether a cut or reset has changed this object, but not yet the files. */
    private volatile boolean isChanging;

    /** Index of the last entry. It is set with release semantics after the entry is stored, so a sync that reads it sees the entry. */
    private long lastIndex;

    private long lastTerm;

    private SegmentedLog(final Path directory, final LogConfig config, final LogRecovery recovery) {
        condition = new LogCondition(directory);
        segments = new SegmentList(recovery.segments());
        open = recovery.open();
        manifest = recovery.manifest();
        retired = recovery.retired();
        allocator = recovery.allocator();
        recoveredEntries = recovery.entries();
        lastIndex = recovery.lastIndex();
        lastTerm = recovery.lastTerm();
        tail = new AppendBuffer(config.bufferBytes(), segments.last());
        room = new LogRoom(tail, allocator, this::flush, recovery.roomToOverwrite());
        ranges = new RangeReader(tail);
        coldReads = new ColdReads(this, tail);
    }

    /** Creates the log of a new node. The log has one empty segment. Creates the directory, or empties it if it already exists. */
    public static void create(
            final Disk disk, final Path directory, final StorageIdentity identity, final LogConfig config) {
        EmptyLog.makeLog(disk, directory, identity, config);
    }

    /**
     * Opens and recovers the log: verifies every entry and removes a torn tail.
     *
     * @throws StorageException if the log is damaged, see {@link LogRecovery}
     */
    public static SegmentedLog open(
            final Disk disk, final Path directory, final StorageIdentity identity, final LogConfig config) {
        return open(disk, directory, identity, config, (index, term, type, buffer, offset, length) -> {});
    }

    /** Opens the log, and passes each entry to {@code entries} while it is verified. */
    public static SegmentedLog open(
            final Disk disk,
            final Path directory,
            final StorageIdentity identity,
            final LogConfig config,
            final EntryConsumer entries) {
        return new SegmentedLog(directory, config, LogRecovery.recover(disk, directory, identity, config, entries));
    }

    @Override
    public long firstIndex() {
        return segments.first().firstIndex();
    }

    /**
     * Returns the first index of the longest range of entries that ends at {@code untilIndex} and fits into {@code bytes}. Each file in the
     * range counts with its full size. The file with {@code untilIndex} is always included.
     *
     * @param untilIndex last index of the range, at most {@code lastIndex() + 1}
     */
    public long firstIndexWithin(final long bytes, final long untilIndex) {
        return segments.firstIndexWithin(bytes, untilIndex);
    }

    /** Returns the term of the entry at {@link #baseIndex()}, 0 if there was none. */
    public long baseTerm() {
        return segments.first().previousTerm();
    }

    @Override
    public long lastIndex() {
        return lastIndex;
    }

    /** Returns the term of the newest entry, 0 if there is none. */
    public long lastTerm() {
        return lastTerm;
    }

    /** Returns a summary of the entries that were in the log when it was opened. */
    public RecoveredEntries recoveredEntries() {
        return recoveredEntries;
    }

    @Override
    public int maxPayloadLength() {
        return EntryFrame.MAX_PAYLOAD_LENGTH;
    }

    @Override
    public boolean canTake(final int bytes) {
        return room.isFor(bytes);
    }

    @Override
    public String whyNoRoom() {
        return room.refusal();
    }

    /**
     * Limits the length of each new log file, so that other files still fit on the disk. {@code mostBytes} returns the limit in bytes.
     * The limit does not apply while the log has only one file, because compaction needs a second file. {@code mostBytes} must be
     * thread-safe.
     */
    public void limitNewFiles(final LongSupplier mostBytes) {
        // Ignore the limit while the log has only one segment: compaction needs a second segment.
        allocator
                .roomToOverwrite()
                .limitNewFiles(() -> segments.all().length > 1 ? mostBytes.getAsLong() : Long.MAX_VALUE);
    }

    /**
     * Sets whether the log reuses the files of deleted entries. Reuse is on by default. If reuse is off, the log soon deletes these files.
     * Any thread may call this method.
     */
    public void reuseFiles(final boolean reuse) {
        retired.reuse(reuse);
    }

    /** Returns the total length in bytes of the files that end at or before {@code index}. Any thread may call this. */
    public long bytesUntil(final long index) {
        return segments.bytesUntil(index);
    }

    /** Returns whether there is room for {@link #reset}. Appender only; may create a file. */
    public boolean canReset() {
        return room.isForNewLog();
    }

    @Override
    public void append(
            final long index,
            final long term,
            final int type,
            final DirectBuffer payload,
            final int offset,
            final int length) {
        condition.requireUsable();
        checkNext(index, term);
        if (length < 0 || length > EntryFrame.MAX_PAYLOAD_LENGTH) {
            throw new IllegalArgumentException(
                    "payload length out of range: length=" + length + ", most=" + EntryFrame.MAX_PAYLOAD_LENGTH);
        }
        final int alignedLength = EntryFrame.alignedLength(length);
        final int at = claim(index, alignedLength);
        final UnsafeBuffer memory = tail.memory();
        EntryFrame.putHeader(memory, at, length, term, index, type);
        memory.putBytes(at + EntryFrame.HEADER_LENGTH, payload, offset, length);
        EntryFrame.seal(memory, at, checksum);
        publish(index, term, alignedLength);
    }

    @Override
    public void appendFrames(
            final long firstIndex,
            final int entryCount,
            final DirectBuffer frames,
            final int offset,
            final int length) {
        condition.requireUsable();
        final int end = offset + length;
        int from = offset;
        for (int i = 0; i < entryCount; i++) {
            final int frameLength = end - from < EntryFrame.HEADER_LENGTH ? 0 : EntryFrame.length(frames, from);
            final int alignedLength = EntryFrame.align(frameLength);
            if (frameLength < EntryFrame.HEADER_LENGTH
                    || frameLength - EntryFrame.HEADER_LENGTH > EntryFrame.MAX_PAYLOAD_LENGTH
                    || alignedLength > end - from
                    || EntryFrame.index(frames, from) != firstIndex + i) {
                throw new IllegalArgumentException("a frame has a wrong length or index: firstIndex=" + firstIndex
                        + ", entry=" + i + ", entryCount=" + entryCount + ", frameLength=" + frameLength + ", left="
                        + (end - from));
            }
            final long term = EntryFrame.term(frames, from);
            checkNext(firstIndex + i, term);
            final int at = claim(firstIndex + i, alignedLength);
            tail.memory().putBytes(at, frames, from, alignedLength);
            publish(firstIndex + i, term, alignedLength);
            from += alignedLength;
        }
        if (from != end) {
            throw new IllegalArgumentException("bytes remain after the last frame: entryCount=" + entryCount
                    + ", length=" + length + ", left=" + (end - from));
        }
    }

    /** Returns whether frames of this total length fit into the active segment, and can be appended without a write. */
    boolean isReadyFor(final int length) {
        return tail.room() >= length && tail.fits(length);
    }

    /** Returns whether a frame can be appended without waiting for the disk. If necessary, first writes, or moves to the next segment. */
    boolean tryGetReadyFor(final int alignedLength) {
        if (isReadyFor(alignedLength)) {
            return true;
        }
        condition.requireUsable();
        try {
            return tail.tryWrite() && (tail.room() >= alignedLength || tryRoll(alignedLength));
        } catch (final IOException e) {
            throw condition.fail("append", e);
        }
    }

    private boolean tryRoll(final int frameBytes) throws IOException {
        if (!tryLockSpare(frameBytes)) {
            return false;
        }
        try {
            roll(lastIndex + 1, frameBytes);
            return true;
        } finally {
            spareLock.unlock();
        }
    }

    /** Lets {@link #prepare} make the file that {@link #tryLeaveFiles} needs. If that fails, the log forgets this call. Any thread. */
    public void wantZeroedSpare() {
        allocator.wantZeroed();
    }

    /**
     * Ends the active segment, and continues in a new file. No file up to now is reused. So a compaction up to here leaves no byte of the
     * earlier entries in any file. Appender only; does not wait for the disk.
     *
     * @return false if the new file is not ready, or a write is running
     */
    public boolean tryLeaveFiles() {
        if (!tryLockSpare(0)) {
            return false;
        }
        try {
            if (!allocator.isSpareZeroed() || !tail.tryWrite()) {
                return false;
            }
            roll(lastIndex + 1, 0);
            retired.reuseFrom(segments.last().sequence());
            return true;
        } catch (final IOException e) {
            throw condition.fail("append", e);
        } finally {
            spareLock.unlock();
        }
    }

    private boolean tryLockSpare(final int frameBytes) {
        if (!tail.segment().hasHeader() || spareLock.isLocked() || !spareLock.tryLock()) {
            return false;
        }
        if (allocator.isSpareMade(frameBytes)) {
            return true;
        }
        spareLock.unlock();
        return false;
    }

    /** Returns whether a frame does not fit into the active segment. If so, notes its length for {@link #makeSpare}. */
    boolean wantSpareFor(final int alignedLength) {
        final boolean isNeeded = tail.room() < alignedLength;
        if (isNeeded) {
            allocator.want(alignedLength);
        }
        return isNeeded;
    }

    /**
     * Creates the next file now, on the thread that syncs.
     *
     * @param neededBytes length of an accepted frame that needs the file, so that a full disk is an error; 0 for none
     */
    void makeSpare(final int neededBytes) {
        spareLock.lock();
        try {
            flush();
            if (!allocator.hasSpare(allocator.wantedBytes())
                    && neededBytes > 0
                    && !allocator.isSpareMade(neededBytes)) {
                allocator.makeSpare();
            }
        } finally {
            spareLock.unlock();
        }
    }

    /** Returns whether the next file is missing because it could not be created. */
    boolean isSpareRefused() {
        return !allocator.isSpareMade(0) && !allocator.refusal().isEmpty();
    }

    /** Returns whether a frame needs a next file that could not be created. */
    boolean isSpareRefusedFor(final int alignedLength) {
        return tail.room() < alignedLength
                && !allocator.isSpareMade(alignedLength)
                && !allocator.refusal().isEmpty();
    }

    /** Returns whether the log has neither failed nor been closed. */
    public boolean isUsable() {
        return !condition.hasFailed() && !condition.isClosed();
    }

    /** Appender only. */
    public ColdReads coldReads() {
        return coldReads;
    }

    AppendBuffer tail() {
        return tail;
    }

    /** Like {@link #lastIndex}, for any thread. A later {@link #force} covers this index. */
    public long publishedIndex() {
        return (long) LAST_INDEX.getAcquire(this);
    }

    LogRoom room() {
        return room;
    }

    private int claim(final long index, final int alignedLength) {
        try {
            if (tail.room() < alignedLength) {
                roll(index, alignedLength);
            }
            return tail.claim(alignedLength);
        } catch (final IOException e) {
            throw condition.fail("append", e);
        }
    }

    private void publish(final long index, final long term, final int alignedLength) {
        final LogSegment segment = tail.segment();
        segment.index().add((int) (index - segment.firstIndex()), tail.end());
        tail.publish(alignedLength);
        lastTerm = term;
        LAST_INDEX.setRelease(this, index);
    }

    private void roll(final long firstIndex, final int frameBytes) throws IOException {
        // Write this segment before creating the next file: only the last file may be without a header.
        tail.write();
        final LogSegment next = allocator.take(frameBytes);
        next.begin(firstIndex, lastTerm);
        tail.moveTo(next, lastIndex);
        segments.add(next);
    }

    @Override
    public void truncateSuffix(final long fromIndex) {
        synchronized (forceLock) {
            synchronized (tail) {
                beginTruncate(fromIndex).run();
            }
        }
    }

    /**
     * Removes entries from this object, and returns the step that removes them from the files. From this call until the end of that step,
     * the log may only be read and compacted.
     */
    Runnable beginTruncate(final long fromIndex) {
        condition.requireUsable();
        if (fromIndex < firstIndex() || fromIndex > lastIndex) {
            throw new IllegalArgumentException(
                    "index out of range: fromIndex=" + fromIndex + ", least=" + firstIndex() + ", most=" + lastIndex);
        }
        try {
            final Runnable step = cut(fromIndex);
            lastIndex = fromIndex - 1;
            lastTerm = lastIndex < firstIndex() ? baseTerm() : ranges.termOf(segments.holding(lastIndex), lastIndex);
            ranges.forget();
            return step;
        } catch (final IOException e) {
            throw condition.fail("truncate", e);
        }
    }

    /** A change of the files. */
    @FunctionalInterface
    private interface Change {
        void make() throws IOException;
    }

    /** Runs a change under the force lock and the monitor of the append buffer, so no other thread syncs or writes a file meanwhile. */
    private void alone(final String action, final Change change) {
        synchronized (forceLock) {
            synchronized (tail) {
                make(action, change);
            }
        }
    }

    private void make(final String action, final Change change) {
        try {
            change.make();
        } catch (final IOException e) {
            throw condition.fail(action, e);
        }
    }

    private Runnable later(final String action, final Change change) {
        isChanging = true;
        return () -> {
            synchronized (forceLock) {
                condition.requireUsable();
                make(action, change);
                isChanging = false;
            }
        };
    }

    private Runnable cut(final long fromIndex) throws IOException {
        ranges.forget();
        final LogSegment segment = segments.holding(fromIndex);
        if (segment == tail.segment() && tail.truncate(segment.offsetOf(fromIndex, tail))) {
            return NO_STEP;
        }
        // The entry at fromIndex is already in the file. The append buffer takes over this pin.
        segment.pin();
        final int offset = segment.offsetOf(fromIndex, null);
        final SuffixCut cut = new SuffixCut(fromIndex, offset);
        final int until = segment.written();
        final LogSegment[] dropped = segments.dropAfter(segment);
        segment.endAt(offset);
        tail.restart(segment);
        return later("truncate", () -> {
            cut.begin(segment);
            if (dropped.length == 0) {
                manifest.cut(cut.fromIndex() - 1);
            } else {
                allocator.cut(segment.sequence(), cut.fromIndex() - 1, dropped);
            }
            cut.finish(segment, until);
        });
    }

    @Override
    public long compactPrefix(final long firstIndexToKeep) {
        condition.requireUsable();
        if (firstIndexToKeep > lastIndex + 1) {
            throw new IllegalArgumentException(
                    "index out of range: firstIndexToKeep=" + firstIndexToKeep + ", most=" + (lastIndex + 1));
        }
        final LogSegment[] dropped = segments.dropBefore(firstIndexToKeep);
        if (dropped.length > 0) {
            ranges.forget();
            retired.add(dropped, segments.first());
        }
        return firstIndex();
    }

    /**
     * Removes all entries. The log is then empty and continues after the last entry of a snapshot. The snapshot must be durable. Before
     * the call, the log must either end before that entry, or have a different term at that index.
     *
     * <p>The change is durable when the method returns. If the node crashes before that, the log is unchanged. The method blocks until the
     * disk has written the change. No cursor may be used meanwhile. Afterwards, call {@link LogCursor#seek} on each cursor before it reads
     * again.
     *
     * @param index index of the last entry in the snapshot, at least 1. It must not be below {@link #baseIndex()}, because the entries up
     *     to there are committed
     * @param term term of that entry, at least 1
     */
    public void reset(final long index, final long term) {
        alone("reset", () -> beginReset(index, term).run());
    }

    /** Like {@link #beginTruncate}, for a reset. Returns null, and changes nothing, if {@link #makeSpare} must run first. */
    @Nullable
    Runnable tryBeginReset(final long index, final long term) {
        if (!tryLockSpare(0)) {
            return null;
        }
        try {
            return beginReset(index, term);
        } finally {
            spareLock.unlock();
        }
    }

    private Runnable beginReset(final long index, final long term) {
        condition.requireUsable();
        if (index < Math.max(1, baseIndex()) || term < 1) {
            throw new IllegalArgumentException("snapshot index or term is too low: index=" + index + ", term=" + term
                    + ", baseIndex=" + baseIndex());
        }
        // Write the active segment before creating the next file: only the last file may be without a header.
        flush();
        final LogSegment next = allocator.take(0);
        next.begin(index + 1, term);
        ranges.forget();
        tail.restart(next);
        final LogSegment[] replaced = segments.replaceAll(next);
        lastIndex = index;
        lastTerm = term;
        return later("reset", () -> {
            manifest.reset(next.sequence(), index, term);
            retired.add(replaced, next);
        });
    }

    /**
     * Like {@link #reset}, but needs no disk space: it reuses the only file of an empty log. A crash may leave the first index unchanged.
     */
    public void restart(final long index, final long term) {
        alone("restart", () -> {
            allocator.restart(segments.last(), index, term);
            ranges.forget();
            lastIndex = index;
            lastTerm = term;
        });
    }

    @Override
    public int map(final long fromIndex, final int maxEntries, final int maxBytes, final LogRange range) {
        condition.requireUsable();
        if (fromIndex < firstIndex() || fromIndex > lastIndex || maxEntries < 1) {
            throw new IllegalArgumentException("range out of bounds: fromIndex=" + fromIndex + ", maxEntries="
                    + maxEntries + ", least=" + firstIndex() + ", most=" + lastIndex);
        }
        try {
            return ranges.map(segments.holding(fromIndex), fromIndex, maxEntries, maxBytes, range);
        } catch (final IOException e) {
            throw condition.fail("read", e);
        }
    }

    /** Creates a cursor with its own position; it is closed together with the store. */
    public LogCursor newCursor() {
        return new SegmentCursor(this, null, index -> true);
    }

    /** Creates a faster cursor for the thread that appends. Its {@link LogCursor#buffer} is borrowed only until the next append. */
    public LogCursor newAppenderCursor() {
        return new SegmentCursor(this, tail, index -> true);
    }

    @Override
    public void flush() {
        condition.requireUsable();
        try {
            tail.write();
        } catch (final IOException e) {
            throw condition.fail("write", e);
        }
    }

    @Override
    public boolean isFlushShort() {
        return tail.isWriteShort();
    }

    @Override
    public void force() {
        synchronized (forceLock) {
            try {
                forceAll();
            } catch (final IOException e) {
                throw condition.fail("force", e);
            }
        }
    }

    private void forceAll() throws IOException {
        condition.requireUsable();
        // Read the last index before the write, because the sync may not cover entries that are appended later.
        final long covered = (long) LAST_INDEX.getAcquire(this);
        // Sync the segment that was written. A compaction may have removed it from the segment list.
        tail.writeForSync().force();
        manifest.synced(covered);
    }

    /**
     * Does one small step of background work, if any is due: prepares the next log file, or cleans up after a compaction.
     *
     * @return whether a step was done
     */
    public boolean prepare() {
        condition.requireUsable();
        try {
            return prepareSpare() || retired.step();
        } catch (final IOException e) {
            throw condition.fail("prepare", e);
        }
    }

    private boolean prepareSpare() throws IOException {
        spareLock.lock();
        try {
            return allocator.step(segments.last().usedBytes());
        } finally {
            spareLock.unlock();
        }
    }

    /**
     * Syncs the manifest, which records the last durable entry. After a power cut, recovery then knows that all entries up to the recorded
     * entry were written completely. This method is called periodically, on the same thread as {@link #prepare}.
     */
    public void checkpoint() {
        condition.requireUsable();
        try {
            manifest.checkpoint();
        } catch (final IOException e) {
            throw condition.fail("checkpoint", e);
        }
    }

    /** Returns whether {@link #prepare} has work to do. Any thread. */
    public boolean isStepDue() {
        return isSpareDue() || retired.isStepDue();
    }

    boolean isSpareDue() {
        return allocator.isStepDue(segments.last().usedBytes());
    }

    /** Syncs the appended entries, unless the log has failed, and releases files and memory. */
    @Override
    public void close() {
        alone("close", this::closeOnce);
    }

    private void closeOnce() throws IOException {
        if (condition.isClosed()) {
            return;
        }
        try {
            if (!condition.hasFailed() && !isChanging) {
                forceAll();
                retired.close();
            }
        } finally {
            condition.close();
            closeFiles();
        }
    }

    private void closeFiles() throws IOException {
        allocator.close();
        ranges.forget();
        tail.release();
        segments.discardAll();
        open.closeAll();
        manifest.close();
    }

    /** Returns the resources that the log uses. Any thread. */
    public LogUsage usage() {
        final LogSegment[] all = segments.all();
        long fileBytes = 0;
        long offHeapBytes = tail.capacity() + allocator.memoryBytes();
        for (final LogSegment segment : all) {
            fileBytes += segment.capacity();
            offHeapBytes += segment.index().lengthBytes();
        }
        return new LogUsage(
                all.length, allocator.isSpareMade(0), fileBytes, open.count(), open.mappedBytes(), offHeapBytes);
    }

    /** Pins and returns the segment that contains an entry. Returns null if the entry is no longer in the log. Any thread. */
    @Nullable
    LogSegment pin(final long index) {
        condition.requireUsable();
        try {
            return segments.pin(index);
        } catch (final IOException e) {
            throw condition.fail("read", e);
        }
    }

    /** Returns the segments. Any thread. */
    SegmentList segments() {
        return segments;
    }

    private void checkNext(final long index, final long term) {
        if (index != lastIndex + 1 || term < lastTerm) {
            throw new IllegalArgumentException("entry does not follow the last one: index=" + index + ", term=" + term
                    + ", lastIndex=" + lastIndex + ", lastTerm=" + lastTerm);
        }
    }
}
