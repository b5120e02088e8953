package io.balsa.simulation.safety;

import io.balsa.simulation.SimViolation;

/** The commit index and the applied index of a process never decrease. The term of a node never decreases, even across restarts. */
final class MonotonicCommitChecker {
    static final String PROPERTY = "monotonic commit";

    /** Values reported to other nodes. */
    private final long[] terms;
    /** Last values of the process, reported or not. */
    private final long[] present;

    private final long[] commits;
    private final long[] applied;

    MonotonicCommitChecker(final int nodeCount) {
        terms = new long[nodeCount + 1];
        present = new long[nodeCount + 1];
        commits = new long[nodeCount + 1];
        applied = new long[nodeCount + 1];
    }

    /** A process of a node started. It must learn the commit index again, but its term is on its disk. */
    void onStart(final int nodeId) {
        present[nodeId] = 0;
        commits[nodeId] = 0;
        applied[nodeId] = 0;
    }

    /** A term that was reported to other nodes must survive a restart. One that was not reported may be lost. */
    void onTermTold(final int nodeId, final long term) {
        terms[nodeId] = Math.max(terms[nodeId], term);
    }

    /** The simulator damaged the disk of a node, which need not remember its term now. */
    void onDestroyed(final int nodeId) {
        terms[nodeId] = 0;
    }

    /** Checks the state of a node after a step. */
    void onState(final int nodeId, final long term, final long commitIndex, final long appliedIndex) {
        if (term < terms[nodeId]
                || term < present[nodeId]
                || commitIndex < commits[nodeId]
                || appliedIndex < applied[nodeId]
                || appliedIndex > commitIndex) {
            throw new SimViolation(
                    PROPERTY,
                    "node=" + nodeId + " term=" + term + " was=" + present[nodeId] + " told=" + terms[nodeId]
                            + ", commitIndex=" + commitIndex
                            + " was=" + commits[nodeId] + ", appliedIndex=" + appliedIndex + " was=" + applied[nodeId]);
        }
        present[nodeId] = term;
        commits[nodeId] = commitIndex;
        applied[nodeId] = appliedIndex;
    }
}
