package io.balsa.compare.scores;

import io.balsa.compare.report.HtmlTables;
import java.util.DoubleSummaryStatistics;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.DoubleStream;

/** Draws each primary score as a bar from zero, with JMH's confidence interval. A chart has the benchmarks of one class and mode. */
final class ScoreBars {
    /** If the scores of a chart differ by more, a common scale would hide the differences between the files. */
    private static final double WIDEST_RATIO = 20;

    private final ScoreComparison comparison;
    private final StringBuilder html = new StringBuilder();

    private ScoreBars(final ScoreComparison comparison) {
        this.comparison = comparison;
    }

    /** Returns the charts as HTML. */
    static String of(final ScoreComparison comparison) {
        final ScoreBars bars = new ScoreBars(comparison);
        comparison.rows.stream()
                .filter(ScoreRow::isPrimary)
                .collect(Collectors.groupingBy(
                        row -> List.of(row.owner(), row.key().mode(), row.key().baseUnit()),
                        LinkedHashMap::new,
                        Collectors.toList()))
                .values()
                .forEach(bars::addChart);
        return bars.html.toString();
    }

    private void addChart(final List<ScoreRow> rows) {
        final Score first = rows.get(0).first();
        final String unit = first.unit();
        final DoubleSummaryStatistics ends =
                rows.stream().mapToDouble(row -> end(row, unit)).summaryStatistics();
        final boolean isApart = comparison.files.size() > 1 && ends.getMax() > WIDEST_RATIO * ends.getMin();
        html.append("<figure class=\"scores\"><figcaption>")
                .append(HtmlTables.escape(
                        rows.get(0).owner() + " " + first.run().mode() + ", " + unit))
                .append(first.isTime() ? "; less is better" : "; more is better")
                .append(isApart ? "; each benchmark has its own scale" : "")
                .append("</figcaption>\n");
        for (final ScoreRow row : rows) {
            html.append("<p>").append(HtmlTables.escape(row.name())).append("</p>\n");
            row.scores()
                    .forEach((file, score) -> addBar(row, file, score, unit, isApart ? end(row, unit) : ends.getMax()));
        }
        html.append("</figure>\n");
    }

    private void addBar(final ScoreRow row, final int file, final Score score, final String unit, final double end) {
        final Score drawn = score.in(unit);
        final Score then = row.scores().get(0);
        html.append("<span>")
                .append(comparison.files.size() > 1 ? HtmlTables.escape(comparison.labels.get(file)) : "")
                .append("</span>");
        html.append(String.format(
                Locale.ROOT,
                "<div><i style=\"background:var(--s%d);width:%.1f%%\"></i>",
                file % ScorePage.LINES_PER_CHART,
                percent(drawn.value(), end)));
        if (Double.isFinite(drawn.error())) {
            final double from = percent(drawn.value() - drawn.error(), end);
            html.append(String.format(
                    Locale.ROOT,
                    "<i class=\"error\" style=\"left:%.1f%%;width:%.1f%%\"></i>",
                    from,
                    percent(drawn.value() + drawn.error(), end) - from));
        }
        html.append("</div><span>")
                .append(HtmlTables.escape(ScoreComparison.text(score).replace("+-", "±")))
                .append(file == 0 || then == null ? "" : " <b>" + ScoreComparison.change(then, score) + "</b>")
                .append("</span>\n");
    }

    /** Returns the largest value that the bars and intervals of a row reach. */
    private static double end(final ScoreRow row, final String unit) {
        return row.scores().values().stream()
                .map(score -> score.in(unit))
                .flatMapToDouble(score -> DoubleStream.of(score.value(), score.value() + score.error()))
                .filter(Double::isFinite)
                .reduce(0, Math::max);
    }

    private static double percent(final double value, final double end) {
        return value > 0 ? Math.min(100, 100 * value / end) : 0;
    }
}
