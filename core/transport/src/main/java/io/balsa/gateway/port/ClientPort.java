package io.balsa.gateway.port;

import io.balsa.access.Caller;
import io.balsa.client.LocalPort;
import io.balsa.client.hosts.FoundingDesk;
import io.balsa.client.hosts.HostDesk;
import io.balsa.gateway.ring.EgressRing;
import java.util.Map;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/**
 * The port through which clients reach a node. It puts their requests on the {@code IngressRing} and sends them the answers from the
 * {@link EgressRing}.
 *
 * <p>Threading: the node's duty cycle. {@code io.balsa.gateway.ClientGateway} implements the port for the network.
 */
public interface ClientPort extends AutoCloseable {

    /**
     * Returns the port for clients that run in the same process as the node.
     *
     * @throws UnsupportedOperationException if there is no such port; the default implementation always throws
     */
    default LocalPort localPort() {
        throw new UnsupportedOperationException("this node has no port for clients that run in the same process: port="
                + getClass().getName());
    }

    /**
     * Notes a thread on which the answers depend; see {@link LocalPort#isOnNodeThread}. Any thread may call this.
     *
     * @hidden only a port with a {@link #localPort} needs it
     */
    default void onNodeThread(final Thread thread) {}

    /**
     * Reads the requests of clients that run in the same process as the node. Returns the number of connections read. Requests from the
     * network arrive through the selector.
     */
    default int takeIn() {
        return 0;
    }

    /** Returns whether {@link #takeIn} has work to do. If so, the node's thread must not go to sleep. */
    default boolean isPending() {
        return false;
    }

    /**
     * Sends answers to the clients, and does periodic work such as checking timeouts.
     *
     * @param nowNs current time of a monotonic clock
     * @return amount of work done
     */
    int doWork(long nowNs);

    /**
     * Sets the guard that decides which client may use a session. A port that does not authenticate its clients may ignore the guard, as
     * the default implementation does.
     */
    default void guardSessions(final SessionGuard guard) {}

    /**
     * Returns the user name in the certificate of a connection; empty if there is none, or if the connection is closed. If the node has an
     * apply thread, that thread calls this method, too.
     */
    default String userOf(final long connectionId) {
        return "";
    }

    /**
     * Returns what a connection proves about its client, or null if it is closed. Threading: as {@link #userOf}.
     *
     * @hidden only the node uses it
     */
    default @Nullable Caller callerOf(final long connectionId) {
        return Caller.client(userOf(connectionId));
    }

    /**
     * Updates the addresses of the leader and the other members, which the port reports to clients. The default implementation does
     * nothing, so the port still reports the addresses from its settings.
     *
     * @param addresses client addresses as {@code host:port}, by node id; this node is included. The text is empty for a member whose
     *     address is not known
     * @param isMember returns whether a node is in the current membership; borrowed for the call
     */
    default void setMembers(final Map<Integer, String> addresses, final IntPredicate isMember) {
        // If a port does not override this method, its settings must contain the addresses of all members.
    }

    /**
     * Tells a client that its query is still running, so that the client does not repeat it on another node.
     *
     * <p>Threading: another thread, while the duty cycle is inside that query.
     */
    default void tellBusy(final long connectionId) {}

    /**
     * Starts to serve a group. Call this before the group reports a leader.
     *
     * @hidden only the host uses it
     */
    default void addGroup(final ServedGroup group) {}

    /**
     * Stops serving a group, and closes its channels. A new port serves group 0, so a host with many groups first removes that group.
     *
     * @hidden only the host uses it
     */
    default void removeGroup(final int groupId) {}

    /**
     * Closes a channel whose requests the host cannot hold. The client opens another channel, and sends its unanswered requests again.
     *
     * @hidden only the host uses it
     */
    default void shed(final long connectionId) {}

    /**
     * Returns whether a channel is still open. Any thread may call this.
     *
     * @hidden only the host uses it
     */
    default boolean isOpen(final long connectionId) {
        return true;
    }

    /**
     * Sets the receiver of the requests for the host itself.
     *
     * @hidden only the host uses it
     */
    default void useDesk(final HostDesk desk) {}

    /**
     * Sets what tells clients about the beginning of the cluster.
     *
     * @hidden only nodes and hosts use it
     */
    default void useFounding(final FoundingDesk founding) {}

    /** Returns the counters of the port. */
    GatewayCounters counters();

    /** Sends as many answers from the egress ring as possible, then disconnects the clients. */
    @Override
    void close();
}
