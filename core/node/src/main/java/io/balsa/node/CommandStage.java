package io.balsa.node;

/**
 * The stages that a command goes through on the leader. The time of each stage can be recorded. The stages follow each other in the order
 * listed. Only {@link #DURABLE} happens in parallel to the others. The step numbers refer to the description of the package
 * {@code io.balsa}.
 */
public enum CommandStage {
    /** Steps 1 and 2: the duty cycle has read the sockets, and the request is in the ingress ring. */
    RECEIVED,
    /** Steps 3 to 5: the requests of this cycle were taken from the ring, and their bytes are in the append buffer. */
    APPENDED,
    /** Step 6b: the transport has accepted the entry for at least one other member. A cluster with one node never reaches this stage. */
    SENT,
    /** Step 6a: the leader has synced the entry to its disk, and the duty cycle has noticed this. */
    DURABLE,
    /** Steps 7 and 8: a quorum has the entry, and the core has reported it as committed. */
    COMMITTED,
    /** Step 9: the commands of this cycle are applied, and their responses are in the egress ring. */
    APPLIED,
    /** Step 10: the answers of this cycle were written to the clients' sockets, except for bytes that did not fit. */
    ANSWERED
}
