package io.balsa.bench.peers.system;

/** A system that is also a key-value store with etcd's API. Its keys are numbered from 0. Threading: one thread. */
public interface StoreSystem extends PeerSystem {
    /**
     * Writes the first keys, and waits until they are stored.
     *
     * @throws IllegalStateException if the store does not accept them
     */
    void fill(PeerSetup setup, int keys, int valueBytes);

    /**
     * Opens {@link PeerSetup#clients} connections to the leader. Each has at most one outstanding request.
     *
     * @throws IllegalStateException if it finds no leader within {@link PeerSetup#CONNECT_TIMEOUT}
     */
    PeerClient connect(PeerSetup setup, StoreLoad load, int valueBytes);
}
