package io.balsa.simulation.safety;

import static io.balsa.simulation.SimViolation.require;

import io.balsa.codec.EntryType;
import io.balsa.simulation.SimViolation;

/** A witness stores no commands and never leads. Every other node stores all entries completely. */
final class WitnessChecker {
    static final String PROPERTY = "only witnesses lack data";

    private WitnessChecker() {}

    /** A node's log contains an entry. */
    static void onEntry(final int nodeId, final boolean isWitness, final long index, final int type) {
        if (type != EntryType.NO_OP && type != EntryType.MEMBERSHIP && isWitness != (type == EntryType.WITHHELD)) {
            throw new SimViolation(
                    PROPERTY,
                    "node=" + nodeId + " stores the wrong form of an entry: index=" + index + ", type="
                            + EntryType.name(type));
        }
    }

    /** A node becomes leader. */
    static void onLeader(final int nodeId, final boolean isWitness, final long term) {
        require(!isWitness, PROPERTY, "node=%d is a witness, and leads term=%d", nodeId, term);
    }
}
