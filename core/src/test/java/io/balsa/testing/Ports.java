package io.balsa.testing;

import io.balsa.client.FreePorts;

/**
 * Ports for nodes whose addresses must be known before they listen, and that may stop and start again.
 *
 * <p>The ports are below the range that the kernel uses for outgoing connections. Otherwise such a connection could take the port of a node
 * that is down for a moment. Each port is returned once, and each JVM begins at a different port.
 */
public final class Ports {
    private static final int FIRST = 12_000;
    private static final int COUNT = 20_000;
    /**
     * Distance between the first ports of two JVMs that started one after the other. The golden ratio also keeps the ports of more than two
     * JVMs apart.
     */
    private static final int STEP = 12_361;

    private static int next = FIRST + (int) (ProcessHandle.current().pid() * STEP % COUNT);

    private Ports() {}

    /** Returns a port on which no program listens. */
    public static synchronized int free() {
        final int port = FreePorts.find(next < FIRST + COUNT ? next : FIRST, 1).get(0);
        next = port + 1;
        return port;
    }
}
