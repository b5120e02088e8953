package io.balsa.consensus.simulation;

import io.balsa.consensus.Raft;
import io.balsa.consensus.SnapshotVerdict;

/** The receiver of a {@link Message}: a core and the code around it. */
public interface Receiver {
    /** Returns the core. */
    Raft raft();

    /** Returns the log of the node. */
    SimulatedLog log();

    /**
     * Returns how many of the first entries of an append the log has room for, or already has.
     *
     * @param prevIndex index before the first entry
     * @param term term of all entries
     */
    default int room(final long prevIndex, final long term, final int entryCount) {
        return entryCount;
    }

    /**
     * Writes the entries of an append to the log, and replaces all existing ones from there on.
     *
     * @param firstIndex index of the first entry to write
     * @param prevIndex index before the first of {@code values}
     * @param term term of all entries
     */
    void write(long firstIndex, long prevIndex, long term, long[] values);

    /** The core has decided about an offer. */
    void onSnapshotOffer(Message.SnapshotOffer offer, SnapshotVerdict verdict);
}
