package io.balsa.ranges.range;

import io.balsa.ranges.protocol.Decision;
import io.balsa.ranges.protocol.Footprint;
import io.balsa.ranges.protocol.Id;
import io.balsa.ranges.protocol.Key;
import io.balsa.ranges.protocol.Lock;
import io.balsa.ranges.protocol.Span;
import io.balsa.rocksdb.Batch;
import io.balsa.rocksdb.StateReader;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The locks and claims of a range. The database has a row for each, and this class has a copy of all.
 *
 * <p>A <em>lock</em> keeps what a prepared attempt has read from changing, and what it changes from being read, until the attempt is finished.
 * In format 2, attempts <em>share</em> a key that none of them has read. Their finishes arrive in any order, so a committed lock waits until
 * no other lock on its keys can have a lower version.
 *
 * <p>A <em>claim</em> only provides fairness: younger calls that conflict with it are refused, so the oldest call that waits for a key gets it.
 *
 * <p>Threading: the state machine. A keeper's thread may read {@link #locks} and {@link #claims}.
 */
public final class Locks {
    /** The ids and versions of all locks must fit into an answer. */
    static final int MAX_COUNT = 10_000;

    static final long MAX_BYTES = 32 << 20;

    /** Locks with clears have no index, so each finish looks at all of them. */
    private static final int MAX_CLEARERS = 64;

    private final NavigableMap<Id, Held> locks = new ConcurrentSkipListMap<>();
    private final NavigableMap<Id, Held> claims = new ConcurrentSkipListMap<>();

    /** The locks that write or add to each key, {@linkplain Held#IN_TURN in turn}. */
    private final NavigableMap<Key, NavigableSet<Held>> writers = new TreeMap<>();

    /** The locks with a key that is read, but not written. */
    private final NavigableMap<Id, Held> readers = new TreeMap<>();

    private final NavigableMap<Id, Held> clearers = new TreeMap<>();

    /** The sum of the sizes of all sets of {@link #writers}. Unless it exceeds their number, no two locks change the same key. */
    private long writerCount;

    private long bytes;
    private long heapBytes;

    static Locks load(final StateReader state) {
        final Locks loaded = new Locks();
        for (final byte kind : new byte[] {Layout.LOCKS, Layout.CLAIMS}) {
            for (final Map.Entry<byte[], byte[]> row :
                    state.scan(new byte[] {0, kind}, new byte[] {0, (byte) (kind + 1)}, Integer.MAX_VALUE)) {
                loaded.index(kind, Held.decode(row.getValue()));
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

    @Nullable
    Held find(final Id id) {
        return locks.get(id);
    }

    /** Returns the locks that change a key of a span. */
    Collection<Held> writersIn(final Span span) {
        if (clearers.isEmpty() && span.isPoint()) {
            return writersOf(span.from());
        }
        final Set<Held> found = new LinkedHashSet<>();
        span.of(writers).values().forEach(found::addAll);
        for (final Held clearer : clearers.values()) {
            if (clearer.lock().footprint().clears().firstFrom(span.from()).isBelow(span.until())) {
                found.add(clearer);
            }
        }
        return found;
    }

    private NavigableSet<Held> writersOf(final Key key) {
        return writers.getOrDefault(key, Collections.emptyNavigableSet());
    }

    /**
     * Returns the other locks that are first on the keys which a lock changes, and the locks that clear such a key. The work does not grow with
     * the number of locks that share a key.
     */
    List<Held> firstSharers(final Held held) {
        final List<Held> found = new ArrayList<>(0);
        final Footprint footprint = held.lock().footprint();
        final Consumer<NavigableSet<Held>> takeFirst = all -> {
            final Held first = all.isEmpty() ? null : held.equals(all.first()) ? all.higher(held) : all.first();
            if (first != null) {
                found.add(first);
            }
        };
        if (writerCount > writers.size()) {
            forChangedKeys(footprint, key -> takeFirst.accept(writersOf(key)));
        }
        footprint.clears().list().forEach(span -> span.of(writers).values().forEach(takeFirst));
        for (final Held clearer : clearers.values()) {
            if (!clearer.equals(held)
                    && footprint.changeSharedWith(clearer.lock().footprint()) != null) {
                found.add(clearer);
            }
        }
        return found;
    }

    private static void forChangedKeys(final Footprint footprint, final Consumer<Key> action) {
        footprint.writes().keySet().forEach(action);
        footprint.adds().keySet().forEach(action);
    }

    /**
     * Ends a lock, and passes on the commits that no longer wait for another lock. Those of one key come in the order of their versions.
     *
     * @param onTurn gets each such lock after its removal
     */
    void finish(
            final Batch batch,
            final Head head,
            final Held held,
            final Decision decision,
            final BiConsumer<Lock, Decision> onTurn) {
        final NavigableSet<Held> next = new TreeSet<>(Held.IN_TURN);
        // A committed lock needs no record, so a keeper may take it for one that has failed.
        final Decision outcome = held.isCommitted() ? held.decision() : decision;
        if (!tryEnd(batch, held, outcome, next, onTurn) && !held.isCommitted()) {
            final Held committed = held.committed(outcome, head);
            put(batch, Layout.LOCKS, committed);
            next.addAll(firstSharers(committed));
        }
        for (Held other = next.pollFirst(); other != null; other = next.pollFirst()) {
            if (other.isCommitted()) {
                tryEnd(batch, other, other.decision(), next, onTurn);
            }
        }
    }

    private boolean tryEnd(
            final Batch batch,
            final Held held,
            final Decision decision,
            final Set<Held> next,
            final BiConsumer<Lock, Decision> onTurn) {
        final List<Held> sharers = locks.size() > 1 ? firstSharers(held) : List.of();
        for (final Held other : sharers) {
            if (other.mayPrecede(decision.version())) {
                other.markInTheWay();
                return false;
            }
        }
        remove(batch, Layout.LOCKS, held.lock().id());
        next.addAll(sharers);
        if (decision.isCommit()) {
            onTurn.accept(held.lock(), decision);
        }
        return true;
    }

    long heapBytes() {
        return heapBytes;
    }

    boolean hasRoom() {
        return locks.size() + claims.size() < MAX_COUNT && bytes < MAX_BYTES;
    }

    /** @param pendingCount number of cleared spans that wait for their deletion */
    boolean hasRoomForClears(final int pendingCount) {
        final int lockedCount = clearers.values().stream()
                .mapToInt(held -> held.lock().footprint().clears().size())
                .sum();
        return clearers.size() < MAX_CLEARERS && pendingCount + lockedCount < Clears.MAX_COUNT;
    }

    /** Returns a key on which the lock conflicts with a stored one, or null. All replicas return the same key. */
    @Nullable
    Key conflictOf(final Lock lock, final boolean shares) {
        final Footprint wanted = lock.footprint();
        // After a merge, two parts of one attempt can reach the same range.
        if (locks.containsKey(lock.id())) {
            return wanted.hull().from();
        }
        for (final NavigableMap<Key, ?> changed : List.of(wanted.writes(), wanted.adds())) {
            for (Key key = firstLocked(changed, Key.FIRST); key != null; key = firstLocked(changed, key.next())) {
                for (final Held writer : writersOf(key)) {
                    if (!shares
                            || (!writer.isCommitted()
                                    && writer.lock().footprint().reads().contains(key))) {
                        return writer.blocks(key);
                    }
                }
            }
        }
        for (final Span span : wanted.reads().list()) {
            for (final Map.Entry<Key, NavigableSet<Held>> written :
                    span.of(writers).entrySet()) {
                for (final Held writer : written.getValue()) {
                    if (!precedes(writer, lock)) {
                        return writer.blocks(written.getKey());
                    }
                }
            }
        }
        final Key key = firstConflict(lock, (wanted.clears().isEmpty() ? readers : locks).values(), shares);
        return key != null ? key : firstConflict(lock, clearers.values(), shares);
    }

    /** Returns the first key of a map, from a given one on, that a lock changes. It jumps over the keys between two locked ones. */
    private @Nullable Key firstLocked(final NavigableMap<Key, ?> keys, final Key from) {
        Key key = keys.ceilingKey(from);
        while (key != null) {
            final Key locked = writers.ceilingKey(key);
            if (locked == null || locked.equals(key)) {
                return locked;
            }
            key = keys.ceilingKey(locked);
        }
        return null;
    }

    /** Returns whether the reads of an attempt have seen the changes of a lock. */
    private static boolean precedes(final Held held, final Lock lock) {
        return held.isCommitted() && held.decision().version() <= lock.id().version();
    }

    private static @Nullable Key firstConflict(final Lock lock, final Collection<Held> others, final boolean shares) {
        for (final Held other : others) {
            final Footprint held = other.lock().footprint();
            final Key key = !other.isCommitted()
                    ? lock.footprint().conflictWith(held, shares)
                    : precedes(other, lock) ? null : held.changeReadBy(lock.footprint());
            if (key != null) {
                return other.blocks(key);
            }
        }
        return null;
    }

    /** Returns a key for each older claim that conflicts with the lock. */
    List<Key> claimedBefore(final Lock lock, final boolean shares) {
        final List<Key> keys = new ArrayList<>(0);
        for (final Held claim : claims.headMap(lock.call()).values()) {
            final Key key = lock.footprint().conflictWith(claim.lock().footprint(), shares);
            if (key != null) {
                keys.add(key);
            }
        }
        return keys;
    }

    /** Stores a lock or a claim, in place of one with the same name. */
    void put(final Batch batch, final byte kind, final Held held) {
        batch.put(Layout.rowOf(kind, nameOf(kind, held)), held.encoded());
        unindex(kind, nameOf(kind, held));
        index(kind, held);
    }

    void remove(final Batch batch, final byte kind, final Id name) {
        if (unindex(kind, name)) {
            batch.delete(Layout.rowOf(kind, name));
        }
    }

    void dropClaim(final Batch batch, final Id call, final Id attempt) {
        final Held claim = claims.get(call);
        if (claim != null && claim.lock().id().equals(attempt)) {
            remove(batch, Layout.CLAIMS, call);
        }
    }

    /** Cuts all locks and claims in two. Keeps the left parts, and returns the rows of the right ones. */
    List<Map.Entry<byte[], byte[]>> split(final Batch batch, final Head head, final Span left, final Span right) {
        final List<Map.Entry<byte[], byte[]>> rows = new ArrayList<>();
        for (final byte kind : new byte[] {Layout.CLAIMS, Layout.LOCKS}) {
            for (final Held held : List.copyOf(ofKind(kind).values())) {
                final Id name = nameOf(kind, held);
                final Footprint moved = held.lock().footprint().within(right);
                final Footprint kept = held.lock().footprint().within(left);
                if (!moved.hull().isEmpty()) {
                    rows.add(Map.entry(
                            Layout.rowOf(kind, name), held.with(moved, head).encoded()));
                }
                if (kept.hull().isEmpty()) {
                    remove(batch, kind, name);
                } else {
                    put(batch, kind, held.with(kept, head));
                }
            }
        }
        return rows;
    }

    private static Id nameOf(final byte kind, final Held held) {
        return kind == Layout.CLAIMS ? held.lock().call() : held.lock().id();
    }

    private NavigableMap<Id, Held> ofKind(final byte kind) {
        return kind == Layout.CLAIMS ? claims : locks;
    }

    private void index(final byte kind, final Held held) {
        final Id name = nameOf(kind, held);
        ofKind(kind).put(name, held);
        bytes += held.encoded().length;
        heapBytes += held.heapBytes();
        if (kind == Layout.CLAIMS) {
            return;
        }
        final Footprint footprint = held.lock().footprint();
        forChangedKeys(
                footprint,
                key -> writers.computeIfAbsent(key, any -> new TreeSet<>(Held.IN_TURN))
                        .add(held));
        writerCount += footprint.writes().size() + footprint.adds().size();
        for (final Span span : footprint.reads().list()) {
            if (!span.isPoint() || !footprint.writes().containsKey(span.from())) {
                readers.put(name, held);
            }
        }
        if (!footprint.clears().isEmpty()) {
            clearers.put(name, held);
        }
    }

    private boolean unindex(final byte kind, final Id name) {
        final Held held = ofKind(kind).remove(name);
        if (held == null) {
            return false;
        }
        bytes -= held.encoded().length;
        heapBytes -= held.heapBytes();
        if (kind == Layout.LOCKS) {
            final Footprint footprint = held.lock().footprint();
            forChangedKeys(
                    footprint,
                    key -> writers.computeIfPresent(
                            key, (same, all) -> all.remove(held) && all.isEmpty() ? null : all));
            writerCount -= footprint.writes().size() + footprint.adds().size();
            readers.remove(name);
            clearers.remove(name);
        }
        return true;
    }
}
