package io.balsa.compare.report.comparison;

import io.balsa.compare.comparison.ComparisonRecord;
import io.balsa.compare.fork.Role;
import io.balsa.compare.report.Chart;
import io.balsa.compare.report.FlameLinks;
import io.balsa.compare.report.Format;
import io.balsa.compare.report.HistoryLink;
import io.balsa.compare.report.HtmlTables;
import io.balsa.compare.report.Page;
import io.balsa.compare.report.Table;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Writes a comparison as an HTML page that needs no network. */
public final class ComparisonPage {
    private ComparisonPage() {}

    /**
     * Writes the page.
     *
     * @return the page, {@code report/index.html}
     * @throws IOException if the page cannot be written
     */
    public static Path write(final SavedComparison comparison) throws IOException {
        final Path directory = comparison.directory();
        final String page = render(comparison, HistoryLink.of(directory));
        final Path file = directory.resolve("report").resolve("index.html");
        Files.createDirectories(directory.resolve("report"));
        return Files.writeString(file, page);
    }

    private static String render(final SavedComparison comparison, final String history) throws IOException {
        final ComparisonRecord record = comparison.record();
        final StringBuilder sections = new StringBuilder();
        final List<Chart> charts = new ArrayList<>();
        int number = 0;
        for (final Benchmark benchmark : comparison.benchmarks()) {
            final String anchor = "b" + number++;
            if (comparison.hasClusters()) {
                sections.append(new LoadSection(benchmark, anchor).render(charts));
                continue;
            }
            sections.append(new BenchmarkSection(benchmark, anchor, comparison).render());
            charts.addAll(new ForkCharts(benchmark, anchor, comparison.forks()).all());
        }
        final Summary summary = Summary.of(comparison);
        final Map<String, String> parts = Map.of(
                "title", Words.html(summary.standing() + ": " + record.id()),
                "comparison.css", Page.resource(ComparisonPage.class, "comparison.css"),
                "headline", headline(comparison) + history,
                "banner", banner(summary, record),
                "arms", arms(record),
                "forest", new ForestPlot(comparison).render(),
                "benchmarks", sections.toString(),
                "allocations", allocations(new ComparisonTables(comparison).allocations()),
                "environments", environments(comparison),
                "flames", flames(comparison));
        return Page.render(Page.resource(ComparisonPage.class, "comparison.html"), parts, charts);
    }

    private static String headline(final SavedComparison comparison) {
        final ComparisonRecord record = comparison.record();
        final String kind = switch (record.kind()) {
            case BRANCHES -> comparison.hasClusters() ? "two clusters" : "two builds";
            case SELF -> "a build compared with itself";
            case BASELINE -> "compared with saved forks of an earlier session";
        };
        return Words.html(record.id() + " · " + kind + " · " + record.startedAt() + " · "
                + Format.count(record.elapsedSeconds()) + " s · " + comparison.trials());
    }

    private static String banner(final Summary summary, final ComparisonRecord record) {
        final StringBuilder html = new StringBuilder("<section class=\"banner ")
                .append(summary.standing().name())
                .append("\">\n<p class=\"standing\">")
                .append(
                        switch (summary.standing()) {
                            case REGRESSED -> "▲ ";
                            case INVALID -> "✕ ";
                            case CANNOT_TELL -> "◆ ";
                            case PASS -> "✓ ";
                        })
                .append(Words.html(summary.answer()))
                .append("</p>\n<div><p><b>")
                .append(Words.html(summary.counts()))
                .append("</b></p>\n");
        Stream.concat(Stream.of(summary.worst()), summary.scope().stream())
                .filter(line -> !line.isEmpty())
                .forEach(line -> html.append("<p>").append(Words.html(line)).append("</p>\n"));
        html.append("<ul>");
        summary.next()
                .forEach(line -> html.append("<li>").append(Words.html(line)).append("</li>"));
        html.append("</ul></div>\n</section>\n");
        record.problems()
                .forEach(problem -> html.append("<p class=\"problem\">")
                        .append(Words.html(problem))
                        .append("</p>\n"));
        record.remarks()
                .forEach(remark -> html.append("<p class=\"remark\">")
                        .append(Words.html(remark))
                        .append("</p>\n"));
        return html.toString();
    }

    private static String arms(final ComparisonRecord record) {
        return arm("a", Role.OLD, record.armA()) + " <span>·</span> " + arm("b", Role.NEW, record.armB());
    }

    private static String arm(final String look, final String role, final ComparisonRecord.ArmRecord arm) {
        return "<svg class=\"sample\" width=\"12\" height=\"12\"><use href=\"#s-" + look + "\" class=\"" + look
                + "\" x=\"6\" y=\"6\"/></svg><b class=\"arm " + look + "\">" + role + ":</b> "
                + Words.html(Words.build(arm));
    }

    private static String allocations(final Table table) {
        return table.rows().isEmpty() ? "<p class=\"empty\">Not recorded.</p>" : HtmlTables.render(table);
    }

    /** Renders a table of both environments. An equal fact appears once. An unexpected difference is marked with a sign and a colour. */
    private static String environments(final SavedComparison comparison) {
        final StringBuilder html = new StringBuilder("<table class=\"facts\">\n<thead><tr>");
        for (final String column : List.of("fact", Role.OLD, Role.NEW)) {
            html.append("<th class=\"left\">").append(column).append("</th>");
        }
        html.append("</tr></thead>\n<tbody>\n");
        for (final Environments.Fact fact : Environments.facts(comparison)) {
            html.append(fact.isWarning() ? "<tr class=\"differs\">" : "<tr>")
                    .append(cell(1, (fact.isWarning() ? "≠ " : "") + fact.name()))
                    .append(
                            fact.before().equals(fact.after())
                                    ? cell(2, fact.before())
                                    : cell(1, fact.before()) + cell(1, fact.after()))
                    .append("</tr>\n");
        }
        return html.append("</tbody></table>\n").toString();
    }

    private static String cell(final int columns, final String text) {
        return "<td class=\"left\" colspan=\"" + columns + "\">" + Words.html(text.isEmpty() ? "none" : text) + "</td>";
    }

    private static String flames(final SavedComparison comparison) {
        return comparison.flames().isEmpty()
                ? ""
                : "<section>\n<h2>Flame graphs</h2>\n" + FlameLinks.list(comparison.flames()) + "</section>\n";
    }
}
