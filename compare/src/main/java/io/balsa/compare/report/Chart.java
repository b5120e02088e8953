package io.balsa.compare.report;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The data of one chart, embedded in the page as JSON.
 *
 * @param group name of the page element that shows the chart
 * @param kind type of the chart; the page's script knows these names
 * @param x values on the x axis, shared by all series, ascending
 * @param limit time that the machine needs for a durable commit, in the unit of y, drawn as a horizontal line; null for no line
 * @param marks vertical lines, each with a short label
 * @param events events drawn above the chart, one row per kind, so that they hide no data
 * @param labels labels for the points 1, 2, ... of the x axis; empty if x is a number
 */
public record Chart(
        String group,
        String kind,
        String title,
        List<Double> x,
        List<Series> series,
        @Nullable Double limit,
        List<Mark> marks,
        List<Event> events,
        List<String> labels) {
    /** Creates a chart with numbers on the x axis and without events. */
    public Chart(
            final String group,
            final String kind,
            final String title,
            final List<Double> x,
            final List<Series> series,
            final @Nullable Double limit,
            final List<Mark> marks) {
        this(group, kind, title, x, series, limit, marks, List.of(), List.of());
    }

    /**
     * One line of a chart.
     *
     * @param y one value per x, or null if there is none
     * @param color name of a colour of the page, or null for the chart's next colour
     */
    public record Series(
            String name, List<@Nullable Double> y, @Nullable String color) {
        /** Creates a line in the chart's next colour. */
        public Series(final String name, final List<@Nullable Double> y) {
            this(name, y, null);
        }
    }

    /** A vertical line with a short label. */
    public record Mark(double x, String word) {}

    /**
     * An event that lasted from one x to another.
     *
     * @param kind type of the event; the page has a row and a colour for each type
     */
    public record Event(double from, double until, String kind) {}
}
