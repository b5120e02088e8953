package io.balsa.apply;

import io.balsa.statemachine.StateHash;
import java.util.Arrays;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

/**
 * The newest events of one session. Their numbers are consecutive.
 *
 * <p>Threading: the apply thread. Ownership: the bytes are in a store that the queues of all sessions share. Buffers are borrowed for the call.
 */
final class EventQueue {
    private final ReplyStore store;
    /** Ids of the events in the store. The low bits of an event's number are its index in this array, whose length is a power of two. */
    private int[] ids = new int[4];

    private long firstNumber;
    private long nextNumber;
    private long usedBytes;

    /** @param firstNumber number that the first added event gets */
    EventQueue(final ReplyStore store, final long firstNumber) {
        this.store = store;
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

    /** Returns the length of a stored event. */
    int length(final long number) {
        return store.length(id(number));
    }

    /** Copies a stored event. The target must have space for {@link #length} bytes. */
    void copyTo(final long number, final MutableDirectBuffer target, final int offset) {
        store.copyTo(id(number), target, offset);
    }

    /**
     * Adds a copy of an event, and removes the oldest events until the queue uses at most {@code maxBytes}. The new event is never removed,
     * even if it alone exceeds this limit.
     *
     * @return the number of the event
     */
    long add(final DirectBuffer buffer, final int offset, final int length, final long maxBytes) {
        if (nextNumber - firstNumber == ids.length) {
            grow();
        }
        final int id = store.store(0, buffer, offset, length);
        ids[slot(nextNumber)] = id;
        nextNumber++;
        usedBytes += store.usedBytes(id);
        while (usedBytes > maxBytes && firstNumber < nextNumber - 1) {
            removeFirst();
        }
        return nextNumber - 1;
    }

    /** Removes all events. */
    void clear() {
        while (firstNumber < nextNumber) {
            removeFirst();
        }
    }

    /** Returns a hash of the events, combined with the hash {@code seed}. */
    long hash(final long seed) {
        long hash = StateHash.mix(seed, nextNumber);
        for (long number = firstNumber; number < nextNumber; number++) {
            hash = store.hash(id(number), hash);
        }
        return hash;
    }

    private void removeFirst() {
        final int id = id(firstNumber);
        usedBytes -= store.usedBytes(id);
        store.free(id);
        firstNumber++;
    }

    private void grow() {
        final int[] old = ids;
        ids = Arrays.copyOf(old, 2 * old.length);
        for (long number = firstNumber; number < nextNumber; number++) {
            ids[slot(number)] = old[(int) number & (old.length - 1)];
        }
    }

    private int id(final long number) {
        return ids[slot(number)];
    }

    private int slot(final long number) {
        return (int) number & (ids.length - 1);
    }
}
