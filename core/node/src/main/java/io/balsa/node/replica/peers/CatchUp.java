package io.balsa.node.replica.peers;

/**
 * How far a replica has got.
 *
 * @param receivedParts grows while its host receives a snapshot. That may be one of another group, behind which this replica waits
 */
public record CatchUp(long appliedIndex, long receivedParts) {
    /** Stands for a peer that has not answered. */
    public static final CatchUp NONE = new CatchUp(0, 0);
}
