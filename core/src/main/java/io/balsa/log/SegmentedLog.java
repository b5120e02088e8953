package io.balsa.log;

import io.balsa.codec.EntryFrame;
import io.balsa.codec.FrameChecksum;
import io.balsa.disk.Disk;
import io.balsa.disk.StorageException;
import io.balsa.disk.StorageIdentity;
import java.io.IOException;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.file.Path;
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
 * <p>Threading: see {@link LogStore}. Lock order: first the force lock, then the monitor of the append buffer. Syncing, cutting and closing
 * hold the force lock. So no file is closed during a sync, and no sync records removed entries as durable.
 * Appends need neither lock, unless the append buffer is full or a segment ends.
 *
 * <p>Allocation: none per operation. Each new segment needs a few small objects, on the thread that prepares it.
 */
public final class SegmentedLog implements LogStore {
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
    private final OpenSegments open;
    private final LogManifest manifest;
    private final RetiredSegments retired;
    private final RecoveredEntries recoveredEntries;
    private final FrameChecksum checksum = new FrameChecksum();
    private final Object forceLock = new Object();

    private final LogCondition condition;

    /** Created once, so that a truncation allocates nothing: a follower may have to remove entries often. */
    private final Change truncation = this::truncate;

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
    }

    /** Creates the log of a new node. The log has one empty segment. Creates the directory, or empties it if it already exists. */
    static void create(final Disk disk, final Path directory, final StorageIdentity identity, final LogConfig config) {
        EmptyLog.makeLog(disk, directory, identity, config);
    }

    /**
     * Opens and recovers the log: verifies every entry and removes a torn tail.
     *
     * @throws StorageException if the log is damaged, see {@link LogRecovery}
     */
    static SegmentedLog open(
            final Disk disk, final Path directory, final StorageIdentity identity, final LogConfig config) {
        return new SegmentedLog(directory, config, LogRecovery.recover(disk, directory, identity, config));
    }

    @Override
    public long firstIndex() {
        return segments.first().firstIndex();
    }

    @Override
    public long firstIndexWithin(final long bytes, final long untilIndex) {
        return segments.firstIndexWithin(bytes, untilIndex);
    }

    @Override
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

    @Override
    public void limitNewFiles(final LongSupplier mostBytes) {
        // Ignore the limit while the log has only one segment: compaction needs a second segment.
        allocator
                .roomToOverwrite()
                .limitNewFiles(() -> segments.all().length > 1 ? mostBytes.getAsLong() : Long.MAX_VALUE);
    }

    @Override
    public void reuseFiles(final boolean reuse) {
        retired.reuse(reuse);
    }

    /** Returns the total length in bytes of the files that end at or before {@code index}. Any thread may call this. */
    public long bytesUntil(final long index) {
        return segments.bytesUntil(index);
    }

    @Override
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
        condition.requireUsable();
        if (fromIndex < firstIndex() || fromIndex > lastIndex) {
            throw new IllegalArgumentException(
                    "index out of range: fromIndex=" + fromIndex + ", least=" + firstIndex() + ", most=" + lastIndex);
        }
        alone("truncate", fromIndex, truncation);
    }

    private void truncate(final long fromIndex) throws IOException {
        cut(fromIndex);
        lastIndex = fromIndex - 1;
        lastTerm = lastIndex < firstIndex() ? baseTerm() : ranges.termOf(segments.holding(lastIndex), lastIndex);
        ranges.forget();
    }

    /** A change that other threads must see completely or not at all. */
    @FunctionalInterface
    private interface Change {
        void make(long index) throws IOException;
    }

    /** Runs a change under the force lock and the monitor of the append buffer, so no other thread syncs or writes a file meanwhile. */
    private void alone(final String action, final long index, final Change change) {
        synchronized (forceLock) {
            synchronized (tail) {
                try {
                    change.make(index);
                } catch (final IOException e) {
                    throw condition.fail(action, e);
                }
            }
        }
    }

    private void cut(final long fromIndex) throws IOException {
        ranges.forget();
        final LogSegment segment = segments.holding(fromIndex);
        if (segment == tail.segment() && tail.truncate(tail.offsetOf(fromIndex))) {
            return;
        }
        // The entry at fromIndex starts in the part that is already written to the file, not in the append buffer.
        segment.pin();
        final int offset = segment.offsetOf(fromIndex, segment.buffer(), segment.capacity());
        cutWritten(segment, new SuffixCut(fromIndex, offset));
    }

    /** Removes entries from the end of a pinned segment. The append buffer takes over the caller's pin. */
    private void cutWritten(final LogSegment segment, final SuffixCut cut) throws IOException {
        final int until = segment.written();
        cut.begin(segment);
        final LogSegment[] dropped = segments.dropAfter(segment);
        if (dropped.length == 0) {
            manifest.cut(cut.fromIndex() - 1);
        } else {
            allocator.cut(segment.sequence(), cut.fromIndex() - 1, dropped);
        }
        cut.finish(segment, until);
        tail.restart(segment);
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

    @Override
    public void reset(final long index, final long term) {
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
        alone("reset", index, baseIndex -> {
            manifest.reset(next.sequence(), baseIndex, term);
            tail.restart(next);
            retired.add(segments.replaceAll(next), next);
            lastIndex = baseIndex;
            lastTerm = term;
        });
    }

    /**
     * Like {@link #reset}, but needs no disk space: it reuses the only file of an empty log. A crash may leave the first index unchanged.
     */
    void restart(final long index, final long term) {
        alone("restart", index, baseIndex -> {
            allocator.restart(segments.last(), baseIndex, term);
            ranges.forget();
            lastIndex = baseIndex;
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

    @Override
    public LogCursor newCursor() {
        return new SegmentCursor(this, null);
    }

    /** Creates a faster cursor for the thread that appends. Its {@link LogCursor#buffer} is borrowed only until the next append. */
    public LogCursor newAppenderCursor() {
        return new SegmentCursor(this, tail);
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
        // Sync the segment that write() returns. A compaction may have removed it from the segment list.
        tail.write().force();
        manifest.synced(covered);
    }

    @Override
    public boolean prepare() {
        condition.requireUsable();
        try {
            return allocator.step(segments.last().usedBytes()) || retired.step();
        } catch (final IOException e) {
            throw condition.fail("prepare", e);
        }
    }

    @Override
    public void checkpoint() {
        condition.requireUsable();
        try {
            manifest.checkpoint();
        } catch (final IOException e) {
            throw condition.fail("checkpoint", e);
        }
    }

    @Override
    public boolean isStepDue() {
        return allocator.isStepDue(segments.last().usedBytes()) || retired.isStepDue();
    }

    /** Syncs the appended entries, unless the log has failed, and releases files and memory. */
    @Override
    public void close() {
        alone("close", lastIndex, index -> closeOnce());
    }

    private void closeOnce() throws IOException {
        if (condition.isClosed()) {
            return;
        }
        try {
            if (!condition.hasFailed()) {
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
        return LogUsage.of(segments.all(), allocator.isSpareMade(0), open, tail.capacity());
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
