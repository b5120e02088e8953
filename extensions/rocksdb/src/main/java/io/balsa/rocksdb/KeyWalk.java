package io.balsa.rocksdb;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Finds ascending keys with one cursor, while few written keys lie between them. A step of the cursor costs a fraction of a lookup, and a run
 * of missing keys needs no step at all. A seek costs several lookups, so the walk leaves scattered keys to its caller.
 *
 * <p>Threading: the thread of the cursor.
 */
final class KeyWalk {
    /** With fewer keys, a seek in vain would add too much to their lookups. */
    static final int LEAST_KEYS = 64;

    /** Passing this many tombstones costs about as much as a lookup. */
    static final int MOST_SKIPPED = 16;

    /** So do this many steps. */
    private static final int MOST_STEPS = 3;

    /** A seek has paid if the cursor then reaches this many keys. */
    private static final int LEAST_RUN = 8;

    private final NativeCursor cursor;
    private final byte[] last;

    /** The cursor cannot answer for lower keys than this one. */
    private byte[] previous;

    /** The key of the cursor, or null at the end of its range. */
    private byte @Nullable [] position;

    /** Number of keys that the cursor has reached since its seek; 0 if the next key needs a seek. */
    private int runCount;

    /** Number of keys to leave out before the next seek. */
    private long pauseCount;

    private long nextPauseCount = LEAST_KEYS;

    /** @param cursor has the keys from {@code first} to {@code last}, with both */
    KeyWalk(final NativeCursor cursor, final byte[] first, final byte[] last) {
        this.cursor = cursor;
        this.last = last;
        previous = first;
    }

    /** Implements {@link StateReader#getAll} with a function that reads one key. */
    static List<byte @Nullable []> valuesOf(
            final List<byte[]> keys, final long maxBytes, final Function<byte[], byte @Nullable []> reader) {
        final List<byte @Nullable []> values = new ArrayList<>();
        long bytes = 0;
        for (final byte[] key : keys) {
            final byte[] value = reader.apply(key);
            values.add(value);
            bytes += value == null ? 0 : value.length;
            if (bytes > maxBytes) {
                break;
            }
        }
        return values;
    }

    /** Moves to a key. Returns false if the caller must look it up. */
    boolean tryReach(final byte[] key) {
        if (pauseCount > 0) {
            pauseCount--;
            return false;
        }
        if (isBelow(key, previous) || isBelow(last, key)) {
            return false;
        }
        previous = key;
        if (runCount == 0) {
            land(cursor.seek(key));
        }
        for (int steps = 0; steps < MOST_STEPS && isBefore(key); steps++) {
            land(cursor.next());
        }
        if (!cursor.hasGivenUp() && !isBefore(key)) {
            runCount++;
            return true;
        }
        if (runCount < LEAST_RUN) {
            pauseCount = nextPauseCount;
            nextPauseCount *= 4;
        }
        runCount = 0;
        return false;
    }

    /** Returns the value of the key that was just reached, or null if it is not written. */
    byte @Nullable [] value() {
        return Arrays.equals(position, previous) ? cursor.value() : null;
    }

    private void land(final boolean isOnKey) {
        position = isOnKey ? cursor.key() : null;
    }

    private boolean isBefore(final byte[] key) {
        return position != null && isBelow(position, key);
    }

    private static boolean isBelow(final byte[] one, final byte[] other) {
        return Arrays.compareUnsigned(one, other) < 0;
    }
}
