package io.balsa.kv;

import io.balsa.kv.store.BPlusTree;
import io.balsa.statemachine.StateMemory;
import java.util.function.LongSupplier;

/**
 * Decides whether the store may grow. Logs a message when the store becomes full, and another when the store has room again.
 *
 * <p>The store must leave some memory (the <em>reserved memory</em>) for the rest of the node. An open snapshot also needs memory, because
 * the store copies pages before it changes them. Threading: one owner.
 */
final class StoreRoom {
    private static final System.Logger LOG = System.getLogger("io.balsa.kv");
    /** Maximum bytes of memory that the store needs per byte of a command. The factor is 2 because a page is half empty after a split. */
    private static final int MOST_GROWTH = 2;

    private static final int RESERVED_SHARE = 16;

    private final LongSupplier freeBytes;
    private final long reservedBytes;
    private boolean isFull;
    /** Memory in bytes that the rejected commands needed when the store became full. */
    private long missedBytes;

    /** Uses the memory limit of the process. */
    StoreRoom() {
        this(StateMemory::freeBytes, StateMemory.limitBytes() / RESERVED_SHARE);
    }

    StoreRoom(final LongSupplier freeBytes, final long reservedBytes) {
        this.freeBytes = freeBytes;
        this.reservedBytes = reservedBytes;
    }

    /** Returns whether there is room for commands with this total length. */
    boolean isFor(final BPlusTree store, final long commandBytes) {
        final long room = room(store, reservedBytes);
        final long neededBytes = MOST_GROWTH * commandBytes;
        final boolean fits = neededBytes <= room;
        if (!fits && !isFull) {
            isFull = true;
            missedBytes = neededBytes;
            LOG.log(
                    System.Logger.Level.WARNING,
                    "the store has no memory to grow: it rejects writes. Reads still work."
                            + " Deletes work unless there is too little memory to record them in the history."
                            + " Compact the history, delete keys, or give every node more memory"
                            + " (-XX:MaxDirectMemorySize, and enough RAM for it): usedBytes="
                            + store.usedBytes() + ", limitBytes="
                            + StateMemory.limitBytes());
            // Direct buffers that are no longer referenced count as used memory until they are garbage collected. A
            // node allocates so little that a garbage collection might never start by itself.
            System.gc();
        } else if (isFull && room > Math.max(reservedBytes, missedBytes)) {
            isFull = false;
            LOG.log(System.Logger.Level.INFO, "the store has memory again: it accepts writes");
        }
        return fits;
    }

    /**
     * Returns whether the history has room to record delete commands with this total length. Deletes may use half of the reserved memory,
     * so the store still accepts deletes when it rejects puts. The other half is kept for the deletes that happen when a lease expires. The
     * store cannot reject those deletes.
     *
     * <p>The history may always grow while it uses at most a quarter of the reserved memory. So after a compaction, deletes are accepted
     * even if the store is above its memory limit.
     */
    boolean isForHistoryOfDeletes(final BPlusTree store, final long historyBytes, final long commandBytes) {
        return historyBytes <= reservedBytes / 4 || MOST_GROWTH * commandBytes <= room(store, reservedBytes / 2);
    }

    /**
     * Returns whether discarding the history would free more memory than the given commands use. This requires that the history uses more
     * than a quarter of the reserved memory, and that the commands need at most an eighth.
     */
    boolean isPaidForBy(final long historyBytes, final long commandBytes) {
        return historyBytes > reservedBytes / 4 && MOST_GROWTH * commandBytes <= reservedBytes / 8;
    }

    /** Returns whether the store has rejected a command and still has too little memory. */
    boolean isFull() {
        return isFull;
    }

    private long room(final BPlusTree store, final long untouchedBytes) {
        return freeBytes.getAsLong() + store.freeBytes() - untouchedBytes;
    }
}
