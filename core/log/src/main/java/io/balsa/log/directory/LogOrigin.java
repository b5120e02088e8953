package io.balsa.log.directory;

import io.balsa.codec.EntryFrame;
import io.balsa.codec.EntryType;
import io.balsa.codec.TermStart;
import io.balsa.disk.DiskFullException;
import io.balsa.disk.StorageException;
import io.balsa.log.LogRange;
import io.balsa.log.LogStore;
import io.balsa.log.segment.RecoveredEntries;
import io.balsa.log.state.Origin;
import io.balsa.log.state.OriginMark;
import io.balsa.log.state.ReplicaState;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongSupplier;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the {@link Origin} of this node's log: the random id that identifies the log. The origin is first written to the log. Once it is
 * committed, it is also stored in a separate file.
 *
 * <p>If a leader's log has no origin, the leader writes a new origin into the first entry of its term. Until that entry is committed,
 * another leader may replace the entry and its origin. After the commit, every log of the cluster has this origin permanently.
 *
 * <p>If nothing is synced ({@code SyncPolicy.NEVER}), a power cut can remove the entry from all logs. If the leader still knows the origin,
 * it writes the origin again. Without this entry, new members would not find the origin in their logs.
 *
 * <p>Older releases ignore origins. If an older release has removed entries from the log, these entries may have contained an origin that
 * this node does not know.
 *
 * <p>Threading: only the appender. Allocates only if the origin changes.
 */
public final class LogOrigin {
    private final LongSupplier random;
    private final ReplicaState state;

    private Runnable beforeOtherLog = () -> {};
    private Executor writer = Runnable::run;

    /** Number of marks that the writer has yet to write. */
    private final AtomicInteger writingCount = new AtomicInteger();

    /** Why the writer's last write failed, null if it succeeded. */
    private volatile @Nullable IOException failure;

    /** Whether the file may still hold an origin that this node has given up. Only the writer uses this field. */
    private boolean mayNameOtherLog;

    /** Whether the awaited snapshot was discarded, and no transfer has started since then. */
    private boolean isDiscarded;

    private Origin origin;
    private boolean isCommitted;
    /**
     * The content of the origin's own file, outside the log. If the log's origin is not committed, this file may instead hold the origin
     * of a snapshot that will replace the log.
     */
    private OriginMark mark;

    /** Names the backup of a restored log until its origin is committed, otherwise {@link Origin#NONE}. */
    private Origin pending;

    private long unseenIndex;
    private Runnable onChange = () -> {};
    private volatile long committedNumber;

    /** Finds the origin of a recovered log. */
    LogOrigin(final LogStore log, final RecoveredEntries entries, final ReplicaState state, final LongSupplier random) {
        this.random = random;
        this.state = state;
        final OriginMark stored = state.readOrigin();
        final boolean isPending = stored.origin().isPending();
        pending = isPending && stored.origin().startIndex() == log.baseIndex() ? stored.origin() : Origin.NONE;
        mark = isPending ? OriginMark.restored(0, stored.origin().startIndex(), 0) : stored;
        final Origin kept = mark.origin();
        final Origin found = firstIn(log, entries);
        // A compaction or a power cut may have removed the entry with the origin from the log. But if the origin was
        // stored for a snapshot transfer, the log never had that entry, so a power cut cannot have removed it.
        final boolean mayBeGone =
                kept.index() <= log.baseIndex() || (kept.index() > log.lastIndex() && !mark.isAwaited());
        // The stored origin may belong to a different log. Either a snapshot transfer from that log began but never
        // ended, or an older release, which ignores origins, replaced this node's log.
        final boolean isOfThisLog = kept.number() == found.number() || (!found.isKnown() && mayBeGone);
        isCommitted = kept.isKnown() && isOfThisLog;
        origin = isCommitted ? kept : found;
        committedNumber = isCommitted ? origin.number() : 0;
        unseenIndex = !kept.isKnown() && kept.index() >= log.baseIndex() ? 0 : log.baseIndex();
    }

    private static Origin firstIn(final LogStore log, final RecoveredEntries entries) {
        final LogRange range = new LogRange();
        // Skip indexes that are no longer in the log: a snapshot may have replaced the log after recovery.
        return entries.noOpIndexes()
                .filter(index -> index > log.baseIndex() && index <= log.lastIndex())
                .mapToObj(index -> {
                    log.map(index, 1, 1, range);
                    return originAt(range.buffer(), range.offset());
                })
                .filter(Origin::isKnown)
                .findFirst()
                .orElse(Origin.NONE);
    }

    private static Origin originAt(final DirectBuffer buffer, final int offset) {
        final long number = TermStart.originIn(
                buffer,
                offset + EntryFrame.HEADER_LENGTH,
                EntryFrame.length(buffer, offset) - EntryFrame.HEADER_LENGTH);
        return number == TermStart.NO_ORIGIN
                ? Origin.NONE
                : new Origin(number, EntryFrame.index(buffer, offset), EntryFrame.term(buffer, offset));
    }

    /**
     * Sets the action that runs when the node stops waiting for a snapshot of one log, and follows another log. The action must discard
     * that snapshot. A snapshot file does not contain its origin, so it could otherwise be mistaken for a snapshot of the new log.
     */
    public void beforeOtherLog(final Runnable discardSnapshot) {
        beforeOtherLog = discardSnapshot;
    }

    /** Sets what runs the writes of the origin's file, in their order. By default, the caller waits for each write. */
    public void writeWith(final Executor newWriter) {
        writer = newWriter;
    }

    /** Returns whether a write of the origin's file has not ended yet. Any thread. */
    public boolean isWriting() {
        return writingCount.get() != 0 || state.isOriginPending();
    }

    /** Returns why the last write of the origin's file failed, or null if it succeeded. Check {@link #isWriting} first. Any thread. */
    public @Nullable IOException failure() {
        return failure;
    }

    /** Returns the origin, or {@link Origin#NONE}. */
    public Origin get() {
        return origin;
    }

    /** Returns the number of the backup of a restored log, 0 once its origin is committed. */
    public long pendingNumber() {
        return pending.number();
    }

    /** Returns what the peers are told: the origin, or else the pending one. */
    public Origin reported() {
        return origin.isKnown() ? origin : pending;
    }

    /** Returns whether the origin is committed and so can no longer change. */
    public boolean isCommitted() {
        return isCommitted;
    }

    /** Returns the origin's random number if the origin is committed, otherwise 0. Any thread. */
    public long committedNumber() {
        return committedNumber;
    }

    /**
     * Returns the highest index of a deleted entry that may have contained an unknown origin, 0 for none. The result is valid only
     * while this node knows no origin.
     */
    public long unseenIndex() {
        return unseenIndex;
    }

    /** Sets the action that runs after the origin, its commit state or {@code unseenIndex} has changed. */
    public void onChange(final Runnable action) {
        onChange = action;
    }

    /**
     * Writes the origin into the payload of a new leader's first entry, if necessary. Called before that entry is appended.
     *
     * @param payload buffer for the payload of that entry, with room for {@link TermStart#LENGTH} bytes
     * @return length of the payload, 0 if there is nothing to write
     */
    public int onTermStart(final long index, final long term, final MutableDirectBuffer payload) {
        return unseenIndex == 0 || origin.isKnown() ? begin(index, term, payload) : 0;
    }

    /**
     * Like {@link #onTermStart}, but creates a missing origin even if deleted entries may have contained an unknown origin.
     */
    public int begin(final long index, final long term, final MutableDirectBuffer payload) {
        if (origin.isKnown() && origin.index() < index) {
            return 0;
        }
        final long chosen = origin.isKnown() ? origin.number() : random.getAsLong();
        if (chosen == TermStart.NO_ORIGIN) {
            return 0;
        }
        final long number =
                pending.isKnown() && !origin.isKnown() ? TermStart.following(pending.number(), chosen) : chosen;
        TermStart.encode(number, payload, 0);
        if (!origin.isKnown()) {
            change(new Origin(number, index, term), false);
        }
        return TermStart.LENGTH;
    }

    /**
     * Handles entries that this node received from a leader, just before they are written to the log. If the node awaits a snapshot of a
     * different log, it discards that snapshot. If the snapshot were kept, it could match one of these entries by index and term, and be
     * loaded at the next start.
     *
     * @param firstIndex index of the first received entry; the log's old entries from this index on are removed
     * @param frames holds the entries from {@code offset} to {@code endOffset}
     */
    public void beforeEntriesWritten(
            final long firstIndex, final DirectBuffer frames, final int offset, final int endOffset) {
        if (isCommitted) {
            return;
        }
        if (origin.isKnown() && origin.index() >= firstIndex) {
            change(Origin.NONE, false);
        }
        int frameOffset = offset;
        while (!origin.isKnown() && frameOffset < endOffset) {
            if (EntryFrame.type(frames, frameOffset) == EntryType.NO_OP) {
                final Origin found = originAt(frames, frameOffset);
                if (found.isKnown()) {
                    change(found, false);
                }
            }
            frameOffset += EntryFrame.align(EntryFrame.length(frames, frameOffset));
        }
        if (isOtherThanAwaited(origin)) {
            discardAwaited();
        }
    }

    /** Handles the commit of all entries up to an index. */
    public void onCommit(final long index) {
        if (!isCommitted && origin.isKnown() && origin.index() <= index) {
            settle(origin);
        }
    }

    /**
     * Handles the start of a snapshot transfer, which may replace this node's log. Stores the snapshot's origin at once, because the
     * process may end before the log is replaced. The node then replaces the log during its next start. At that time, it cannot ask a
     * leader for the origin. Repeats a failed write.
     *
     * @param leaders committed origin in the log of the leader that sends the snapshot, or {@link Origin#NONE}
     */
    public void onSnapshotAwaited(final Origin leaders) {
        final Origin noted = mark.origin();
        if (!isCommitted && !noted.equals(leaders) && (noted.isKnown() || leaders.isKnown())) {
            note(leaders, true);
        } else if (failure != null) {
            note(noted, mark.isAwaited());
        }
        isDiscarded = false;
    }

    /**
     * Returns whether the origin of a member's log differs from the origin of the snapshot that this node is receiving. Equal origins
     * mean the same log, but not necessarily the same snapshot.
     *
     * @param members committed origin of the member's log; if it is {@link Origin#NONE}, the result is false
     */
    public boolean isOtherThanAwaited(final Origin members) {
        final Origin noted = mark.origin();
        return members.isKnown() && noted.isKnown() && members.number() != noted.number();
    }

    /** Returns the number of the origin of the snapshot that this node is receiving or has received, 0 if it is not known. */
    public long awaitedNumber() {
        return mark.isAwaited() ? mark.origin().number() : 0;
    }

    /** Handles a snapshot that has replaced the whole log. */
    public void onLogReplaced(final long index) {
        if (!isCommitted) {
            unseenIndex = index;
            pending = Origin.NONE;
            final Origin noted = mark.origin();
            final boolean isKnown = noted.isKnown() && noted.index() <= index;
            change(isKnown ? noted : Origin.NONE, isKnown);
        }
    }

    /** Stores a committed origin, for example one that this node did not know until another member reported it. */
    public void settle(final Origin committed) {
        note(committed, false);
        change(committed, true);
    }

    private void note(final Origin committed, final boolean isAwaited) {
        if (isOtherThanAwaited(committed)) {
            discardAwaited();
        }
        final OriginMark newMark = new OriginMark(committed, isAwaited);
        final boolean isOtherLog = mark.origin().isKnown() && mark.origin().number() != committed.number();
        writingCount.incrementAndGet();
        writer.execute(() -> write(newMark, isOtherLog));
        mark = newMark;
    }

    /**
     * Writes the file. A full disk, or too many open files, normally does not stop the node: an awaited snapshot is then refused, and a
     * committed origin is also in the log or known to a leader. But the node stops if the file may contradict a committed origin. After a
     * compaction and a restart, it would take the origin in the file for its own.
     */
    private void write(final OriginMark newMark, final boolean isOtherLog) {
        mayNameOtherLog |= isOtherLog;
        try {
            state.writeOrigin(newMark);
            mayNameOtherLog = false;
            failure = null;
        } catch (final StorageException e) {
            final Throwable cause = e.getCause();
            final boolean isTemporary = cause instanceof DiskFullException || cause instanceof FileSystemException;
            if (!isTemporary || (mayNameOtherLog && !newMark.isAwaited())) {
                throw e;
            }
            failure = (IOException) cause;
        }
        writingCount.decrementAndGet();
    }

    private void discardAwaited() {
        if (!isDiscarded) {
            isDiscarded = true;
            beforeOtherLog.run();
        }
    }

    private void change(final Origin newOrigin, final boolean committed) {
        origin = newOrigin;
        isCommitted = committed;
        pending = committed ? Origin.NONE : pending;
        committedNumber = committed ? newOrigin.number() : 0;
        onChange.run();
    }
}
