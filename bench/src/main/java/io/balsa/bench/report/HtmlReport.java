package io.balsa.bench.report;

import io.balsa.bench.result.RunDirectory;
import io.balsa.bench.result.RunRecord;
import io.balsa.bench.result.StagesRecord;
import io.balsa.compare.environment.Environment;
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
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Writes a run as one HTML page. */
public final class HtmlReport {
    private HtmlReport() {}

    /**
     * Renders the page from the run's files and writes it.
     *
     * @throws IOException if a file cannot be read or written
     */
    public static void write(final RunDirectory directory) throws IOException {
        final RunRecord run = directory.readRun();
        final Environment environment = directory.readEnvironment();
        Files.writeString(
                directory.report(),
                render(
                        run,
                        environment,
                        directory.readStages(),
                        new RunCharts(run, directory).all(),
                        directory.path(),
                        LastRun.before(directory)));
    }

    private static String render(
            final RunRecord run,
            final Environment environment,
            final StagesRecord stages,
            final List<Chart> charts,
            final Path directory,
            final LastRun last)
            throws IOException {
        final RunTables tables = new RunTables(run, environment);
        final Map<String, String> parts = new LinkedHashMap<>();
        parts.put("title", HtmlTables.escape("Balsa bench: " + run.id()));
        parts.put("headline", headline(run, environment) + HistoryLink.of(directory));
        parts.put("banner", banner(Validity.of(run)) + RawLatencies.note(directory));
        parts.put("tiles", new RunTiles(run, last).render());
        final List<String> unmeasured = new ArrayList<>();
        parts.put("closed", section(tables.closedLoops(), "closed loops", unmeasured));
        parts.put("open", section(tables.openLoops(), "open loops", unmeasured));
        parts.put("operations", section(tables.operations(), "kinds of operation", new ArrayList<>()));
        parts.put("stageBars", StageBars.render(run, stages));
        parts.put("stages", section(StageTables.summary(run, stages), "stage times", unmeasured));
        parts.put("stageLatencies", details(StageTables.latencies(run, stages)));
        parts.put("knee", section(tables.knee(), "the knee", unmeasured));
        // A run without events is a good result. So do not list an empty table of events as "not measured".
        parts.put(
                "events",
                (tables.events().rows().isEmpty() ? "" : section(tables.events()))
                        + (tables.waits().rows().isEmpty() ? "" : section(tables.waits())));
        parts.put("failovers", section(tables.failovers(), "failovers", unmeasured));
        parts.put("benchmarks", section(tables.benchmarks(), "benchmarks", unmeasured));
        final List<String> flames = FlameLinks.in(directory);
        parts.put("flames", flames.isEmpty() ? "" : "<h3>Flame graphs</h3>\n" + FlameLinks.list(flames));
        parts.put("machine", section(tables.machine()));
        parts.put("environment", details(tables.environment()));
        parts.put("settings", details(tables.settings()));
        parts.put(
                "unmeasured",
                unmeasured.isEmpty()
                        ? ""
                        : "<p class=\"empty\">Not measured in this run: " + String.join(", ", unmeasured) + ".</p>\n");
        return Page.render(Page.resource(HtmlReport.class, "page.html"), parts, charts);
    }

    /** Renders a section if it has results. A section without results is left out, and its name is listed as not measured. */
    private static String section(final Table table, final String name, final List<String> unmeasured) {
        if (!table.rows().isEmpty()) {
            return section(table);
        }
        unmeasured.add(name);
        return "<p class=\"unmeasured\"></p>";
    }

    private static String section(final Table table) {
        return "<h3>" + HtmlTables.escape(table.title()) + "</h3>\n" + HtmlTables.render(table);
    }

    private static String details(final Table table) {
        return table.rows().isEmpty()
                ? ""
                : "<details><summary>" + HtmlTables.escape(table.title()) + "</summary>\n" + HtmlTables.render(table)
                        + "</details>";
    }

    private static String headline(final RunRecord run, final Environment environment) {
        return HtmlTables.escape("profile " + run.series() + " · " + run.startedAt() + " · commit "
                + environment.commit7() + (run.dirty() ? " with local changes" : "") + " · "
                + Format.count(run.elapsedSeconds()) + " s · " + environment.cpuModel() + ", " + environment.cores()
                + " cores · " + environment.dataDisk().fileSystem() + " · Java "
                + environment.jvm().version());
    }

    private static String banner(final Validity validity) {
        final String look = validity.isGood() ? "valid" : validity.isComplete() ? "busy" : "invalid";
        final List<String> lines = new ArrayList<>(List.of(validity.sentence()));
        lines.addAll(validity.reasons());
        return Page.notice(look, validity.standing(), lines);
    }
}
