package io.balsa.rig;

import java.io.IOException;
import java.net.ServerSocket;

/**
 * Ports for processes whose addresses must be known before they listen, and that may stop and start again. A port is returned again only
 * after all others, and each JVM begins at a different port.
 *
 * <p>Threading: any.
 */
public final class Ports {
    /** Below the range that the kernel uses for outgoing connections, which could take the port of a node that is down for a moment. */
    private static final Ports USUAL = new Ports(12_000, 20_000);

    /** The first ports of JVMs that started one after the other are this share of the range apart. It also separates more than two. */
    private static final double GOLDEN_RATIO = 0.618_033_988_75;

    private final int first;
    private final int count;
    private int next;

    /** Creates a range of ports. */
    public Ports(final int first, final int count) {
        this.first = first;
        this.count = count;
        next = (int) (ProcessHandle.current().pid() * GOLDEN_RATIO % 1 * count);
    }

    /** Returns a port of the usual range on which no program listens. */
    public static int free() {
        return USUAL.take();
    }

    /** Returns a port of this range on which no program listens. */
    public synchronized int take() {
        for (int tried = 0; tried < count; tried++) {
            final int port = first + next;
            next = (next + 1) % count;
            if (isFree(port)) {
                return port;
            }
        }
        throw new IllegalStateException("no port is free: ports=" + this);
    }

    private static boolean isFree(final int port) {
        try (ServerSocket socket = new ServerSocket(port)) {
            return socket.isBound();
        } catch (final IOException e) {
            return false;
        }
    }

    @Override
    public String toString() {
        return first + " to " + (first + count - 1);
    }
}
