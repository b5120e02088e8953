package io.balsa.bench.report;

import io.balsa.bench.load.Outcomes;
import io.balsa.bench.result.LoadRecord;
import io.balsa.bench.result.RunDirectory;
import io.balsa.bench.result.RunRecord;
import io.balsa.compare.report.Format;
import io.balsa.compare.report.Table;
import io.balsa.compare.report.TextTables;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The result of a run on one screen. What does not fit is counted, and can be found in the report. */
public final class ShortAnswer {
    /** A screen has 24 lines. The path of the report can take two. */
    private static final int LINES = 22;

    private static final int COLUMNS = 100;
    private static final int REASON_LINES = 4;
    private static final int OPERATION_LINES = 3;

    private ShortAnswer() {}

    /** Renders the loads, the other main figures, and whether the run is valid. */
    public static String render(final RunDirectory directory) throws IOException {
        final RunRecord run = directory.readRun();
        final RunTables tables = new RunTables(run, directory.readEnvironment());
        final List<String> end = new ArrayList<>(fit(operations(run), OPERATION_LINES));
        for (final RunTiles.Tile tile : new RunTiles(run, LastRun.before(directory)).withOtherFigures()) {
            end.addAll(wrap("", tile.name() + ": " + tile.value() + " (" + tile.remark() + ")"));
        }
        final Validity validity = Validity.of(run);
        end.addAll(wrap(
                "",
                validity.standing()
                        + (validity.isGood()
                                ? ": " + validity.sentence()
                                : validity.isComplete()
                                        ? ": figures with" + validity.usedMarks() + " are less reliable"
                                        : ":")));
        end.addAll(fit(
                validity.reasons().stream()
                        .flatMap(reason -> wrap("  - ", reason).stream())
                        .toList(),
                REASON_LINES));
        final Table table = run.loads().isEmpty() ? benchmarks(run) : loads(run, tables);
        final List<String> start = table.rows().isEmpty()
                ? List.of()
                : TextTables.render(table, COLUMNS).lines().toList();
        return Stream.concat(fit(start, LINES - end.size()).stream(), end.stream())
                .map(line -> line.replace("µs", "us")) // A console may be limited to ASCII.
                .map(line -> line.length() > COLUMNS ? line.substring(0, COLUMNS - 3) + "..." : line)
                .collect(Collectors.joining("\n", "", "\n"));
    }

    private static Table loads(final RunRecord run, final RunTables tables) {
        return tables.loads(
                "Profile " + run.profile() + tables.durability(),
                "p50,p99,p99.9,p50/limit,CPU us/cmd",
                load -> true,
                (load, numbers) -> List.of(
                        Format.time(numbers.response().p50Ns()),
                        Format.time(numbers.response().p99Ns()),
                        Format.time(numbers.response().p999Ns()),
                        LimitMultiple.of(run, load, numbers.response().p50Ns()),
                        Format.digits(numbers.cpuMicrosPerCommand())));
    }

    private static Table benchmarks(final RunRecord run) {
        final Table table = new Table("Profile " + run.profile(), "score", "<benchmark");
        run.benchmarks()
                .forEach(one -> table.row(
                        Format.digits(one.score()) + " " + one.unit(),
                        Validity.label(one) + (one.parameters().isEmpty() ? "" : one.parameters())));
        return table;
    }

    /** Describes each kind of operation in the last measured load. */
    private static List<String> operations(final RunRecord run) {
        final List<String> lines = new ArrayList<>();
        for (final LoadRecord load : run.loads()) {
            final LoadRecord.Numbers numbers = load.numbers();
            if (numbers != null) {
                lines.clear();
                numbers.operations()
                        .forEach((kind, latency) -> lines.add(kind + " at " + load.name() + ": "
                                + (latency.count() == 0
                                        ? "none"
                                        : "p50 " + Format.time(latency.p50Ns()) + ", p99 "
                                                + Format.time(latency.p99Ns()))));
                final Outcomes outcomes = load.outcomes();
                if (outcomes != null && outcomes.hasEvents()) {
                    lines.set(lines.size() - 1, lines.getLast() + "; " + outcomes.eventsText());
                }
            }
        }
        return lines;
    }

    private static List<String> wrap(final String head, final String text) {
        return TextTables.wrapped(head, List.of(text.split("\\s+", -1)), COLUMNS)
                .lines()
                .toList();
    }

    private static List<String> fit(final List<String> lines, final int most) {
        return lines.size() <= most
                ? lines
                : Stream.concat(
                                lines.stream().limit(most - 1L),
                                Stream.of("  ... " + (lines.size() - most + 1) + " more lines in the report"))
                        .toList();
    }
}
