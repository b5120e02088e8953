package io.balsa.archive;

import io.balsa.codec.sbe.storage.ArchiveHeadEncoder;
import io.balsa.log.state.Origin;

/**
 * Identifies the log in an archive.
 *
 * @param clusterId id of the cluster
 * @param origin the log's random id (see {@link Origin}), 0 if not known
 * @param stateMachine name of the state machine's class, empty if not known
 */
public record ArchiveOwner(long clusterId, long origin, String stateMachine) {
    /** Truncates the name of the state machine so that it fits into the first record of an archive file. */
    public ArchiveOwner {
        stateMachine =
                stateMachine.substring(0, Math.min(stateMachine.length(), ArchiveHeadEncoder.stateMachineLength()));
    }

    /** Returns whether this owner and {@code other} identify different logs. Origins are compared only if both are known. */
    public boolean differsFrom(final ArchiveOwner other) {
        return clusterId != other.clusterId || (origin != 0 && other.origin != 0 && origin != other.origin);
    }

    @Override
    public String toString() {
        return "cluster " + clusterId + " with origin " + Origin.text(origin);
    }
}
