package io.balsa.protobuf.mixed;

import io.balsa.consensus.raw.ConfChange;
import java.util.function.Consumer;

/** A node of either library, with its storage. Inputs have no visible effect before {@link #work}. Refused requests are dropped. */
interface Peer {
    /** Stores a snapshot with index 1 and term 1, whose voters are the nodes from 1 on. */
    void found(int voterCount);

    /** Starts from the storage, with random limits. A running node loses all else. */
    void start();

    void tick();

    void step(byte[] message);

    void propose(byte[] data);

    void propose(ConfChange change);

    void read(byte[] context);

    void transfer(int targetId);

    void reportSnapshot(int peerId, boolean hasArrived);

    /** Stores a snapshot of the machine, and deletes the entries up to an index. */
    void compact(long index);

    /** Precedes {@link #work}, so that all nodes of another process share one round trip. */
    default void prepareWork() {}

    /** Stores, sends and applies. */
    void work(Consumer<byte[]> network);

    Machine machine();
}
