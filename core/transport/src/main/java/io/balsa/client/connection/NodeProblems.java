package io.balsa.client.connection;

import io.balsa.link.MemberAddress;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Records the problems that a client had with the nodes it tried. Error messages list them.
 *
 * <p>Threading: one owner.
 */
public final class NodeProblems {
    /** The latest problem with each node. Cleared when the client finds a node that serves it. */
    private final Map<MemberAddress, String> byNode = new LinkedHashMap<>();

    private final Set<MemberAddress> wrongPorts = new HashSet<>();
    private String last = "";
    private String lastReason = "";

    public void add(final MemberAddress node, final String problem) {
        last = node + " " + problem;
        lastReason = problem;
        byNode.put(node, last);
        wrongPorts.remove(node);
    }

    /** Called when the client has found a node that serves it. */
    public void onFound() {
        byNode.clear();
        wrongPorts.clear();
    }

    /** Records that the last problem with a node was a {@link WrongPort}. */
    public void markWrongPort(final MemberAddress node) {
        wrongPorts.add(node);
    }

    /** Returns whether the last problem with each of the given nodes was a {@link WrongPort}. Ignores the node {@code except}. */
    public boolean areWrongPorts(final List<MemberAddress> nodes, final MemberAddress except) {
        return nodes.stream().allMatch(node -> node.equals(except) || wrongPorts.contains(node));
    }

    /** Like {@link #last}, without the address. */
    public String lastReason() {
        return lastReason;
    }

    /** Returns the most recent problem; empty if there was none. */
    public String last() {
        return last;
    }

    /** Returns the latest problem with each node. Omits problems from before the last call of {@code onFound}. */
    @Override
    public String toString() {
        return byNode.isEmpty() ? "none" : String.join("; ", byNode.values());
    }
}
