package io.balsa.bench.report.tuning;

import io.balsa.bench.tune.TuningRecord;
import io.balsa.compare.report.TextTables;
import io.balsa.compare.verdict.Outcome;
import java.util.List;
import java.util.StringJoiner;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Renders a search for better settings as text for a terminal: first the tables, and then advice on what to do next. */
public final class TuningConsole {
    private TuningConsole() {}

    /** Renders the search. */
    public static String render(final TuningRecord tuning) {
        final TuningTables tables = new TuningTables(tuning);
        final StringBuilder text = new StringBuilder();
        text.append(TextTables.render(tables.factors())).append('\n');
        if (tuning.winner() == null || !tables.race().rows().isEmpty()) {
            text.append(TextTables.render(tables.race())).append('\n');
        }
        if (!tuning.verdicts().isEmpty()) {
            text.append(TextTables.render(tables.confirmation())).append('\n');
        }
        text.append(standing(tuning)).append('\n');
        tuning.reasons().forEach(reason -> text.append("    ").append(reason).append('\n'));
        return tuning.promoted() ? text + linesToCopy(tuning) : text.toString();
    }

    private static String linesToCopy(final TuningRecord tuning) {
        final StringJoiner gains = new StringJoiner(", ", "\n# measured gain: ", "\n");
        tuning.verdicts()
                .forEach(verdict ->
                        gains.add(verdict.metric().gain(verdict.estimate().effect())
                                + (verdict.outcome() == Outcome.IMPROVED || verdict.outcome() == Outcome.REGRESSED
                                        ? ""
                                        : " (within noise)")));
        final List<String> before = tuning.before().jvmArguments();
        final List<String> after = tuning.after().jvmArguments();
        return gains
                + section(
                        "copy to node.properties",
                        tuning.after().settings().entrySet().stream()
                                .filter(setting -> !setting.getValue()
                                        .equals(tuning.before().settings().get(setting.getKey())))
                                .map(setting -> setting.getKey() + " = " + setting.getValue()))
                + section("copy to jvm.args", after.stream().filter(flag -> !before.contains(flag)))
                + section("remove from jvm.args", before.stream().filter(flag -> !after.contains(flag)));
    }

    private static String section(final String title, final Stream<String> lines) {
        final String text = lines.sorted().collect(Collectors.joining("\n"));
        return text.isEmpty() ? "" : "# " + title + ":\n" + text + "\n";
    }

    /** Returns the result of the search in one line. */
    static String standing(final TuningRecord tuning) {
        final TuningTables tables = new TuningTables(tuning);
        if (tuning.promoted()) {
            return "better: " + tables.winner() + "; the new profile is written to " + tuning.written()
                    + "; to try it, measure with --profile " + tuning.name();
        }
        return "profile " + tuning.from() + " remains the best: "
                + (tables.harm().isEmpty()
                        ? "no other settings were clearly better; a longer search finds smaller differences"
                        : "the winner of the race made " + tables.harm() + " worse; do not use " + tables.winner());
    }
}
