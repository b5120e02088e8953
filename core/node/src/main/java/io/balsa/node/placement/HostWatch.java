package io.balsa.node.placement;

import io.balsa.client.HostStatus;
import io.balsa.client.HostSurvey;
import io.balsa.client.hosts.PlacementMarks;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.IntPredicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Counts for how long this host has <em>missed</em> each other one. A host is missed while it or one of its loops is silent. It is also
 * missed while it is <em>restless</em>: it has fallen silent several times, without a lasting recovery in between.
 *
 * <p>Every host counts, and the majority decides. Time in which this host is paused or without a majority does not count: the silence may
 * have been its own.
 *
 * <p>Threading: the first loop.
 */
final class HostWatch {
    /** An operator may restart a host a few times in a row. */
    private static final int RESTLESS_BREAKS = 4;

    /** The time between two silences counts for at most the time of a recovery, divided by this. So a few rare breaks evict no host. */
    private static final int HEARD_DIVISOR = 8;

    /** A row of silences of one host. */
    private static final class Trouble {
        private int breaks;
        private long totalMs;
        private long silentMs;
        private long heardMs;
        private boolean wasGone;

        void onSilent(final long passedMs, final boolean isConnected, final long mostHeardMs) {
            if (breaks == 0 || heardMs > 0) {
                breaks++;
                totalMs += Math.min(heardMs, mostHeardMs);
                heardMs = 0;
                silentMs = 0;
                wasGone = false;
            }
            silentMs += passedMs;
            totalMs += passedMs;
            wasGone |= !isConnected;
        }

        /** Returns whether the host has recovered. After a mere pause, such as a garbage collection, that takes only as long as the pause. */
        boolean onHeard(final long passedMs, final long recoveryMs) {
            heardMs += passedMs;
            return heardMs >= (wasGone ? recoveryMs : Math.min(silentMs, recoveryMs));
        }
    }

    private final SortedMap<Integer, Trouble> troubles = new TreeMap<>();
    private final int nodeId;
    private final Supplier<int[]> knownIds;
    private final IntPredicate isHeard;
    private final IntPredicate isConnected;
    private final long recoveryMs;
    private boolean hasMajority;

    /**
     * @param knownIds returns the sorted ids of all hosts with an address, including this one
     * @param recoveryMs time for which a host must run after a restart
     */
    HostWatch(
            final int nodeId,
            final Supplier<int[]> knownIds,
            final IntPredicate isHeard,
            final IntPredicate isConnected,
            final long recoveryMs) {
        this.nodeId = nodeId;
        this.knownIds = knownIds;
        this.isHeard = isHeard;
        this.isConnected = isConnected;
        this.recoveryMs = recoveryMs;
    }

    void look(final long passedMs, final PlacementMarks marks) {
        int lead = 0;
        for (final int id : knownIds.get()) {
            if (hears(id)) {
                troubles.computeIfPresent(id, (any, trouble) -> trouble.onHeard(passedMs, recoveryMs) ? null : trouble);
                lead++;
            } else {
                troubles.computeIfAbsent(id, any -> new Trouble())
                        .onSilent(passedMs, isConnected.test(id), recoveryMs / HEARD_DIVISOR);
                lead -= marks.isSet(id) ? 0 : 1;
            }
        }
        hasMajority = lead > 0;
        if (!hasMajority) {
            troubles.clear();
        }
    }

    boolean hears(final int hostId) {
        return hostId == nodeId || isHeard.test(hostId);
    }

    boolean knows(final int hostId) {
        return Arrays.binarySearch(knownIds.get(), hostId) >= 0;
    }

    boolean isRestless(final int hostId) {
        final Trouble trouble = troubles.get(hostId);
        return trouble != null && trouble.breaks >= RESTLESS_BREAKS;
    }

    /** Returns whether fewer than half of the hosts are silent. Forgotten hosts do not count. */
    boolean hasMajority() {
        return hasMajority;
    }

    int[] knownIds() {
        return knownIds.get();
    }

    int[] heardIds() {
        return IntStream.of(knownIds.get()).filter(this::hears).toArray();
    }

    List<Integer> silentIds() {
        return IntStream.of(knownIds.get()).filter(id -> !hears(id)).boxed().toList();
    }

    /** Returns the missed hosts, each with the milliseconds of its trouble. Leaves out the drained ones. */
    SortedMap<Integer, Long> missed(final PlacementMarks marks) {
        final SortedMap<Integer, Long> missedMs = new TreeMap<>();
        troubles.forEach((id, trouble) -> {
            if (knows(id) && !marks.isSet(id) && (isRestless(id) || trouble.heardMs == 0)) {
                missedMs.put(id, isRestless(id) ? trouble.totalMs : trouble.silentMs);
            }
        });
        return missedMs;
    }

    /** Returns the hosts that more than half of the others miss, with the time for which so many have. A host without a report has at least 0. */
    static SortedMap<Integer, Long> missedByMost(final HostSurvey survey, final int[] hostIds) {
        final SortedMap<Integer, Long> missedMs = new TreeMap<>();
        for (final int id : hostIds) {
            final List<Long> times = survey.hosts().values().stream()
                    .filter(host -> host.hostId() != id)
                    .flatMap(HostWatch::viewOf)
                    .map(view -> view.getOrDefault(id, -1L))
                    .sorted(Comparator.reverseOrder())
                    .toList();
            final long ms = times.isEmpty() ? -1 : times.get(times.size() / 2);
            if (ms >= 0 || !survey.hosts().containsKey(id)) {
                missedMs.put(id, Math.max(0, ms));
            }
        }
        return missedMs;
    }

    private static Stream<Map<Integer, Long>> viewOf(final HostStatus host) {
        return Stream.ofNullable(host.placement()).flatMap(report -> Stream.ofNullable(report.missedMs()));
    }
}
