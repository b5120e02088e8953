package io.balsa.kv.tools.nodes;

import io.balsa.client.FreePorts;
import io.balsa.node.Member;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The monitoring ports of the nodes on this machine, by node id. The text form is {@code 1=7406,2=7407}. If an older release created the
 * cluster without monitoring ports, the cluster gets them at its next start.
 *
 * <p>Threading: immutable.
 */
record MonitoringPorts(Map<Integer, Integer> byNode) {
    static final MonitoringPorts NONE = new MonitoringPorts(Map.of());

    /** @throws NumberFormatException when the text is not valid */
    static MonitoringPorts parse(final String text) {
        final Map<Integer, Integer> ports = new HashMap<>();
        for (final String part : text.isEmpty() ? new String[0] : text.split(",", -1)) {
            final int idLength = Math.max(0, part.indexOf('='));
            ports.put(Integer.valueOf(part.substring(0, idLength)), Integer.valueOf(part.substring(idLength + 1)));
        }
        return new MonitoringPorts(ports);
    }

    /** Returns the port of a node, 0 for none. */
    int of(final int nodeId) {
        return byNode.getOrDefault(nodeId, 0);
    }

    /** Returns the highest port, 0 for none. */
    int highest() {
        return byNode.isEmpty() ? 0 : Collections.max(byNode.values());
    }

    /** Returns the ports for these members. A member without a port gets a free port above all other ports, if any is free. */
    MonitoringPorts with(final List<Member> members) {
        final Map<Integer, Integer> ports = new HashMap<>(byNode);
        ports.keySet().retainAll(members.stream().map(Member::nodeId).toList());
        int highest = highest();
        for (final Member member : members) {
            highest = Math.max(highest, Math.max(member.peerPort(), member.clientPort()));
        }
        final List<Member> without = members.stream()
                .filter(member -> !ports.containsKey(member.nodeId()))
                .toList();
        final List<Integer> free = freePorts(highest + 1, without.size());
        for (int i = 0; i < free.size(); i++) {
            ports.put(without.get(i).nodeId(), free.get(i));
        }
        return new MonitoringPorts(ports);
    }

    private static List<Integer> freePorts(final int first, final int count) {
        try {
            return FreePorts.find(first, count);
        } catch (final IllegalStateException e) {
            // There is no free port above the members' ports. The members also work without monitoring ports.
            return List.of();
        }
    }

    @Override
    public String toString() {
        return new TreeMap<>(byNode).entrySet().stream().map(Object::toString).collect(Collectors.joining(","));
    }
}
