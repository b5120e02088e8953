package io.balsa.bench.report;

import io.balsa.bench.result.RunRecord;
import io.balsa.bench.result.StagesRecord;
import io.balsa.compare.environment.Environment;
import io.balsa.compare.report.Table;
import io.balsa.compare.report.TextTables;
import java.util.ArrayList;
import java.util.List;

/** Renders a run as text. */
public final class ConsoleReport {
    private ConsoleReport() {}

    /** Renders every table that has rows, and then whether the run is valid. If the run is not valid, the reasons follow. */
    public static String render(final RunRecord run, final Environment environment, final StagesRecord stages) {
        final RunTables tables = new RunTables(run, environment);
        final List<Table> shown = new ArrayList<>(List.of(
                tables.environment(),
                tables.machine(),
                tables.closedLoops(),
                tables.openLoops(),
                tables.operations(),
                StageTables.summary(run, stages),
                tables.knee(),
                tables.events(),
                tables.waits(),
                tables.failovers(),
                tables.benchmarks()));
        shown.removeIf(table -> table.rows().isEmpty());
        final StringBuilder text = new StringBuilder();
        for (final Table table : shown) {
            text.append(TextTables.render(table)).append('\n');
        }
        final Validity validity = Validity.of(run);
        text.append(validity.standing())
                .append(": ")
                .append(validity.sentence())
                .append('\n');
        validity.reasons().forEach(reason -> text.append("    ").append(reason).append('\n'));
        return text.toString();
    }
}
