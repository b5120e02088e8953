package io.balsa.compare.scores;

import io.balsa.compare.report.Chart;
import io.balsa.compare.report.HtmlTables;
import io.balsa.compare.report.Page;
import io.balsa.compare.report.PercentileCurve;
import io.balsa.compare.report.Table;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The page about result files: their tables, bars, overlaid percentiles, and scores by parameter. */
public final class ScorePage {
    /** The number of colours of a page. */
    static final int LINES_PER_CHART = 6;

    private static final int MOST_CHARTS = 200;
    private static final double NS_PER_MS = 1e6;
    private static final Pattern NUMBER = Pattern.compile("-?\\d+(\\.\\d+)?");

    private final ScoreComparison comparison;
    private final List<Chart> charts = new ArrayList<>();

    /** The y values of each plot, by the name of the line and then by x. */
    private final Map<Plot, Map<String, Map<String, Double>>> plots = new LinkedHashMap<>();

    private record Plot(String kind, String title) {}

    private ScorePage(final ScoreComparison comparison) {
        this.comparison = comparison;
    }

    /** Writes the page into a directory, and returns its path. */
    public static Path write(final ScoreComparison comparison, final Path directory) throws IOException {
        final ScorePage page = new ScorePage(comparison);
        page.addDistributions();
        comparison.rows.stream()
                .filter(row ->
                        row.key().mode().equals("sample") && row.key().metric().matches("p\\d\\d?(\\.\\d+)?"))
                .forEach(page::addPercentile);
        comparison.rows.stream()
                .filter(row -> row.isPrimary() && !row.key().parameters().isEmpty())
                .collect(Collectors.groupingBy(ScorePage::family, LinkedHashMap::new, Collectors.toList()))
                .values()
                .forEach(page::addParameters);
        page.plots.forEach(page::draw);
        page.addTimelines();
        final List<String> notes = new ArrayList<>(comparison.notes());
        if (page.charts.size() > MOST_CHARTS) {
            notes.add("Only " + MOST_CHARTS + " of " + page.charts.size()
                    + " charts are drawn. The tables are complete.");
        }
        final Map<String, String> parts = Map.of(
                "files",
                HtmlTables.escape(String.join(" · ", comparison.labels)),
                "summaries",
                sections(comparison.summaries()),
                "bars",
                ScoreBars.of(comparison),
                "details",
                sections(comparison.details()),
                "notes",
                notes.stream()
                        .map(note -> "<p>" + HtmlTables.escape(note) + "</p>\n")
                        .collect(Collectors.joining()));
        return Files.writeString(
                directory.resolve("index.html"),
                Page.render(
                        Page.resource(ScorePage.class, "scores.html"),
                        parts,
                        page.charts.stream().limit(MOST_CHARTS).toList()));
    }

    private static String sections(final List<Table> tables) {
        return tables.stream()
                .map(table -> "<section>\n<h2>" + table.title() + "</h2>\n" + HtmlTables.render(table) + "</section>\n")
                .collect(Collectors.joining());
    }

    /** Draws all curves in one chart if they are few, and otherwise one chart for each tag. */
    private void addDistributions() {
        final int count = comparison.files.stream()
                .mapToInt(file -> file.distributions.size())
                .sum();
        for (int file = 0; file < comparison.files.size(); file++) {
            for (final Distribution one : comparison.files.get(file).distributions) {
                final Plot plot = new Plot(
                        PercentileCurve.KIND,
                        count > LINES_PER_CHART && comparison.files.size() > 1
                                ? ("latency " + one.tag()).strip()
                                : "latency");
                for (final double oneIn : PercentileCurve.x()) {
                    if (oneIn <= one.count()) {
                        put(
                                plot,
                                comparison.labels.get(file) + " " + one.tag(),
                                Double.toString(oneIn),
                                one.msAt().applyAsDouble(100 - 100 / oneIn));
                    }
                }
            }
        }
    }

    /** The tags of a file share their origin, so that an event has the same place in all their charts. */
    private void addTimelines() {
        for (int file = 0; file < comparison.files.size(); file++) {
            final List<Distribution> logs = comparison.files.get(file).distributions.stream()
                    .filter(one -> one.count() > 0 && one.timeline().isKnown())
                    .toList();
            final long originMs = logs.stream()
                    .mapToLong(one -> one.timeline().startMs())
                    .min()
                    .orElse(0);
            for (final Distribution one : logs) {
                final String name = (comparison.labels.get(file) + " " + one.tag()).strip();
                charts.add(one.timeline().chart(name + ", from the first interval of the file", originMs));
            }
        }
    }

    private void addPercentile(final ScoreRow row) {
        final long oneIn =
                Math.round(100 / (100 - Double.parseDouble(row.key().metric().substring(1))));
        row.scores()
                .forEach((file, score) -> put(
                        new Plot(PercentileCurve.KIND, row.key().name()),
                        comparison.labels.get(file),
                        Long.toString(oneIn),
                        score.value() * Numbers.factor(score.unit()) / NS_PER_MS));
    }

    /** Returns what the rows of one chart share. The methods of a class are usually alternatives, so they are drawn together. */
    private static List<Object> family(final ScoreRow row) {
        return List.of(
                row.owner(),
                row.key().mode(),
                row.key().baseUnit(),
                row.key().parameters().keySet());
    }

    /** Draws the scores over the parameter that has the most values. */
    private void addParameters(final List<ScoreRow> rows) {
        final Map<String, Set<String>> values = new TreeMap<>();
        rows.forEach(row -> row.key()
                .parameters()
                .forEach((name, value) ->
                        values.computeIfAbsent(name, none -> new HashSet<>()).add(value)));
        values.values().removeIf(all -> all.size() == 1);
        if (values.isEmpty()) {
            return;
        }
        final String axis = Collections.max(
                        values.entrySet(),
                        Comparator.comparingInt(each -> each.getValue().size()))
                .getKey();
        final Score first = rows.get(0).first();
        final boolean isOneMethod =
                rows.stream().map(row -> row.key().benchmark()).distinct().count() == 1;
        for (final ScoreRow row : rows) {
            final Map<String, String> others = new TreeMap<>(row.key().parameters());
            final String x = String.valueOf(others.remove(axis));
            final String fixed = others.isEmpty() ? "" : others.toString();
            final Plot plot = new Plot(
                    "parameter",
                    row.owner() + (isOneMethod ? "" : fixed) + " " + first.run().mode() + " by " + axis + ", "
                            + first.unit() + (first.isTime() ? "; less" : "; more") + " is better");
            final String line = row.key().benchmark().replaceFirst(".*\\.", "")
                    + (isOneMethod ? fixed : "")
                    + (row.key().repeat() > 1 ? " #" + row.key().repeat() : "");
            row.scores()
                    .forEach((file, score) -> put(
                            plot,
                            comparison.files.size() == 1 ? line : line + ", " + comparison.labels.get(file),
                            x,
                            score.in(first.unit()).value()));
        }
    }

    private void put(final Plot plot, final String line, final String x, final double y) {
        // A logarithmic axis has no place for 0.
        if (y > 0 && Double.isFinite(y)) {
            plots.computeIfAbsent(plot, none -> new LinkedHashMap<>())
                    .computeIfAbsent(line, none -> new LinkedHashMap<>())
                    .put(x, y);
        }
    }

    private void draw(final Plot plot, final Map<String, Map<String, Double>> lines) {
        final List<String> points = new ArrayList<>(lines.values().stream()
                .flatMap(line -> line.keySet().stream())
                .distinct()
                .toList());
        if (points.stream().allMatch(NUMBER.asMatchPredicate())) {
            points.sort(Comparator.comparingDouble(Double::parseDouble));
        }
        if (points.size() < 2) {
            return;
        }
        final boolean isCurve = plot.kind().equals(PercentileCurve.KIND);
        final List<Double> x = IntStream.range(0, points.size())
                .mapToObj(i -> isCurve ? Double.parseDouble(points.get(i)) : i + 1.0)
                .toList();
        final List<Chart.Series> series = new ArrayList<>();
        lines.forEach((name, line) -> {
            final List<@Nullable Double> y = new ArrayList<>();
            points.forEach(point -> y.add(line.get(point)));
            series.add(new Chart.Series(name, y));
        });
        // The lines of one benchmark from all files stay in the same chart.
        final int files = comparison.files.size();
        final int step = Math.max(files, isCurve ? LINES_PER_CHART : LINES_PER_CHART / files * files);
        for (int from = 0; from < series.size(); from += step) {
            charts.add(new Chart(
                    plot.kind(),
                    plot.kind(),
                    series.size() > step
                            ? (from / step + 1) + " of " + ((series.size() - 1) / step + 1) + ": " + plot.title()
                            : plot.title(),
                    x,
                    series.subList(from, Math.min(series.size(), from + step)),
                    null,
                    List.of(),
                    List.of(),
                    isCurve ? List.of() : points));
        }
    }
}
