package io.balsa.compare.report.comparison;

import io.balsa.compare.fork.ForkRecord;
import io.balsa.compare.report.Format;
import io.balsa.compare.verdict.Level;
import io.balsa.compare.verdict.Metric;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/** Draws the distribution of a benchmark's iterations: their density, and below it one row of points for each fork. */
final class DensityPlot {
    private static final int CURVE = 200;
    private static final int LANE = 18;
    private static final int AXIS = 22;
    private static final int TICKS = 7;
    private static final int PIECES = 120;

    /** Standard deviation of the Gaussian kernel, as a share of the axis. */
    private static final double SMOOTHING = 0.025;

    private DensityPlot() {}

    /** Returns the figure. All forks must have succeeded. */
    static String of(final List<ForkRecord> forks) {
        final Metric metric = Metric.WALL_TIME;
        final Level level = Level.of(metric, forks);
        final TimeUnit unit = TimeUnit.of(forks.get(0).unit(), level.value());
        final List<double[]> times = forks.stream()
                .map(fork -> fork.iterations().stream()
                        .mapToDouble(one -> unit.of(one.time()))
                        .toArray())
                .toList();
        final double[] all = times.stream().flatMapToDouble(Arrays::stream).toArray();
        final Scale x = Scale.of(all);
        final int height = CURVE + LANE * (forks.size() + 1);
        final String title = "Distribution of the iterations: " + metric + ", " + unit.name();
        final Svg svg =
                new Svg(height + AXIS, title).columns(x, x.ticks(TICKS), height).line("frame", 0, CURVE, 1, CURVE);
        if (forks.size() > 1) {
            svg.area("known a", x.at(unit.of(level.low())), x.at(unit.of(level.high())), 0, height);
        }
        svg.line("estimate a", x.at(unit.of(level.value())), 0, x.at(unit.of(level.value())), height);
        curve(svg, Arrays.stream(all).map(x::at).toArray());
        for (int fork = 0; fork < times.size(); fork++) {
            final int y = CURVE + LANE * (fork + 1);
            svg.words("tick", "end", 0, -6, y + 4, "fork " + (fork + 1));
            Arrays.stream(times.get(fork)).forEach(time -> svg.mark("s-a", "a", x.at(time), y, Format.digits(time)));
        }
        return svg.figure(title + ". The line is the estimate, and the shaded area is its interval.");
    }

    private static void curve(final Svg svg, final double[] places) {
        final double[] density = IntStream.rangeClosed(0, PIECES)
                .mapToDouble(piece -> Arrays.stream(places)
                        .map(place -> Math.exp(-0.5 * Math.pow((place - (double) piece / PIECES) / SMOOTHING, 2)))
                        .sum())
                .toArray();
        final double scale = CURVE / Arrays.stream(density).max().orElseThrow();
        for (int i = 0; i < PIECES; i++) {
            svg.line(
                    "estimate pair",
                    (double) i / PIECES,
                    CURVE - scale * density[i],
                    (i + 1.0) / PIECES,
                    CURVE - scale * density[i + 1]);
        }
    }
}
