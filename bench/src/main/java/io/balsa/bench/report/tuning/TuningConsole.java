package io.balsa.bench.report.tuning;

import io.balsa.bench.tune.TuningRecord;
import io.balsa.compare.report.TextTables;

/** Renders a search for better settings as text for a terminal: first the tables, and then advice on what to do next. */
public final class TuningConsole {
    private TuningConsole() {}

    /** Renders the search. */
    public static String render(final TuningRecord tuning) {
        final TuningTables tables = new TuningTables(tuning);
        final StringBuilder text = new StringBuilder();
        text.append(TextTables.render(tables.factors())).append('\n');
        text.append(TextTables.render(tables.race())).append('\n');
        if (!tuning.verdicts().isEmpty()) {
            text.append(TextTables.render(tables.confirmation())).append('\n');
        }
        text.append(standing(tuning)).append('\n');
        tuning.reasons().forEach(reason -> text.append("    ").append(reason).append('\n'));
        return text.toString();
    }

    /** Returns the result of the search in one line. */
    static String standing(final TuningRecord tuning) {
        return tuning.promoted()
                ? "better: candidate " + tuning.winner() + "; the new profile is written to " + tuning.written()
                        + "; to try it, measure with --profile " + tuning.name()
                : "profile " + tuning.from() + " remains the best: no other settings were clearly better;"
                        + " a longer search finds smaller differences";
    }
}
