package io.balsa.apply;

import io.balsa.statemachine.Timers;
import java.util.Arrays;
import org.agrona.collections.Long2LongHashMap;

/**
 * Timers in the order of their expiry: a heap with four children per node, and a map from each id to its place.
 *
 * <p>Moving or removing a timer leaves no old entry in the heap. So a lease that is renewed often needs no more memory. No operation
 * allocates, except when the queue grows.
 *
 * <p>Threading: one owner.
 */
final class TimerQueue {
    private static final int CHILDREN = 4;
    private static final int INITIAL_CAPACITY = 64;
    private static final long NONE = -1;

    /** For each place in the heap, the expiry and the slot of the timer. The first place has the earliest expiry. */
    private long[] expiries = new long[INITIAL_CAPACITY];

    private int[] slots = new int[INITIAL_CAPACITY];
    /** For each slot, the id of the timer and its place in the heap. A free slot holds the number of the next free slot instead. */
    private long[] ids = new long[INITIAL_CAPACITY];

    private int[] places = new int[INITIAL_CAPACITY];
    private final Long2LongHashMap slotOfId = new Long2LongHashMap(NONE);
    private int size;
    private int usedSlots;
    private int freeSlot = (int) NONE;

    int size() {
        return size;
    }

    /** Returns the earliest expiry, or {@link Timers#NOT_SCHEDULED}. */
    long firstExpiry() {
        return size == 0 ? Timers.NOT_SCHEDULED : expiries[0];
    }

    /** Returns the id of the timer that expires first. There must be one. */
    long firstId() {
        return ids[slots[0]];
    }

    /** Returns the expiry of the timer at a place in the heap, from 0 to {@link #size}. */
    long expiryAt(final int place) {
        return expiries[place];
    }

    /** Returns the id of the timer at a place in the heap. */
    long idAt(final int place) {
        return ids[slots[place]];
    }

    long expiryOf(final long id) {
        final long slot = slotOfId.get(id);
        return slot == NONE ? Timers.NOT_SCHEDULED : expiries[places[(int) slot]];
    }

    /** Adds a timer, or moves the one with this id. */
    void put(final long id, final long expiry) {
        final long known = slotOfId.get(id);
        if (known == NONE) {
            final int slot = newSlot(id);
            slotOfId.put(id, slot);
            up(size++, slot, expiry);
        } else {
            settle(places[(int) known], (int) known, expiry);
        }
    }

    /** Removes a timer. Returns false if there is none with this id. */
    boolean remove(final long id) {
        final int slot = (int) slotOfId.remove(id);
        if (slot == NONE) {
            return false;
        }
        final int place = places[slot];
        places[slot] = freeSlot;
        freeSlot = slot;
        size--;
        if (place < size) {
            settle(place, slots[size], expiries[size]);
        }
        return true;
    }

    void clear() {
        slotOfId.clear();
        size = 0;
        usedSlots = 0;
        freeSlot = (int) NONE;
    }

    /** Returns a copy that another thread may read. It cannot be changed. */
    View view() {
        return new View(Arrays.copyOf(expiries, size), Arrays.copyOf(slots, size), Arrays.copyOf(ids, usedSlots));
    }

    private int newSlot(final long id) {
        final int slot;
        if (freeSlot == NONE) {
            if (usedSlots == ids.length) {
                grow(Math.max(INITIAL_CAPACITY, usedSlots + (usedSlots >> 1)));
            }
            slot = usedSlots++;
        } else {
            slot = freeSlot;
            freeSlot = places[slot];
        }
        ids[slot] = id;
        return slot;
    }

    private void grow(final int capacity) {
        expiries = Arrays.copyOf(expiries, capacity);
        slots = Arrays.copyOf(slots, capacity);
        ids = Arrays.copyOf(ids, capacity);
        places = Arrays.copyOf(places, capacity);
    }

    /** Moves a timer to its correct place in the heap, starting at a free place. */
    private void settle(final int place, final int slot, final long expiry) {
        if (place > 0 && isBefore(slot, expiry, (place - 1) / CHILDREN)) {
            up(place, slot, expiry);
        } else {
            down(place, slot, expiry);
        }
    }

    private void up(final int from, final int slot, final long expiry) {
        int place = from;
        while (place > 0) {
            final int parent = (place - 1) / CHILDREN;
            if (!isBefore(slot, expiry, parent)) {
                break;
            }
            set(place, slots[parent], expiries[parent]);
            place = parent;
        }
        set(place, slot, expiry);
    }

    private void down(final int from, final int slot, final long expiry) {
        int place = from;
        while (true) {
            final int firstChild = place * CHILDREN + 1;
            if (firstChild >= size) {
                break;
            }
            int earliest = firstChild;
            for (int child = firstChild + 1; child < Math.min(size, firstChild + CHILDREN); child++) {
                earliest = isBefore(slots[child], expiries[child], earliest) ? child : earliest;
            }
            if (isBefore(slot, expiry, earliest)) {
                break;
            }
            set(place, slots[earliest], expiries[earliest]);
            place = earliest;
        }
        set(place, slot, expiry);
    }

    private boolean isBefore(final int slot, final long expiry, final int place) {
        return expiry < expiries[place] || (expiry == expiries[place] && ids[slot] < ids[slots[place]]);
    }

    private void set(final int place, final int slot, final long expiry) {
        expiries[place] = expiry;
        slots[place] = slot;
        places[slot] = place;
    }

    /** All timers at one moment, in the order of the heap. Putting them in this order into an empty queue creates the same heap. */
    static final class View {
        private final long[] expiries;
        private final int[] slots;
        private final long[] ids;

        private View(final long[] expiries, final int[] slots, final long[] ids) {
            this.expiries = expiries;
            this.slots = slots;
            this.ids = ids;
        }

        int size() {
            return expiries.length;
        }

        long expiryAt(final int place) {
            return expiries[place];
        }

        long idAt(final int place) {
            return ids[slots[place]];
        }
    }
}
