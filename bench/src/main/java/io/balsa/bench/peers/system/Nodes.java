package io.balsa.bench.peers.system;

import java.io.IOException;

/** The node processes of a running cluster, numbered from 0. Threading: one thread, except {@link #counter}. */
public interface Nodes {
    /** Returns the cluster. */
    PeerSetup setup();

    /** Starts a killed node again, without waiting until it accepts commands. */
    void start(int node) throws IOException;

    /** Kills a node with SIGKILL, and waits until its process has ended. */
    void kill(int node) throws IOException;

    /** Kills a node and deletes its data. */
    void wipe(int node) throws IOException;

    /** Starts all nodes. */
    default void startAll() throws IOException {
        for (int node = 0; node < setup().nodes(); node++) {
            start(node);
        }
    }

    /** Kills all nodes. They can start again with the same data. */
    default void killAll() throws IOException {
        for (int node = 0; node < setup().nodes(); node++) {
            kill(node);
        }
    }

    /** Returns a number from a file in {@code /proc/PID} of a node; 0 if it is unknown. */
    long counter(int node, String file, String name) throws IOException;

    /** Fails if a node has ended by itself. The other nodes would continue with less work. */
    void check() throws IOException;
}
