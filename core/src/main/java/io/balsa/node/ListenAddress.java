package io.balsa.node;

import io.balsa.monitoring.Logs;
import io.balsa.network.OwnHost;
import io.balsa.tls.TlsMode;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Computes the address on which a node listens. If {@code bind} is set, the node uses that address. Otherwise it uses the address at which
 * others reach it.
 *
 * <p>On many systems, the machine's own name resolves to a loopback address, for example 127.0.1.1 on Debian. A node that listened there
 * could connect to others, but the others could not connect to it. So in this case, the node listens on all addresses, unless all members
 * are on this machine. Choosing just one of the machine's addresses could be wrong, because other members and local clients may use
 * different networks.
 *
 * <p>Threading: stateless. Resolves host names, which may block.
 */
final class ListenAddress {
    private static final Logger LOGGER = Logs.named("io.balsa.node");

    private ListenAddress() {}

    /** Returns the address for a port of this node. It is unresolved if the node's own host name is not known. */
    static InetSocketAddress of(final NodeConfig config, final int port) {
        return of(config, port, ListenAddress::lookUp);
    }

    /** Same as the method above, but resolves names with the given function. That function returns null for an unknown name. */
    static InetSocketAddress of(
            final NodeConfig config, final int port, final Function<String, @Nullable InetAddress> names) {
        final InetSocketAddress address = find(config, port, names);
        final boolean isOpen = !address.isUnresolved()
                && !address.getAddress().isLoopbackAddress()
                && config.tls().mode() != TlsMode.REQUIRED;
        if (isOpen && !config.isOn(NodeSetting.NETWORK_TRUSTED)) {
            warn(
                    config,
                    port,
                    "everyone who can reach this node can read and change all data: address="
                            + address.getAddress().getHostAddress() + ", tls.mode="
                            + config.tls().mode()
                            + "; set tls.mode=REQUIRED, or network.trusted=1 if the network is private");
        }
        return address;
    }

    private static InetSocketAddress find(
            final NodeConfig config, final int port, final Function<String, @Nullable InetAddress> names) {
        final String host = config.listening().host();
        config.members().stream()
                .filter(config.self()::sharesPort)
                .forEach(member -> warn(
                        config,
                        port,
                        "two members have the same address, so they cannot run at the same time: member="
                                + config.self() + ", member=" + member + "; correct the members list"));
        final InetAddress own = names.apply(host);
        if (own == null) {
            return InetSocketAddress.createUnresolved(host, port);
        }
        if (config.isBound()) {
            return new InetSocketAddress(own, port);
        }
        if (own.isAnyLocalAddress()) {
            warnOfOthers(config, host, port);
            return new InetSocketAddress(own, port);
        }
        if (!own.isLoopbackAddress() || !isAnyElsewhere(config, names)) {
            return new InetSocketAddress(own, port);
        }
        if (OwnHost.isLoopbackEverywhere(host, own)) {
            warnOfOthers(config, host, port);
            return new InetSocketAddress(own, port);
        }
        warn(
                config,
                port,
                "this machine resolves its own name to a loopback address, which other members cannot reach: host="
                        + host
                        + ", address=" + own.getHostAddress()
                        + "; listening on all addresses, so the node can be reached from every network of this"
                        + " machine. To use only one address, set bind, or correct the name in"
                        + " /etc/hosts");
        return new InetSocketAddress(port);
    }

    /** Logs a warning, but only if {@code port} is the peer port. So the warning is not repeated for each port of the node. */
    private static void warn(final NodeConfig config, final int port, final String text) {
        if (port == config.listening().peerPort()) {
            LOGGER.log(Level.WARNING, text);
        }
    }

    /**
     * Warns if members on other machines cannot reach this node. This is only a warning, because clients and members on the same machine
     * can still reach the node.
     */
    private static void warnOfOthers(final NodeConfig config, final String host, final int port) {
        if (config.members().size() > 1) {
            warn(
                    config,
                    port,
                    "members on other machines cannot reach this node,"
                            + " because its address in the members list is a loopback or wildcard address: host="
                            + host
                            + "; choose an address that the other members can reach, and put it in the members list of"
                            + " every node. To listen on a different address, set bind");
        }
    }

    private static boolean isAnyElsewhere(
            final NodeConfig config, final Function<String, @Nullable InetAddress> names) {
        return config.members().stream()
                .filter(member -> member.nodeId() != config.nodeId())
                .map(member -> names.apply(member.host()))
                .anyMatch(address -> address == null || !address.isLoopbackAddress());
    }

    private static @Nullable InetAddress lookUp(final String host) {
        try {
            return InetAddress.getByName(host);
        } catch (final UnknownHostException e) {
            return null;
        }
    }
}
