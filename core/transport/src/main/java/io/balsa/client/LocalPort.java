package io.balsa.client;

import io.balsa.link.Link;
import io.balsa.link.MemberAddress;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The port of a node for clients of the same process. Its connections use memory instead of sockets. A client gets it from a
 * {@link ClientConfig.LocalNode}.
 *
 * <p>Threading: any thread.
 */
public interface LocalPort {
    /** Returns the id of the node's cluster. */
    long clusterId();

    /** Returns the address at which clients on the network reach this node. */
    MemberAddress address();

    /** Returns the addresses at which clients on the network reach the members. */
    List<MemberAddress> members();

    /**
     * Connects a client.
     *
     * @param sendBytes number of bytes that the client wants to write in one call
     * @param wakeClient wakes the client's thread; if the thread is not waiting, its next wait must end at once
     * @return null if the node has closed the port
     */
    @Nullable
    Link connect(int sendBytes, Runnable wakeClient);

    /** Returns whether the calling thread is one that answers depend on, such as a loop or an apply thread. It must not wait for them. */
    boolean isOnNodeThread();
}
