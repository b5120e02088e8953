package io.balsa.rocksdb;

import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Reads the keys of a {@link RocksStateMachine}. Keys are sorted as unsigned bytes.
 *
 * <p>Threading: the thread of the callback. Ownership: borrowed until the callback returns; returned arrays belong to the caller.
 * A use on another thread, or after the callback, causes an {@link IllegalStateException}.
 *
 * <p>Errors: a disk error causes an {@link io.balsa.statemachine.ApplyException}. It stops the replica, even if the caller catches it.
 */
public interface StateReader {
    /** Returns the value of a key, or null if the key does not exist. */
    byte @Nullable [] get(byte[] key);

    /**
     * Returns the values of the first keys of a list, with null for a key that does not exist. In a {@link SharedDatabase}, this is much
     * quicker than {@link #get} for many keys that ascend and lie close together.
     *
     * @param maxBytes the result ends with the value that exceeds this total length. To continue, pass the rest of the keys
     */
    default List<byte @Nullable []> getAll(final List<byte[]> keys, final long maxBytes) {
        return KeyWalk.valuesOf(keys, maxBytes, this::get);
    }

    /**
     * Returns the first keys of a range with their values, in ascending order. To continue, append a zero byte to the last key.
     *
     * @param untilExclusive end of the range; null for no end
     * @param limit maximum number of keys, at least 0
     */
    List<Map.Entry<byte[], byte[]>> scan(byte[] from, byte @Nullable [] untilExclusive, int limit);

    /**
     * Lends a cursor, which moves through a range in both directions and can skip keys. The state must not change meanwhile.
     *
     * @param untilExclusive end of the range; null for no end
     * @return the result of {@code reader}
     */
    default <T extends @Nullable Object> T withCursor(
            final byte[] from, final byte @Nullable [] untilExclusive, final Function<Cursor, T> reader) {
        throw new UnsupportedOperationException(
                "this state has no cursors: class=" + getClass().getName());
    }

    /** Returns the {@linkplain io.balsa.statemachine.Timers#timeMs time of the cluster}, or 0 if the state machine does not use the clock. */
    long timeMs();

    /**
     * Returns a copy of the timers that have not expired: the expiry time of each id. Use it to choose the timers that a
     * {@linkplain Batch#split split} moves. The node keeps the timers in its memory, so {@link RocksStateMachine#loadCache} cannot rely on them.
     *
     * @throws IllegalStateException in an answer on a reader thread
     */
    default NavigableMap<Long, Long> timers() {
        throw new IllegalStateException("a slow query cannot read the timers; answer it without later or isSlow");
    }
}
