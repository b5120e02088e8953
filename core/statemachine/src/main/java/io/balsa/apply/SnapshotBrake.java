package io.balsa.apply;

import io.balsa.apply.KeptMemory.Supply;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongSupplier;

/**
 * Keeps a replica within its memory while a snapshot is written. The view of the state keeps the old version of all that changes meanwhile,
 * and a member cannot refuse committed entries. But it can apply them later.
 *
 * <p>When the {@link KeptMemory} makes memory scarce, the snapshot is written at full speed. When it is nearly used up, the replica applies nothing
 * until the view is closed, or memory is free again. It still stores and acknowledges entries. The snapshot is not given up: under steady load, the
 * next one would fail in the same way, and the log would fill the disk. The brake changes only when an entry is applied, never its result.
 *
 * <p>Threading: the owner of the state calls {@link #beginBatch} and {@link #count}. Any thread may call the other methods.
 */
public final class SnapshotBrake {
    private final KeptMemory[] areas;
    private final AtomicBoolean hasWritten = new AtomicBoolean();
    private volatile boolean hasHeld;
    private volatile boolean isReleased;

    /** @param declaredBytes returns what the snapshot keeps at most */
    SnapshotBrake(final MemoryGauge memory, final LongSupplier declaredBytes) {
        final LongSupplier whileOpen = () -> isReleased ? 0 : declaredBytes.getAsLong();
        areas = memory.areas().stream()
                .map(area -> new KeptMemory(area, memory.collector(), whileOpen))
                .toArray(KeptMemory[]::new);
    }

    void beginBatch() {
        for (final KeptMemory area : areas) {
            area.beginBatch();
        }
    }

    /** Called after each entry, and after the end of a batch. */
    void count() {
        for (final KeptMemory area : areas) {
            area.count();
        }
        if (isHolding()) {
            hasHeld = true;
        }
    }

    private boolean has(final Supply supply) {
        for (final KeptMemory area : areas) {
            if (area.supply == supply) {
                return !isReleased;
            }
        }
        return false;
    }

    /** Returns whether the snapshot must ignore its limit of bandwidth. */
    public boolean isUrgent() {
        return has(Supply.SCARCE) || isHolding();
    }

    /** Returns whether entries have had to wait for this snapshot. */
    public boolean hasHeld() {
        return hasHeld;
    }

    /** Returns whether entries wait now. */
    boolean isHolding() {
        return has(Supply.SHORT);
    }

    /** Called before each part of the snapshot is written. */
    void onWrite() {
        hasWritten.setRelease(true);
        for (final KeptMemory area : areas) {
            area.recover();
        }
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
