package io.balsa.faults.ranges;

import io.balsa.simulation.SimViolation;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/** Checks that the versions of the acknowledged commits are their serial order. */
final class VersionChecker {
    private static final String PROPERTY = "commit versions";

    /** @param endNs when the caller knew the commit */
    record Commit(long beginNs, long endNs, long readVersion, long version, List<ListStep> appends) {}

    private VersionChecker() {}

    /** @throws SimViolation for the first anomaly */
    static void check(final List<Commit> commits, final List<ListCall> calls) {
        final Map<Long, Commit> byVersion = new HashMap<>();
        final Map<ListStep, Long> versionOfAppend = new HashMap<>();
        final NavigableMap<Long, Long> newestAt = new TreeMap<>(Map.of(Long.MIN_VALUE, 0L));
        final List<Commit> byEnd = new ArrayList<>(commits);
        byEnd.sort(Comparator.comparingLong(Commit::endNs));
        for (final Commit commit : byEnd) {
            final Commit twin = byVersion.put(commit.version, commit);
            SimViolation.require(
                    twin == null, PROPERTY, "two commits have one version: %s, %s", String.valueOf(twin), commit);
            final long known = newestAt.lowerEntry(commit.beginNs).getValue();
            SimViolation.require(
                    known <= commit.readVersion && commit.readVersion < commit.version,
                    PROPERTY,
                    "version %d was acknowledged before the begin of %s",
                    known,
                    commit);
            newestAt.put(
                    commit.endNs, Math.max(commit.version, newestAt.lastEntry().getValue()));
            commit.appends.forEach(append -> versionOfAppend.put(append, commit.version));
        }
        calls.forEach(call -> call.steps().stream()
                .filter(step -> !step.isAppend())
                .forEach(read -> checkOrder(read, versionOfAppend)));
    }

    private static void checkOrder(final ListStep read, final Map<ListStep, Long> versionOfAppend) {
        long last = 0;
        for (final long element : read.elements()) {
            final long version = versionOfAppend.getOrDefault(ListStep.append(read.key(), element), last);
            SimViolation.require(
                    version >= last,
                    PROPERTY,
                    "%s has %d of version %d after version %d",
                    read,
                    element,
                    version,
                    last);
            last = version;
        }
    }
}
