package io.balsa.apply;

import io.balsa.apply.EventStore.Run;
import io.balsa.codec.EventBatch;
import org.agrona.DirectBuffer;

/**
 * The events of one session that are not released yet. Their numbers are consecutive, and their bytes are in the {@link EventStore}.
 *
 * <p>Threading: the owner of the state. Ownership: buffers are borrowed for the call.
 */
final class EventQueue {
    /** The heap that an element of the ring takes. */
    private static final int ELEMENT_BYTES = Long.BYTES + Integer.BYTES;
    /** A ring up to this length never shrinks, so that a steady load allocates nothing. */
    private static final int KEPT_ELEMENTS = 1 << 13;

    private static final int SPARSE_PART = 8;

    /** Receives events, oldest first. */
    @FunctionalInterface
    interface Visitor {
        /** Returns whether the visit goes on. */
        boolean onEvent(long number, Run run, int slot);
    }

    final long sessionId;
    final Subscriber subscriber = new Subscriber();

    private final EventStore store;
    // A ring. Each element is a run, and one bit for each of its slots that belongs to this queue.
    private Run[] runs = new Run[2];
    private long[] slots = new long[2];
    private int head;
    private int size;

    private long firstNumber;
    private long nextNumber;
    private long weight;

    /** @param firstNumber number that the first added event gets */
    EventQueue(final EventStore store, final long sessionId, final long firstNumber) {
        this.store = store;
        this.sessionId = sessionId;
        this.firstNumber = firstNumber;
        nextNumber = firstNumber;
    }

    /** Returns the number of the oldest stored event, or {@link #nextNumber} if there is none. */
    long firstNumber() {
        return firstNumber;
    }

    /** Returns the number of the next event. */
    long nextNumber() {
        return nextNumber;
    }

    /** Returns the sum of the {@linkplain EventBatch#weight weights} of the stored events. */
    long weight() {
        return weight;
    }

    /** Adds an event, and returns its number. Its bytes are copied, unless another queue has just got the same ones. */
    long add(final DirectBuffer buffer, final int offset, final int length) {
        final int slot = store.add(endSlotIn(store.newest()), buffer, offset, length);
        return add(store.newest(), slot, length);
    }

    /** Adds a stored event, and returns its number. */
    long add(final Run run, final int slot, final int length) {
        final int endSlot = endSlotIn(run);
        if (endSlot == 0 || slot < endSlot) {
            if (size == runs.length) {
                resize(2 * size);
            }
            runs[at(size)] = run;
            slots[at(size)] = 0;
            size++;
            store.onQueueBytes(ELEMENT_BYTES);
        }
        slots[at(size - 1)] |= 1L << slot;
        store.hold(run, slot);
        weight += EventBatch.weight(length);
        return nextNumber++;
    }

    /** Releases the events with lower numbers, and returns their weight. */
    long releaseBefore(final long number) {
        return release(number, 0);
    }

    /** Releases the oldest events until the queue has at most this weight. Returns the released weight. */
    long cutTo(final long maxWeight) {
        return release(nextNumber, maxWeight);
    }

    /** Visits the events from a number on, which must be at least {@link #firstNumber}. */
    void visit(final long fromNumber, final Visitor visitor) {
        // A reader is usually near one of the ends.
        final boolean isNearEnd = fromNumber - firstNumber > nextNumber - fromNumber;
        int element = isNearEnd ? size : 0;
        long number = isNearEnd ? nextNumber : firstNumber;
        while (number > fromNumber) {
            number -= Long.bitCount(slots[at(--element)]);
        }
        while (element < size && number + Long.bitCount(slots[at(element)]) <= fromNumber) {
            number += Long.bitCount(slots[at(element++)]);
        }
        for (; element < size; element++) {
            final Run run = runs[at(element)];
            for (long left = slots[at(element)]; left != 0; left &= left - 1, number++) {
                if (number >= fromNumber && !visitor.onEvent(number, run, Long.numberOfTrailingZeros(left))) {
                    return;
                }
            }
        }
    }

    private long release(final long untilNumberExclusive, final long keptWeight) {
        final long before = weight;
        for (; firstNumber < untilNumberExclusive && weight > keptWeight; firstNumber++) {
            final int slot = Long.numberOfTrailingZeros(slots[head]);
            weight -= EventBatch.weight(store.length(runs[head], slot));
            store.release(runs[head], slot);
            slots[head] &= slots[head] - 1;
            if (slots[head] == 0) {
                head = at(1);
                size--;
                store.onQueueBytes(-ELEMENT_BYTES);
            }
        }
        if (runs.length > KEPT_ELEMENTS && size < runs.length / SPARSE_PART) {
            resize(Math.max(KEPT_ELEMENTS, 2 * Integer.highestOneBit(size)));
        }
        return before - weight;
    }

    /** Returns the slot after that of the newest event if that event is in the run, and otherwise 0. */
    private int endSlotIn(final Run run) {
        return size > 0 && runs[at(size - 1)] == run ? Long.SIZE - Long.numberOfLeadingZeros(slots[at(size - 1)]) : 0;
    }

    private void resize(final int length) {
        final Run[] newRuns = new Run[length];
        final long[] newSlots = new long[length];
        for (int element = 0; element < size; element++) {
            newRuns[element] = runs[at(element)];
            newSlots[element] = slots[at(element)];
        }
        runs = newRuns;
        slots = newSlots;
        head = 0;
    }

    private int at(final int element) {
        return (head + element) & (runs.length - 1);
    }
}
