package io.balsa.compare.history;

import io.balsa.compare.history.CommitChain.Effect;
import io.balsa.compare.verdict.Quantity;
import io.balsa.compare.verdict.Question;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apache.commons.statistics.distribution.NormalDistribution;

/**
 * Shows how one benchmark result (a figure) changes from commit to commit. This history is called a row. A row has one point per commit,
 * and a p-value for each change.
 *
 * <p>Comparisons can link several commits into a chain. In a chain, only the latest measurement keeps its value. The other values are
 * calculated from that value and the ratios that the comparisons measured. So changes in the speed of the machine do not affect the
 * differences within a chain.
 *
 * @param points one point per commit, in order
 * @param steps the changes between commits. Each step leads to a commit from its latest ancestor in the same chain
 */
record ChainedRow(List<Point> points, List<Step> steps) {
    /** Half the width of a 95% interval, in standard errors. */
    private static final double HALF_WIDTH = 1.96;

    /**
     * Minimum half width of a confidence interval: 0.5%. Times can differ by this much merely because code is placed elsewhere in memory.
     */
    private static final double LEAST_HALF_WIDTH = 0.005;

    private static final Comparator<Point> BY_TIME =
            Comparator.comparing(point -> point.record().measuredAt());

    /**
     * A change from a commit to a descendant.
     *
     * @param from index of the earlier commit's point
     * @param to index of the later commit's point
     * @param p probability that noise alone causes a difference of at least this size
     * @param matters whether the change exceeds the margin, below which changes are ignored
     */
    record Step(int from, int to, double p, boolean matters) {}

    /**
     * Creates the row of a figure.
     *
     * @param quantity what the figure measures
     * @param measured at least one point, in the order of the commits
     */
    static ChainedRow of(final Quantity quantity, final List<Point> measured, final Ancestry ancestry) {
        final CommitChain chain = CommitChain.of(measured);
        final Map<String, Point> latest = new LinkedHashMap<>();
        for (final Point point : measured) {
            latest.merge(
                    CommitChain.nameOf(point), point, (one, other) -> BY_TIME.compare(one, other) > 0 ? one : other);
        }
        final List<Point> commits = List.copyOf(latest.values());
        final List<Point> points = new ArrayList<>();
        final List<Step> steps = new ArrayList<>();
        for (int i = 0; i < commits.size(); i++) {
            final Map<String, Effect> others = chain.allAgainst(CommitChain.nameOf(commits.get(i)));
            final Point point = commits.get(i);
            int from = i - 1;
            while (from >= 0
                    && !(others.containsKey(CommitChain.nameOf(commits.get(from)))
                            && ancestry.precedes(
                                    commits.get(from).record().commit(),
                                    point.record().commit()))) {
                from--;
            }
            points.add(new Point(point.record(), onTheLatestMachine(point, commits, others), from == i - 1));
            if (from >= 0) {
                final Effect earlier = Objects.requireNonNull(others.get(CommitChain.nameOf(commits.get(from))));
                final boolean matters = Math.abs(earlier.effect())
                                > quantity.ask(Question.DEFAULT).margin()
                        && (!(quantity instanceof AllocatedBytes)
                                || AllocatedBytes.differ(points.get(from), points.get(i)));
                steps.add(new Step(from, i, p(earlier), matters));
            }
        }
        return new ChainedRow(List.copyOf(points), List.copyOf(steps));
    }

    private static Figure onTheLatestMachine(
            final Point point, final List<Point> commits, final Map<String, Effect> others) {
        Point latest = point;
        for (final Point other : commits) {
            if (others.containsKey(CommitChain.nameOf(other)) && BY_TIME.compare(other, latest) > 0) {
                latest = other;
            }
        }
        final Effect effect = others.getOrDefault(CommitChain.nameOf(latest), Effect.NONE);
        return point.figure().atLog(latest.figure().log() - effect.effect());
    }

    private static double p(final Effect effect) {
        final double errors = HALF_WIDTH * Math.abs(effect.effect()) / Math.max(LEAST_HALF_WIDTH, effect.halfWidth());
        return 2 * NormalDistribution.of(0, 1).survivalProbability(errors);
    }
}
