package io.balsa.simulation.safety;

import io.balsa.simulation.LongTable;
import io.balsa.simulation.SimViolation;

/**
 * However often a client sends a command, it is applied at exactly one index (dissertation, 6.3). If the client was told that it has no
 * effect, it is never applied.
 */
public final class ExactlyOnceChecker {
    public static final String PROPERTY = "exactly once";

    /** Used instead of an index if a client was told that the operation has no effect. */
    private static final long REFUSED = -2;

    private final LongTable indexes = new LongTable();

    /** A node applied an operation. The same operation at the same index comes from another node, or from the same node after a restart. */
    public void onApplied(final int nodeId, final long operationId, final long index) {
        final long before = indexes.putIfAbsent(operationId, index);
        if (before != LongTable.NONE && before != index) {
            throw new SimViolation(
                    PROPERTY,
                    "node=" + nodeId + " applies an operation " + (before == REFUSED ? "that was refused" : "again")
                            + ": operation=" + operationId + ", index=" + index + ", before at=" + before);
        }
    }

    /** A client got the result that its operation has no effect. */
    public void onRefused(final int clientId, final long operationId) {
        final long index = indexes.putIfAbsent(operationId, REFUSED);
        if (index != LongTable.NONE) {
            throw new SimViolation(
                    PROPERTY,
                    "client=" + clientId + " was told that an operation has no effect, which was applied: operation="
                            + operationId + ", index=" + index);
        }
    }

    /** A client got the result that its operation was applied. */
    public void onAcknowledged(final int clientId, final long operationId) {
        final long index = indexes.get(operationId);
        if (index == LongTable.NONE || index == REFUSED) {
            throw new SimViolation(
                    PROPERTY,
                    "client=" + clientId + " was told of an operation that no node applied: operation=" + operationId);
        }
    }
}
