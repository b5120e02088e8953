package io.balsa.compare.report.comparison;

import io.balsa.compare.fork.ForkRecord;
import io.balsa.compare.report.Picture;
import io.balsa.compare.verdict.Estimate;
import io.balsa.compare.verdict.Question;
import io.balsa.compare.verdict.Replay;
import io.balsa.compare.verdict.Replay.Answers;
import io.balsa.compare.verdict.Verdict;
import java.util.ArrayList;
import java.util.List;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;

/**
 * Draws the probability that a comparison finds a slowdown, as a function of the size of the slowdown. The values come from
 * {@link Replay replayed} recordings.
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
        final Picture picture =
                new Picture(WIDTH, HEIGHT, "Answers of a ten-minute comparison, by the size of the slowdown");
        picture.text(LEFT, 24, "start", "#222", "Answers of a ten-minute comparison if one benchmark is slower");
        for (int share = 0; share <= 100; share += 25) {
            picture.grid(at(0, share / 100.0), at(LARGEST_PERCENT, share / 100.0));
            picture.text(LEFT - 8, y(share / 100.0) + 4, "end", "#555", share + "%");
        }
        for (int percent = 0; percent <= LARGEST_PERCENT; percent += 2) {
            picture.text(x(percent), HEIGHT - BOTTOM + 18, "middle", "#555", percent + "%");
        }
        picture.text(x(LARGEST_PERCENT / 2.0), HEIGHT - 12, "middle", "#555", "slowdown of that benchmark");
        picture.mark(at(marginPercent, 0), at(marginPercent, 1));
        picture.text(x(marginPercent) - 20, y(1) - 6, "start", "#555", "margin");
        for (final Line line : Line.values()) {
            picture.curve(
                    IntStream.range(0, answers.size())
                            .mapToObj(percent -> at(percent, line.share.applyAsDouble(answers.get(percent))))
                            .toList(),
                    line.colour);
            picture.text(x(line.labelPercent), y(line.labelShare), "start", line.colour, line.words);
        }
        return picture.svg();
    }

    private static Picture.Point at(final double percent, final double share) {
        return new Picture.Point(x(percent), y(share));
    }

    private static double x(final double percent) {
        return LEFT + (WIDTH - LEFT - RIGHT) * percent / LARGEST_PERCENT;
    }

    private static double y(final double share) {
        return TOP + (HEIGHT - TOP - BOTTOM) * (1 - share);
    }
}
