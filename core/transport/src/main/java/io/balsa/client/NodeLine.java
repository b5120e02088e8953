package io.balsa.client;

import io.balsa.client.connection.Welcome;
import io.balsa.client.connection.WrongPort;
import io.balsa.codec.sbe.client.MessageHeaderDecoder;
import io.balsa.link.FrameSink;
import io.balsa.link.MemberAddress;
import io.balsa.link.SendBuffer;
import java.io.IOException;
import java.util.Collection;
import java.util.List;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Carries the messages of a {@link MemberConnection} to one node at a time: a {@link SocketLine}, or a {@link ClientChannel} of a shared
 * connection. An {@link IOException} means that the node is lost.
 *
 * <p>Threading: one owner.
 */
interface NodeLine extends FrameSink {
    /** Receives what arrives on a line. Buffers are borrowed. */
    interface Receiver {
        /** Receives a message during {@link #poll}; see {@link io.balsa.client.connection.MessageReader.Handler}. */
        boolean onMessage(MessageHeaderDecoder header, DirectBuffer buffer, int offset, int length) throws IOException;

        /** Receives a message between two polls. Never throws, because the caller also serves other groups. */
        void onMessageBetweenPolls(
                MessageHeaderDecoder header, DirectBuffer buffer, int offset, int length, long nowNs);

        /** Called when the node reports that it is still running a query of this client. */
        void onBusy();

        /** Returns the session to name in the hello, or 0. */
        long sessionId();

        void onWrongPort(WrongPort wrong);

        /** Called between two polls, when the host of the last reported leader can be reached again. */
        void onLeaderReachable(long nowNs);
    }

    /** Starts to connect, and sends the hello as soon as possible. */
    void open(MemberAddress address, long nowNs) throws IOException;

    /** Continues to connect, or passes the received messages on. */
    void poll(long nowNs) throws IOException;

    /** Ends the handshake. */
    void onWelcome(Welcome welcome, long nowNs) throws IOException;

    /** Checks that a node which serves this client is still alive. */
    default void watch(final long nowNs) throws IOException {}

    /** Returns the time at which {@link #poll} and {@link #watch} are due even if no message arrives. */
    long dueNs(long nowNs);

    /** Returns the buffer for messages that are encoded in place. They keep their order with those of {@link #append}. */
    SendBuffer sendBuffer();

    /** Returns the buffer for one short message before {@link #close}. That message may overtake others. */
    default SendBuffer lastSendBuffer() {
        return sendBuffer();
    }

    /** Allocates what {@link #append} needs for a frame of this length. */
    void reserve(int frameLength);

    void flush(long nowNs) throws IOException;

    /** Returns whether no frame waits for {@link #flush}. */
    boolean isFlushed();

    /** Updates the events that the selector waits for. */
    default void updateInterest() {}

    /** Releases the memory that long or many messages have taken. */
    default void trim() {}

    /** Called before the line closes because of a problem. */
    default void onFailed(final MemberAddress address, final long nowNs) {}

    /** Closes the line until the next {@link #open}, and discards unsent frames. */
    void close();

    /** Returns the hosts that the client has heard of on other lines. */
    default List<MemberAddress> otherHosts() {
        return List.of();
    }

    /** Returns the hosts that the current node has listed: to the connection that this line shares, or else to this line. */
    default Collection<MemberAddress> hostsOfNode(final List<MemberAddress> toThisLine) {
        return toThisLine;
    }

    /** Returns whether other lines have found that a host cannot be reached. */
    default boolean isDown(final MemberAddress host) {
        return false;
    }

    /** Returns how long the search for the leader waits, in place of a time that suits a single client. */
    default long stretch(final long usualNs) {
        return usualNs;
    }

    /**
     * Like {@link #stretch}, for a wait that the node will end when it reports the result of an election.
     *
     * @param lostLeader the host that the node still reports as the leader, and that {@link #isDown}; null if it reports none
     */
    default long awaitElection(final long usualNs, final @Nullable MemberAddress lostLeader) {
        return usualNs;
    }

    /**
     * Returns the pause before the next attempt of the search.
     *
     * @param hasListened whether the last attempt has waited in vain for a report
     */
    default long pauseNs(final long usualNs, final boolean hasListened) {
        return usualNs;
    }

    /** Called when the search for the leader has a result. */
    default void onSearchEnded() {}
}
