package io.balsa.simulation.tcp;

import java.util.ArrayList;
import java.util.List;

/** The path between two hosts. Data that would arrive during a cut arrives afterwards, because TCP sends it again. */
final class SimRoute {
    private final List<SimStream> held = new ArrayList<>();
    private final List<SimSocket> sockets = new ArrayList<>();
    /** The host whose name comes first. */
    private final String first;

    private int cutsToFirst;
    private int cutsToOther;
    private int firewalls;
    private long delayNs;
    private double nsPerByte;

    SimRoute(final String first) {
        this.first = first;
    }

    /** Returns whether a host does not receive from the other one. */
    boolean isDeaf(final String host) {
        return (host.equals(first) ? cutsToFirst : cutsToOther) > 0;
    }

    /** Starts or ends a time in which a host does not receive from the other one; several may overlap. */
    void deafen(final String host, final boolean begins) {
        if (host.equals(first)) {
            cutsToFirst += begins ? 1 : -1;
        } else {
            cutsToOther += begins ? 1 : -1;
        }
        if (!isDeaf(host)) {
            final List<SimStream> all = List.copyOf(held);
            held.clear();
            all.forEach(SimStream::sendAgain);
        }
    }

    /** See {@link SimTcp#firewall}. */
    void firewall(final boolean begins) {
        firewalls += begins ? 1 : -1;
        if (begins) {
            reset();
        }
    }

    boolean hasFirewall() {
        return firewalls > 0;
    }

    /** See {@link SimTcp#slowDown}. */
    void slowDown(final long newDelayNs, final long bytesPerSecond) {
        delayNs = newDelayNs;
        nsPerByte = 1e9 / (double) bytesPerSecond;
    }

    long delayNs() {
        return delayNs;
    }

    /** Returns the time in which a number of bytes passes; 0 if the bandwidth has no limit. */
    long transferNs(final long bytes) {
        return (long) ((double) bytes * nsPerByte);
    }

    /** Adds a connection. */
    void add(final SimSocket client, final SimSocket server) {
        sockets.removeIf(socket -> !socket.isOpen());
        sockets.add(client);
        sockets.add(server);
    }

    /** Breaks all connections. */
    void reset() {
        sockets.forEach(socket -> socket.onArrived(SimStream.RESET));
        sockets.clear();
    }

    /** Delays the next arrival on a stream. */
    void hold(final SimStream stream) {
        held.add(stream);
    }
}
