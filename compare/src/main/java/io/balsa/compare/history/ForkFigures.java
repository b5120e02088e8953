package io.balsa.compare.history;

import io.balsa.compare.comparison.ComparisonRecord;
import io.balsa.compare.fork.ForkRecord;
import io.balsa.compare.fork.ScoreUnit;
import io.balsa.compare.history.Figure.Better;
import io.balsa.compare.history.HistoryRecord.Against;
import io.balsa.compare.verdict.Estimate;
import io.balsa.compare.verdict.ForkLatencies;
import io.balsa.compare.verdict.ForkPairs;
import io.balsa.compare.verdict.JmhScore;
import io.balsa.compare.verdict.LoadFigure;
import io.balsa.compare.verdict.Metric;
import io.balsa.compare.verdict.Percentile;
import io.balsa.compare.verdict.Quantity;
import io.balsa.compare.verdict.Question;
import io.balsa.compare.verdict.Starts;
import io.balsa.compare.verdict.StoppingRule;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;
import org.HdrHistogram.Histogram;

/**
 * Calculates the figures of a commit from its forks. A figure is the median over the forks, and its spread is the median absolute
 * deviation. A percentile is calculated from all operations of all forks.
 */
public final class ForkFigures {
    /** Prefix of the names of these figures. */
    static final String PREFIX = "fork.";

    private ForkFigures() {}

    private static List<Quantity> quantities(final ScoreUnit unit) {
        return Stream.of(
                        Stream.of(new JmhScore(unit)),
                        Arrays.stream(Metric.values()),
                        Stream.of(new AllocatedBytes()),
                        Arrays.stream(Percentile.values()))
                .<Quantity>flatMap(quantities -> quantities)
                .toList();
    }

    /** Returns what a figure measures, such as the time; empty if the figure does not come from forks. */
    static Optional<Quantity> quantityOf(final String metric, final String unit) {
        return metric.startsWith(PREFIX)
                ? quantities(new ScoreUnit(unit)).stream()
                        .filter(quantity -> metric.endsWith("." + quantity.figure()))
                        .findFirst()
                : Optional.empty();
    }

    /** Returns how much the new build differs from the old one in each figure. The forks must have run alternately. */
    static Against against(final ComparisonRecord found, final List<ForkRecord> forks) {
        final Map<String, Estimate> effects = new LinkedHashMap<>();
        final List<String> unproven = new ArrayList<>();
        final boolean areStarts = Starts.areIn(forks);
        final int fewest = areStarts ? Starts.FEWEST_PAIRS : StoppingRule.FORKS.fewestPairs();
        for (final ForkPairs pairs :
                ForkPairs.of(forks, found.armA().name(), found.armB().name())) {
            if (pairs.armA().size() < fewest) {
                continue;
            }
            for (final Quantity quantity : areStarts
                    ? List.of(LoadFigure.values())
                    : quantities(pairs.armB().get(0).scoreUnit())) {
                if (quantity.isIn(pairs.armA()) && quantity.isIn(pairs.armB())) {
                    final String metric = PREFIX + pairs.key() + "." + quantity.figure();
                    effects.put(metric, quantity.paired(pairs, Question.CONFIDENCE));
                    if (!hasChanged(found, pairs.key(), quantity)) {
                        unproven.add(metric);
                    }
                }
            }
        }
        return new Against(found.armA().environment().commit(), effects, unproven);
    }

    /** Returns whether the comparison has found a change. It judges the processor time only of code that never waits. */
    private static boolean hasChanged(final ComparisonRecord found, final String key, final Quantity quantity) {
        if (quantity instanceof AllocatedBytes) {
            return found.allocations().stream()
                    .anyMatch(one -> one.key().equals(key) && one.outcome().isChange());
        }
        final String judged = quantity instanceof LoadFigure figure
                ? figure.keyIn(key)
                : quantity instanceof Percentile ? key + " " + quantity : key;
        return found.verdicts().stream()
                .anyMatch(verdict -> verdict.key().equals(judged)
                        && verdict.outcome().isChange()
                        && (quantity != Metric.PROCESSOR_TIME || verdict.metric() == Metric.PROCESSOR_TIME));
    }

    /** Returns the figures of each benchmark. Failed forks are ignored. */
    public static List<Figure> of(final List<ForkRecord> forks) {
        final Map<String, List<ForkRecord>> byKey = new LinkedHashMap<>();
        forks.stream()
                .filter(ForkPairs::measured)
                .forEach(fork -> byKey.computeIfAbsent(fork.key(), key -> new ArrayList<>())
                        .add(fork));
        final List<Figure> figures = new ArrayList<>();
        byKey.forEach((key, own) -> addBenchmark(figures, PREFIX + key, own));
        return figures;
    }

    private static void addBenchmark(final List<Figure> figures, final String name, final List<ForkRecord> forks) {
        final String unit = forks.get(0).unit();
        if (Starts.areIn(forks)) {
            for (final LoadFigure part : LoadFigure.values()) {
                figures.add(figure(name + "." + part.figure(), unit, forks, start -> Math.exp(part.logOf(start))));
            }
            return;
        }
        final JmhScore score = JmhScore.of(forks);
        figures.add(
                figure(name + "." + score.figure(), score.unit().name(), forks, fork -> Math.exp(score.logOf(fork))));
        for (final Metric metric : Metric.values()) {
            figures.add(figure(name + "." + metric.figure(), unit, forks, fork -> Math.exp(metric.logOf(fork))));
        }
        figures.add(figure(name + ".allocated", "B/op", forks, AllocatedBytes::bytes));
        if (forks.stream().allMatch(fork -> fork.histogram() != null)) {
            addPercentiles(figures, name, unit, forks);
        }
    }

    private static Figure figure(
            final String metric,
            final String unit,
            final List<ForkRecord> forks,
            final ToDoubleFunction<ForkRecord> part) {
        final double[] parts = forks.stream().mapToDouble(part).toArray();
        return new Figure(
                metric,
                unit,
                new ScoreUnit(unit).isRate() ? Better.MORE : Better.LESS,
                Parts.median(parts),
                Parts.deviation(parts),
                parts.length);
    }

    private static void addPercentiles(
            final List<Figure> figures, final String name, final String unit, final List<ForkRecord> forks) {
        final List<Histogram> histograms =
                forks.stream().map(ForkLatencies::histogram).toList();
        final Histogram all = histograms.get(0).copy();
        histograms.stream().skip(1).forEach(all::add);
        for (final Percentile percentile : Percentile.values()) {
            final double[] parts = histograms.stream()
                    .mapToDouble(histogram -> (double) histogram.getValueAtPercentile(percentile.percent()))
                    .toArray();
            figures.add(new Figure(
                    name + "." + percentile.figure(),
                    unit,
                    Better.LESS,
                    (double) all.getValueAtPercentile(percentile.percent()),
                    Parts.deviation(parts),
                    parts.length));
        }
    }
}
