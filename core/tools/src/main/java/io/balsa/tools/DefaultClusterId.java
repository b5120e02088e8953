package io.balsa.tools;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.balsa.node.Member;
import io.balsa.node.NodeConfig;
import java.net.InetAddress;
import java.security.SecureRandom;
import java.util.StringJoiner;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The id of a new cluster whose settings name none. It follows from the IP addresses and ports of the first members, so they all find the
 * same id without asking each other. Two clusters that can reach each other cannot have the same addresses.
 *
 * <p>That is not true of DNS names: two installations may both call their machines node1 to node3. Nor is it true of a wildcard address, or
 * of a loopback address if the node listens elsewhere. Such a cluster must choose its id.
 *
 * <p>The result for a list must never change, because a member with an empty disk computes it again.
 */
final class DefaultClusterId {
    private DefaultClusterId() {}

    /**
     * Returns a positive id.
     *
     * @param listening the address on which this node listens
     * @throws IllegalArgumentException if the addresses do not identify a cluster
     */
    static long of(final NodeConfig config, final InetAddress listening) {
        final StringJoiner members = new StringJoiner(",");
        for (final int nodeId : config.firstMembers()) {
            final Member member = config.listedMember(nodeId);
            final InetAddress address = member == null ? null : literal(member.host());
            if (member == null
                    || address == null
                    || address.isAnyLocalAddress()
                    || (address.isLoopbackAddress() && !listening.isLoopbackAddress())) {
                throw new IllegalArgumentException("setting missing: cluster.id; it has a default only if members names"
                        + " the IP address of each first member: node=" + nodeId + ", host="
                        + (member == null ? "none" : member.host())
                        + "; give all members one number that no other cluster has, such as cluster.id="
                        + new SecureRandom().nextInt(1, Integer.MAX_VALUE));
            }
            members.add(nodeId + "=" + address.getHostAddress() + ":" + member.peerPort() + ":" + member.clientPort());
        }
        // A UUID sets the highest of these bits, so the id is never 0. A double, as in JSON, holds 48 bits exactly.
        return UUID.nameUUIDFromBytes(members.toString().getBytes(UTF_8)).getLeastSignificantBits() >>> Short.SIZE;
    }

    private static @Nullable InetAddress literal(final String host) {
        try {
            return InetAddress.ofLiteral("localhost".equalsIgnoreCase(host) ? "127.0.0.1" : host);
        } catch (final IllegalArgumentException e) {
            return null;
        }
    }
}
