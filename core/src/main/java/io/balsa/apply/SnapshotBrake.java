package io.balsa.apply;

import io.balsa.statemachine.StateSnapshot;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Keeps a replica within its memory while a snapshot is written. The view of the state keeps the old version of all that changes meanwhile,
 * and a member cannot refuse committed entries. But it can apply them later.
 *
 * <p>When memory gets scarce, the snapshot is written at full speed. When it is nearly used up, the replica applies nothing until the view is
 * closed. It still stores and acknowledges entries. The snapshot is not given up: under steady load, the next one would fail in the same way,
 * and the log would fill the disk. The brake changes only when an entry is applied, never its result.
 *
 * <p>Threading: the owner of the state calls {@link #mayApply}. Any thread may call the other methods.
 */
public final class SnapshotBrake {
    // In 64ths of the limit. The leader of a key-value store rejects puts at four, so its clients get a refusal before
    // they would wait.
    private static final int HURRY_SHARES = 8;
    private static final int HOLD_SHARES = 3;
    private static final int SHARES = 64;

    /** A look at the heap can take longer than a short command. */
    private static final int ENTRIES_PER_HEAP_LOOK = 8;

    private final MemoryGauge memory;
    private final StateSnapshot view;
    private final AtomicBoolean hasWritten = new AtomicBoolean();
    private int entryCount;
    private volatile boolean isUrgent;
    private volatile boolean hasHeld;
    private volatile boolean isReleased;

    SnapshotBrake(final MemoryGauge memory, final StateSnapshot view) {
        this.memory = memory;
        this.view = view;
    }

    /** Returns whether there is memory for the next entry. After false, the result stays false until the view is closed. */
    boolean mayApply() {
        if (isReleased || hasHeld) {
            return isReleased;
        }
        final long shareBytes = memory.limitBytes() / SHARES;
        final long freeBytes = memory.freeBytes().getAsLong() + view.spareBytes();
        final boolean mustHold = freeBytes < HOLD_SHARES * shareBytes
                || (entryCount++ % ENTRIES_PER_HEAP_LOOK == 0
                        && memory.isHeapShort().getAsBoolean());
        if (!isUrgent && (mustHold || freeBytes < HURRY_SHARES * shareBytes)) {
            isUrgent = true;
        }
        if (mustHold) {
            hasHeld = true;
        }
        return !mustHold;
    }

    /** Returns whether the snapshot must ignore its limit of bandwidth. */
    public boolean isUrgent() {
        return isUrgent;
    }

    /** Returns whether entries have had to wait for this snapshot. */
    public boolean hasHeld() {
        return hasHeld;
    }

    /** Returns whether entries wait now. */
    boolean isHolding() {
        return hasHeld && !isReleased;
    }

    /** Called before each part of the snapshot is written. */
    void onWrite() {
        hasWritten.setRelease(true);
    }

    /** Returns whether entries wait for a snapshot that has made progress since the last call. */
    boolean look() {
        return hasWritten.getAndSet(false) && isHolding();
    }

    /** Called when the view has given its memory back. */
    void release() {
        isReleased = true;
    }

    boolean isReleased() {
        return isReleased;
    }
}
