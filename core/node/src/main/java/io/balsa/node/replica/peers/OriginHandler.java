package io.balsa.node.replica.peers;

import io.balsa.consensus.OriginReport;
import org.agrona.DirectBuffer;

/** Receives the events that concern the origins (random ids) of logs. Threading: the transport's thread. */
public interface OriginHandler {
    /** For a group whose logs have no origin. */
    OriginHandler NONE = new OriginHandler() {};

    /** Called when a connection to a peer is ready, and again when the connection has ended. */
    default void onConnection(final int peerId) {}

    /** Receives the origin of a peer's log. */
    default void onReport(final int from, final OriginReport origin) {}

    /** Called after each message from a peer whose log is foreign, according to the core. */
    default void onForeign(final int peerId) {}

    /** Called just before entries are written to the log. They replace any old entries from {@code firstIndex} on. */
    default void beforeEntriesWritten(
            final long firstIndex, final DirectBuffer frames, final int offset, final int endOffset) {}
}
