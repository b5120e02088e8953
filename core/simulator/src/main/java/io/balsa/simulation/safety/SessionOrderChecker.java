package io.balsa.simulation.safety;

import io.balsa.simulation.SimViolation;
import org.agrona.collections.Long2LongHashMap;

/** The commands of a session are applied in the order in which its client offered them, however often it sends them again. */
public final class SessionOrderChecker {
    static final String PROPERTY = "order of a session";

    /** The last applied operation of each session. Clients number their operations in the order of their requests. */
    private final Long2LongHashMap lastOperations = new Long2LongHashMap(0);

    private long lastIndex;

    /** A node applied an operation. All nodes apply the same one at an index, so only the first node at each index is checked. */
    public void onApplied(final long index, final long sessionId, final long operationId) {
        if (index <= lastIndex) {
            return;
        }
        lastIndex = index;
        final long before = lastOperations.put(sessionId, operationId);
        if (operationId < before) {
            throw new SimViolation(
                    PROPERTY,
                    "an operation is applied after a later one: session=" + sessionId + ", operation=" + operationId
                            + ", index=" + index + ", applied before=" + before);
        }
    }
}
