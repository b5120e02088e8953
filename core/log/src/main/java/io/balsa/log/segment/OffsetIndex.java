package io.balsa.log.segment;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteBuffer;
import org.agrona.BufferUtil;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Stores the offsets of some entries of a segment, about one offset for each {@value #STRIDE} bytes, in memory outside the heap.
 *
 * <p>The index needs 8 bytes per {@value #STRIDE} bytes of segment, and is kept as long as the segment exists. A segment of 64 MiB needs 16
 * KiB (0.02%). To find an entry, the log does a binary search, with 11 steps for 64 MiB. It then follows the frames from the offset found.
 * A cursor verifies all entries between two stored offsets with one checksum. This also loads these entries into the CPU cache.
 *
 * <p>Threading: one thread adds and truncates. Other threads may look up an entry after that thread has published the entry's log index to
 * them.
 */
final class OffsetIndex {
    /** No slot was found. */
    static final int NONE = -1;

    static final int STRIDE = 32768;

    private static final VarHandle COUNT;

    static {
        try {
            COUNT = MethodHandles.lookup().findVarHandle(OffsetIndex.class, "count", int.class);
        } catch (final ReflectiveOperationException e) {
            throw new ExceptionInInitializerError(e);
        }
    }

    private final UnsafeBuffer slots;
    private int count;
    private int nextOffset;

    /**
     * Creates an empty index.
     *
     * @param capacity size of the segment in bytes
     */
    OffsetIndex(final int capacity) {
        slots = new UnsafeBuffer(ByteBuffer.allocateDirect((capacity / STRIDE + 1) * Long.BYTES));
    }

    /** Adds the offset of an entry; entries must be added in order. */
    void add(final int entry, final int offset) {
        if (offset >= nextOffset) {
            slots.putLong(count * Long.BYTES, (long) entry << Integer.SIZE | offset);
            nextOffset = offset + STRIDE;
            // Store with release semantics: a thread that sees the new count also sees the slot.
            COUNT.setRelease(this, count + 1);
        }
    }

    /** Returns the first slot whose entry is after {@code entry}, or {@link #NONE}. */
    int slotAfter(final int entry) {
        final int slot = slotBefore(entry) + 1;
        return slot < (int) COUNT.getAcquire(this) ? slot : NONE;
    }

    /** Returns the last slot whose entry is at or before {@code entry}; the index must not be empty. */
    int slotBefore(final int entry) {
        int low = 0;
        int high = (int) COUNT.getAcquire(this) - 1;
        while (low < high) {
            final int middle = (low + high + 1) >>> 1;
            if (entryAt(middle) <= entry) {
                low = middle;
            } else {
                high = middle - 1;
            }
        }
        return low;
    }

    /** Returns the entry of a slot, relative to the first entry of the segment. */
    int entryAt(final int slot) {
        return (int) (slots.getLong(slot * Long.BYTES) >>> Integer.SIZE);
    }

    /** Returns the segment offset of the entry in a slot. */
    int offsetAt(final int slot) {
        return (int) slots.getLong(slot * Long.BYTES);
    }

    /** Removes the offsets of all log entries that begin at {@code offset} or later. */
    void truncate(final int offset) {
        int remaining = count;
        while (remaining > 0 && offsetAt(remaining - 1) >= offset) {
            remaining--;
        }
        nextOffset = remaining == 0 ? 0 : offsetAt(remaining - 1) + STRIDE;
        COUNT.setRelease(this, remaining);
    }

    /** Returns the size of the index in bytes. */
    int lengthBytes() {
        return slots.capacity();
    }

    /** Frees the memory after the segment was removed. */
    void free() {
        BufferUtil.free(slots);
    }
}
