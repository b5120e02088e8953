package io.balsa.node;

import io.balsa.monitoring.Logs;
import io.balsa.network.OwnHost;
import io.balsa.tls.TlsMode;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Decides where the ports of a node or host may open.
 *
 * <p>One rule holds for every port that gives access to data or membership. Beyond loopback, it opens only if its callers are
 * authenticated, or if the operator has set {@code network.trusted=1}. The users of the store do not count for the peer port and the client
 * port: the two share one address, and the peer port has no login.
 *
 * <p>The node listens on {@code bind} if that is set, and otherwise on the address at which others reach it. It never chooses another
 * address, because it cannot know which of the machine's networks the operator trusts.
 *
 * <p>Threading: stateless. Resolves host names, which may block.
 *
 * @hidden for the programs and gateways that open ports
 */
public final class ListenAddress {
    private static final Logger LOGGER = Logs.named("io.balsa.node");

    private ListenAddress() {}

    /**
     * Returns the address of the peer port and the client port.
     *
     * @throws IllegalArgumentException if these ports must not open; the message says what to set
     */
    public static InetAddress of(final NodeConfig config) {
        return of(config, ListenAddress::lookUp);
    }

    /** Same as the method above, but resolves names with the given function. That function returns null for an unknown name. */
    static InetAddress of(final NodeConfig config, final Function<String, @Nullable InetAddress> names) {
        final String host = config.listening().host();
        final InetAddress own = known(host, names, "members, advertise or bind");
        // Debian, for example, resolves the machine's own name to 127.0.1.1.
        if (!config.isBound()
                && own.isLoopbackAddress()
                && !OwnHost.isLoopbackEverywhere(host, own)
                && isAnyElsewhere(config, names)) {
            throw new IllegalArgumentException(
                    "this machine resolves its own name to a loopback address, which other members cannot reach: host="
                            + host + ", address=" + own.getHostAddress()
                            + "; set bind to the address that the others use, or correct the name in /etc/hosts");
        }
        final TlsMode mode = config.tls().mode();
        return permitted(
                config,
                own,
                mode == TlsMode.REQUIRED,
                "tls.mode=" + mode,
                "set tls.mode=REQUIRED with the certificates that 'balsa setup' writes");
    }

    /**
     * Returns the address of the port of a gateway.
     *
     * @param key the setting that names the host
     * @param isAuthenticated whether the port refuses callers that do not prove who they are
     * @param advice tells how to make the port authenticate its callers
     * @throws IllegalArgumentException if the port must not open; the message says what to set
     */
    public static InetAddress ofGateway(
            final NodeConfig config,
            final String key,
            final String host,
            final boolean isAuthenticated,
            final String advice) {
        return permitted(config, known(host, ListenAddress::lookUp, key), isAuthenticated, key + "=" + host, advice);
    }

    private static InetAddress permitted(
            final NodeConfig config,
            final InetAddress address,
            final boolean isAuthenticated,
            final String setting,
            final String advice) {
        if (address.isLoopbackAddress() || isAuthenticated || config.isOn(NodeSetting.NETWORK_TRUSTED)) {
            return address;
        }
        throw new IllegalArgumentException(
                "everyone who can reach this machine could read and change all data: address="
                        + address.getHostAddress() + ", " + setting + "; " + advice
                        + ", or set network.trusted=1 if only trusted machines can reach this address");
    }

    /** Warns of addresses in the members list that work on one machine, but not in a cluster on several. */
    static void warnOfMembers(final NodeConfig config, final InetAddress own) {
        config.members().stream()
                .filter(config.self()::sharesPort)
                .forEach(member -> LOGGER.log(
                        Level.WARNING,
                        "two members have the same address, so they cannot run at the same time: member="
                                + config.self() + ", member=" + member + "; correct the members list"));
        final boolean isUnreachable = own.isAnyLocalAddress()
                ? config.members().size() > 1
                : own.isLoopbackAddress() && isAnyElsewhere(config, ListenAddress::lookUp);
        if (isUnreachable && !config.isBound()) {
            LOGGER.log(
                    Level.WARNING,
                    "members on other machines cannot reach this node,"
                            + " because its address in the members list is a loopback or wildcard address: host="
                            + config.self().host()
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

    private static InetAddress known(
            final String host, final Function<String, @Nullable InetAddress> names, final String keys) {
        final InetAddress address = names.apply(host);
        if (address == null) {
            throw new IllegalArgumentException("cannot listen on an unknown host: host=" + host + "; correct " + keys
                    + "; the address to listen on must belong to this machine");
        }
        return address;
    }

    private static @Nullable InetAddress lookUp(final String host) {
        try {
            return InetAddress.getByName(host);
        } catch (final UnknownHostException e) {
            return null;
        }
    }
}
