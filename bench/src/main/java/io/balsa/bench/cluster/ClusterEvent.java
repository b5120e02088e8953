package io.balsa.bench.cluster;

/**
 * An event that happened on a node between two status queries.
 *
 * @param kind type of the event
 * @param nodeId the node; for an election, the new leader, or 0 if there is none yet
 * @param fromSeconds time of the earlier query, counted from the start of the measurement
 * @param untilSeconds time of the later query
 * @param count number of events. For an election, it is the number of new terms, or 0 if only the reported leader changed. For all other
 *     kinds, it is at least 1
 * @param tookNs total duration in nanoseconds; 0 if not measured
 */
public record ClusterEvent(Kind kind, int nodeId, double fromSeconds, double untilSeconds, long count, long tookNs) {
    /** Types of events. */
    public enum Kind {
        /** The node's process collected garbage. */
        COLLECTION,
        /** The leader or the term changed. */
        ELECTION,
        /** A sync of the log took longer than 10 ms. */
        SLOW_SYNC,
        /** The node finished or received a snapshot. */
        SNAPSHOT,
        /** The log mapped a new segment, or released an old one. */
        SEGMENT
    }
}
