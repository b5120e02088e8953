package io.balsa.simulation.safety;

import static io.balsa.simulation.SimViolation.require;

/** A new leader has all entries that were committed in earlier terms (Raft paper, figure 3). */
final class LeaderCompletenessChecker {
    static final String PROPERTY = "leader completeness";

    private final CommittedLog committed;

    LeaderCompletenessChecker(final CommittedLog committed) {
        this.committed = committed;
    }

    /** A node becomes leader. It is sufficient to check the last entry, because of the log matching property. */
    void onLeader(final int nodeId, final long term, final ObservedLog log) {
        final long index = committed.lastLearnedBefore(term);
        if (index == 0 || index < log.firstIndex()) {
            return;
        }
        require(
                index <= log.lastIndex() && log.termAt(index) == committed.termAt(index),
                PROPERTY,
                "node=%d leads term=%d without a committed entry: index=%d, term=%d, its lastIndex=%d",
                nodeId,
                term,
                index,
                committed.termAt(index),
                log.lastIndex());
    }
}
