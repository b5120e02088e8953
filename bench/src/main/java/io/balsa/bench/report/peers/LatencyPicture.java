package io.balsa.bench.report.peers;

import io.balsa.compare.report.Chart;
import io.balsa.compare.report.Picture;
import io.balsa.compare.report.Picture.Point;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.DoubleSummaryStatistics;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Draws the latency curves of several systems for a README. Each load has a panel, and all panels have the same logarithmic axes. */
final class LatencyPicture {
    /** Those of the light page, so that a system has one colour in both. */
    private static final List<String> COLOURS =
            List.of("#1f6fb4", "#d26a00", "#15795a", "#8a3fb0", "#c02942", "#4f5d75");

    /** The names of the powers of ten on the x axis. Higher percentiles rest on a few commands. */
    private static final List<String> PERCENTILES = List.of("min", "90%", "99%", "99.9%", "99.99%");

    private static final int COLUMNS = 2;
    private static final int PANEL_WIDTH = 440;
    private static final int PANEL_HEIGHT = 250;
    private static final int LEGEND_TOP = 44;
    private static final int LINE_HEIGHT = 18;
    private static final int LEFT = 68;
    private static final int RIGHT = 28;
    private static final int TOP = 28;
    private static final int BOTTOM = 30;
    private static final int LETTER_WIDTH = 7;

    private final Picture picture;
    private final Map<String, String> colours = new LinkedHashMap<>();
    private final Map<String, Point> legend = new LinkedHashMap<>();
    private final int headHeight;

    // The y axis, as powers of ten of a millisecond.
    private final int lowestPower;
    private final int highestPower;

    private LatencyPicture(final String title, final List<String> systems, final List<Chart> loads) {
        final int rows = (loads.size() + COLUMNS - 1) / COLUMNS;
        int x = LEFT;
        int y = LEGEND_TOP;
        for (final String system : systems) {
            final int width = 44 + LETTER_WIDTH * system.length();
            if (x > LEFT && x + width > COLUMNS * PANEL_WIDTH) {
                x = LEFT;
                y += LINE_HEIGHT;
            }
            legend.put(system, new Point(x, y));
            colours.put(system, COLOURS.get(colours.size() % COLOURS.size()));
            x += width;
        }
        headHeight = y + 12;
        picture = new Picture(COLUMNS * PANEL_WIDTH, headHeight + rows * PANEL_HEIGHT, title);
        final DoubleSummaryStatistics powers = loads.stream()
                .flatMap(load -> load.series().stream().flatMap(system -> powersOf(load, system).stream()))
                .mapToDouble(Point::y)
                .summaryStatistics();
        lowestPower = (int) Math.floor(powers.getMin());
        highestPower = Math.max(lowestPower + 1, (int) Math.ceil(powers.getMax()));
    }

    /** @param loads at least one chart of {@link io.balsa.compare.report.PercentileCurve}s, which have the names of the systems */
    static String draw(final String title, final List<String> systems, final List<Chart> loads) {
        final LatencyPicture drawing = new LatencyPicture(title, systems, loads);
        drawing.head(title);
        for (int i = 0; i < loads.size(); i++) {
            final int row = i / COLUMNS;
            drawing.panel(
                    loads.get(i),
                    new Point(i % COLUMNS * PANEL_WIDTH + LEFT, drawing.headHeight + row * PANEL_HEIGHT + TOP));
        }
        return drawing.picture.svg();
    }

    /** Returns the points of a curve that fit on the x axis, as logarithms. */
    private static List<Point> powersOf(final Chart load, final Chart.Series system) {
        final List<Point> points = new ArrayList<>();
        for (int i = 0; i < load.x().size(); i++) {
            final Double ms = system.y().get(i);
            final double x = Math.log10(load.x().get(i));
            if (ms != null && ms > 0 && x < PERCENTILES.size() - 0.99) {
                points.add(new Point(x, Math.log10(ms)));
            }
        }
        return points;
    }

    private void head(final String title) {
        picture.text(LEFT, 24, "start", "#222", title);
        legend.forEach((system, at) -> {
            final String colour = Objects.requireNonNull(colours.get(system));
            picture.curve(List.of(at, new Point(at.x() + 16, at.y())), colour);
            picture.text(at.x() + 22, at.y() + 4, "start", colour, system);
        });
    }

    private void panel(final Chart load, final Point corner) {
        final int last = PERCENTILES.size() - 1;
        picture.text(corner.x(), corner.y() - 10, "start", "#222", load.title());
        for (int power = lowestPower; power <= highestPower; power++) {
            final Point start = place(corner, new Point(0, power));
            picture.grid(start, place(corner, new Point(last, power)));
            final String ms = BigDecimal.ONE.scaleByPowerOfTen(power).toPlainString() + " ms";
            picture.text(start.x() - 8, start.y() + 4, "end", "#555", ms);
        }
        for (int power = 0; power <= last; power++) {
            final Point foot = place(corner, new Point(power, lowestPower));
            picture.grid(foot, place(corner, new Point(power, highestPower)));
            picture.text(foot.x(), foot.y() + 18, "middle", "#555", PERCENTILES.get(power));
        }
        for (final Chart.Series system : load.series()) {
            picture.curve(
                    powersOf(load, system).stream()
                            .map(point -> place(corner, point))
                            .toList(),
                    Objects.requireNonNull(colours.get(system.name())));
        }
    }

    private Point place(final Point corner, final Point powers) {
        return new Point(
                corner.x() + (PANEL_WIDTH - LEFT - RIGHT) * powers.x() / (PERCENTILES.size() - 1),
                corner.y()
                        + (PANEL_HEIGHT - TOP - BOTTOM) * (highestPower - powers.y()) / (highestPower - lowestPower));
    }
}
