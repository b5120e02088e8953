package io.balsa.compare.flames;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Combines two profiles into one tree of frames. Each frame stores its share of the samples in profile A and in profile B.
 *
 * <p>The tree uses shares and not numbers of samples, because one profile may cover more time than the other. So the sum of all changes is
 * 0: if the share of one frame falls, the shares of other frames rise. A frame that is missing in one profile has a share of 0 there.
 *
 * @param name name of the frame in the profiler's format, without the suffix that says how the code was compiled
 * @param shareA share of A's samples that are in this frame or its callees, 0 to 1
 * @param shareB the same for B
 * @param selfA share of A's samples that are in this frame itself, and not in its callees
 * @param selfB the same for B
 * @param children callees by name
 */
public record StackDiff(
        String name, double shareA, double shareB, double selfA, double selfB, List<StackDiff> children) {
    /** Smallest visible share. If a frame's share is below this value in both profiles, the frame is too narrow to draw. */
    private static final double LEAST_SHARE = 0.0005;

    /**
     * Suffixes of frame names that say how the code was compiled, such as {@code _[j]} and {@code _[i]}. They are ignored, because it is
     * partly random whether a JVM interprets, compiles or inlines a frame.
     */
    private static final String KIND = "_\\[[0-9a-z]]$";

    /**
     * A method's own share of all samples, without its callees. The share is summed over all callers of the method.
     *
     * @param name name of its frame
     * @param selfA share of A's samples, 0 to 1
     * @param selfB share of B's samples, 0 to 1
     */
    public record Change(String name, double selfA, double selfB) {
        /** Returns B's share minus A's, -1 to 1. */
        public double more() {
            return selfB - selfA;
        }
    }

    /**
     * Compares two profiles.
     *
     * @param stacksA profile A, with at least one sample
     * @param stacksB profile B, with at least one sample
     */
    public static StackDiff of(final Stacks stacksA, final Stacks stacksB) {
        final Node root = new Node("all");
        root.add(stacksA, 0);
        root.add(stacksB, 1);
        return root.toDiff((double) stacksA.total(), (double) stacksB.total());
    }

    /** Returns B's share minus A's, including callees, -1 to 1. */
    public double more() {
        return shareB - shareA;
    }

    /**
     * Returns each method's own share of the samples, without its callees. The method with the largest change comes first. The list has at
     * most {@code limit} elements, and leaves out methods whose share hardly changed.
     */
    public List<Change> changes(final int limit) {
        final Map<String, Change> byName = new TreeMap<>();
        addSelves(byName);
        return byName.values().stream()
                .filter(change -> Math.abs(change.more()) >= LEAST_SHARE)
                .sorted(Comparator.comparingDouble((Change change) -> -Math.abs(change.more()))
                        .thenComparing(Change::name))
                .limit(limit)
                .toList();
    }

    private void addSelves(final Map<String, Change> byName) {
        byName.merge(
                name,
                new Change(name, selfA, selfB),
                (one, other) -> new Change(name, one.selfA() + other.selfA(), one.selfB() + other.selfB()));
        children.forEach(child -> child.addSelves(byName));
    }

    /** Returns the tree without frames that are too narrow. */
    public StackDiff visible() {
        final List<StackDiff> wide = children.stream()
                .filter(child -> Math.max(child.shareA, child.shareB) >= LEAST_SHARE)
                .map(StackDiff::visible)
                .toList();
        return new StackDiff(name, shareA, shareB, selfA, selfB, wide);
    }

    /** A frame of the tree under construction. It has one weight for each profile, A's first. */
    private static final class Node {
        private final String name;
        private final long[] all = new long[2];
        private final long[] self = new long[2];
        private final Map<String, Node> children = new TreeMap<>();

        Node(final String name) {
            this.name = name;
        }

        void add(final Stacks stacks, final int profile) {
            stacks.weights().forEach((stack, weight) -> {
                Node node = this;
                node.all[profile] += weight;
                for (final String frame : stack.split(";", -1)) {
                    node = node.children.computeIfAbsent(frame.replaceFirst(KIND, ""), Node::new);
                    node.all[profile] += weight;
                }
                node.self[profile] += weight;
            });
        }

        StackDiff toDiff(final double totalA, final double totalB) {
            final List<StackDiff> diffs = new ArrayList<>();
            children.values().forEach(child -> diffs.add(child.toDiff(totalA, totalB)));
            return new StackDiff(
                    name, all[0] / totalA, all[1] / totalB, self[0] / totalA, self[1] / totalB, List.copyOf(diffs));
        }
    }
}
