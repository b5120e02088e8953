package io.balsa.compare.report.comparison;

import io.balsa.compare.fork.ForkRecord;
import io.balsa.compare.verdict.Estimate;
import io.balsa.compare.verdict.Question;
import io.balsa.compare.verdict.Replay;
import io.balsa.compare.verdict.Replay.Answers;
import io.balsa.compare.verdict.Verdict;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Draws the probability that a comparison finds a slowdown, as a function of the size of the slowdown. The values come from
 * {@link Replay replayed} recordings.
 *
 * <p>The SVG needs no style sheet. Its colours are readable on light and dark pages.
 */
public final class DetectionCurve {
    private static final int LARGEST_PERCENT = 12;
    private static final long SEED = 1;

    private static final int WIDTH = 720;
    private static final int HEIGHT = 350;
    private static final int LEFT = 56;
    private static final int RIGHT = 24;
    private static final int TOP = 56;
    private static final int BOTTOM = 52;

    /** A curve of the drawing. Its label is placed at x = {@code labelPercent} (slowdown) and y = {@code labelShare}. */
    private enum Line {
        SLOWER("slower", "#c0392b", 9, 0.92, Answers::slower),
        NOT_SLOWER("not slower", "#1e8e5a", 0.15, 0.72, Answers::notSlower),
        OPEN("cannot tell yet", "#b07900", 0.8, 0.32, Answers::open);

        private final String words;
        private final String colour;
        private final double labelPercent;
        private final double labelShare;
        private final ToDoubleFunction<Answers> share;

        Line(
                final String words,
                final String colour,
                final double labelPercent,
                final double labelShare,
                final ToDoubleFunction<Answers> share) {
            this.words = words;
            this.colour = colour;
            this.labelPercent = labelPercent;
            this.labelShare = labelShare;
            this.share = share;
        }
    }

    private DetectionCurve() {}

    /**
     * Adds slowdowns from 0 to {@value #LARGEST_PERCENT} percent to recorded forks, and draws how often each verdict occurs.
     *
     * @param recordings recordings of two identical arms
     * @param comparisons number of comparisons for each recording and slowdown
     * @return an SVG
     */
    public static String draw(final List<List<ForkRecord>> recordings, final int comparisons, final Question question) {
        final List<Replay> replays =
                recordings.stream().map(forks -> new Replay(forks, SEED)).toList();
        final List<Answers> answers = new ArrayList<>();
        for (int percent = 0; percent <= LARGEST_PERCENT; percent++) {
            final List<List<Verdict>> all = new ArrayList<>();
            for (final Replay replay : replays) {
                all.addAll(replay.compare(comparisons, 1 + percent / 100.0, question));
            }
            answers.add(Answers.of(all));
        }
        return render(answers, Estimate.percent(question.margin()));
    }

    /** Draws the share of each verdict for slowdowns of 0, 1, 2, ... percent. */
    static String render(final List<Answers> answers, final double marginPercent) {
        final StringBuilder svg = new StringBuilder(String.format(
                Locale.ROOT,
                "<svg xmlns=\"http://www.w3.org/2000/svg\" viewBox=\"0 0 %d %d\" font-family=\"system-ui, sans-serif\""
                        + " font-size=\"13\">%n<title>Answers of a ten-minute comparison, by the size of the"
                        + " slowdown</title>%n<rect width=\"%d\" height=\"%d\" rx=\"8\" fill=\"#fff\"/>%n",
                WIDTH,
                HEIGHT,
                WIDTH,
                HEIGHT));
        text(svg, LEFT, 24, "start", "#222", "Answers of a ten-minute comparison if one benchmark is slower");
        for (int share = 0; share <= 100; share += 25) {
            line(svg, x(0), y(share / 100.0), x(LARGEST_PERCENT), y(share / 100.0), "#e3e3e3", "");
            text(svg, LEFT - 8, y(share / 100.0) + 4, "end", "#555", share + "%");
        }
        for (int percent = 0; percent <= LARGEST_PERCENT; percent += 2) {
            text(svg, x(percent), HEIGHT - BOTTOM + 18, "middle", "#555", percent + "%");
        }
        text(svg, x(LARGEST_PERCENT / 2.0), HEIGHT - 12, "middle", "#555", "slowdown of that benchmark");
        line(svg, x(marginPercent), y(0), x(marginPercent), y(1), "#888", " stroke-dasharray=\"4 4\"");
        text(svg, x(marginPercent) - 20, y(1) - 6, "start", "#555", "margin");
        for (final Line line : Line.values()) {
            final String points = IntStream.range(0, answers.size())
                    .mapToObj(percent -> String.format(
                            Locale.ROOT, "%.1f,%.1f", x(percent), y(line.share.applyAsDouble(answers.get(percent)))))
                    .collect(Collectors.joining(" "));
            svg.append(String.format(
                    Locale.ROOT,
                    "<polyline points=\"%s\" fill=\"none\" stroke=\"%s\" stroke-width=\"2.5\"/>%n",
                    points,
                    line.colour));
            text(svg, x(line.labelPercent), y(line.labelShare), "start", line.colour, line.words);
        }
        return svg.append("</svg>\n").toString();
    }

    private static double x(final double percent) {
        return LEFT + (WIDTH - LEFT - RIGHT) * percent / LARGEST_PERCENT;
    }

    private static double y(final double share) {
        return TOP + (HEIGHT - TOP - BOTTOM) * (1 - share);
    }

    private static void line(
            final StringBuilder svg,
            final double x1,
            final double y1,
            final double x2,
            final double y2,
            final String colour,
            final String more) {
        svg.append(String.format(
                Locale.ROOT,
                "<line x1=\"%.1f\" y1=\"%.1f\" x2=\"%.1f\" y2=\"%.1f\" stroke=\"%s\"%s/>%n",
                x1,
                y1,
                x2,
                y2,
                colour,
                more));
    }

    private static void text(
            final StringBuilder svg,
            final double x,
            final double y,
            final String anchor,
            final String colour,
            final String words) {
        svg.append(String.format(
                Locale.ROOT,
                "<text x=\"%.1f\" y=\"%.1f\" text-anchor=\"%s\" fill=\"%s\">%s</text>%n",
                x,
                y,
                anchor,
                colour,
                words));
    }
}
