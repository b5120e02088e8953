package io.balsa.compare.report.comparison;

import io.balsa.compare.comparison.AllocationChange;
import io.balsa.compare.fork.ForkRecord;
import io.balsa.compare.fork.Role;
import io.balsa.compare.reach.Scope;
import io.balsa.compare.report.FlameLinks;
import io.balsa.compare.report.HtmlTables;
import io.balsa.compare.report.Table;
import io.balsa.compare.verdict.Estimate;
import io.balsa.compare.verdict.ForkPairs;
import io.balsa.compare.verdict.JmhScore;
import io.balsa.compare.verdict.Metric;
import io.balsa.compare.verdict.Percent;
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
import java.util.function.DoubleFunction;
import org.jspecify.annotations.Nullable;

/** The section of the page about one benchmark, with its verdicts, values and forks. */
final class BenchmarkSection {
    private final Benchmark benchmark;
    private final String anchor;
    private final List<String> flames;
    private final @Nullable String chosenBecause;

    BenchmarkSection(final Benchmark benchmark, final String anchor, final SavedComparison comparison) {
        this.benchmark = benchmark;
        this.anchor = anchor;
        final Scope scope = comparison.record().scope();
        chosenBecause = scope == null ? null : scope.chosen().get(benchmark.key());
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
        if (chosenBecause != null) {
            html.append("<p>Chosen: ").append(Words.html(chosenBecause)).append("</p>\n");
        }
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
        failures()
                .forEach((failure, forks) -> html.append("<p class=\"lost\">")
                        .append(Words.html(forks.size() + (forks.size() == 1 ? " fork failed: " : " forks failed: ")
                                + failure + " (" + String.join(", ", forks) + ")"))
                        .append("</p>\n"));
    }

    /** Returns the failures, each with the arms and blocks in which it occurred. */
    private Map<String, List<String>> failures() {
        final Map<String, List<String>> failures = new LinkedHashMap<>();
        for (final ForkRecord fork : benchmark.forks()) {
            if (fork.failure() != null) {
                failures.computeIfAbsent(fork.failure(), none -> new ArrayList<>())
                        .add(Role.of(fork.arm()) + " #" + fork.block());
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
        final Table table = new Table("", "<figure", Role.OLD, Role.NEW, "change", "<interval");
        if (!benchmark.armA().isEmpty() && !benchmark.armB().isEmpty()) {
            final JmhScore score = benchmark.score();
            final double before = score.mean(benchmark.armA());
            final double after = score.mean(benchmark.armB());
            final double ofTime = Math.log(benchmark.isRate() ? before / after : after / before);
            table.row(
                    "JMH's score",
                    score.text(before),
                    score.text(after),
                    Percent.ofScore(ofTime, benchmark.isRate()),
                    "");
        }
        for (final Metric metric : Metric.values()) {
            add(table, metric, estimate(benchmark.verdict(), metric), benchmark.unit()::text);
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
                add(table, percentile, estimate(percentile), benchmark::asScore);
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

    private @Nullable Estimate estimate(final Percentile percentile) {
        for (final Verdict verdict : benchmark.verdicts()) {
            if (verdict.key().equals(benchmark.key() + " " + percentile)) {
                return verdict.estimate();
            }
        }
        return paired(percentile);
    }

    private @Nullable Estimate paired(final Quantity quantity) {
        final ForkPairs pairs = benchmark.pairs();
        return pairs != null && pairs.canCompare(quantity) ? quantity.paired(pairs, Question.CONFIDENCE) : null;
    }

    private void add(
            final Table table,
            final Quantity quantity,
            final @Nullable Estimate estimate,
            final DoubleFunction<String> text) {
        final Row.Values values = Row.Values.of(quantity, benchmark.armA(), benchmark.armB(), estimate, text);
        table.row(
                quantity.toString(),
                values.before(),
                values.after(),
                Words.effect(estimate, false),
                Words.interval(estimate, false));
    }

    private void appendPlots(final StringBuilder html) {
        final ForkPlots plots = new ForkPlots(benchmark);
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
        return Role.OLD + ": " + warmUps(benchmark.armA()) + "; " + Role.NEW + ": " + warmUps(benchmark.armB());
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
