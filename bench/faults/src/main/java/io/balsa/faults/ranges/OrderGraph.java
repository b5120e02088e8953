package io.balsa.faults.ranges;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;

/** Says which calls must come before which in a serial order. A cycle means that no such order exists. */
final class OrderGraph {
    private static final String REAL_TIME = "real-time";

    private record Edge(int from, int to, String reason) {}

    private final List<ListCall> calls;

    /** The edges from each node. A node is a call, or above those, a moment. */
    private final List<List<Edge>> edges = new ArrayList<>();

    /** Begins with the order of real time. It leads through a chain of moments, so that it needs only three edges a call. */
    OrderGraph(final List<ListCall> calls) {
        this.calls = calls;
        calls.forEach(call -> edges.add(new ArrayList<>()));
        final NavigableMap<Long, Integer> moments = new TreeMap<>();
        calls.stream().mapToLong(ListCall::endNs).sorted().distinct().forEach(endNs -> {
            if (!moments.isEmpty()) {
                add(edges.size() - 1, edges.size(), REAL_TIME);
            }
            moments.put(endNs, edges.size());
            edges.add(new ArrayList<>());
        });
        for (int i = 0; i < calls.size(); i++) {
            if (calls.get(i).ending() == ListCall.Ending.OK) {
                add(i, Objects.requireNonNull(moments.get(calls.get(i).endNs())), REAL_TIME);
            }
            final Map.Entry<Long, Integer> before =
                    moments.lowerEntry(calls.get(i).beginNs());
            if (before != null) {
                add(before.getValue(), i, REAL_TIME);
            }
        }
    }

    /** Orders two calls, given by their positions. */
    void add(final int from, final int to, final String reason) {
        if (from != to) {
            edges.get(from).add(new Edge(from, to, reason));
        }
    }

    /** Returns the calls of a short cycle with the reasons between them, or an empty text. */
    String cycle() {
        final int start = nodeOnCycle();
        if (start < 0) {
            return "";
        }
        // A breadth-first search in which the steps between moments are free.
        final Edge[] reachedBy = new Edge[edges.size()];
        final Deque<Integer> open = new ArrayDeque<>(List.of(start));
        while (reachedBy[start] == null) {
            for (final Edge edge : edges.get(open.removeFirst())) {
                if (reachedBy[edge.to] == null) {
                    reachedBy[edge.to] = edge;
                    if (edge.to < calls.size()) {
                        open.addLast(edge.to);
                    } else {
                        open.addFirst(edge.to);
                    }
                }
            }
        }
        final Deque<String> lines = new ArrayDeque<>();
        int node = start;
        do {
            final Edge edge = reachedBy[node];
            node = edge.from;
            if (node < calls.size()) {
                lines.addFirst("\n  " + calls.get(node) + "\n    is before the next by " + edge.reason);
            }
        } while (node != start);
        return String.join("", lines);
    }

    /** Searches depth first, without recursion, because paths are as long as the history. Returns -1 if there is no cycle. */
    private int nodeOnCycle() {
        final int[] followed = new int[edges.size()];
        final BitSet onPath = new BitSet();
        final Deque<Integer> path = new ArrayDeque<>();
        for (int root = 0; root < edges.size(); root++) {
            path.push(root);
            while (!path.isEmpty()) {
                final int node = path.peek();
                onPath.set(node);
                if (followed[node] == edges.get(node).size()) {
                    onPath.clear(path.pop());
                } else {
                    final int next = edges.get(node).get(followed[node]++).to;
                    if (onPath.get(next)) {
                        return next;
                    }
                    path.push(next);
                }
            }
        }
        return -1;
    }
}
