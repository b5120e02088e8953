package io.balsa.gateway.ring;

import org.agrona.DirectBuffer;

/**
 * Receives client requests from the {@link IngressRing}, in the order in which the gateway put them there.
 *
 * <p>If a method returns false, the request stays at the head of the ring and polling stops. The ring then fills up,
 * and the gateway stops reading from the clients' sockets. Threading: the consensus duty cycle. Ownership: buffers are
 * borrowed.
 */
public interface IngressHandler {
    /** Receives the {@linkplain Deadlines deadline} of a command or query, right before that request. By default, it is ignored. */
    default void onDeadline(final long deadlineNs) {}

    /**
     * Receives a command.
     *
     * @param buffer holds the payload of the log entry: a {@code CommandEntry} (see the entry schema), followed by the bytes of the command
     */
    boolean onCommand(long connectionId, long sessionId, long sequence, DirectBuffer buffer, int offset, int length);

    /**
     * Receives a request for a new session; {@code buffer} holds a complete {@code SessionOpenEntry}, which is the payload of the log
     * entry.
     */
    boolean onSessionOpen(long connectionId, long correlationId, DirectBuffer buffer, int offset, int length);

    /** Receives a request to close a session; {@code buffer} holds a complete {@code SessionCloseEntry}. */
    boolean onSessionClose(long connectionId, long correlationId, DirectBuffer buffer, int offset, int length);

    /** Receives a linearizable query. */
    boolean onQuery(long connectionId, long correlationId, DirectBuffer buffer, int offset, int length);

    /**
     * Receives a query that this node may answer without asking other nodes. By default, it is handled like a
     * linearizable query, which is always fresh enough.
     *
     * @param maxAgeNs maximum age of the state in nanoseconds; negative for a linearizable query that the leader may answer under its lease
     */
    default boolean onRelaxedQuery(
            final long connectionId,
            final long correlationId,
            final long maxAgeNs,
            final DirectBuffer buffer,
            final int offset,
            final int length) {
        return onQuery(connectionId, correlationId, buffer, offset, length);
    }

    /** Receives a request for a snapshot that contains everything acknowledged so far. */
    boolean onTakeSnapshot(long connectionId, long correlationId, byte[] credentials);

    /**
     * Receives a request for a piece of a snapshot file. By default, the request is ignored, and the client gives up after its timeout.
     *
     * @param index index of the last entry in the snapshot
     * @param offset offset in the file, in bytes
     * @param credentials the credentials that the client sent
     */
    default boolean onReadSnapshot(
            final long connectionId,
            final long correlationId,
            final long index,
            final long offset,
            final byte[] credentials) {
        return true;
    }

    /**
     * Receives a request for the events of a session. By default, the request is ignored, and the client keeps waiting.
     *
     * @param buffer contains the id of the session and the number of the last event that the client has, as two little-endian longs
     */
    default boolean onReceiveEvents(
            final long connectionId, final long correlationId, final DirectBuffer buffer, final int offset) {
        return true;
    }

    /**
     * Receives a request to change the members or the leader.
     *
     * @param operation code of a {@link io.balsa.codec.sbe.client.ClusterOperation}, or an unknown code from a newer release
     */
    boolean onChangeCluster(long connectionId, long correlationId, int operation, int nodeId, byte[] credentials);
}
