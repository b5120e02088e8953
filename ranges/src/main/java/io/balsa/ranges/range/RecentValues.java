package io.balsa.ranges.range;

import io.balsa.ranges.protocol.Key;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The values that recent commits have replaced, for the transactions that still read older versions. They are no replicated state. A replica
 * that lacks a value refuses the read, and the transaction runs again with a pin.
 *
 * <p>Threading: the state machine. The {@link HeapLimit} forgets values on any thread.
 */
final class RecentValues {
    /** The objects of a value, without its bytes and those of its key. */
    private static final int OBJECT_BYTES = 176;

    private static final byte[] ABSENT = Layout.stamped(0, null);

    private final HeapLimit limit;
    private final Map<Key, Replaced> newest = new ConcurrentHashMap<>(0);

    RecentValues(final HeapLimit limit) {
        this.limit = limit;
    }

    /** @param stamped the former top row, or null if the key had none */
    void add(final Key key, final byte @Nullable [] stamped, final long untilVersion) {
        final Replaced replaced = new Replaced(key, stamped == null ? ABSENT : stamped, untilVersion);
        replaced.earlier = newest.put(key, replaced);
        limit.add(replaced);
    }

    /** Returns the stamped value that a key had at a version, or null if it is not known. */
    byte @Nullable [] at(final Key key, final long version) {
        for (Replaced value = newest.get(key); value != null && version < value.untilVersion; value = value.earlier) {
            final byte[] stamped = value.stamped;
            if (stamped != null && Layout.versionOf(stamped) <= version) {
                return stamped;
            }
        }
        return null;
    }

    final class Replaced {
        final int bytes;
        private final Key key;
        private final long untilVersion;
        private volatile byte @Nullable [] stamped;
        private volatile @Nullable Replaced earlier;

        private Replaced(final Key key, final byte[] stamped, final long untilVersion) {
            this.key = key;
            this.stamped = stamped;
            this.untilVersion = untilVersion;
            bytes = OBJECT_BYTES + key.bytes().length + stamped.length;
        }

        void forget() {
            newest.remove(key, this);
            stamped = null;
            earlier = null;
        }
    }
}
