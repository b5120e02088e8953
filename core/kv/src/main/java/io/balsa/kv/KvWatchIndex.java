package io.balsa.kv;

import io.balsa.kv.protocol.KvChanges;
import io.balsa.kv.protocol.KvCoverage;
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
    /** The last result of {@link #cover}; null if it must be computed again. */
    private @Nullable Cover cover;
    /** Number of ranges that were removed since {@link #cover} was computed. */
    private int removedCount;

    private record Cover(int count, KvRangeSet readable, KvRangeSet keys, List<KvRange> ranges) {}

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

    /**
     * Returns ascending ranges that contain all watched keys that are readable, and only readable keys. There are at most {@code count}
     * of them, unless gaps in {@code readable} divide them. There must be at least one watch.
     */
    List<KvRange> cover(final int count, final KvRangeSet readable) {
        Cover known = cover;
        if (known == null || known.count != count || !known.readable.equals(readable)) {
            // The segments are sorted already.
            final KvRangeSet watched = KvRangeSet.of(segments.values().stream()
                    .flatMap(List::stream)
                    .distinct()
                    .map(group -> group.range)
                    .toList());
            final KvRangeSet keys = watched.widenedTo(count).within(readable, watched);
            final List<KvRange> ranges = keys.ranges();
            known = new Cover(count, readable, keys, ranges.isEmpty() ? List.of(anyEmptyRange(readable)) : ranges);
            cover = known;
            removedCount = 0;
        }
        return known.ranges;
    }

    /** Watches of empty ranges need a query, too, which tells the revision. */
    private static KvRange anyEmptyRange(final KvRangeSet readable) {
        final byte[] from = readable.ranges().getFirst().from();
        return KvRange.between(from, from);
    }

    /** Returns the groups whose ranges contain a key. */
    List<KvWatchGroup> find(final byte[] key) {
        return Objects.requireNonNull(segments.floorEntry(key)).getValue();
    }

    KvWatchGroup add(final KvWatch watch) {
        final KvWatchGroup group = groups.computeIfAbsent(name(watch.range()), name -> open(watch.range()));
        group.watches.add(watch);
        previousWanted += watch.withPrevious() ? 1 : 0;
        return group;
    }

    void remove(final KvWatch watch, final KvWatchGroup group) {
        group.watches.remove(watch);
        previousWanted -= watch.withPrevious() ? 1 : 0;
        if (group.watches.isEmpty()) {
            groups.remove(name(group.range));
            close(group);
        }
    }

    private KvWatchGroup open(final KvRange range) {
        if (cover != null && !cover.keys.contains(range)) {
            cover = null;
        }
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

    private void close(final KvWatchGroup group) {
        // A cover that is too wide only costs some time, and so does computing it after each change.
        if (++removedCount > groups.size() / KvChanges.MAX_RANGES) {
            cover = null;
        }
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
    private static List<Object> name(final KvRange range) {
        return List.of(ByteBuffer.wrap(range.from()), ByteBuffer.wrap(range.to()), range.isOneKey());
    }
}
