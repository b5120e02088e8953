package io.balsa.compare.report.history;

import io.balsa.compare.history.HistoryRecord;
import io.balsa.compare.history.MetricHistory;
import io.balsa.compare.history.MetricHistory.Change;
import io.balsa.compare.history.Point;
import io.balsa.compare.report.Chart;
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
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Writes histories as an HTML page, with a section per machine and a chart per metric that was measured more than once. A shaded area shows the spread. A vertical line
 * marks each clear rise or fall of the metric.
 *
 * <p>The page links to the reports of all runs and comparisons that still exist.
 */
public final class HistoryPage {
    private static final int MOST_UNFOLDED = 8;

    private final Path results;
    private final List<Chart> charts = new ArrayList<>();

    private HistoryPage(final Path results) {
        this.results = results;
    }

    /**
     * Writes the page.
     *
     * @param results the directory of all results
     * @param histories histories, sorted by machine
     * @return the page
     * @throws IOException if the page cannot be written
     */
    public static Path write(final Path results, final List<MetricHistory> histories) throws IOException {
        return Files.writeString(results.resolve(HistoryLink.PAGE), new HistoryPage(results).render(histories));
    }

    private String render(final List<MetricHistory> histories) throws IOException {
        final StringBuilder sections = new StringBuilder();
        for (final String fingerprint : new TreeSet<>(
                histories.stream().map(history -> history.key().fingerprint()).toList())) {
            sections.append(machine(
                    fingerprint,
                    histories.stream()
                            .filter(history -> history.key().fingerprint().equals(fingerprint))
                            .toList()));
        }
        final Map<String, String> parts = Map.of(
                "history.css", Page.resource(HistoryPage.class, "history.css"),
                "headline", HtmlTables.escape(headline(histories)),
                "machines", sections.toString());
        return Page.render(Page.resource(HistoryPage.class, "history.html"), parts, charts);
    }

    private static String headline(final List<MetricHistory> histories) {
        final long changes = histories.stream()
                .mapToLong(history -> history.changes().size())
                .sum();
        return Format.count(histories.size()) + " metrics · " + Format.count(changes) + " clear changes";
    }

    private String machine(final String fingerprint, final List<MetricHistory> histories) {
        final List<MetricHistory> changed = new ArrayList<>();
        final List<MetricHistory> steady = new ArrayList<>();
        final List<MetricHistory> single = new ArrayList<>();
        for (final MetricHistory history : histories) {
            (!history.changes().isEmpty() ? changed : history.points().size() > 1 ? steady : single).add(history);
        }
        return "<section>\n<h2>" + HtmlTables.escape(fingerprint) + "</h2>\n" + changes(changed) + steady(steady)
                + folded("Measured once", single.size(), HtmlTables.render(HistoryTables.latest("", single)))
                + measurements(histories) + "</section>\n";
    }

    /** Returns the table of the changes, and their charts. A row leads to its chart, and to the report of its measurement. */
    private String changes(final List<MetricHistory> histories) {
        final Table table = HistoryTables.changes(histories);
        final String heading = "<h3>" + table.title() + "</h3>\n";
        if (histories.isEmpty()) {
            return heading + "<p class=\"empty\">" + HistoryTables.NO_CHANGE + "</p>\n";
        }
        final List<Map<String, String>> links = new ArrayList<>();
        final StringBuilder places = new StringBuilder();
        for (final MetricHistory history : histories) {
            final String anchor = "#" + nextGroup();
            places.append(draw(List.of(history), "one"));
            for (final Change change : history.changes()) {
                links.add(Map.of(
                        "metric",
                        anchor,
                        "since",
                        report(history.points().get(change.at()).record())));
            }
        }
        return heading
                + HtmlTables.render(table, (row, column) -> links.get(row).getOrDefault(table.columnName(column), ""))
                + "<div class=\"charts two\">" + places + "</div>\n";
    }

    /** Returns the charts of metrics without a change. If they are many, those of each load or class of benchmarks are folded. */
    private String steady(final List<MetricHistory> histories) {
        final String heading = histories.isEmpty() ? "" : "<h3>No clear change</h3>\n";
        if (histories.size() <= MOST_UNFOLDED) {
            return heading + draw(histories, "two");
        }
        final Map<String, List<MetricHistory>> families = histories.stream()
                .collect(Collectors.groupingBy(
                        history -> history.key().metric().replaceFirst("^([^.]*\\.[^.{]*).*", "$1"),
                        TreeMap::new,
                        Collectors.toList()));
        final StringBuilder html = new StringBuilder(heading);
        families.forEach((name, family) -> html.append(folded(name, family.size(), draw(family, "two"))));
        return html.toString();
    }

    private static String folded(final String title, final int count, final String html) {
        return count == 0
                ? ""
                : "<details><summary>" + HtmlTables.escape(title) + " (" + Format.count(count) + ")</summary>\n" + html
                        + "</details>\n";
    }

    private String nextGroup() {
        return "chart-" + charts.size();
    }

    /** Adds the charts of some metrics, and returns the element that shows them. */
    private String draw(final List<MetricHistory> histories, final String columns) {
        final String group = nextGroup();
        histories.forEach(history -> charts.add(chart(group, history)));
        return histories.isEmpty()
                ? ""
                : "<div class=\"charts " + columns + "\" id=\"" + group + "\" data-group=\"" + group + "\"></div>\n";
    }

    private static Chart chart(final String group, final MetricHistory history) {
        final List<@Nullable Double> values = new ArrayList<>();
        final List<@Nullable Double> upper = new ArrayList<>();
        final List<@Nullable Double> lower = new ArrayList<>();
        final List<Double> places = new ArrayList<>();
        int place = 0;
        for (final Point point : history.points()) {
            if (!point.isJoined()) {
                places.add(place + 0.5); // An empty point leaves a gap in the chart's line.
                values.add(null);
                upper.add(null);
                lower.add(null);
            }
            places.add((double) ++place);
            final double value = point.figure().value();
            final Double spread = point.figure().spread();
            values.add(value);
            upper.add(spread == null ? null : value + spread);
            // Draw no error range below 0. The values cannot be negative, and a logarithmic axis cannot show 0.
            lower.add(spread == null || value <= spread ? null : value - spread);
        }
        final List<Chart.Mark> marks = new ArrayList<>();
        for (final Change change : history.changes()) {
            final HistoryRecord since = history.points().get(change.at()).record();
            marks.add(new Chart.Mark(
                    change.at() + 0.5,
                    HistoryTables.since(since, change) + " " + HistoryTables.effect(history, change)));
        }
        return new Chart(
                group,
                "history",
                HistoryTables.title(history),
                places,
                List.of(
                        new Chart.Series(history.key().unit(), values, null),
                        new Chart.Series("spread, to", upper, null),
                        new Chart.Series("from", lower, null)),
                null,
                marks,
                List.of(),
                history.points().stream()
                        .map(point -> HistoryTables.commit(point.record()))
                        .toList());
    }

    /** Returns a table with one row per measurement. */
    private String measurements(final List<MetricHistory> histories) {
        final List<HistoryRecord> records = histories.stream()
                .flatMap(history -> history.points().stream())
                .map(Point::record)
                .distinct()
                .toList();
        final Table table =
                new Table("Measurements", "<what", "<commit", "<committed", "<measured", "<JVM", "<subject");
        for (final HistoryRecord record : records) {
            table.row(
                    record.directory(),
                    HistoryTables.commit(record),
                    record.committedAt(),
                    record.measuredAt(),
                    record.jvm(),
                    record.subject());
        }
        return folded(
                table.title(),
                records.size(),
                HtmlTables.render(table, (row, column) -> column == 0 ? report(records.get(row)) : ""));
    }

    /** Returns the address of a measurement's report; empty if that is missing. */
    private String report(final HistoryRecord record) {
        final String page = record.directory() + "/report/index.html";
        return Files.isRegularFile(results.resolve(page)) ? HtmlTables.address(page) : "";
    }
}
