package io.balsa.network;

import io.balsa.link.MemberAddress;
import java.io.IOException;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.Proxy;
import java.net.Socket;
import java.net.SocketException;
import java.net.UnknownHostException;
import java.nio.channels.DatagramChannel;

/** Finds the address that this machine uses to connect to another machine. Also recognizes addresses that no other machine can use. */
public final class OwnHost {
    private static final int CONNECT_MS = 500;

    private OwnHost() {}

    /** Returns whether a host is known, and has a loopback address. Blocks while a name is resolved. */
    public static boolean isLoopback(final String host) {
        final InetAddress address = new InetSocketAddress(host, 0).getAddress();
        return address != null && address.isLoopbackAddress();
    }

    /** Returns whether a host is known, and has an address of this machine. Blocks while a name is resolved. */
    public static boolean isHere(final String host) {
        final InetAddress address = new InetSocketAddress(host, 0).getAddress();
        return address != null && !isForeign(address);
    }

    /**
     * Returns whether a host is another machine. A name may still lead to the former address of this one, so it counts only if that address
     * accepts a connection. Blocks for that connection, and while a name is resolved.
     */
    public static boolean isElsewhere(final String host, final int port) {
        final InetSocketAddress target = new InetSocketAddress(host, port);
        if (target.isUnresolved() || !isForeign(target.getAddress())) {
            return false;
        }
        if (host.equals(target.getAddress().getHostAddress()) || host.contains(":")) {
            return true;
        }
        try (Socket socket = new Socket(Proxy.NO_PROXY)) {
            socket.connect(target, CONNECT_MS);
            return true;
        } catch (final IOException e) {
            return false;
        }
    }

    private static boolean isForeign(final InetAddress address) {
        try {
            return !address.isLoopbackAddress()
                    && !address.isAnyLocalAddress()
                    && NetworkInterface.getByInetAddress(address) == null;
        } catch (final SocketException e) {
            return false;
        }
    }

    /**
     * Returns the local address that this machine uses to connect to another machine. The result can be used as a host in the settings.
     * Sends nothing to the other machine.
     *
     * @param other address of the other machine, as {@code host:port}; the call blocks while a name is resolved
     * @throws IOException if the name is unknown, or there is no route
     */
    public static String towards(final String other) throws IOException {
        final InetSocketAddress target = MemberAddress.parse(other).resolve();
        if (target.isUnresolved()) {
            throw new UnknownHostException(target.getHostString());
        }
        try (DatagramChannel channel = DatagramChannel.open()) {
            final InetAddress own = ((InetSocketAddress) channel.connect(target).getLocalAddress()).getAddress();
            // Remove the IPv6 scope: it names a network interface, which means nothing on other machines.
            final String text = InetAddress.getByAddress(own.getAddress()).getHostAddress();
            return own instanceof Inet6Address ? "[" + text + "]" : text;
        }
    }

    /**
     * Returns whether an address is a loopback address on every machine.
     *
     * @param address {@code host:port}; the call blocks while a name is resolved
     */
    public static boolean isLoopbackEverywhere(final String address) {
        final InetSocketAddress found = MemberAddress.parse(address).resolve();
        return !found.isUnresolved() && isLoopbackEverywhere(found.getHostString(), found.getAddress());
    }

    /**
     * Returns whether every machine resolves {@code host} to a loopback address. This is true for a loopback IP address and for the name
     * {@code localhost}. It is false for a machine's own name: Debian resolves that name to a loopback address, but other machines do not.
     *
     * @param address the address of the host on this machine
     */
    public static boolean isLoopbackEverywhere(final String host, final InetAddress address) {
        return address.isLoopbackAddress()
                && (host.equals(address.getHostAddress()) || host.contains(":") || "localhost".equalsIgnoreCase(host));
    }
}
