package io.balsa.apply;

import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/**
 * Judges what an open snapshot keeps in one area of memory. The least of three figures counts:
 *
 * <ul>
 *   <li>what the view says that it keeps at most;
 *   <li>what the entries have allocated since the view was opened, which leaves out the program around the node;
 *   <li>by how much the free memory has fallen, which after a collection leaves out garbage.
 * </ul>
 *
 * <p>Threading: the owner of the state, unless a method says otherwise.
 */
final class KeptMemory {
    /** A look can take longer than a command. So it waits until the entries have allocated this share of the reserve. */
    private static final int LOOK_SHARE = 16;

    enum Supply {
        ENOUGH,
        SCARCE,
        SHORT
    }

    private final MemoryGauge.Area area;
    private final Predicate<BooleanSupplier> collector;
    private final LongSupplier declaredBytes;
    private final long lookBytes;
    private long mostFreeBytes;
    /** The most that a collection has left free during a shortage. */
    private long provenFreeBytes;
    /** Whether the memory has fallen further since then, or by just what the entries have allocated. */
    private boolean isKeeping;

    private long reading;
    /** What the entries have allocated. The next two fields are values of this count. */
    private long takenBytes;

    private long lastLook;
    private long lastCollection;
    /** Any thread may read this. */
    volatile Supply supply = Supply.ENOUGH;

    KeptMemory(
            final MemoryGauge.Area area, final Predicate<BooleanSupplier> collector, final LongSupplier declaredBytes) {
        this.area = area;
        this.collector = collector;
        this.declaredBytes = declaredBytes;
        lookBytes = Math.max(1, area.shortBytes() / LOOK_SHARE);
        mostFreeBytes = area.freeBytes().getAsLong();
    }

    void beginBatch() {
        reading = area.takenBytes().getAsLong();
    }

    /** Counts what the batch has allocated since the last call. */
    void count() {
        final long before = reading;
        reading = area.takenBytes().getAsLong();
        takenBytes += Math.max(0, reading - before);
        if (takenBytes - lastLook >= lookBytes && supply != Supply.SHORT) {
            lastLook = takenBytes;
            final Supply seen = look();
            supply = seen == Supply.SHORT ? prove() : seen;
        }
    }

    /** A snapshot that keeps far less than is free is not the cause of a shortage. */
    private Supply look() {
        final long freeBytes = area.freeBytes().getAsLong();
        mostFreeBytes = Math.max(mostFreeBytes, freeBytes);
        final long keptBytes = Math.min(declaredBytes.getAsLong(), Math.min(takenBytes, mostFreeBytes - freeBytes));
        if (freeBytes >= area.scarceBytes() || keptBytes < Math.max(lookBytes, freeBytes / 2)) {
            return Supply.ENOUGH;
        }
        return freeBytes < area.shortBytes() ? Supply.SHORT : Supply.SCARCE;
    }

    /** Collections get ever rarer, unless half of the reserve is gone. Java would then soon collect by itself. */
    private Supply prove() {
        if (takenBytes < 2 * lastCollection && area.freeBytes().getAsLong() > area.shortBytes() / 2) {
            return Supply.SCARCE;
        }
        lastCollection = takenBytes;
        if (collector.test(() -> look() != Supply.SHORT)) {
            return Supply.ENOUGH;
        }
        // The program may have taken the memory while the entries made only garbage. Then it does not fall any further.
        final long freeBytes = area.freeBytes().getAsLong();
        provenFreeBytes = Math.max(provenFreeBytes, freeBytes);
        isKeeping |= provenFreeBytes - freeBytes >= lookBytes
                || Math.abs(mostFreeBytes - freeBytes - takenBytes) < lookBytes;
        return isKeeping || freeBytes <= area.shortBytes() / 2 ? Supply.SHORT : Supply.SCARCE;
    }

    /** Ends a shortage if other users have freed memory. Any thread may call this. */
    void recover() {
        if (supply != Supply.ENOUGH && area.freeBytes().getAsLong() >= area.scarceBytes()) {
            supply = Supply.ENOUGH;
        }
    }
}
