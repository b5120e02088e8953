package io.balsa.ranges;

import io.balsa.ranges.protocol.Footprint;
import org.jspecify.annotations.Nullable;

/**
 * What the function of {@link RangeStore#run} reads and writes with. Its reads see its own writes. Others see them when it has committed.
 *
 * <p>Ownership: borrowed until the function ends. The commit also waits for its open reads, and for the futures that are derived from them.
 * A later write throws an {@link IllegalStateException}, and is logged. If the commit has begun, the transaction commits without that write.
 * Errors: if a read has failed, or the transaction has exceeded its size or time, it does not
 * commit, even if the function catches the exception.
 */
public interface Transaction extends KeyReader {
    /**
     * Sets the value of a key.
     *
     * @throws LimitExceededException if the key, the value or the whole transaction is too large
     */
    void put(byte[] key, byte[] value);

    /** Deletes a key, if it exists. */
    void delete(byte[] key);

    /**
     * Deletes all keys of a range. The time and the size of the transaction do not depend on their number; the hosts free their space later.
     *
     * @param untilExclusive end of the range; null for no end
     * @throws LimitExceededException if the transaction clears more than {@link RangeStore#MAX_CLEARS} separate ranges
     */
    default void clear(final byte[] from, final byte @Nullable [] untilExclusive) {
        throw new UnsupportedOperationException("clear");
    }

    /**
     * Adds to the number in a key, without reading it. So the transaction conflicts with no other one that only adds to the key, or writes it.
     * The sum wraps around like a {@code long}, and replaces the whole value; see {@link #numberOf}.
     */
    default void add(final byte[] key, final long delta) {
        throw new UnsupportedOperationException("add");
    }

    /** Returns the number in a value, as {@link #add} sees it: the first eight bytes, lowest first. Missing bytes and null count as 0. */
    static long numberOf(final byte @Nullable [] value) {
        return Footprint.numberOf(value);
    }

    /**
     * Returns the same view, but the transaction commits even if what it reads there has changed meanwhile. Such reads are not serializable.
     * Use them to choose among keys, and then read the chosen one with {@link #get}.
     */
    default KeyReader withoutConflicts() {
        throw new UnsupportedOperationException("withoutConflicts");
    }

    /**
     * Returns the version at which this transaction has taken effect. Later commits have higher ones, and a {@link KeyReader} sees the
     * transaction from this {@linkplain #version version} on. Only this method may be called after the function has ended.
     *
     * @throws IllegalStateException unless this run of the function has changed something, and has committed
     */
    default long commitVersion() {
        throw new UnsupportedOperationException("commitVersion");
    }
}
