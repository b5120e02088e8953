package io.balsa.client;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;

/** Finds free TCP ports on this machine. Another process may take such a port before the caller uses it. */
public final class FreePorts {
    private static final int MAX_PORT = 65_535;
    private static final int CONNECT_TIMEOUT_MS = 5_000;

    private FreePorts() {}

    /**
     * Returns free ports in ascending order.
     *
     * @param first lowest port to check, 1 to 65535
     * @param count number of ports, at least 0
     * @throws IllegalStateException if there are not enough free ports
     */
    public static List<Integer> find(final int first, final int count) {
        final List<Integer> ports = new ArrayList<>();
        for (int port = first; ports.size() < count; port++) {
            if (port > MAX_PORT) {
                throw new IllegalStateException(
                        "not enough free ports: first=" + first + ", wanted=" + count + ", found=" + ports.size());
            }
            if (isFree(port)) {
                ports.add(port);
            }
        }
        return ports;
    }

    /**
     * Checks that a process could listen on a port now.
     *
     * @throws IOException if the port is in use, or the host is not this machine
     */
    public static void check(final String host, final int port) throws IOException {
        try (ServerSocket socket = new ServerSocket()) {
            socket.bind(new InetSocketAddress(host, port));
        }
    }

    /**
     * Checks that a local port is free, and that it is reachable through {@code otherHost} and {@code otherPort}. Listens on the local
     * port, and then connects to that other address.
     *
     * @throws IOException if the port is not free, or the other address accepts no connection
     */
    public static void checkReachable(final String host, final int port, final String otherHost, final int otherPort)
            throws IOException {
        try (ServerSocket listener = new ServerSocket();
                Socket socket = new Socket(Proxy.NO_PROXY)) {
            listener.bind(new InetSocketAddress(host, port));
            socket.connect(new InetSocketAddress(otherHost, otherPort), CONNECT_TIMEOUT_MS);
        }
    }

    private static boolean isFree(final int port) {
        try (ServerSocket socket = new ServerSocket(port)) {
            return socket.isBound();
        } catch (final IOException e) {
            return false;
        }
    }
}
