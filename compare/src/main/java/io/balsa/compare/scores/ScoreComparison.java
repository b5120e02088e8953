package io.balsa.compare.scores;

import io.balsa.compare.report.Format;
import io.balsa.compare.report.Table;
import io.balsa.compare.report.TextTables;
import io.balsa.compare.verdict.Percent;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Shows result files side by side. There is no verdict, because the files were measured one after the other. The speed of the machine may
 * have changed in between.
 */
public final class ScoreComparison {
    private static final int NAMED_ROWS = 5;
    /** If rounding may have changed a score by this share, its change is approximate. */
    private static final double ROUGH = 0.002;
    /** If rounding may have changed a score by this share, it has no change and is in no mean. */
    private static final double USELESS = 0.05;

    final List<ResultFile> files;
    final List<String> labels;
    final List<ScoreRow> rows;

    private ScoreComparison(final List<ResultFile> files, final List<String> labels) {
        this.files = files;
        this.labels = labels;
        rows = ScoreRow.of(files);
    }

    /** Compares each file with the first one. */
    public static ScoreComparison of(final List<ResultFile> given) {
        final List<ResultFile> files = given.stream()
                .sorted(Comparator.comparing(file -> file.scores.isEmpty()))
                .toList();
        final List<String> names = files.stream()
                .map(file -> String.valueOf(file.path.getFileName()))
                .toList();
        return new ScoreComparison(
                files,
                Set.copyOf(names).size() == names.size()
                        ? names
                        : files.stream().map(file -> file.path.toString()).toList());
    }

    /**
     * Reads an old and a new file.
     *
     * @throws IOException if a file contains no results, or if the files have no benchmark in common
     */
    public static ScoreComparison read(final Path then, final Path now) throws IOException {
        final ScoreComparison both = new ScoreComparison(
                List.of(ResultFile.read(then, null), ResultFile.read(now, null)), List.of("old", "new"));
        if (!both.rows.isEmpty()
                && both.rows.stream().allMatch(row -> row.scores().size() == 1)) {
            throw new IOException("no benchmark is in both files with the same parameters, mode and threads: first="
                    + then + ", second=" + now + "; versus report shows the files anyway");
        }
        return both;
    }

    /** Renders the tables, and explains how reliable they are. */
    public String render() {
        return Stream.concat(
                        Stream.concat(details().stream(), summaries().stream()).map(TextTables::render),
                        notes().stream())
                .collect(Collectors.joining("\n", "", "\n"))
                .replaceAll("[\\p{Cc}&&[^\\n]]", "?");
    }

    List<Table> details() {
        return filled(scores("JMH scores", true), scores("Secondary results and percentiles", false));
    }

    List<Table> summaries() {
        return filled(means(), latencyChanges(), latencies());
    }

    private static List<Table> filled(final Table... tables) {
        return Stream.of(tables).filter(table -> !table.rows().isEmpty()).toList();
    }

    /** Returns the number of files with scores. They come first. */
    private int scored() {
        return (int) files.stream().filter(file -> !file.scores.isEmpty()).count();
    }

    private Table scores(final String title, final boolean primary) {
        final List<String> columns = new ArrayList<>(List.of("<benchmark"));
        // The changes come first, so that a narrow screen shows them.
        labels.stream()
                .limit(scored())
                .skip(1)
                .forEach(label -> columns.add(scored() == 2 ? "change" : "change in " + label));
        columns.add(labels.get(0));
        labels.stream().limit(scored()).skip(1).forEach(label -> columns.addAll(List.of(label, "<JMH's intervals")));
        final Table table = new Table(title, columns.toArray(String[]::new));
        rows.stream().filter(row -> row.isPrimary() == primary).forEach(row -> {
            final Score then = row.scores().get(0);
            final List<String> cells = new ArrayList<>(List.of(row.name(), text(then)));
            for (int file = 1; file < scored(); file++) {
                final Score now = row.scores().get(file);
                cells.add(text(now));
                cells.add(then == null || now == null ? "" : word(then, now));
                cells.add(file, then == null || now == null ? "" : change(then, now));
            }
            table.row(cells.toArray(String[]::new));
        });
        return table;
    }

    /** Times and rates have separate means. Each mean covers only the scores that all files have, so that the means are comparable. */
    private Table means() {
        final Table table = new Table(
                "Geometric mean" + (scored() > 1 ? " of the scores that all files have" : ""),
                "<file",
                scored() > 1 ? "change" : "",
                "<mode",
                "scores",
                "mean");
        final Map<String, List<ScoreRow>> groups = rows.stream()
                .filter(row -> row.isPrimary()
                        && row.scores().values().stream()
                                        .filter(score -> score.value() > 0 && !score.isRoundedBy(USELESS))
                                        .count()
                                == scored())
                .collect(Collectors.groupingBy(
                        row -> row.key().mode() + row.key().baseUnit(), TreeMap::new, Collectors.toList()));
        for (final List<ScoreRow> group : groups.values()) {
            final Score first = group.get(0).first();
            final boolean isRough = group.stream()
                    .flatMap(row -> row.scores().values().stream())
                    .anyMatch(score -> score.isRoundedBy(ROUGH));
            final double[] logs = new double[scored()];
            group.forEach(row -> row.scores()
                    .forEach((file, score) ->
                            logs[file] += Math.log(score.in(first.unit()).value()) / group.size()));
            for (int file = 0; file < logs.length; file++) {
                table.row(
                        labels.get(file),
                        file == 0 ? "" : change(1, Math.exp(logs[file] - logs[0]), isRough, first.unit()),
                        first.run().mode(),
                        Format.count(group.size()),
                        Numbers.text(Math.exp(logs[file])) + " " + first.unit());
            }
        }
        return table;
    }

    private Table latencies() {
        final Table table = new Table("Latency in ms", "<file", "count", "p50", "p90", "p99", "p99.9", "p99.99", "max");
        for (int file = 0; file < files.size(); file++) {
            for (final Distribution one : files.get(file).distributions) {
                table.row(Stream.concat(
                                Stream.of((labels.get(file) + " " + one.tag()).strip(), Format.count(one.count())),
                                DoubleStream.of(50, 90, 99, 99.9, 99.99, 100)
                                        .map(one.msAt())
                                        .mapToObj(Numbers::text))
                        .toArray(String[]::new));
            }
        }
        return table;
    }

    /** Compares each distribution with the first one that has the same tag. */
    private Table latencyChanges() {
        final Table table = new Table("Change of latency; plus means slower", "<file", "p50", "p99", "p99.9", "max");
        final Map<String, Distribution> first = new TreeMap<>();
        for (int file = 0; file < files.size(); file++) {
            for (final Distribution now : files.get(file).distributions) {
                final Distribution then = first.putIfAbsent(now.tag(), now);
                if (then != null) {
                    table.row(Stream.concat(
                                    Stream.of((labels.get(file) + " " + now.tag()).strip()),
                                    DoubleStream.of(50, 99, 99.9, 100)
                                            .mapToObj(at -> change(
                                                    then.msAt().applyAsDouble(at),
                                                    now.msAt().applyAsDouble(at),
                                                    false,
                                                    "ms/op")))
                            .toArray(String[]::new));
                }
            }
        }
        return table;
    }

    List<String> notes() {
        final Set<String> notes = new LinkedHashSet<>();
        files.forEach(file -> notes.addAll(file.notes));
        name(
                notes,
                "Not compared (missing in one file, or measured in different units): ",
                row -> row.scores().size() < scored());
        name(
                notes,
                "The numbers of threads differ: ",
                row -> row.values(Score.Run::threads).size() > 1);
        name(
                notes,
                "The batch sizes differ, and a score counts a whole batch as one operation: ",
                row -> row.values(Score.Run::batchSize).size() > 1);
        final List<Score.Run> runs = files.stream()
                .flatMap(file -> file.scores.stream())
                .map(Score::run)
                .toList();
        final List<String> jdks = runs.stream()
                .map(Score.Run::jdk)
                .filter(jdk -> !jdk.isEmpty())
                .distinct()
                .toList();
        if (jdks.size() > 1) {
            notes.add("The JDKs differ: " + String.join(", ", jdks));
        }
        if (runs.stream().anyMatch(run -> run.forks() == 1)) {
            notes.add("Some scores come from a single JVM. The same code can differ by 10% from one JVM to the next.");
        }
        if (scored() > 1) {
            name(
                    notes,
                    "Rounded too much for a comparison (use -rf json, or another time unit): ",
                    row -> row.scores().values().stream().anyMatch(score -> score.isRoundedBy(USELESS)));
            notes.add("A change is that of the score: plus means slower for a time, and faster for a rate.");
            notes.add(
                    "This is not a verdict. The files were measured one after the other. A change in the machine's speed between the two runs can outweigh a change in the code.");
            notes.add("For a verdict, compare the builds: java -jar versus.jar OLD.jar NEW.jar");
        }
        return List.copyOf(notes);
    }

    private void name(final Set<String> notes, final String problem, final Predicate<ScoreRow> hasIt) {
        final List<String> names = rows.stream()
                .filter(ScoreRow::isPrimary)
                .filter(hasIt)
                .map(ScoreRow::name)
                .toList();
        if (!names.isEmpty()) {
            notes.add(problem
                    + names.stream().limit(NAMED_ROWS).collect(Collectors.joining("; "))
                    + (names.size() > NAMED_ROWS ? "; and " + (names.size() - NAMED_ROWS) + " more" : ""));
        }
    }

    static String text(final @Nullable Score score) {
        if (score == null) {
            return "-";
        }
        final double share = Math.abs(score.error() / score.value());
        return (score.isRoundedBy(USELESS) ? "about " : "") + Numbers.text(score.value()) + " " + score.unit()
                + (Double.isFinite(share) ? String.format(Locale.ROOT, " +-%.1f%%", 100 * share) : "");
    }

    static String change(final Score then, final Score now) {
        if (then.isRoundedBy(USELESS) || now.isRoundedBy(USELESS)) {
            return "rounded";
        }
        final boolean isRough = then.isRoundedBy(ROUGH) || now.isRoundedBy(ROUGH);
        return change(then.value(), now.value(), isRough, now.unit());
    }

    private static String change(final double then, final double now, final boolean isRough, final String unit) {
        final double logRatio = Math.log(now / then);
        if (then > 0 && now > 0 && Percent.isLarge(logRatio)) {
            final String factor = unit.startsWith("ops/")
                    ? Percent.signed(logRatio, "faster", "slower")
                    : unit.matches("([num]?s|min)/op")
                            ? Percent.signed(logRatio)
                            : Percent.signed(logRatio, "more", "less");
            return (isRough ? "about " : "") + factor;
        }
        final double share = then == now ? 0 : (now - then) / Math.abs(then);
        return Double.isFinite(share)
                ? String.format(Locale.ROOT, isRough ? "about %+.0f%%" : "%+.1f%%", 100 * share)
                : then == 0 ? "from 0" : "";
    }

    private static String word(final Score then, final Score now) {
        final double gap =
                Math.abs(now.value() - then.value()) - now.error() - then.error() - now.rounding() - then.rounding();
        if (!(gap > 0)) {
            return Double.isNaN(gap) ? "unknown" : "overlap";
        }
        final boolean isMore = now.value() > then.value();
        if (!now.metric().isEmpty()) {
            return isMore ? "apart: more" : "apart: less";
        }
        return isMore == now.isTime() ? "apart: slower" : "apart: faster";
    }
}
