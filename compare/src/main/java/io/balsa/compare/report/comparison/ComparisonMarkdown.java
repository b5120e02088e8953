package io.balsa.compare.report.comparison;

import io.balsa.compare.comparison.AllocationChange;
import io.balsa.compare.comparison.ComparisonRecord;
import io.balsa.compare.report.Format;
import io.balsa.compare.verdict.Outcome;
import io.balsa.compare.verdict.Verdict;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Writes a comparison as Markdown, for a comment on a pull request. */
public final class ComparisonMarkdown {
    /** Name of the file in the directory of the comparison. */
    public static final String NAME = "report.md";

    private ComparisonMarkdown() {}

    /**
     * Writes the file.
     *
     * @return the file
     * @throws IOException if the file cannot be written
     */
    public static Path write(final SavedComparison comparison) throws IOException {
        return Files.writeString(comparison.directory().resolve(NAME), render(comparison));
    }

    private static String render(final SavedComparison comparison) {
        final ComparisonRecord record = comparison.record();
        final Summary summary = Summary.of(comparison);
        final StringBuilder text = new StringBuilder("### Benchmarks: ")
                .append(summary.standing())
                .append("\n\n**")
                .append(plain(summary.answer()))
                .append("**: ")
                .append(plain(summary.counts()))
                .append('.');
        if (!summary.worst().isEmpty()) {
            text.append(' ').append(sentence(plain(summary.worst())));
        }
        summary.scope().forEach(line -> text.append("\n\n").append(sentence(plain(line))));
        text.append("\n\nOld: ")
                .append(plain(Words.build(record.armA())))
                .append("; new: ")
                .append(plain(Words.build(record.armB())))
                .append(String.format(
                        Locale.ROOT, "; %s, %s s.\n\n", comparison.trials(), Format.count(record.elapsedSeconds())));
        record.problems()
                .forEach(problem ->
                        text.append("> **Problem:** ").append(plain(problem)).append("\n\n"));
        record.remarks()
                .forEach(remark ->
                        text.append("> **Remark:** ").append(plain(remark)).append("\n\n"));
        text.append(table(comparison, Outcome::isChange));
        appendAllocations(text, record);
        appendFolded(
                text,
                comparison,
                "undecided",
                summary.standing() == Standing.CANNOT_TELL,
                outcome -> !outcome.isChange() && outcome != Outcome.EQUIVALENT);
        appendFolded(
                text,
                comparison,
                "not slower by more than the margin",
                false,
                outcome -> outcome == Outcome.EQUIVALENT);
        for (final Benchmark benchmark : comparison.benchmarks()) {
            benchmark
                    .counters()
                    .forEach(row -> text.append("- Counter " + code(benchmark.key() + " " + row.get(0)) + ": "
                            + row.get(1) + " to " + row.get(2) + "\n\n"));
        }
        Environments.warnings(comparison)
                .forEach(fact -> text.append("- The environments differ: " + plain(fact.name()) + ": "
                        + code(fact.before()) + " and " + code(fact.after()) + "\n\n"));
        text.append(summary.next().isEmpty() ? "" : "**Next**\n\n");
        summary.next().forEach(line -> text.append("- ").append(plain(line)).append('\n'));
        return text.toString();
    }

    /** Appends the number of verdicts with these outcomes, as a line that opens their table. */
    private static void appendFolded(
            final StringBuilder text,
            final SavedComparison comparison,
            final String words,
            final boolean isOpen,
            final Predicate<Outcome> isShown) {
        final long count = comparison.record().verdicts().stream()
                .map(Verdict::outcome)
                .filter(isShown)
                .count();
        if (count > 0) {
            text.append((isOpen ? "<details open>" : "<details>") + "<summary>" + count + " " + words
                            + "</summary>\n\n")
                    .append(table(comparison, isShown))
                    .append("</details>\n\n");
        }
    }

    /** Returns a table of the verdicts with these outcomes, the largest slowdown first; empty if there are none. */
    private static String table(final SavedComparison comparison, final Predicate<Outcome> isShown) {
        final String rows = comparison
                .rows()
                .filter(row -> isShown.test(row.verdict().outcome()))
                .sorted(Comparator.comparingDouble(row -> -Summary.effect(row.verdict())))
                .map(ComparisonMarkdown::row)
                .collect(Collectors.joining());
        final String before = "old: " + plain(comparison.record().armA().label());
        final String after = "new: " + plain(comparison.record().armB().label());
        return rows.isEmpty()
                ? ""
                : row("benchmark", before, after, "effect", "interval", "margin", "verdict", "judged by")
                        + "|:--|--:|--:|--:|:--|--:|:--|:--|\n" + rows + "\n";
    }

    private static String row(final Row row) {
        final Outcome outcome = row.verdict().outcome();
        return row(
                code(row.name()),
                row.values().before(),
                row.values().after(),
                row.effect(),
                row.interval(),
                row.margin(),
                Words.sign(outcome) + " " + outcome,
                row.verdict().metric().toString());
    }

    private static void appendAllocations(final StringBuilder text, final ComparisonRecord record) {
        final List<AllocationChange> changes = record.allocations().stream()
                .filter(change -> change.outcome().isChange())
                .toList();
        for (final AllocationChange change : changes) {
            text.append("- Allocation ")
                    .append(change.outcome())
                    .append(": ")
                    .append(code(change.key()))
                    .append(", ")
                    .append(Words.bytes(change))
                    .append('\n');
        }
        text.append(changes.isEmpty() ? "" : "\n");
    }

    private static String row(final String... cells) {
        return "| " + String.join(" | ", cells) + " |\n";
    }

    private static String sentence(final String text) {
        return Character.toUpperCase(text.charAt(0)) + text.substring(1) + ".";
    }

    /** Formats text as code. The result is also valid within a table. */
    private static String code(final String text) {
        final String line = text.replaceAll("\\s+", " ").replace('`', '\'').replace("|", "\\|");
        return line.isBlank() ? "none" : "`" + line + "`";
    }

    /** Escapes all characters with a meaning in Markdown or HTML. */
    private static String plain(final String text) {
        return text.replaceAll("\\s+", " ")
                .replace("&", "&amp;")
                .replace("<", "&lt;")
                .replaceAll("([\\\\`*_\\[\\]|#@~$])", "\\\\$1");
    }
}
