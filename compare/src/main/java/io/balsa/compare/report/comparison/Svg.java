package io.balsa.compare.report.comparison;

import java.util.List;
import java.util.Locale;
import java.util.function.DoubleFunction;
import java.util.function.DoubleUnaryOperator;

/**
 * A drawing as inline SVG.
 *
 * <p>Horizontal positions are shares of the width, and vertical positions are pixels. So a drawing can have any width, but its text and
 * marks keep their size. Colours and line styles come from classes of the style sheet. Marks are symbols that the page defines.
 */
public final class Svg {
    private final StringBuilder text;

    /**
     * Creates an empty drawing.
     *
     * @param height height in pixels
     * @param description text for screen readers
     */
    public Svg(final double height, final String description) {
        text = new StringBuilder("<svg class=\"plot\" role=\"img\" height=\"")
                .append(number(height))
                .append("\" aria-label=\"")
                .append(Words.html(description))
                .append("\">");
    }

    /** Adds a rectangle. Horizontal positions are shares of the width, from 0 to 1. Vertical positions are pixels from the top. */
    public Svg area(final String look, final double fromX, final double toX, final double top, final double height) {
        text.append("<rect class=\"").append(look).append('"');
        attribute("x", share(fromX));
        attribute("width", share(Math.max(0, toX - fromX)));
        attribute("y", number(top));
        attribute("height", number(height));
        text.append("/>");
        return this;
    }

    /** Adds a line. */
    public Svg line(final String look, final double fromX, final double fromY, final double toX, final double toY) {
        text.append("<line class=\"").append(look).append('"');
        attribute("x1", share(fromX));
        attribute("y1", number(fromY));
        attribute("x2", share(toX));
        attribute("y2", number(toY));
        text.append("/>");
        return this;
    }

    /** Adds a symbol of the page, with text that appears under the mouse pointer. */
    public Svg mark(final String symbol, final String look, final double x, final double y, final String words) {
        text.append("<use href=\"#")
                .append(symbol)
                .append("\" class=\"")
                .append(look)
                .append('"');
        attribute("x", share(x));
        attribute("y", number(y));
        text.append("><title>").append(Words.html(words)).append("</title></use>");
        return this;
    }

    /**
     * Adds text.
     *
     * @param anchor the part of the text that is placed at {@code x}: start, middle or end
     * @param y position of the base line
     */
    public Svg words(final String look, final String anchor, final double x, final double y, final String words) {
        return words(look, anchor, x, 0, y, words);
    }

    /** Adds text that is shifted right by {@code beside} pixels. */
    public Svg words(
            final String look,
            final String anchor,
            final double x,
            final double beside,
            final double y,
            final String words) {
        text.append("<text class=\"")
                .append(look)
                .append("\" text-anchor=\"")
                .append(anchor)
                .append('"');
        attribute("x", share(x));
        attribute("y", number(y));
        if (beside != 0) {
            attribute("dx", number(beside));
        }
        text.append('>').append(Words.html(words)).append("</text>");
        return this;
    }

    /** Adds the horizontal axis, with its labels and grid lines. */
    Svg columns(final Scale x, final List<Double> ticks, final int height) {
        for (final double tick : ticks) {
            line("grid", x.at(tick), 0, x.at(tick), height);
            words("tick", "middle", x.at(tick), height + 16, Words.tickTime(tick));
        }
        return line("frame", 0, height, 1, height);
    }

    /** Adds the labels and grid lines of the vertical axis. The function {@code y} converts a value to pixels from the top. */
    Svg rows(final DoubleUnaryOperator y, final List<Double> ticks, final DoubleFunction<String> label) {
        for (final double tick : ticks) {
            line(tick == 0 ? "zero" : "grid", 0, y.applyAsDouble(tick), 1, y.applyAsDouble(tick));
            words("tick", "end", 0, -6, y.applyAsDouble(tick) + 4, label.apply(tick));
        }
        return this;
    }

    /** Returns the drawing with a caption, as HTML. */
    String figure(final String caption) {
        return "<figure class=\"drawn\"><figcaption>" + Words.html(caption) + "</figcaption>" + this + "</figure>\n";
    }

    private void attribute(final String name, final String value) {
        text.append(' ').append(name).append("=\"").append(value).append('"');
    }

    private static String share(final double value) {
        return number(100 * value) + "%";
    }

    private static String number(final double value) {
        final String digits = String.format(Locale.ROOT, "%.2f", value);
        return digits.endsWith(".00") ? digits.substring(0, digits.length() - 3) : digits;
    }

    @Override
    public String toString() {
        return text + "</svg>";
    }
}
