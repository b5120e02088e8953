package io.balsa.etcd.memory;

import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;

/**
 * Counts the memory that one kind of message, such as requests or answers, uses on all connections together.
 *
 * <p>Threading: any thread.
 */
public final class MessageRoom {
    private final long limitBytes;
    private final BooleanSupplier isHeapFull;
    private final AtomicLong usedBytes = new AtomicLong();
    private final AtomicBoolean wasFull = new AtomicBoolean();

    /** @param isHeapFull whether all rooms together are at their limit; this room is then full as soon as it {@link #isScarce} */
    MessageRoom(final long limitBytes, final BooleanSupplier isHeapFull) {
        this.isHeapFull = isHeapFull;
        this.limitBytes = limitBytes;
    }

    /** Adds bytes to the count. A negative number releases bytes. */
    public void add(final long bytes) {
        usedBytes.addAndGet(bytes);
    }

    /** Adds bytes to the count, unless the count would grow above the normal limit. */
    boolean tryAdd(final long bytes) {
        if ((usedBytes.addAndGet(bytes) > limitBytes || isCrowdedOut()) && bytes > 0) {
            add(-bytes);
            return false;
        }
        return true;
    }

    /** Returns the normal limit. */
    public long limitBytes() {
        return limitBytes;
    }

    long usedBytes() {
        return usedBytes.get();
    }

    /** Returns whether the normal memory is used up. */
    public boolean isFull() {
        return hasReached(limitBytes);
    }

    /**
     * Returns whether both the normal memory and the reserve are used up. The reserve adds 50% to the normal limit.
     */
    public boolean isReserveFull() {
        return hasReached(limitBytes + limitBytes / 2);
    }

    /** Returns whether twice the normal limit is used. This is the limit for the most urgent uses. */
    public boolean isOverdrawn() {
        return hasReached(2 * limitBytes);
    }

    private boolean hasReached(final long bytes) {
        final boolean isFull = usedBytes.get() >= bytes || isCrowdedOut();
        if (isFull) {
            wasFull.set(true);
        }
        return isFull;
    }

    private boolean isCrowdedOut() {
        return isScarce() && isHeapFull.getAsBoolean();
    }

    /** Returns whether a check has found the memory full since the last call of this method. */
    boolean takeWasFull() {
        return wasFull.getAndSet(false);
    }

    /** Returns whether so little memory is left that calls which make no progress must be ended. */
    public boolean isScarce() {
        return usedBytes.get() > limitBytes / 2;
    }
}
