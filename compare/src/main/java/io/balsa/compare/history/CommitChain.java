package io.balsa.compare.history;

import io.balsa.compare.verdict.Estimate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;

/**
 * Calculates how much one measured value differs between commits. It uses only comparisons in which the two commits ran alternately.
 *
 * <p>The speed of a machine differs from day to day, so two commits cannot be compared by values from different days. But a comparison measures
 * both commits at the same time, so the ratio of their values does not depend on the day. The logarithm of this ratio is called the effect.
 * Effects add up along a chain of comparisons:
 *
 * <pre>
 *   c1 --(+1%)-- c2 --(-1%)-- c3        c3 against c1: 0%
 * </pre>
 *
 * <p>The errors of the comparisons are treated as independent, so the squared half widths of their intervals also add up. If several chains
 * join two commits, the chain with the narrowest confidence interval is used.
 */
final class CommitChain {
    /** If a comparison has found no change, its interval reaches this many times its effect to each side. The effect then proves nothing. */
    private static final double UNPROVEN_WIDTH = 2;

    /** The comparisons of each commit. */
    private final Map<String, List<Link>> links = new HashMap<>();

    /**
     * The difference between two commits, from a comparison or a chain of comparisons.
     *
     * @param effect {@code ln(later value / earlier value)}
     * @param halfWidth half the width of its 95% interval
     */
    record Effect(double effect, double halfWidth) {
        /** The effect of comparing a commit with itself: no difference. */
        static final Effect NONE = new Effect(0, 0);

        private Effect plus(final Effect next) {
            return new Effect(effect + next.effect, Math.hypot(halfWidth, next.halfWidth));
        }

        private Effect reversed() {
            return new Effect(-effect, halfWidth);
        }
    }

    private record Link(String to, Effect effect) {}

    /** Creates the chain from all measurements of one metric. */
    static CommitChain of(final List<Point> points) {
        final CommitChain chain = new CommitChain();
        for (final Point point : points) {
            final HistoryRecord.Against against = point.record().against();
            final Estimate estimate = against == null
                    ? null
                    : against.effects().get(point.figure().metric());
            if (against != null && estimate != null) {
                final double doubt = against.unproven().contains(point.figure().metric())
                        ? UNPROVEN_WIDTH * Math.abs(estimate.effect())
                        : 0;
                chain.add(
                        against.commit(),
                        nameOf(point),
                        new Effect(estimate.effect(), Math.max(doubt, (estimate.high() - estimate.low()) / 2)));
            }
        }
        return chain;
    }

    /** Returns the name of the measured code: the commit, with a star if there were uncommitted changes. */
    static String nameOf(final Point point) {
        return point.record().commit() + (point.record().dirty() ? "*" : "");
    }

    private void add(final String from, final String to, final Effect effect) {
        links.computeIfAbsent(from, none -> new ArrayList<>()).add(new Link(to, effect));
        links.computeIfAbsent(to, none -> new ArrayList<>()).add(new Link(from, effect.reversed()));
    }

    /**
     * Returns the difference between {@code start} and each commit that is linked to it. The keys are the names of the commits. The result
     * includes {@code start} itself.
     *
     * <p>This is Dijkstra's algorithm, with the widths of the intervals as distances.
     */
    Map<String, Effect> allAgainst(final String start) {
        final Map<String, Effect> known = new HashMap<>();
        final PriorityQueue<Link> next = new PriorityQueue<>(
                Comparator.comparingDouble(link -> link.effect().halfWidth()));
        next.add(new Link(start, Effect.NONE));
        while (!next.isEmpty()) {
            final Link nearest = next.remove();
            if (known.putIfAbsent(nearest.to(), nearest.effect()) == null) {
                for (final Link link : links.getOrDefault(nearest.to(), List.of())) {
                    next.add(new Link(link.to(), nearest.effect().plus(link.effect())));
                }
            }
        }
        return known;
    }
}
