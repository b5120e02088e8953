package io.balsa.kv.store.page;

import io.balsa.statemachine.StateMemory;
import java.util.ArrayList;
import java.util.List;

/**
 * A snapshot of an arena's pages, which one other thread can read.
 *
 * <p>Requires: the object is handed to the reading thread with release and acquire semantics. That thread calls {@link #release} after
 * its last read.
 *
 * <p>Guarantees: no byte of these pages changes until {@link #release}:
 *
 * <ul>
 *   <li>This object has a copy of the page table, so the arena can extend its own table.
 *   <li>The arena never writes to the memory that the copied table refers to. The arena gives a page new memory before the first write
 *       ({@link PageArena#writable}), and also before it reuses a freed page.
 *   <li>The arena reuses the old memory only after it has seen {@link #isReleased}. This is a volatile read of a field that the reader
 *       sets after its last read.
 *   <li>If the arena is closed before the snapshot is released, {@link #release} frees the memory.
 * </ul>
 */
public final class FrozenPages {
    private final PageTable table;
    private final int pageCount;
    /**
     * One flag per page number. It is set if the arena may write to the page: the arena has its own copy, or the page was free when the
     * snapshot was taken. Only the arena's thread uses this field. A {@code BitSet} would add a rare branch to each write of a page.
     */
    private final long[] apart;

    private final List<StateMemory> orphans = new ArrayList<>();
    private volatile boolean released;

    FrozenPages(final PageTable table, final int pageCount, final long[] freePages) {
        this.table = table;
        this.pageCount = pageCount;
        apart = freePages;
    }

    public PageTable table() {
        return table;
    }

    public int pageCount() {
        return pageCount;
    }

    /** Returns whether the arena can write to the page with this number without changing this snapshot. */
    public boolean isApart(final int id) {
        return id >= pageCount || (apart[id / Long.SIZE] & 1L << id) != 0;
    }

    void setApart(final int id) {
        apart[id / Long.SIZE] |= 1L << id;
    }

    public boolean isReleased() {
        return released;
    }

    /** Ends the snapshot. The reader must not access its pages any more. */
    synchronized void release() {
        released = true;
        orphans.forEach(StateMemory::close);
        orphans.clear();
    }

    /** Takes over the memory of a closed arena, and frees it on {@link #release}. Returns false if this snapshot is already released. */
    synchronized boolean adopt(final List<StateMemory> chunks) {
        if (released) {
            return false;
        }
        orphans.addAll(chunks);
        return true;
    }
}
