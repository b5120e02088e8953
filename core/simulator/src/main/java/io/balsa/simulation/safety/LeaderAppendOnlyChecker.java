package io.balsa.simulation.safety;

import io.balsa.simulation.SimViolation;

/** A leader never overwrites or deletes entries of its log (Raft paper, figure 3). */
final class LeaderAppendOnlyChecker {
    static final String PROPERTY = "leader append-only";

    private final long[] ledTerms;
    private final long[] lastIndexes;

    LeaderAppendOnlyChecker(final int nodeCount) {
        ledTerms = new long[nodeCount + 1];
        lastIndexes = new long[nodeCount + 1];
    }

    /**
     * Checks a node's log.
     *
     * @param ledTerm term in which the node is leader, 0 if it is not
     * @param keptIndex last index up to which the log is unchanged since the last check
     */
    void onLog(final int nodeId, final long ledTerm, final long keptIndex, final long lastIndex) {
        if (ledTerm != 0 && ledTerm == ledTerms[nodeId] && keptIndex < lastIndexes[nodeId]) {
            throw new SimViolation(
                    PROPERTY,
                    "node=" + nodeId + ", term=" + ledTerm + ", lastIndex was=" + lastIndexes[nodeId] + ", kept up to="
                            + keptIndex);
        }
        ledTerms[nodeId] = ledTerm;
        lastIndexes[nodeId] = lastIndex;
    }
}
