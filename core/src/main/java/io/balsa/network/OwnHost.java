package io.balsa.network;

import io.balsa.link.MemberAddress;
import java.io.IOException;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.nio.channels.DatagramChannel;

/** Finds the address that this machine has in the network of another one. */
public final class OwnHost {
    private OwnHost() {}

    /**
     * Returns the address from which this machine connects to another one, in the form of a setting. Sends nothing to that machine.
     *
     * @param other {@code host:port}; the call blocks while a name is resolved
     * @throws IOException if the name is unknown, or there is no route
     */
    public static String towards(final String other) throws IOException {
        final InetSocketAddress target = MemberAddress.parse(other).resolve();
        if (target.isUnresolved()) {
            throw new UnknownHostException(target.getHostString());
        }
        try (DatagramChannel channel = DatagramChannel.open()) {
            final InetAddress own = ((InetSocketAddress) channel.connect(target).getLocalAddress()).getAddress();
            // The name of a network interface means nothing on other machines.
            final String text = InetAddress.getByAddress(own.getAddress()).getHostAddress();
            return own instanceof Inet6Address ? "[" + text + "]" : text;
        }
    }
}
