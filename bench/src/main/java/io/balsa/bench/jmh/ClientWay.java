package io.balsa.bench.jmh;

/** How a client reaches the nodes. The client and the nodes run in one process. */
public enum ClientWay {
    /** Through memory. */
    MEMORY,
    /** Through a socket on loopback. */
    SOCKET
}
