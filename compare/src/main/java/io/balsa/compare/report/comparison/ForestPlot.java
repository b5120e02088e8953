package io.balsa.compare.report.comparison;

import io.balsa.compare.verdict.Estimate;
import io.balsa.compare.verdict.Percent;
import io.balsa.compare.verdict.Verdict;
import java.util.List;
import java.util.stream.Stream;

/**
 * Draws all effects on a common axis, each with its confidence interval and its margin. The plot is an HTML table with a drawing in the
 * third column. A table is used because it wraps long names, aligns numbers and can be printed.
 */
final class ForestPlot {
    private static final int ROW = 26;
    private static final int AXIS = 32;
    private static final double LEAST_REACH = 0.05;

    /**
     * Limits how far the axis is extended to show long intervals, as a multiple of the largest effect. An interval that goes beyond the
     * axis is cut off.
     */
    private static final double LONGEST = 2.5;

    private final SavedComparison comparison;
    private final EffectAxis scale;

    ForestPlot(final SavedComparison comparison) {
        this.comparison = comparison;
        final List<Verdict> verdicts = comparison.record().verdicts();
        final double ends = largest(verdicts.stream()
                .filter(verdict -> verdict.estimate() != null)
                .flatMap(verdict -> ends(verdict.estimate())));
        final double effects = largest(verdicts.stream()
                .filter(verdict -> verdict.estimate() != null)
                .map(verdict -> verdict.estimate().effect()));
        final double bands =
                largest(verdicts.stream().map(verdict -> verdict.band().change()));
        final double wanted = Math.max(LEAST_REACH, Math.max(1.5 * bands, LONGEST * effects));
        scale = new EffectAxis(
                1.08 * Math.max(Math.max(effects, bands), Math.min(wanted, Math.max(ends, LEAST_REACH))));
    }

    private static Stream<Double> ends(final Estimate estimate) {
        return Stream.of(estimate.low(), estimate.high());
    }

    private static double largest(final Stream<Double> logRatios) {
        return logRatios.mapToDouble(Math::abs).max().orElse(0);
    }

    /** Returns the table; empty if there is no verdict. */
    String render() {
        if (comparison.record().verdicts().isEmpty()) {
            return "";
        }
        final StringBuilder html = new StringBuilder(
                        "<table class=\"forest\">\n<thead><tr><th class=\"left\">benchmark")
                .append("</th><th class=\"left\">verdict</th><th class=\"draw\">")
                .append(axis())
                .append("</th><th>effect</th><th class=\"left\">interval</th><th>margin</th>")
                .append("<th>old</th><th>new</th><th class=\"left\">judged by</th></tr></thead>\n<tbody>\n");
        int number = 0;
        for (final Benchmark benchmark : comparison.benchmarks()) {
            for (final Row row : benchmark.rows()) {
                appendRow(html, row, number);
            }
            number++;
        }
        return html.append("</tbody></table>\n").toString();
    }

    private void appendRow(final StringBuilder html, final Row row, final int number) {
        html.append("<tr><td class=\"left name\"><a href=\"#b")
                .append(number)
                .append("\">")
                .append(Words.html(row.name()))
                .append("</a></td><td class=\"left\">")
                .append(Words.label(row.verdict().outcome()))
                .append("</td><td class=\"draw\">")
                .append(drawing(row))
                .append("</td><td>")
                .append(row.effect())
                .append("</td><td class=\"left\">")
                .append(row.interval())
                .append("</td><td>")
                .append(Words.html(row.margin()))
                .append("</td><td>")
                .append(Words.html(row.values().before()))
                .append("</td><td>")
                .append(Words.html(row.values().after()))
                .append("</td><td class=\"left\">")
                .append(row.verdict().metric())
                .append("</td></tr>\n");
    }

    private Svg axis() {
        final Svg svg = new Svg(AXIS, "scale of the effects")
                .words("note", "start", 0, 11, "◂ faster")
                .words("note", "end", 1, 11, "slower ▸");
        for (final double tick : scale.ticks()) {
            svg.words("tick", "middle", scale.at(tick), 26, Words.tick(tick));
        }
        return svg;
    }

    private Svg drawing(final Row row) {
        final Verdict verdict = row.verdict();
        final Estimate estimate = verdict.estimate();
        final Svg svg = new Svg(ROW, row.change());
        final double band = verdict.band().change();
        svg.area("band", scale.at(-band), scale.at(band), 0, ROW);
        for (final double tick : scale.ticks()) {
            svg.line(tick == 0 ? "zero" : "grid", scale.at(tick), 0, scale.at(tick), ROW);
        }
        if (estimate == null) {
            return svg.words("note", "middle", 0.5, ROW / 2.0 + 4, "no estimate");
        }
        final double middle = ROW / 2.0;
        final String look = verdict.outcome().toString();
        svg.line("interval " + look, scale.at(estimate.low()), middle, scale.at(estimate.high()), middle);
        end(svg, look, estimate.low(), middle, "left");
        end(svg, look, estimate.high(), middle, "right");
        return svg.mark(
                "s-" + look,
                look,
                scale.at(estimate.effect()),
                middle,
                verdict.outcome() + ": " + Words.full(estimate, row.isRate()));
    }

    private void end(final Svg svg, final String look, final double logRatio, final double middle, final String side) {
        if (scale.holds(logRatio)) {
            svg.line("interval " + look, scale.at(logRatio), middle - 4, scale.at(logRatio), middle + 4);
        } else {
            svg.mark("s-" + side, look, scale.at(logRatio), middle, "continues to " + Percent.signed(logRatio));
        }
    }
}
