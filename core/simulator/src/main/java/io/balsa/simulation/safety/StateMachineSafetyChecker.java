package io.balsa.simulation.safety;

import io.balsa.simulation.LongTable;
import io.balsa.simulation.SimViolation;

/** No two nodes have different entries or states at a committed or applied index (Raft paper, figure 3). */
public final class StateMachineSafetyChecker {
    public static final String PROPERTY = "state machine safety";

    private final CommittedLog committed;
    private final LongTable states = new LongTable();

    StateMachineSafetyChecker(final CommittedLog committed) {
        this.committed = committed;
    }

    /**
     * A node learned that an entry is committed.
     *
     * @param nodeTerm term of the node
     */
    void onCommitted(final int nodeId, final long nodeTerm, final long index, final long term, final long content) {
        if (index == committed.lastIndex() + 1) {
            committed.add(index, term, content, nodeTerm);
            return;
        }
        if (committed.termAt(index) != term || committed.contentAt(index) != content) {
            throw new SimViolation(
                    PROPERTY,
                    "node=" + nodeId + " commits another entry: index=" + index + ", term=" + term + ", others' term="
                            + committed.termAt(index));
        }
    }

    /** A node applied a command; {@code stateHash} covers all commands applied so far. */
    public void onApplied(final int nodeId, final long index, final long stateHash) {
        final long before = states.putIfAbsent(index, stateHash);
        if (before != LongTable.NONE && before != stateHash) {
            throw new SimViolation(PROPERTY, "node=" + nodeId + " has another state: index=" + index);
        }
    }
}
