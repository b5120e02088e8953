package io.balsa.node;

import io.balsa.codec.sbe.storage.StageSampleEncoder;

/**
 * The stages that a command goes through on the leader. The time of each stage can be recorded. The stages follow each other in the order
 * listed. Only {@link #DURABLE} happens in parallel to the others. The step numbers refer to the description of the package
 * {@code io.balsa}.
 */
public enum CommandStage {
    /** Steps 1 and 2: the duty cycle has read the sockets, and the request is in the ingress ring. */
    RECEIVED(StageSampleEncoder.receivedNsEncodingOffset()),
    /** Steps 3 to 5: the requests of this cycle were taken from the ring, and their bytes are in the append buffer. */
    APPENDED(StageSampleEncoder.appendedNsEncodingOffset()),
    /** Step 6b: the transport has accepted the entry for at least one other member. A cluster with one node never reaches this stage. */
    SENT(StageSampleEncoder.sentNsEncodingOffset()),
    /** Step 6a: the leader has synced the entry to its disk, and the duty cycle has noticed this. */
    DURABLE(StageSampleEncoder.durableNsEncodingOffset()),
    /** Steps 7 and 8: a quorum has the entry, and the core has reported it as committed. */
    COMMITTED(StageSampleEncoder.committedNsEncodingOffset()),
    /** Step 9: the commands of this cycle are applied, and their responses are in the egress ring. */
    APPLIED(StageSampleEncoder.appliedNsEncodingOffset()),
    /** Step 10: the answers of this cycle were written to the clients' sockets, except for bytes that did not fit. */
    ANSWERED(StageSampleEncoder.answeredNsEncodingOffset());

    private final int offset;

    CommandStage(final int offset) {
        this.offset = offset;
    }

    /**
     * Returns the offset of this stage's timestamp within a recorded sample, in bytes.
     *
     * @hidden for the node
     */
    public int offset() {
        return offset;
    }
}
