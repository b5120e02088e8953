package io.balsa.node.placement;

import io.balsa.client.hosts.PlacementMarks;
import java.util.Arrays;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.IntPredicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.agrona.collections.Long2LongHashMap;

/**
 * Counts for how long each host has been silent. Every host counts, so a new acting host need not start again. Time in which this host is
 * paused or without a majority does not count: the silence may have been its own.
 *
 * <p>Threading: the first loop.
 */
final class HostWatch {
    private final Long2LongHashMap silentMs = new Long2LongHashMap(0);
    private final int nodeId;
    private final Supplier<int[]> knownIds;
    private final IntPredicate isHeard;
    private boolean hasMajority;

    /** @param knownIds returns the sorted ids of all hosts with an address, including this one */
    HostWatch(final int nodeId, final Supplier<int[]> knownIds, final IntPredicate isHeard) {
        this.nodeId = nodeId;
        this.knownIds = knownIds;
        this.isHeard = isHeard;
    }

    void look(final long passedMs, final PlacementMarks marks) {
        int lead = 0;
        for (final int id : knownIds.get()) {
            if (hears(id)) {
                silentMs.remove(id);
                lead++;
            } else {
                silentMs.put(id, silentMs.get(id) + passedMs);
                lead -= marks.isSet(id) ? 0 : 1;
            }
        }
        hasMajority = lead > 0;
        if (!hasMajority) {
            silentMs.clear();
        }
    }

    boolean hears(final int hostId) {
        return hostId == nodeId || isHeard.test(hostId);
    }

    boolean knows(final int hostId) {
        return Arrays.binarySearch(knownIds.get(), hostId) >= 0;
    }

    /** Returns whether fewer than half of the hosts are silent. Forgotten hosts do not count. */
    boolean hasMajority() {
        return hasMajority;
    }

    int[] heardIds() {
        return IntStream.of(knownIds.get()).filter(this::hears).toArray();
    }

    /** Returns the silent hosts, each with the milliseconds of its silence. */
    SortedMap<Integer, Long> silent() {
        final SortedMap<Integer, Long> silent = new TreeMap<>();
        IntStream.of(knownIds.get()).filter(id -> !hears(id)).forEach(id -> silent.put(id, silentMs.get(id)));
        return silent;
    }
}
