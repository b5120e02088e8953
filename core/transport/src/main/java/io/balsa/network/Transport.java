package io.balsa.network;

import java.nio.ByteBuffer;
import java.util.Collection;
import org.agrona.DirectBuffer;

/**
 * Sends complete messages between the members of a cluster. Messages to a peer arrive in order, and at most once.
 *
 * <p>An accepted message may still be lost if the connection breaks. It is never changed, and never reaches the wrong
 * member.
 *
 * <p>Threading: all calls come from one thread. Ownership: buffers given to {@code offer} are borrowed for the call. Bytes that cannot be
 * written immediately are copied.
 */
public interface Transport extends AutoCloseable {
    /**
     * Sends a message. It is accepted as a whole or not at all.
     *
     * @param message a sealed {@link io.balsa.codec.WireFrame} with everything before the body
     * @param body bytes that follow, from position to limit; may be empty. Its position may change
     * @return false if the message was not accepted, because the peer is not connected or its queue is full
     */
    boolean offer(int peerId, DirectBuffer message, int offset, int length, ByteBuffer body);

    /** Allows the transport to hold short messages back until {@link #flush}, from now on. Many messages then share one write. */
    default void batchWrites() {
        // Optional: by default, each message is sent at once.
    }

    /** Sends the messages that were held back; see {@link #batchWrites}. */
    default void flush() {
        // Nothing is held back by default.
    }

    /** Returns true if it is already known that a message with a body would be refused. The caller then need not read the body. */
    default boolean refusesBodies(final int peerId) {
        return false;
    }

    /** Returns how many accepted bytes are still waiting in the queue for a peer, 0 if that is not known. */
    default int queuedBytes(final int peerId) {
        return 0;
    }

    /**
     * Returns the protocol version that this node and a peer use between them. Both agree on it when the connection is
     * opened.
     *
     * @return {@link ProtocolVersions#NONE} if there is no connection
     */
    int version(int peerId);

    /** Returns whether this node is connected to the peer and the handshake is complete. */
    default boolean isConnected(final int peerId) {
        return version(peerId) != ProtocolVersions.NONE;
    }

    /**
     * Replaces the list of nodes to which this node keeps connections. If a node stays in the list but has a new address, its connection
     * stays open. The default implementation does nothing, so the transport keeps its initial list.
     *
     * @param peers may include this node. Connections to nodes that are not in this list are closed, and the handler is not notified
     */
    default void setPeers(final Collection<PeerAddress> peers) {
        // Optional: if a transport does not implement this method, all members must be in the settings.
    }

    /**
     * Repeatedly tries to send the address of this node to each unconnected peer, until that peer is connected. The peer might not know
     * this node, or might know only its former address.
     */
    default void introduce(final Announcement own) {
        // Optional: if a transport does not implement this method, all members must be in the settings.
    }

    /**
     * Does all work that depends on time: opens connections and closes silent ones.
     *
     * @param nowNs time of a monotonic clock
     * @return the number of actions
     */
    int doWork(long nowNs);

    @Override
    void close();
}
