package io.balsa.simulation.safety;

import static io.balsa.simulation.SimViolation.require;

/**
 * Acknowledged entries survive the end of the process and a power cut.
 *
 * <p>An entry counts as acknowledged once the node has sent an answer that says so, or counts itself for a majority.
 */
public final class DurabilityChecker {
    public static final String PROPERTY = "durability";

    private final long[] indexes;
    private final long[] terms;
    /** Highest index in an answer since the last check of the node's log, 0 for none. */
    private final long[] told;

    DurabilityChecker(final int nodeCount) {
        indexes = new long[nodeCount + 1];
        terms = new long[nodeCount + 1];
        told = new long[nodeCount + 1];
    }

    /** A node has sent an answer: it has all entries up to an index. */
    void onTold(final int nodeId, final long index) {
        told[nodeId] = Math.max(told[nodeId], index);
    }

    /** The log of a node after the step in which it sent its answers. */
    void onLog(final int nodeId, final ObservedLog log) {
        final long index = told[nodeId];
        told[nodeId] = 0;
        if (index >= log.firstIndex() && index <= log.lastIndex()) {
            onAcknowledged(nodeId, index, log.termAt(index));
        }
    }

    /** A node reports that it has all entries up to an index. */
    void onAcknowledged(final int nodeId, final long index, final long term) {
        if (index > indexes[nodeId]) {
            indexes[nodeId] = index;
            terms[nodeId] = term;
        }
    }

    /** A node removed entries that differ from the log of a new leader. It must only keep the entries up to {@code keptIndex}. */
    void onCut(final int nodeId, final long keptIndex, final long keptTerm) {
        if (indexes[nodeId] > keptIndex) {
            indexes[nodeId] = keptIndex;
            terms[nodeId] = keptTerm;
        }
    }

    /**
     * The log of a node was damaged and repaired. Other nodes no longer rely on it, but the undamaged entries must still exist.
     *
     * @param keptIndex last entry before the first damaged one
     * @param lastIndex last index of the log after the repair
     */
    public void onRepaired(final int nodeId, final long keptIndex, final long lastIndex, final Throwable damage) {
        require(
                lastIndex >= Math.min(keptIndex, indexes[nodeId]),
                PROPERTY,
                "node=%d lost more in a repair than was damaged: acknowledged=%d, undamaged up to=%d, lastIndex after"
                        + " it=%d, damage=%s",
                nodeId,
                indexes[nodeId],
                keptIndex,
                lastIndex,
                damage);
        onDestroyed(nodeId);
    }

    /** The simulator damaged the disk of a node, which need not have any entries now. */
    void onDestroyed(final int nodeId) {
        indexes[nodeId] = 0;
        terms[nodeId] = 0;
        told[nodeId] = 0;
    }

    /** Returns the last index that a node has acknowledged and must keep, 0 for none. */
    public long acknowledgedIndex(final int nodeId) {
        return indexes[nodeId];
    }

    /** A process of a node started with this log. */
    void onRecovered(final int nodeId, final ObservedLog log) {
        final long index = indexes[nodeId];
        if (index == 0 || index < log.firstIndex()) {
            return;
        }
        require(
                index <= log.lastIndex() && log.termAt(index) == terms[nodeId],
                PROPERTY,
                "node=%d lost what it acknowledged: index=%d, term=%d, lastIndex after its restart=%d",
                nodeId,
                index,
                terms[nodeId],
                log.lastIndex());
    }
}
