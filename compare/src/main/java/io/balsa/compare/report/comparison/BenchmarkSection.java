package io.balsa.compare.report.comparison;

import io.balsa.compare.comparison.AllocationChange;
import io.balsa.compare.fork.ForkRecord;
import io.balsa.compare.report.FlameLinks;
import io.balsa.compare.report.HtmlTables;
import io.balsa.compare.report.Table;
import io.balsa.compare.verdict.Estimate;
import io.balsa.compare.verdict.ForkPairs;
import io.balsa.compare.verdict.Metric;
import io.balsa.compare.verdict.Percentile;
import io.balsa.compare.verdict.Quantity;
import io.balsa.compare.verdict.Question;
import io.balsa.compare.verdict.Verdict;
import io.balsa.compare.verdict.WarmUp;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The section of the page about one benchmark, with its verdicts, values and forks. */
final class BenchmarkSection {
    private final Benchmark benchmark;
    private final String anchor;
    private final String armA;
    private final String armB;
    private final List<String> flames;

    BenchmarkSection(final Benchmark benchmark, final String anchor, final SavedComparison comparison) {
        this.benchmark = benchmark;
        this.anchor = anchor;
        armA = comparison.record().armA().name();
        armB = comparison.record().armB().name();
        flames = comparison.flames().stream()
                .filter(file -> !benchmark.forks().isEmpty()
                        && file.contains(benchmark.forks().get(0).benchmark()))
                .toList();
    }

    String render() {
        final StringBuilder html = new StringBuilder("<section class=\"benchmark\" id=\"")
                .append(anchor)
                .append("\">\n<h2>");
        final Verdict verdict = benchmark.verdict();
        if (verdict != null) {
            html.append(Words.label(verdict.outcome())).append(' ');
        }
        html.append(Words.html(benchmark.key()))
                .append(Words.label(benchmark.allocation()))
                .append("</h2>\n<div class=\"gist\">\n<div>");
        appendReasons(html);
        appendFlames(html);
        html.append("</div>\n").append(HtmlTables.render(numbers())).append("</div>\n");
        if (benchmark.armA().isEmpty() && benchmark.armB().isEmpty()) {
            return html.append("<p class=\"empty\">No fork has results.</p>\n</section>\n")
                    .toString();
        }
        appendPlots(html);
        return html.append("</section>\n").toString();
    }

    private void appendReasons(final StringBuilder html) {
        for (final Verdict verdict : benchmark.verdicts()) {
            if (!verdict.key().equals(benchmark.key())) {
                html.append("<h3>")
                        .append(Words.label(verdict.outcome()))
                        .append(' ')
                        .append(Words.html(verdict.key()
                                .substring(Math.min(
                                        verdict.key().length(), benchmark.key().length()))
                                .strip()))
                        .append("</h3>\n");
            }
            html.append("<ul class=\"reasons\">");
            verdict.reasons()
                    .forEach(reason ->
                            html.append("<li>").append(Words.html(reason)).append("</li>"));
            html.append("</ul>\n");
        }
        if (benchmark.verdicts().isEmpty()) {
            html.append("<p class=\"empty\">No verdict.</p>\n");
        }
        failures().forEach((failure, forks) -> html.append("<p class=\"lost\">")
                .append(Words.html(forks.size() + (forks.size() == 1 ? " fork failed: " : " forks failed: ") + failure
                        + " (" + String.join(", ", forks) + ")"))
                .append("</p>\n"));
    }

    /** Returns the failures, each with the arms and blocks in which it occurred. */
    private Map<String, List<String>> failures() {
        final Map<String, List<String>> failures = new LinkedHashMap<>();
        for (final ForkRecord fork : benchmark.forks()) {
            if (fork.failure() != null) {
                failures.computeIfAbsent(fork.failure(), none -> new ArrayList<>())
                        .add(fork.arm() + " #" + fork.block());
            }
        }
        return failures;
    }

    private void appendFlames(final StringBuilder html) {
        for (final String file : flames) {
            html.append("<p class=\"flame\">").append(FlameLinks.link(file)).append("</p>\n");
        }
    }

    private Table numbers() {
        final Table table = new Table("", "<figure", armA, armB, "change", "<interval");
        final Verdict verdict = benchmark.verdict();
        if (verdict != null) {
            table.row(
                    "JMH's score",
                    ComparisonTables.level(benchmark, verdict, benchmark.armA()),
                    ComparisonTables.level(benchmark, verdict, benchmark.armB()),
                    Words.effect(verdict.estimate(), benchmark.isRate()),
                    Words.interval(verdict.estimate(), benchmark.isRate()));
        }
        for (final Metric metric : Metric.values()) {
            table.row(
                    metric.toString(),
                    time(benchmark.armA(), metric),
                    time(benchmark.armB(), metric),
                    Words.effect(estimate(verdict, metric), false),
                    Words.interval(estimate(verdict, metric), false));
        }
        final AllocationChange allocation = benchmark.allocation();
        if (allocation != null) {
            table.row(
                    "allocation",
                    Words.bytes(allocation.bytesA()),
                    Words.bytes(allocation.bytesB()),
                    allocation.outcome().toString(),
                    "");
        }
        if (Benchmark.hasLatencies(benchmark.armA()) && Benchmark.hasLatencies(benchmark.armB())) {
            for (final Percentile percentile : Percentile.values()) {
                addPercentile(table, percentile);
            }
        }
        benchmark.counters().forEach(row -> table.row(row.get(0), row.get(1), row.get(2), row.get(3), ""));
        return table;
    }

    private @Nullable Estimate estimate(final @Nullable Verdict verdict, final Metric metric) {
        if (verdict != null && verdict.metric() == metric) {
            return verdict.estimate();
        }
        return verdict != null && verdict.twin() != null && verdict.metric().twin() == metric
                ? verdict.twin()
                : paired(metric);
    }

    private @Nullable Estimate paired(final Quantity quantity) {
        final ForkPairs pairs = benchmark.pairs();
        return pairs != null && pairs.canCompare(quantity) ? quantity.paired(pairs, Question.CONFIDENCE) : null;
    }

    private String time(final List<ForkRecord> forks, final Metric metric) {
        final double median = forks.isEmpty() ? 0 : Benchmark.median(forks, metric);
        return median > 0 ? benchmark.unit().text(median) : Words.NONE;
    }

    private void addPercentile(final Table table, final Percentile percentile) {
        final Estimate ratio = paired(percentile);
        table.row(
                percentile.toString(),
                latency(benchmark.armA(), percentile),
                latency(benchmark.armB(), percentile),
                Words.effect(ratio, false),
                Words.interval(ratio, false));
    }

    private String latency(final List<ForkRecord> forks, final Percentile percentile) {
        final double ns = (double) Benchmark.latencies(forks).getValueAtPercentile(percentile.percent());
        return benchmark.score().text(benchmark.score().unit().fromNs(ns));
    }

    private void appendPlots(final StringBuilder html) {
        final ForkPlots plots = new ForkPlots(benchmark, armA, armB);
        html.append("<div class=\"charts pair\">\n").append(plots.strips()).append(plots.pairs());
        html.append("</div>\n<div class=\"charts trio\">\n");
        place(html, "order");
        html.append("<div>");
        place(html, "warmup");
        html.append("<p class=\"below\">").append(Words.html(warmUps())).append("</p></div>\n");
        html.append(plots.clocks()).append("</div>\n");
        place(html, "latency");
    }

    private void place(final StringBuilder html, final String chart) {
        html.append("<div class=\"charts one\" data-group=\"")
                .append(anchor)
                .append('-')
                .append(chart)
                .append("\"></div>\n");
    }

    private String warmUps() {
        return armA + ": " + warmUps(benchmark.armA()) + "; " + armB + ": " + warmUps(benchmark.armB());
    }

    private static String warmUps(final List<ForkRecord> forks) {
        final List<String> words = new ArrayList<>();
        for (final WarmUp.Kind kind : WarmUp.Kind.values()) {
            final long count = forks.stream()
                    .filter(fork -> WarmUp.of(fork).kind() == kind)
                    .count();
            if (count > 0) {
                words.add(count + " " + kind.toString().toLowerCase(Locale.ROOT).replace('_', ' '));
            }
        }
        return words.isEmpty() ? "none" : String.join(", ", words);
    }
}
