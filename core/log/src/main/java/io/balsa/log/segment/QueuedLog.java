package io.balsa.log.segment;

import io.balsa.codec.EntryFrame;
import io.balsa.log.LogCursor;
import io.balsa.log.LogRange;
import io.balsa.log.LogUsage;
import io.balsa.log.ReplicaLog;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.agrona.DirectBuffer;

/**
 * The log as the duty cycle uses it: no method syncs or waits for a sync, except {@link #close}.
 *
 * <p>Work that needs a sync is a <em>step</em>: a cut, a reset, a missing segment, or a write of the caller ({@link #inOrder}). The
 * {@link LogSyncAgent} runs the steps in their order, each one durable before the next. Meanwhile the log is <em>behind</em>: readers see
 * every change at once, but later entries and sync requests wait in memory. So the disk changes in the same order as if each call had
 * blocked, and a completed sequence number covers all earlier steps.
 *
 * <pre>
 *   | in the SegmentedLog ... | firstWaitingIndex: waiting frames ... lastIndex |
 *                             | in the SegmentedLog until a cut begins ... |
 * </pre>
 *
 * <p>Threading: the appender. Errors: {@link LogSyncAgent#failure} reports a failed step. No later step runs.
 */
public final class QueuedLog implements ReplicaLog {
    /**
     * Limit for the waiting frames: what a leader has in flight with the default settings. A follower drops further entries, and its
     * leader must send them again. A single batch may be longer.
     */
    private static final int MOST_WAITING_BYTES = 64 << 20;

    /** A small heap lowers that limit, because a repeated message costs less than a node that runs out of memory. */
    private static final int HEAP_PART = 8;

    private final int mostWaitingBytes;
    private final SegmentedLog log;
    private final LogSyncAgent sync;
    private final WaitingFrames waiting;
    private final ColdReads coldReads;
    private final ColdReads.Waiter waiter = new ColdReads.Waiter();
    private final Runnable makeSpare;
    private final Runnable writeHeader;

    /** Each element begins a step on this thread, while no sync runs, and returns the part for the sync thread. */
    private final Queue<Supplier<Runnable>> steps = new ArrayDeque<>();

    private boolean waitsForRoom;
    private boolean isBehind;
    private long firstWaitingIndex;

    /** The newest sync request that waits, 0 for none. */
    private long waitingSequence;

    /** Creates the queue for a log and the agent that syncs it. All appends and sync requests must then pass through this object. */
    public QueuedLog(final SegmentedLog log, final LogSyncAgent sync) {
        this(log, sync, Runtime.getRuntime().maxMemory());
    }

    QueuedLog(final SegmentedLog log, final LogSyncAgent sync, final long heapBytes) {
        mostWaitingBytes = (int) Math.min(MOST_WAITING_BYTES, heapBytes / HEAP_PART);
        waiting = new WaitingFrames(mostWaitingBytes);
        this.log = log;
        this.sync = sync;
        coldReads = log.coldReads();
        makeSpare = () -> log.makeSpare(0);
        writeHeader = log::flush;
        // On such a disk, a cut may fail to keep the longest file, whose room was promised to the new entries.
        waitsForRoom = log.room().isCopyOnWrite();
    }

    /**
     * Lets frames that do not fit on a full disk wait until the {@link SegmentAgent} has made a file, instead of failing. Their sync then
     * stalls. The log still fails if they exceed the limit for waiting frames.
     */
    public void waitForRoom() {
        waitsForRoom = true;
    }

    /** Returns whether a cut or frames {@linkplain #waitForRoom wait for room}. */
    public boolean isOutOfRoom() {
        if (log.room().isCutWanted()) {
            // The cut comes first, because it may make room for the frames.
            return !log.room().isForCut();
        }
        return waiting.count() > 0 && mayWaitForRoom() && log.isSpareRefusedFor(waiting.offsetOf(1));
    }

    private boolean mayWaitForRoom() {
        return waitsForRoom && waiting.lengthBytes() <= mostWaitingBytes;
    }

    @Override
    public void inOrder(final Runnable write) {
        fallBehind();
        steps.add(() -> write);
    }

    @Override
    public void requestSync(final long sequence) {
        if (isBehind) {
            waitingSequence = sequence;
        } else {
            sync.request(sequence);
        }
    }

    @Override
    public boolean isBehind() {
        return isBehind;
    }

    /** Returns whether {@link #doWork} has work to do. */
    public boolean isPending() {
        return isBehind && !sync.isRequested() && !isOutOfRoom();
    }

    /** Starts the next step, or passes on what has waited for the last one. Returns the amount of work. */
    public int doWork() {
        if (!isPending()) {
            return 0;
        }
        if (!steps.isEmpty()) {
            sync.submit(steps.remove().get());
        } else if (tryAppendWaiting()) {
            isBehind = false;
            if (waitingSequence != 0) {
                sync.request(waitingSequence);
                waitingSequence = 0;
            }
        } else {
            final int length = waiting.offsetOf(1);
            final Runnable makeRoom = mayWaitForRoom() ? makeSpare : () -> log.makeSpare(length);
            sync.submit(log.wantSpareFor(length) ? makeRoom : writeHeader);
        }
        return 1;
    }

    private boolean tryAppendWaiting() {
        int count = 0;
        while (count < waiting.count() && tryAppendFrame(waiting.memory(), waiting.offsetOf(count))) {
            count++;
        }
        waiting.removeFirst(count);
        firstWaitingIndex += count;
        return waiting.count() == 0;
    }

    private boolean tryAppendFrame(final DirectBuffer frame, final int offset) {
        final int length = EntryFrame.align(EntryFrame.length(frame, offset));
        final boolean isReady = log.tryGetReadyFor(length);
        if (isReady) {
            log.appendFrames(EntryFrame.index(frame, offset), 1, frame, offset, length);
        }
        return isReady;
    }

    private void fallBehind() {
        firstWaitingIndex = isBehind ? firstWaitingIndex : log.lastIndex() + 1;
        isBehind = true;
    }

    @Override
    public void append(
            final long index,
            final long term,
            final int type,
            final DirectBuffer payload,
            final int offset,
            final int length) {
        if (!isBehind && log.tryGetReadyFor(EntryFrame.alignedLength(length))) {
            log.append(index, term, type, payload, offset, length);
        } else {
            requireBetween(index, lastIndex() + 1, lastIndex() + 1);
            fallBehind();
            waiting.add(index, term, type, payload, offset, length);
        }
    }

    @Override
    public void appendFrames(
            final long firstIndex,
            final int entryCount,
            final DirectBuffer frames,
            final int offset,
            final int length) {
        if (!isBehind && log.isReadyFor(length)) {
            log.appendFrames(firstIndex, entryCount, frames, offset, length);
            return;
        }
        requireBetween(firstIndex, lastIndex() + 1, lastIndex() + 1);
        int from = offset;
        for (int i = 0; i < entryCount; i++) {
            final int alignedLength = EntryFrame.align(EntryFrame.length(frames, from));
            if (isBehind || !tryAppendFrame(frames, from)) {
                fallBehind();
                waiting.addFrame(frames, from, alignedLength);
            }
            from += alignedLength;
        }
    }

    @Override
    public void truncateSuffix(final long fromIndex) {
        requireBetween(fromIndex, firstIndex(), lastIndex());
        fallBehind();
        if (fromIndex < firstWaitingIndex) {
            log.room().wantForCut(log.room().isCopyOnWrite() ? storedBytesFrom(fromIndex) : 0);
            firstWaitingIndex = fromIndex;
            steps.add(() -> beginCut(fromIndex));
        }
        waiting.keepFirst((int) (fromIndex - firstWaitingIndex));
    }

    private Runnable beginCut(final long fromIndex) {
        final boolean isLast = fromIndex == firstWaitingIndex;
        if (isLast) {
            log.room().wantForCut(0);
        }
        return log.beginTruncate(fromIndex);
    }

    private long storedBytesFrom(final long fromIndex) {
        final LogRange range = new LogRange();
        long bytes = 0;
        for (long index = fromIndex; index <= log.lastIndex(); index += range.entryCount()) {
            log.map(index, Math.toIntExact(log.lastIndex() - index + 1), MOST_WAITING_BYTES, range);
            bytes += range.length();
        }
        return bytes;
    }

    @Override
    public boolean isIdle() {
        return !isBehind && !sync.isRequested();
    }

    @Override
    public boolean canReset() {
        return !log.isSpareRefused();
    }

    /**
     * Starts a {@link SegmentedLog#reset}. A reset never waits in the queue, because other threads could meanwhile mistake the old entries
     * for those that the snapshot covers.
     *
     * @return false if nothing was changed, because the log is not idle or has no next file yet. Try again after the next sync
     */
    @Override
    public boolean tryReset(final long index, final long term) {
        if (!isIdle()) {
            return false;
        }
        final Runnable step = log.tryBeginReset(index, term);
        fallBehind();
        sync.submit(step == null ? makeSpare : step);
        return step != null;
    }

    @Override
    public long compactPrefix(final long firstIndexToKeep) {
        return log.compactPrefix(isBehind ? Math.min(firstIndexToKeep, firstWaitingIndex) : firstIndexToKeep);
    }

    @Override
    public int map(final long fromIndex, final int maxEntries, final int maxBytes, final LogRange range) {
        if (!isBehind) {
            return log.map(fromIndex, maxEntries, maxBytes, range);
        }
        requireBetween(fromIndex, firstIndex(), lastIndex());
        return fromIndex < firstWaitingIndex
                ? log.map(fromIndex, (int) Math.min(maxEntries, firstWaitingIndex - fromIndex), maxBytes, range)
                : waiting.map((int) (fromIndex - firstWaitingIndex), maxEntries, maxBytes, range);
    }

    @Override
    public int tryMap(
            final int peerId, final long fromIndex, final int maxEntries, final int maxBytes, final LogRange range) {
        long untilIndex = loadedUntil(fromIndex);
        if (untilIndex == ColdReads.BUFFERED) {
            return map(fromIndex, maxEntries, maxBytes, range);
        }
        if (untilIndex == fromIndex || !coldReads.hasShare(peerId, waiter)) {
            return 0;
        }
        for (int bytes = 0; bytes <= maxBytes && untilIndex - fromIndex < maxEntries; bytes += OffsetIndex.STRIDE) {
            untilIndex = loadedUntil(untilIndex);
        }
        final int count = map(fromIndex, (int) Math.min(maxEntries, untilIndex - fromIndex), maxBytes, range);
        coldReads.take(peerId, range.length());
        return count;
    }

    @Override
    public boolean isReadable(final long index) {
        return loadedUntil(index) > index;
    }

    private long loadedUntil(final long index) {
        return isBehind && index >= firstWaitingIndex ? ColdReads.BUFFERED : coldReads.loadedUntil(index, waiter);
    }

    @Override
    public void onReadable(final Runnable action) {
        waiter.wakeWith(action);
    }

    @Override
    public void expectLateReader() {
        log.tail().expectLateReader();
    }

    private static void requireBetween(final long index, final long least, final long most) {
        if (index < least || index > most) {
            throw new IllegalArgumentException(
                    "index out of range: index=" + index + ", least=" + least + ", most=" + most);
        }
    }

    @Override
    public boolean canTake(final int bytes) {
        if (isBehind) {
            final int allBytes = waiting.lengthBytes() + bytes;
            return allBytes <= Math.max(bytes, mostWaitingBytes) && log.room().existsFor(allBytes);
        }
        askForRoom(bytes);
        return log.room().existsFor(bytes);
    }

    @Override
    public boolean isBusy(final int bytes) {
        return (isBehind || askForRoom(bytes)) && !isOutOfRoom() && !canTake(bytes);
    }

    /** Returns whether the next file is overdue. The sync thread then creates it, which also slows down the arrival of entries. */
    private boolean askForRoom(final int bytes) {
        final boolean isOverdue = log.room().wantSpareFor(bytes);
        if (isOverdue && !sync.hasStep()) {
            sync.submit(makeSpare);
        }
        return isOverdue;
    }

    @Override
    public String whyNoRoom() {
        return log.whyNoRoom();
    }

    @Override
    public long firstIndex() {
        return log.firstIndex();
    }

    @Override
    public long lastIndex() {
        return isBehind ? firstWaitingIndex + waiting.count() - 1 : log.lastIndex();
    }

    @Override
    public int maxPayloadLength() {
        return log.maxPayloadLength();
    }

    @Override
    public void writeMark(final Runnable write) {
        inOrder(write);
    }

    @Override
    public long baseTerm() {
        return log.baseTerm();
    }

    @Override
    public LogCursor newCursor() {
        return new SegmentCursor(log, log.tail(), this::isReadable);
    }

    @Override
    public long firstIndexWithin(final long bytes, final long untilIndex) {
        return log.firstIndexWithin(bytes, untilIndex);
    }

    @Override
    public long bytesUntil(final long index) {
        return log.bytesUntil(index);
    }

    @Override
    public void limitNewFiles(final LongSupplier mostBytes) {
        log.limitNewFiles(mostBytes);
    }

    @Override
    public void reuseFiles(final boolean reuse) {
        log.reuseFiles(reuse);
    }

    @Override
    public LogUsage usage() {
        return log.usage();
    }

    /** Returns the log on disk. */
    public SegmentedLog files() {
        return log;
    }

    /** Finishes the steps on this thread, unless a sync has failed. The sync thread must have ended. Does not close the files. */
    @Override
    public void close() {
        boolean isMore = sync.failure() == null;
        while (isBehind && isMore) {
            isMore = doWork() + sync.doWork() > 0;
        }
    }
}
