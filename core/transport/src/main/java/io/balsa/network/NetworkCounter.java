package io.balsa.network;

/**
 * The counters of a transport. They are 0 when the transport starts. Status pages show them with these names and in
 * this order.
 */
public enum NetworkCounter {
    /** Messages accepted for sending. */
    MESSAGES_SENT,
    /** Bytes written to connections. */
    BYTES_SENT,
    /** Write calls on sockets. One call can write several queued messages. */
    WRITES,
    /** Socket writes that sent only part of the data. The rest waits in the peer's queue. */
    PARTIAL_WRITES,
    /** Messages rejected because the peer's queue was full. */
    BACK_PRESSURED,
    /** Complete messages received. */
    MESSAGES_RECEIVED,
    /** Bytes read from connections. */
    BYTES_RECEIVED,
    /** Reads from connections. */
    READS,
    /** Append requests not accepted because the disk is full. The leader sends them again. */
    APPENDS_WITHOUT_ROOM,
    /** Messages that were damaged, too long, invalid or of a wrong version. The connection is closed after each such message. */
    BAD_MESSAGES,
    /**
     * Connections that did not start with a valid Hello. The other side of such a connection is not a member, or is not
     * a Balsa node.
     */
    BAD_HANDSHAKES,
    /** Connections closed because the handshake took too long. */
    HANDSHAKE_TIMEOUTS,
    /** Connections that this node rejected: wrong cluster, wrong target, unknown node, no common version, or an outdated connection. */
    HANDSHAKES_REFUSED,
    /** Connections that another node rejected. */
    REFUSED_BY_PEER,
    /** Attempts to connect that failed. */
    CONNECTS_FAILED,
    /** Connections that were opened between this node and other members. */
    CONNECTIONS_OPENED,
    /** Connections between this node and other members that have ended, for any reason. */
    CONNECTIONS_LOST,
    /** Connections that ended because the same member opened a newer one. */
    CONNECTIONS_REPLACED,
    /** Connections that were closed because nothing was received for too long. */
    CONNECTIONS_SILENT
}
