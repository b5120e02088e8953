package io.balsa.compare.report.comparison;

import io.balsa.compare.fork.ForkRecord;
import io.balsa.compare.fork.Role;
import io.balsa.compare.report.Format;
import io.balsa.compare.verdict.ForkPairs;
import io.balsa.compare.verdict.Metric;
import io.balsa.compare.verdict.Outliers;
import io.balsa.compare.verdict.Percent;
import io.balsa.compare.verdict.Verdict;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.DoubleUnaryOperator;
import java.util.stream.Stream;
import org.apache.commons.statistics.descriptive.Quantile;

/** Draws the forks of a benchmark as points. */
final class ForkPlots {
    private static final int LANE = 74;
    private static final int HEIGHT = 2 * LANE;
    private static final int TALL = 300;
    private static final int AXIS = 22;
    private static final int TICKS = 6;
    /** Range of the vertical shift in a lane, in pixels. The shift keeps points with equal times from hiding each other. */
    private static final int SPREAD = 34;
    /** Smallest distance between two labels, as a share of the width. A value without a label appears only as a tooltip. */
    private static final double LABEL_ROOM = 0.13;
    /** A difference that is this many interquartile ranges beyond the quartiles does not stretch the axis. It is drawn at the edge. */
    private static final double FAR = 3;

    private static final double LEAST_REACH = 0.03;

    private final Benchmark benchmark;
    private final TimeUnit unit;
    private final List<ForkRecord> forks;

    ForkPlots(final Benchmark benchmark) {
        this.benchmark = benchmark;
        unit = benchmark.unit();
        forks = Stream.concat(benchmark.armA().stream(), benchmark.armB().stream())
                .toList();
    }

    /** Returns a figure with the time of each fork, in one lane per arm. Outliers are labelled with the number of their block. */
    String strips() {
        final String title = "Forks: " + benchmark.metric() + ", " + unit.name();
        final Scale x = Scale.of(times(forks, benchmark.metric()));
        final Svg svg =
                new Svg(HEIGHT + AXIS, title).columns(x, x.ticks(TICKS), HEIGHT).line("frame", 0, LANE, 1, LANE);
        lane(svg, x, benchmark.armA(), Role.OLD, 0);
        lane(svg, x, benchmark.armB(), Role.NEW, LANE);
        return svg.figure(title + ". Less is better. Lines show medians, and hollow marks show outliers.");
    }

    private void lane(final Svg svg, final Scale x, final List<ForkRecord> own, final String arm, final int top) {
        svg.words("arm " + look(arm), "end", 0, -8, top + LANE / 2.0 + 4, arm);
        if (own.isEmpty()) {
            svg.words("note", "middle", 0.5, top + LANE / 2.0, "no successful fork");
            return;
        }
        final double median = unit.of(Benchmark.median(own, benchmark.metric()));
        svg.line("median " + look(arm), x.at(median), top + 20, x.at(median), top + LANE - 4);
        svg.words("note " + look(arm), "middle", x.at(median), top + 15, Format.digits(median));
        final double[] times = times(own, benchmark.metric());
        final List<Outliers.Label> kinds = Outliers.label(times);
        final List<Double> labelled = new ArrayList<>(List.of(x.at(median)));
        for (int i = 0; i < times.length; i++) {
            final ForkRecord fork = own.get(i);
            final boolean isOutlier = kinds.get(i) != Outliers.Label.INSIDE;
            final double y = top + 29 + SPREAD * (fork.block() * 11 % 16) / 15.0;
            point(svg, fork, isOutlier ? "outlier " : "", x.at(times[i]), y, Format.digits(times[i]));
            if (isOutlier) {
                label(svg, labelled, x.at(times[i]), top + 15, "#" + fork.block());
            }
        }
    }

    /** Returns a figure with the difference within each pair, the margin and the estimate; empty if there are no pairs. */
    String pairs() {
        final ForkPairs pairs = benchmark.pairs();
        if (pairs == null) {
            return "";
        }
        final Verdict verdict = benchmark.verdict();
        final double[] ratios = pairs.logRatios(benchmark.metric());
        final double band = verdict == null ? 0 : verdict.band().change();
        final Scale x =
                Scale.of(pairs.armA().stream().mapToDouble(ForkRecord::block).toArray());
        final EffectAxis axis = new EffectAxis(reach(ratios, band));
        final DoubleUnaryOperator y = effect -> HEIGHT * (1 - axis.at(effect));
        final String title = "Pairs: new against old";
        final Svg svg = new Svg(HEIGHT + AXIS, title)
                .area("band", 0, 1, y.applyAsDouble(band), y.applyAsDouble(-band) - y.applyAsDouble(band))
                .columns(
                        x, x.ticks(TICKS).stream().filter(tick -> tick % 1 == 0).toList(), HEIGHT)
                .rows(y, axis.ticks(), Words::tick);
        if (verdict != null && verdict.estimate() != null && verdict.key().equals(pairs.key())) {
            final double high = y.applyAsDouble(verdict.estimate().high());
            final double low = y.applyAsDouble(verdict.estimate().low());
            final double effect = y.applyAsDouble(verdict.estimate().effect());
            svg.area("known " + verdict.outcome(), 0, 1, high, Math.max(1, low - high));
            svg.line("estimate " + verdict.outcome(), 0, effect, 1, effect);
        }
        final List<Double> labelled = new ArrayList<>();
        for (int i = 0; i < ratios.length; i++) {
            final int block = pairs.armA().get(i).block();
            final String words = "pair " + block + ": " + Percent.signed(ratios[i]);
            final boolean isUp = ratios[i] > 0;
            if (axis.holds(ratios[i])) {
                svg.line("stem", x.at(block), HEIGHT / 2.0, x.at(block), y.applyAsDouble(ratios[i]));
                svg.mark("s-pair", "pair", x.at(block), y.applyAsDouble(ratios[i]), words);
            } else {
                svg.mark(isUp ? "s-up" : "s-down", "pair", x.at(block), isUp ? 6 : HEIGHT - 6, words);
                label(svg, labelled, x.at(block), isUp ? 24 : HEIGHT - 15, Words.tick(ratios[i]));
            }
        }
        return svg.figure(title + ". Higher means slower. The line is the estimate, and the grey area is the margin.");
    }

    /** Returns the end of the axis for differences, with room for the marks at its edges. */
    private static double reach(final double[] ratios, final double band) {
        final double[] quartiles = Quantile.withDefaults().evaluate(ratios.clone(), new double[] {0.25, 0.75});
        final double fence = FAR * (quartiles[1] - quartiles[0]);
        final double near = Arrays.stream(ratios)
                .filter(value -> value <= quartiles[1] + fence && value >= quartiles[0] - fence)
                .map(Math::abs)
                .reduce(LEAST_REACH, Math::max);
        return 1.3 * Math.max(near, Math.min(band, 2 * near));
    }

    /** Returns a figure of processor time against wall time; empty without processor times. A fork that waited is below the diagonal. */
    String clocks() {
        final List<ForkRecord> known = forks.stream()
                .filter(fork -> Double.isFinite(Metric.PROCESSOR_TIME.logOf(fork)))
                .toList();
        if (known.isEmpty()) {
            return "";
        }
        final double[] wall = times(known, Metric.WALL_TIME);
        final double[] processor = times(known, Metric.PROCESSOR_TIME);
        final Scale x = Scale.of(wall);
        final Scale y = Scale.of(processor);
        final String title = "Processor time against wall time, " + unit.name();
        final Svg svg = new Svg(TALL + AXIS, title)
                .rows(time -> y.down(time, TALL), y.ticks(TICKS), Words::tickTime)
                .columns(x, x.ticks(TICKS - 1), TALL);
        // The diagonal is drawn in pieces, because it is a curve if only one axis is logarithmic.
        final int pieces = 16;
        final double low = Math.max(x.low(), y.low());
        final double step = (Math.min(x.high(), y.high()) - low) / pieces;
        for (int i = 0; step > 0 && i < pieces; i++) {
            final double from = low + i * step;
            svg.line("equal", x.at(from), y.down(from, TALL), x.at(from + step), y.down(from + step, TALL));
        }
        for (int i = 0; i < wall.length; i++) {
            final String words = "wall " + Format.digits(wall[i]) + ", processor " + Format.digits(processor[i]);
            point(svg, known.get(i), "", x.at(wall[i]), y.down(processor[i], TALL), words);
        }
        return svg.figure(title + ". On the dashed line, both times are equal.");
    }

    private void point(
            final Svg svg,
            final ForkRecord fork,
            final String kind,
            final double x,
            final double y,
            final String time) {
        final String words = Role.of(fork.arm()) + ", pair " + fork.block() + ": " + time + " " + unit.name();
        svg.mark("s-" + look(fork.arm()), kind + look(fork.arm()), x, y, words);
    }

    private static void label(final Svg svg, final List<Double> taken, final double x, final int y, final String text) {
        if (taken.stream().allMatch(other -> Math.abs(other - x) >= LABEL_ROOM)) {
            svg.words("note", "middle", x, y, text);
            taken.add(x);
        }
    }

    private static String look(final String arm) {
        return Role.of(arm).equals(Role.OLD) ? "a" : "b";
    }

    private double[] times(final List<ForkRecord> own, final Metric metric) {
        return Arrays.stream(metric.logsOf(own)).map(Math::exp).map(unit::of).toArray();
    }
}
