package io.balsa.bench.report;

import io.balsa.bench.result.RunDirectory;
import io.balsa.bench.result.RunRecord;
import io.balsa.compare.environment.Environment;
import io.balsa.compare.report.HtmlTables;
import io.balsa.compare.report.MarkdownTables;
import io.balsa.compare.report.Table;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Writes a run as Markdown for a pull request: whether it is valid, and the results. */
public final class MarkdownReport {
    private static final String FILE = "report.md";

    private MarkdownReport() {}

    /**
     * Renders the run's files and writes the text next to the HTML page.
     *
     * @return the file
     * @throws IOException if a file cannot be read or written
     */
    public static Path write(final RunDirectory directory) throws IOException {
        return Files.writeString(
                directory.report().resolveSibling(FILE), render(directory.readRun(), directory.readEnvironment()));
    }

    static String render(final RunRecord run, final Environment environment) {
        final Validity validity = Validity.of(run);
        final StringBuilder text = new StringBuilder("### Balsa bench: ")
                .append(validity.standing())
                .append("\n\n")
                .append(validity.sentence())
                .append('\n');
        validity.reasons()
                .forEach(reason ->
                        text.append("- ").append(HtmlTables.escape(reason)).append('\n'));
        text.append("\nProfile ")
                .append(run.series())
                .append(", commit ")
                .append(environment.commit7())
                .append(run.dirty() ? " with local changes" : "")
                .append(", ")
                .append(environment.cpuModel())
                .append(", ")
                .append(environment.cores())
                .append(" cores.\n");
        final RunTables tables = new RunTables(run, environment);
        for (final Table table : List.of(
                tables.closedLoops(),
                tables.openLoops(),
                tables.operations(),
                tables.knee(),
                tables.failovers(),
                tables.benchmarks())) {
            if (!table.rows().isEmpty()) {
                text.append("\n**").append(table.title()).append("**\n\n").append(MarkdownTables.render(table));
            }
        }
        return text.toString();
    }
}
