package io.balsa.compare.report.comparison;

import io.balsa.compare.comparison.ComparisonRecord;
import io.balsa.compare.fork.Role;
import io.balsa.compare.report.Table;
import io.balsa.compare.report.TextTables;
import io.balsa.compare.verdict.Outcome;
import java.util.List;
import java.util.Locale;

/** Shows a comparison as text. */
public final class ComparisonConsole {
    private ComparisonConsole() {}

    /** Renders the tables and the reasons for unclear verdicts. The summary comes last, so that it does not scroll out of the terminal. */
    public static String render(final SavedComparison comparison) {
        final ComparisonRecord record = comparison.record();
        final ComparisonTables tables = new ComparisonTables(comparison);
        final StringBuilder text = new StringBuilder();
        for (final Table table :
                List.of(tables.differences(), tables.allocations(), tables.counters(), tables.verdicts())) {
            if (!table.rows().isEmpty()) {
                text.append(TextTables.render(table)).append('\n');
            }
        }
        for (final Row row : comparison.rows().toList()) {
            if (row.verdict().outcome() != Outcome.EQUIVALENT) {
                text.append(row.verdict().outcome() + ": " + comparison.brief(row.name()) + "\n");
                row.verdict().reasons().forEach(reason -> text.append("  " + reason + "\n"));
            }
        }
        for (final String problem : record.problems()) {
            text.append("PROBLEM: ").append(problem).append('\n');
        }
        record.remarks()
                .forEach(remark -> text.append("REMARK: ").append(remark).append('\n'));
        text.append(Role.OLD + ": " + Words.build(record.armA()) + "; " + Role.NEW + ": " + Words.build(record.armB())
                + "\n");
        final Summary summary = Summary.of(comparison);
        text.append('\n').append(summary.standing()).append(": ");
        if (summary.standing() != Standing.CANNOT_TELL) { // For CANNOT_TELL, the answer adds nothing.
            text.append(summary.answer().toLowerCase(Locale.ROOT)).append("; ");
        }
        text.append(summary.counts());
        if (!summary.worst().isEmpty()) {
            text.append("; ").append(summary.worst());
        }
        text.append('\n');
        summary.scope().forEach(line -> text.append("  ").append(line).append('\n'));
        summary.next().forEach(line -> text.append("  next: ").append(line).append('\n'));
        return text.toString();
    }
}
