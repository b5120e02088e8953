package io.balsa.client.hosts;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.IntPredicate;
import java.util.stream.Stream;

/**
 * What operators have told placement: whether it is paused, and which hosts are drained. Each mark is a counter that is odd while the mark is
 * set. Copies merge by the higher counter, so all hosts agree once they have exchanged theirs, in any order.
 *
 * <pre>
 *   | counter 4 | key 4 | ...
 * </pre>
 *
 * @param counters by the id of a host, or by {@link #PAUSE}
 */
public record PlacementMarks(SortedMap<Integer, Integer> counters) {
    public static final int PAUSE = 0;
    public static final PlacementMarks NONE = of(List.of());

    /** Reads the marks of a call. */
    public static PlacementMarks of(final List<Long> packed) {
        final SortedMap<Integer, Integer> counters = new TreeMap<>();
        packed.forEach(mark -> counters.put((int) (mark >> Integer.SIZE), mark.intValue()));
        return new PlacementMarks(counters);
    }

    public static PlacementMarks decode(final byte[] bytes) {
        final ByteBuffer in = ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN);
        return of(Stream.generate(in::getLong).limit(bytes.length / Long.BYTES).toList());
    }

    public byte[] encode() {
        final ByteBuffer out = ByteBuffer.allocate(counters.size() * Long.BYTES).order(ByteOrder.LITTLE_ENDIAN);
        packed().forEach(out::putLong);
        return out.array();
    }

    List<Long> packed() {
        return counters.entrySet().stream()
                .map(mark -> (long) mark.getKey() << Integer.SIZE | Integer.toUnsignedLong(mark.getValue()))
                .toList();
    }

    public boolean isSet(final int key) {
        return counters.getOrDefault(key, 0) % 2 == 1;
    }

    public PlacementMarks with(final int key, final boolean isSet) {
        return isSet(key) == isSet
                ? this
                : merge(new PlacementMarks(new TreeMap<>(Map.of(key, counters.getOrDefault(key, 0) + 1))), any -> true);
    }

    /** @param isKnown drops the marks of other hosts, which bounds their number */
    public PlacementMarks merge(final PlacementMarks other, final IntPredicate isKnown) {
        final SortedMap<Integer, Integer> merged = new TreeMap<>(counters);
        other.counters.forEach((key, counter) -> merged.merge(key, counter, Math::max));
        merged.keySet().removeIf(key -> key != PAUSE && !isKnown.test(key));
        return new PlacementMarks(merged);
    }
}
