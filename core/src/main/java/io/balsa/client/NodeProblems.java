package io.balsa.client;

import io.balsa.link.MemberAddress;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The problems of a client with the nodes that it tried, for messages.
 *
 * <p>Threading: one owner.
 */
final class NodeProblems {
    /** The last problem with each node since a suitable node was found. */
    private final Map<MemberAddress, String> byNode = new LinkedHashMap<>();

    private String last = "";

    void add(final MemberAddress node, final String problem) {
        last = node + " " + problem;
        byNode.put(node, last);
    }

    /** A suitable node was found. */
    void onFound() {
        byNode.clear();
    }

    /** Returns whether the last problem with each of some nodes, except one, ends with a text. */
    boolean endWith(final String text, final List<MemberAddress> nodes, final @Nullable MemberAddress except) {
        return nodes.stream()
                .allMatch(node ->
                        node.equals(except) || byNode.getOrDefault(node, "").endsWith(text));
    }

    /** Returns the last problem so far; empty if there was none. */
    String last() {
        return last;
    }

    /** Returns the last problem with each node since a suitable node was found. */
    @Override
    public String toString() {
        return byNode.isEmpty() ? "none" : String.join("; ", byNode.values());
    }
}
