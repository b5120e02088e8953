package io.balsa.bench.cluster;

import io.balsa.client.StatusReport;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Detects events on the nodes by comparing their counters in consecutive status reports. The exact time of an event between two reports
 * is unknown. In a long load, neighbouring events are joined, so that their number is bounded.
 *
 * <p>Threading: one thread.
 */
public final class ClusterEvents {
    private static final double NS_PER_SECOND = 1e9;
    private static final int MOST_EVENTS = 2_000;

    private final long startNs;
    private final boolean oneProcess;
    private final List<ClusterEvent> events = new ArrayList<>();
    private final Map<Integer, StatusReport> last = new HashMap<>();
    private double joinedSeconds = 0.5;
    private double lastSeconds;
    private long lastTerm;
    private int lastLeaderId;

    /**
     * Creates an empty list of events. The first call of {@code onLook} finds no events, because there are no earlier counters to compare
     * with.
     *
     * @param startNs start of the load's measured part, on the monotonic clock
     * @param oneProcess whether all nodes share one process; its garbage collections are then counted once
     */
    public ClusterEvents(final long startNs, final boolean oneProcess) {
        this.startNs = startNs;
        this.oneProcess = oneProcess;
    }

    /**
     * Finds events by comparing each node's status report with its previous report.
     *
     * @param nowNs current time, on the monotonic clock
     * @param reports answers of all nodes
     */
    public void onLook(final long nowNs, final List<StatusReport> reports) {
        final double seconds = (nowNs - startNs) / NS_PER_SECOND;
        onLeader(seconds, reports);
        boolean collectionsAreTold = false;
        for (final StatusReport report : reports) {
            final StatusReport before = last.put(report.nodeId(), report);
            // After a restart, a node's counters start from 0 again.
            if (before != null && report.processId() == before.processId()) {
                if (!collectionsAreTold) {
                    add(ClusterEvent.Kind.COLLECTION, report, seconds, report.gcCount() - before.gcCount(), 0);
                }
                add(
                        ClusterEvent.Kind.SLOW_SYNC,
                        report,
                        seconds,
                        report.slowSyncs() - before.slowSyncs(),
                        report.slowSyncNs() - before.slowSyncNs());
                add(
                        ClusterEvent.Kind.SNAPSHOT,
                        report,
                        seconds,
                        report.snapshotIndex() > before.snapshotIndex() ? 1 : 0,
                        0);
                add(
                        ClusterEvent.Kind.SEGMENT,
                        report,
                        seconds,
                        report.mappedBytes() != before.mappedBytes() ? 1 : 0,
                        0);
            }
            collectionsAreTold = oneProcess;
        }
        lastSeconds = seconds;
        while (events.size() > MOST_EVENTS) {
            joinedSeconds *= 2;
            final List<ClusterEvent> fewer = joined(events, joinedSeconds);
            events.clear();
            events.addAll(fewer);
            // Try the same span first next time: the events since then are not joined yet.
            joinedSeconds /= events.size() < MOST_EVENTS / 2 ? 2 : 1;
        }
    }

    /** Joins the events of one kind and node within each span of time, and keeps their sums. */
    private static List<ClusterEvent> joined(final List<ClusterEvent> events, final double spanSeconds) {
        final Map<List<?>, ClusterEvent> joined = new LinkedHashMap<>();
        for (final ClusterEvent event : events) {
            joined.merge(
                    List.of(event.kind(), event.nodeId(), (long) (event.fromSeconds() / spanSeconds)),
                    event,
                    (first, next) -> new ClusterEvent(
                            first.kind(),
                            first.nodeId(),
                            first.fromSeconds(),
                            next.untilSeconds(),
                            first.count() + next.count(),
                            first.tookNs() + next.tookNs()));
        }
        return List.copyOf(joined.values());
    }

    /** Returns the events, in order of time. */
    public List<ClusterEvent> events() {
        return List.copyOf(events);
    }

    /** Records a change of leader or term. The node with the highest term has the newest information. */
    private void onLeader(final double seconds, final List<StatusReport> reports) {
        long term = lastTerm;
        int leaderId = lastLeaderId;
        for (final StatusReport report : reports) {
            if (report.term() > term || (report.term() == term && report.leaderId() != 0)) {
                term = report.term();
                leaderId = report.leaderId();
            }
        }
        final boolean isFirst = last.isEmpty();
        if (!isFirst && (term != lastTerm || leaderId != lastLeaderId)) {
            events.add(
                    new ClusterEvent(ClusterEvent.Kind.ELECTION, leaderId, lastSeconds, seconds, term - lastTerm, 0));
        }
        lastTerm = term;
        lastLeaderId = leaderId;
    }

    private void add(
            final ClusterEvent.Kind kind,
            final StatusReport report,
            final double seconds,
            final long count,
            final long tookNs) {
        if (count > 0) {
            events.add(new ClusterEvent(kind, report.nodeId(), lastSeconds, seconds, count, tookNs));
        }
    }
}
