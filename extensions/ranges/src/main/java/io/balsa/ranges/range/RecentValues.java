package io.balsa.ranges.range;

import io.balsa.ranges.protocol.Key;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The values that recent commits have replaced in all ranges of a host, for the transactions that still read older versions. At the limit, the
 * oldest values go. They are no replicated state: a replica that lacks a value refuses the read, and the transaction runs again with a pin.
 *
 * <p>Threading: any thread.
 */
public final class RecentValues {
    /** The objects of a value, without its bytes and those of its key. */
    private static final int OBJECT_BYTES = 200;

    private static final byte[] ABSENT = Layout.stamped(0, null);

    /** The keys of a user may all have one hash. A hash map then needs their order. */
    private record Name(long owner, Key key) implements Comparable<Name> {
        @Override
        public int compareTo(final Name other) {
            return owner != other.owner ? Long.compare(owner, other.owner) : key.compareTo(other.key);
        }

        /** The hash of a key is part of format 2. It is too weak here, because keys with consecutive numbers collide. */
        @Override
        public int hashCode() {
            long hash = owner;
            for (final byte value : key.bytes()) {
                hash = hash * 1_000_003 + value;
            }
            return Long.hashCode(hash);
        }
    }

    /** Something that shares the limit. */
    interface Kept {
        /** Returns its size, which stays the same until {@link #discard}. */
        long bytes();

        void discard();
    }

    private final class Replaced implements Kept {
        final Name name;
        final long untilVersion;
        byte @Nullable [] stamped;

        @Nullable
        Replaced earlier;

        Replaced(final Name name, final byte[] stamped, final long untilVersion) {
            this.name = name;
            this.stamped = stamped;
            this.untilVersion = untilVersion;
        }

        @Override
        public long bytes() {
            return stamped == null ? 0 : (long) OBJECT_BYTES + name.key.bytes().length + stamped.length;
        }

        @Override
        public void discard() {
            newest.remove(name, this);
            stamped = null;
            earlier = null;
        }
    }

    private final long maxBytes;
    private final Map<Name, Replaced> newest = new HashMap<>();
    private final ArrayDeque<Kept> all = new ArrayDeque<>();
    private long bytes;
    private long lastOwner;

    public RecentValues(final long maxBytes) {
        this.maxBytes = maxBytes;
    }

    /** Returns a name for the values of one replica. */
    synchronized long newOwner() {
        return ++lastOwner;
    }

    /** @param stamped the former top row, or null if the key had none */
    synchronized void add(final long owner, final Key key, final byte @Nullable [] stamped, final long untilVersion) {
        final Replaced value = new Replaced(new Name(owner, key), stamped == null ? ABSENT : stamped, untilVersion);
        value.earlier = newest.put(value.name, value);
        keep(value);
    }

    synchronized void keep(final Kept added) {
        all.add(added);
        bytes += added.bytes();
        while (bytes > maxBytes) {
            final Kept oldest = all.remove();
            bytes -= oldest.bytes();
            oldest.discard();
        }
    }

    /** Returns the stamped value that a key had at a version, or null if it is not known. */
    synchronized byte @Nullable [] at(final long owner, final Key key, final long version) {
        Replaced value = newest.get(new Name(owner, key));
        for (; value != null && version < value.untilVersion; value = value.earlier) {
            if (value.stamped != null && Layout.versionOf(value.stamped) <= version) {
                return value.stamped;
            }
        }
        return null;
    }
}
