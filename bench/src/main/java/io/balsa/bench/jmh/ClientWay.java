package io.balsa.bench.jmh;

/** How a client reaches the nodes that run in the same process. */
public enum ClientWay {
    /** Through memory. */
    MEMORY,
    /** Through a socket on loopback. */
    SOCKET
}
