package io.balsa.ranges.range;

import io.balsa.ranges.protocol.Footprint;
import io.balsa.ranges.protocol.Id;
import io.balsa.ranges.protocol.In;
import io.balsa.ranges.protocol.Key;
import io.balsa.ranges.protocol.Lock;
import io.balsa.ranges.protocol.Out;
import io.balsa.ranges.protocol.Span;
import io.balsa.rocksdb.Batch;
import io.balsa.rocksdb.StateReader;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import org.jspecify.annotations.Nullable;

/**
 * The locks and claims of a range. The database has a row for each, and this class has a copy of all.
 *
 * <p>A <em>lock</em> keeps what a prepared attempt has read and written from changing, until the attempt is finished. A <em>claim</em> only
 * provides fairness: younger calls that conflict with it are refused, so the oldest call that waits for a key gets it.
 *
 * <p>Threading: the state machine. A keeper's thread may read {@link #locks} and {@link #claims}.
 */
public final class Locks {
    /** The ids of all locks must fit into an answer. */
    static final int MAX_COUNT = 10_000;

    static final long MAX_BYTES = 32 << 20;

    /** A lock, and whether it has kept another attempt from its prepare. That is a hint for the keeper, and no replicated state. */
    public static final class Held {
        private final Lock lock;
        private final int bytes;
        private volatile boolean isInTheWay;

        private Held(final Lock lock, final int bytes) {
            this.lock = lock;
            this.bytes = bytes;
        }

        public Lock lock() {
            return lock;
        }

        public boolean isInTheWay() {
            return isInTheWay;
        }
    }

    private final NavigableMap<Id, Held> locks = new ConcurrentSkipListMap<>();
    private final NavigableMap<Id, Held> claims = new ConcurrentSkipListMap<>();
    private final NavigableMap<Key, Held> writers = new TreeMap<>();

    /** The locks with a key that is read, but not written. */
    private final NavigableMap<Id, Held> readers = new TreeMap<>();

    private long bytes;

    static Locks load(final StateReader state) {
        final Locks loaded = new Locks();
        for (final byte kind : new byte[] {Layout.LOCKS, Layout.CLAIMS}) {
            for (final Map.Entry<byte[], byte[]> row :
                    state.scan(new byte[] {0, kind}, new byte[] {0, (byte) (kind + 1)}, Integer.MAX_VALUE)) {
                loaded.index(kind, new Held(Lock.read(new In(row.getValue())), row.getValue().length));
            }
        }
        return loaded;
    }

    public Collection<Held> locks() {
        return locks.values();
    }

    public Collection<Held> claims() {
        return claims.values();
    }

    /** Returns the write locks on the keys of a span. */
    NavigableMap<Key, Held> writersIn(final Span span) {
        return span.of(writers);
    }

    boolean hasRoom() {
        return locks.size() + claims.size() < MAX_COUNT && bytes < MAX_BYTES;
    }

    /** Returns a key on which the lock conflicts with a stored one, or null. */
    @Nullable
    Key conflictOf(final Lock lock) {
        final Footprint wanted = lock.footprint();
        // After a merge, two parts of one attempt can reach the same range.
        if (locks.containsKey(lock.id())) {
            return wanted.hull().from();
        }
        for (final Key key : wanted.writes().keySet()) {
            final Held writer = writers.get(key);
            if (writer != null) {
                return blockedBy(writer, key);
            }
        }
        for (final Span span : wanted.readSpans()) {
            final Map.Entry<Key, Held> writer = writersIn(span).firstEntry();
            if (writer != null) {
                return blockedBy(writer.getValue(), writer.getKey());
            }
        }
        for (final Held reader : readers.values()) {
            final Key key = wanted.conflictWith(reader.lock.footprint());
            if (key != null) {
                return blockedBy(reader, key);
            }
        }
        return null;
    }

    private static Key blockedBy(final Held held, final Key key) {
        held.isInTheWay = true;
        return key;
    }

    /** Returns a key for each older claim that conflicts with the lock. */
    List<Key> claimedBefore(final Lock lock) {
        final List<Key> keys = new ArrayList<>(0);
        for (final Held claim : claims.headMap(lock.call()).values()) {
            final Key key = lock.footprint().conflictWith(claim.lock.footprint());
            if (key != null) {
                keys.add(key);
            }
        }
        return keys;
    }

    /** Stores a lock or a claim, in place of one with the same name. */
    void put(final Batch batch, final byte kind, final Lock lock) {
        final byte[] value = lock.writeTo(new Out()).toBytes();
        batch.put(Layout.rowOf(kind, nameOf(kind, lock)), value);
        unindex(kind, nameOf(kind, lock));
        index(kind, new Held(lock, value.length));
    }

    @Nullable
    Lock remove(final Batch batch, final byte kind, final Id name) {
        final Held held = unindex(kind, name);
        if (held == null) {
            return null;
        }
        batch.delete(Layout.rowOf(kind, name));
        return held.lock;
    }

    void dropClaim(final Batch batch, final Id call, final Id attempt) {
        final Held claim = claims.get(call);
        if (claim != null && claim.lock.id().equals(attempt)) {
            remove(batch, Layout.CLAIMS, call);
        }
    }

    /** Cuts all locks and claims in two. Keeps the left parts, and returns the rows of the right ones. */
    List<Map.Entry<byte[], byte[]>> split(final Batch batch, final Span left, final Span right) {
        final List<Map.Entry<byte[], byte[]>> rows = new ArrayList<>();
        for (final byte kind : new byte[] {Layout.CLAIMS, Layout.LOCKS}) {
            for (final Held held : List.copyOf(ofKind(kind).values())) {
                final Id name = nameOf(kind, held.lock);
                final Footprint moved = held.lock.footprint().within(right);
                final Footprint kept = held.lock.footprint().within(left);
                if (!moved.hull().isEmpty()) {
                    rows.add(Map.entry(
                            Layout.rowOf(kind, name),
                            held.lock.with(moved).writeTo(new Out()).toBytes()));
                }
                if (kept.hull().isEmpty()) {
                    remove(batch, kind, name);
                } else {
                    put(batch, kind, held.lock.with(kept));
                }
            }
        }
        return rows;
    }

    private static Id nameOf(final byte kind, final Lock lock) {
        return kind == Layout.CLAIMS ? lock.call() : lock.id();
    }

    private NavigableMap<Id, Held> ofKind(final byte kind) {
        return kind == Layout.CLAIMS ? claims : locks;
    }

    private void index(final byte kind, final Held held) {
        ofKind(kind).put(nameOf(kind, held.lock), held);
        bytes += held.bytes;
        if (kind == Layout.LOCKS) {
            final Footprint footprint = held.lock.footprint();
            footprint.writes().keySet().forEach(key -> writers.put(key, held));
            for (final Span span : footprint.readSpans()) {
                if (!span.isPoint() || !footprint.writes().containsKey(span.from())) {
                    readers.put(held.lock.id(), held);
                }
            }
        }
    }

    private @Nullable Held unindex(final byte kind, final Id name) {
        final Held held = ofKind(kind).remove(name);
        if (held != null) {
            bytes -= held.bytes;
            if (kind == Layout.LOCKS) {
                held.lock.footprint().writes().keySet().forEach(writers::remove);
                readers.remove(name);
            }
        }
        return held;
    }
}
