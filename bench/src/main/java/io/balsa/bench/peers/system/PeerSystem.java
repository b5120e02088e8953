package io.balsa.bench.peers.system;

import java.util.List;

/**
 * A replicated system that can be measured.
 *
 * <p>The system's state machine counts commands. After it has applied a command, it answers with the command's first 8
 * bytes, followed by the count. A key-value store has its own state machine, and answers in its own format.
 *
 * <p>Each node runs as a separate process, and listens on {@link PeerSetup#host}. Threading: one thread.
 */
public interface PeerSystem {
    /**
     * Returns the name that selects this system on the command line. For a system with its own module, this is the name of
     * the module's folder.
     */
    String name();

    /**
     * Returns this system with other settings or another client.
     *
     * @throws IllegalArgumentException if the system has no such variant
     */
    default PeerSystem variant(final String variant) {
        throw new IllegalArgumentException("no such variant: system=" + name() + ", variant=" + variant);
    }

    /**
     * Returns the display name and the version. Once the cluster runs, the title may also name what the system has chosen.
     *
     * @throws IllegalStateException if the system is not installed on this machine; the message says what to do
     */
    String title();

    /**
     * Returns the command that runs a node until it is killed. At its first start, the node has an empty folder, and creates the cluster
     * together with the other nodes. It must reach them through {@link PeerSetup#linkPort}.
     *
     * @param node zero-based number of the node
     */
    List<String> nodeCommand(PeerSetup setup, int node);

    /**
     * Opens a client and waits until a leader accepts its commands. Many clients may be open at the same time. Threading: any thread.
     * Several threads may call this method at the same time.
     *
     * @param commandBytes size of each command, at least 16
     * @throws IllegalStateException if the client finds no leader within {@link PeerSetup#CONNECT_TIMEOUT}
     */
    PeerClient connect(PeerSetup setup, int commandBytes);
}
