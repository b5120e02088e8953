package io.balsa.bench.peers.system;

import io.balsa.bench.load.CommandPort;

/** A client of a measured system. The tags of its commands start at 0. Threading: see {@link CommandPort}. */
public interface PeerClient extends CommandPort, AutoCloseable {
    /** Returns the current leader as a node number; numbers start at 0. This method may send a request to find the leader. */
    default int leader() {
        throw new UnsupportedOperationException("the system has several leaders");
    }

    /**
     * Checks the system's data against the answers so far. It is called after each measured load.
     *
     * @throws IllegalStateException if the data is wrong
     */
    default void check() {}

    @Override
    void close();
}
