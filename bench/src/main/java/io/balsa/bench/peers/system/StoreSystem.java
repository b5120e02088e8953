package io.balsa.bench.peers.system;

/** A system that is also a key-value store. Its keys have numbers, which start at 0. Threading: one thread. */
public interface StoreSystem extends PeerSystem {
    /** Returns whether this store can run a kind of load. */
    boolean supports(StoreLoad.Kind kind);

    /**
     * Writes the keys of a load, starting at key 0, and waits until they are stored.
     *
     * @throws IllegalStateException if the store does not accept them
     */
    void fill(PeerSetup setup, StoreLoad load, int valueBytes);

    /**
     * Opens {@link PeerSetup#clients} connections to the leader. With etcd's API, each connection has at most one outstanding request.
     *
     * @throws IllegalStateException if the client finds no leader within {@link PeerSetup#CONNECT_TIMEOUT}
     */
    PeerClient connect(PeerSetup setup, StoreLoad load, int valueBytes);
}
