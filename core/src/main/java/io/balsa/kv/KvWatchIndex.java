package io.balsa.kv;

import io.balsa.kv.protocol.KvCoverage;
import io.balsa.kv.protocol.KvRequestLayout;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Finds the watches whose ranges contain a key. Watches with the same range share a {@link KvWatchGroup}.
 *
 * <p>The bounds of all ranges divide the keys into segments. Each segment knows the groups that cover it, so a key is found in log n steps.
 *
 * <p>Threading: the thread of the {@link KvWatchHub}.
 */
final class KvWatchIndex {
    private final Map<List<Object>, KvWatchGroup> groups = new HashMap<>();
    /** Maps the first key of each segment to the groups that cover the segment. */
    private final NavigableMap<byte[], List<KvWatchGroup>> segments = new TreeMap<>(Arrays::compareUnsigned);

    private int previousWanted;
    /** The smallest range that contains all watched ranges; null if it must be computed again. */
    private @Nullable KvRange hull;

    KvWatchIndex() {
        segments.put(new byte[0], List.of());
    }

    boolean isEmpty() {
        return groups.isEmpty();
    }

    Collection<KvWatchGroup> groups() {
        return groups.values();
    }

    /** Returns whether at least one watch wants the previous record of each change. */
    boolean isPreviousWanted() {
        return previousWanted > 0;
    }

    /** Returns the smallest range that contains all watched ranges. There must be at least one watch. */
    KvRange hull() {
        if (hull == null) {
            hull = computeHull();
        }
        return hull;
    }

    private KvRange computeHull() {
        if (groups.size() == 1) {
            return groups.values().iterator().next().range;
        }
        byte[] from = null;
        byte[] to = new byte[0];
        boolean isBounded = true;
        for (final KvWatchGroup group : groups.values()) {
            final byte[] end = KvCoverage.end(group.range);
            from = from == null || Arrays.compareUnsigned(group.range.from(), from) < 0 ? group.range.from() : from;
            to = Arrays.compareUnsigned(end, to) > 0 ? end : to;
            // The store rejects a range end that exceeds the maximum key length. The end of a one-key range is one byte
            // longer than the key, so it can be too long. Then use no upper bound.
            isBounded &= end.length > 0 && end.length <= KvRequestLayout.MAX_KEY_LENGTH;
        }
        return new KvRange(Objects.requireNonNull(from), isBounded ? to : new byte[0], false);
    }

    /** Returns the groups whose ranges contain a key. */
    List<KvWatchGroup> find(final byte[] key) {
        return Objects.requireNonNull(segments.floorEntry(key)).getValue();
    }

    KvWatchGroup add(final KvWatch watch) {
        final KvWatchGroup group = groups.computeIfAbsent(name(watch.range()), name -> cover(watch.range()));
        group.watches.add(watch);
        previousWanted += watch.withPrevious() ? 1 : 0;
        return group;
    }

    void remove(final KvWatch watch, final KvWatchGroup group) {
        group.watches.remove(watch);
        previousWanted -= watch.withPrevious() ? 1 : 0;
        if (group.watches.isEmpty()) {
            groups.remove(name(group.range));
            uncover(group);
        }
    }

    private KvWatchGroup cover(final KvRange range) {
        hull = null;
        final KvWatchGroup group = new KvWatchGroup(range);
        split(range.from());
        final byte[] end = KvCoverage.end(range);
        if (end.length > 0) {
            split(end);
        }
        covered(range).replaceAll((from, covering) -> {
            final List<KvWatchGroup> more = new ArrayList<>(covering);
            more.add(group);
            return more;
        });
        return group;
    }

    private void uncover(final KvWatchGroup group) {
        hull = null;
        covered(group.range).replaceAll((from, covering) -> {
            final List<KvWatchGroup> fewer = new ArrayList<>(covering);
            fewer.remove(group);
            return fewer;
        });
        join(group.range.from());
        join(KvCoverage.end(group.range));
    }

    /**
     * Merges the segment that starts at this key with the previous segment, if both have the same groups. Without this merge, the segments
     * of closed watches would fill the memory.
     */
    private void join(final byte[] key) {
        final Map.Entry<byte[], List<KvWatchGroup>> before = segments.lowerEntry(key);
        // Each segment lists its groups in the order in which they were added. So two segments with the same groups
        // have equal lists.
        if (before != null && before.getValue().equals(segments.get(key))) {
            segments.remove(key);
        }
    }

    /** Returns the number of segments into which the watched ranges divide the keys. */
    int segmentCount() {
        return segments.size();
    }

    private void split(final byte[] key) {
        segments.putIfAbsent(key, find(key));
    }

    private NavigableMap<byte[], List<KvWatchGroup>> covered(final KvRange range) {
        final byte[] from = range.from();
        final byte[] end = KvCoverage.end(range);
        if (end.length == 0) {
            return segments.tailMap(from, true);
        }
        // An empty range may have its end before its start, which subMap would reject.
        return segments.subMap(from, true, Arrays.compareUnsigned(from, end) < 0 ? end : from, false);
    }

    /** Returns a map key for a range. Equal ranges have equal map keys. */
    static List<Object> name(final KvRange range) {
        return List.of(ByteBuffer.wrap(range.from()), ByteBuffer.wrap(range.to()), range.isOneKey());
    }
}
