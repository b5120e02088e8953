package io.balsa.gateway;

import io.balsa.codec.ClientFrame;
import io.balsa.link.MemberAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.IntPredicate;

/**
 * The addresses at which clients reach the nodes of the cluster.
 *
 * <p>Threading: the gateway's thread changes them, and any thread reads them.
 */
final class ClientAddresses {
    /** Maximum length of the member list. The list shares one text field of a message with the leader's address. */
    private static final int MAX_LIST_BYTES = ClientFrame.MAX_TEXT_LENGTH * 3 / 4;

    private final int nodeId;
    private volatile Map<Integer, String> byNode;
    private volatile String otherMembers = "";
    private int listVersion;
    private Map<Integer, String> others = Map.of();

    /** Starts with the addresses in the settings. Clients get a list of the members only after {@link #replace}. */
    ClientAddresses(final GatewayConfig config) {
        nodeId = config.nodeId();
        byNode = config.clientAddresses();
    }

    void replace(final Map<Integer, String> addresses, final IntPredicate isMember) {
        byNode = Map.copyOf(addresses);
        others = new TreeMap<>((one, other) -> Integer.compareUnsigned(one - nodeId, other - nodeId));
        others.putAll(addresses);
        others.keySet().removeIf(id -> id == nodeId || !isMember.test(id));
        final String list = otherMembers(id -> true);
        if (!list.equals(otherMembers)) {
            otherMembers = list;
            listVersion++;
        }
    }

    /** Returns a number that changes whenever the result of {@link #otherMembers} changes. Only the gateway's thread may call this. */
    int listVersion() {
        return listVersion;
    }

    /** Returns the address of a node as {@code host:port}, or an empty text if it is not known. */
    String of(final int memberId) {
        return byNode.getOrDefault(memberId, "");
    }

    /** Returns the addresses of all nodes, by node id. The order of the map itself differs in each process. */
    List<MemberAddress> all() {
        return byNode.entrySet().stream()
                .sorted(Map.Entry.comparingByKey())
                .map(Map.Entry::getValue)
                .filter(address -> !address.isEmpty())
                .map(MemberAddress::parse)
                .toList();
    }

    /**
     * Returns all members other than this node, as {@code id=host:port,id=host:port}. If the address of a member is not
     * known, nothing follows its {@code =}. A very long list keeps the nodes that follow this one, in a ring of ids. So a client
     * that asks each listed node in turn finds them all.
     */
    String otherMembers() {
        return otherMembers;
    }

    /** Like {@link #otherMembers()}, but only the members of one group. Only the gateway's thread may call this. */
    String otherMembers(final IntPredicate isInGroup) {
        final Map<Integer, String> listed = new TreeMap<>();
        int freeBytes = MAX_LIST_BYTES;
        for (final Map.Entry<Integer, String> node : others.entrySet()) {
            if (isInGroup.test(node.getKey())) {
                final String entry = node.getKey() + "=" + node.getValue();
                final int bytes = entry.getBytes(StandardCharsets.UTF_8).length;
                if (bytes <= freeBytes) {
                    listed.put(node.getKey(), entry);
                    freeBytes -= bytes + 1;
                }
            }
        }
        return String.join(",", listed.values());
    }
}
