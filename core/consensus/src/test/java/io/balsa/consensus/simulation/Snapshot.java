package io.balsa.consensus.simulation;

import io.balsa.consensus.membership.Membership;

/**
 * A state machine's state, which is simply the applied log.
 *
 * @param membership membership after the last entry
 * @param entries entries from index 1 to the last; never changed
 */
public record Snapshot(Membership membership, SimulatedLog entries) {
    /** Returns the index of the last entry. */
    public long index() {
        return entries.lastIndex();
    }

    /** Returns the term of the last entry. */
    public long term() {
        return entries.termAt(index());
    }

    @Override
    public String toString() {
        return "snapshot=" + index() + "/" + term();
    }
}
