package io.balsa.rocksdb;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.concurrent.atomic.AtomicLong;
import org.agrona.collections.Hashing;
import org.jspecify.annotations.Nullable;

/**
 * Copies of short rows, as RocksDB has them. A get of RocksDB takes microseconds even from its own cache. The rows lie in flat arrays, so they
 * give the garbage collector no work. A key can be in one of four slots:
 *
 * <pre>
 *   | owner: 8 | length of the key: 1 | length of the value, or -1 if there is none: 1 | key | value |
 * </pre>
 *
 * <p>Threading: any thread, but one at a time for each owner.
 */
final class RowCache {
    private static final int SLOT_BYTES = 128;
    private static final int KEY_LENGTH_OFFSET = Long.BYTES;
    private static final int VALUE_LENGTH_OFFSET = KEY_LENGTH_OFFSET + 1;
    private static final int KEY_OFFSET = VALUE_LENGTH_OFFSET + 1;
    private static final int WAYS = 4;
    private static final int SETS_PER_PAGE = 128;
    private static final int PAGE_BYTES = SETS_PER_PAGE * WAYS * SLOT_BYTES;
    private static final long NO_OWNER = 0;
    private static final byte[] ABSENT = {};

    private final Page[] pages;
    private final AtomicLong lastOwner = new AtomicLong(NO_OWNER);

    RowCache(final long bytes) {
        pages = new Page[(int) Math.max(1, bytes / PAGE_BYTES)];
        Arrays.setAll(pages, any -> new Page());
    }

    long newOwner() {
        return lastOwner.incrementAndGet();
    }

    /** Returns whether a result of {@link #get} says that RocksDB lacks the key. */
    @SuppressWarnings("ReferenceEquality") // An empty value is another array.
    static boolean isAbsent(final byte[] found) {
        return found == ABSENT;
    }

    /** Returns a copy of a value, a result that {@link #isAbsent}, or null if the key is not in the cache. */
    byte @Nullable [] get(final long owner, final byte[] key) {
        final int hash = hashOf(owner, key);
        return pageOf(hash).get(hash, owner, key);
    }

    /**
     * @param value null if RocksDB lacks the key
     * @param adds whether a key that is not in the cache gets a slot
     */
    void put(final long owner, final byte[] key, final byte @Nullable [] value, final boolean adds) {
        final int hash = hashOf(owner, key);
        pageOf(hash).put(hash, owner, key, value, adds);
    }

    private static int hashOf(final long owner, final byte[] key) {
        long hash = owner;
        for (int i = 0; i < Math.min(key.length, SLOT_BYTES); i++) {
            hash = hash * 1_000_003 + key[i];
        }
        return Hashing.hash(hash) & Integer.MAX_VALUE;
    }

    private Page pageOf(final int hash) {
        return pages[hash / SETS_PER_PAGE % pages.length];
    }

    private static final class Page {
        private ByteBuffer slots = ByteBuffer.wrap(ABSENT);
        private int evictions;

        /** Returns the offset of the slot with a key, or -1. */
        private int find(final int hash, final long owner, final byte[] key) {
            for (int way = 0; way < WAYS && slots.capacity() > 0; way++) {
                final int at = offsetOf(hash, way);
                if (slots.getLong(at) == owner
                        && slots.get(at + KEY_LENGTH_OFFSET) == key.length
                        && Arrays.equals(
                                slots.array(), at + KEY_OFFSET, at + KEY_OFFSET + key.length, key, 0, key.length)) {
                    return at;
                }
            }
            return -1;
        }

        private static int offsetOf(final int hash, final int way) {
            return (hash % SETS_PER_PAGE * WAYS + way) * SLOT_BYTES;
        }

        synchronized byte @Nullable [] get(final int hash, final long owner, final byte[] key) {
            final int at = find(hash, owner, key);
            if (at < 0) {
                return null;
            }
            final int start = at + KEY_OFFSET + key.length;
            final int length = slots.get(at + VALUE_LENGTH_OFFSET);
            return length < 0 ? ABSENT : Arrays.copyOfRange(slots.array(), start, start + length);
        }

        synchronized void put(
                final int hash, final long owner, final byte[] key, final byte @Nullable [] value, final boolean adds) {
            final int found = find(hash, owner, key);
            final boolean fits = (long) KEY_OFFSET + key.length + (value == null ? 0 : value.length) <= SLOT_BYTES;
            if (found >= 0 && !fits) {
                slots.putLong(found, NO_OWNER);
            } else if (found >= 0 || (adds && fits)) {
                final int at = found >= 0 ? found : freeSlot(hash);
                slots.putLong(at, owner)
                        .put(at + KEY_LENGTH_OFFSET, (byte) key.length)
                        .put(at + VALUE_LENGTH_OFFSET, (byte) (value == null ? -1 : value.length))
                        .put(at + KEY_OFFSET, key)
                        .put(at + KEY_OFFSET + key.length, value == null ? ABSENT : value);
            }
        }

        private int freeSlot(final int hash) {
            if (slots.capacity() == 0) {
                slots = ByteBuffer.allocate(PAGE_BYTES);
            }
            for (int way = 0; way < WAYS; way++) {
                if (slots.getLong(offsetOf(hash, way)) == NO_OWNER) {
                    return offsetOf(hash, way);
                }
            }
            return offsetOf(hash, Math.floorMod(evictions++, WAYS));
        }
    }
}
