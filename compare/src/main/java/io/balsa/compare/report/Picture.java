package io.balsa.compare.report;

import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/** An SVG file for a README. It needs no style sheet, and its white background keeps it readable on dark pages. */
public final class Picture {
    private final StringBuilder svg = new StringBuilder();

    /** A position in pixels, from the top left corner. */
    public record Point(double x, double y) {}

    /** Begins a picture. The title is for readers who cannot see it. */
    public Picture(final int width, final int height, final String title) {
        add(
                "<svg xmlns=\"http://www.w3.org/2000/svg\" viewBox=\"0 0 %d %d\" font-family=\"system-ui, sans-serif\""
                        + " font-size=\"13\">",
                width, height);
        add("<title>%s</title>", HtmlTables.escape(title));
        add("<rect width=\"%d\" height=\"%d\" rx=\"8\" fill=\"#fff\"/>", width, height);
    }

    /** Draws a line of the grid. */
    public void grid(final Point from, final Point to) {
        line(from, to, "stroke=\"#e3e3e3\"");
    }

    /** Draws a dashed line. */
    public void mark(final Point from, final Point to) {
        line(from, to, "stroke=\"#888\" stroke-dasharray=\"4 4\"");
    }

    private void line(final Point from, final Point to, final String style) {
        add("<line x1=\"%.1f\" y1=\"%.1f\" x2=\"%.1f\" y2=\"%.1f\" %s/>", from.x, from.y, to.x, to.y, style);
    }

    /** Draws a curve through some points. */
    public void curve(final List<Point> points, final String colour) {
        final String path = points.stream()
                .map(point -> String.format(Locale.ROOT, "%.1f,%.1f", point.x, point.y))
                .collect(Collectors.joining(" "));
        add("<polyline points=\"%s\" fill=\"none\" stroke=\"%s\" stroke-width=\"2.5\"/>", path, colour);
    }

    /**
     * Writes a line of text.
     *
     * @param anchor the part of the text that is at the position: {@code start}, {@code middle} or {@code end}
     */
    public void text(final double x, final double y, final String anchor, final String colour, final String words) {
        add(
                "<text x=\"%.1f\" y=\"%.1f\" text-anchor=\"%s\" fill=\"%s\">%s</text>",
                x, y, anchor, colour, HtmlTables.escape(words));
    }

    private void add(final String element, final Object... values) {
        svg.append(String.format(Locale.ROOT, element, values)).append('\n');
    }

    /** Returns the content of the file. */
    public String svg() {
        return svg + "</svg>\n";
    }
}
