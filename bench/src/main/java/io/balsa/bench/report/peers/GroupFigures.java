package io.balsa.bench.report.peers;

import io.balsa.bench.peers.balsa.BalsaSystem;
import io.balsa.bench.peers.system.Contender;
import io.balsa.bench.peers.trial.GroupCase;
import io.balsa.bench.peers.trial.PeerLoad;
import io.balsa.compare.report.Chart;
import io.balsa.compare.report.Format;
import io.balsa.compare.report.Table;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Shows a run over its numbers of Raft groups. The first load of the plan is a closed loop, and the second one is an open loop. */
final class GroupFigures {
    private final PeerFigures figures;
    private final String node;
    private final List<Contender> contenders;
    private final PeerLoad closed;
    private final PeerLoad open;
    private final PeerLoad idle;

    GroupFigures(final PeerFigures figures) {
        this.figures = figures;
        node = figures.plan().balsa();
        contenders = figures.plan().systems().stream()
                .map(Contender::of)
                .filter(each -> each.groups() > 0 && each.machines() == 0)
                .toList();
        closed = figures.loads().get(0);
        open = figures.loads().get(1);
        idle = open.in(GroupCase.IDLE);
    }

    List<Integer> counts() {
        return contenders.stream().map(Contender::groups).distinct().sorted().toList();
    }

    /** Returns ratios of medians, with one column for each number of groups. */
    Table ratios() {
        final Table table = new Table("Hosts of Balsa", cells("<groups", Format::count));
        titles().forEach((system, title) -> table.row(ratioCells(
                "rate, to " + (system.equals(node) ? "a RaftNode" : title),
                count -> value(node, count, closed, PeerMeasure.RATE)
                        / value(system, system.equals(node) ? 0 : count, closed, PeerMeasure.RATE))));
        for (final GroupCase bad : List.of(GroupCase.FLOOD, GroupCase.SLOW)) {
            addRow(
                    table,
                    "99% latency " + bad.words() + ", to without it",
                    count -> value(node, count, open.in(bad), PeerMeasure.P99)
                            / value(node, count, open, PeerMeasure.P99));
        }
        addRow(
                table,
                "rate " + GroupCase.COLLECTION.words() + ", to before",
                count -> value(node, count, closed.in(GroupCase.COLLECTION), PeerMeasure.COLLECTION));
        for (final String name : figures.plan().systems()) {
            final Contender shared = Contender.of(name);
            if (shared.machines() > 0) {
                addRow(
                        table,
                        "processor time per command, to as many state machines in " + shared.groups() + " groups",
                        count -> count != shared.machines()
                                ? Double.NaN
                                : value(node, count, closed, PeerMeasure.PROCESSOR)
                                        / figures.median(name, closed, PeerMeasure.PROCESSOR)
                                                .orElse(Double.NaN));
            }
        }
        for (final GroupCase start : List.of(GroupCase.KILL, GroupCase.CREATE, GroupCase.RESTART)) {
            addRow(
                    table,
                    start.words() + ": time, to Base",
                    count -> value(node, count, open.in(start), PeerMeasure.EVERY_GROUP)
                            / value(BalsaSystem.Base.NAME, count, open.in(start), PeerMeasure.EVERY_GROUP));
        }
        return table;
    }

    /** Leaves out a row without any value. */
    private void addRow(final Table table, final String name, final ToDoubleFunction<Integer> ratioOf) {
        if (counts().stream().mapToDouble(ratioOf).anyMatch(Double::isFinite)) {
            table.row(ratioCells(name, ratioOf));
        }
    }

    List<Chart> charts() {
        return Stream.of(
                        chart(closed, PeerMeasure.RATE, "", 1),
                        chart(closed, PeerMeasure.PROCESSOR, " in µs", 1e3),
                        chart(open, PeerMeasure.MEDIAN, " in ms", 1e6),
                        chart(open, PeerMeasure.P99, " in ms", 1e6),
                        chart(idle, PeerMeasure.IDLE_SHARE, " in %", 0.01),
                        chart(idle, PeerMeasure.MEMORY, " in MiB", 1 << 20))
                .filter(chart -> chart.series().stream()
                        .flatMap(series -> series.y().stream())
                        .anyMatch(Objects::nonNull))
                .toList();
    }

    private Chart chart(final PeerLoad load, final PeerMeasure measure, final String unit, final double divisor) {
        final List<Chart.Series> lines = new ArrayList<>();
        lines.add(line("RaftNode", count -> value(node, 0, load, measure) / divisor));
        titles().forEach((system, title) ->
                lines.add(line(title, count -> value(system, count, load, measure) / divisor)));
        return new Chart(
                "groups",
                "groups",
                measure.words() + unit + ", " + load.words(),
                counts().stream().map(Integer::doubleValue).toList(),
                lines,
                null,
                List.of());
    }

    private Chart.Series line(final String name, final ToDoubleFunction<Integer> valueOf) {
        final List<@Nullable Double> y = new ArrayList<>();
        counts().stream().mapToDouble(valueOf).forEach(value -> y.add(Double.isNaN(value) ? null : value));
        return new Chart.Series(name, y);
    }

    /** Returns the titles of the measured systems, without their numbers of groups. */
    private Map<String, String> titles() {
        final Map<String, String> titles = new LinkedHashMap<>();
        for (final Contender contender : contenders) {
            final String title = figures.titles().get(contender.name());
            if (title != null) {
                titles.put(contender.system(), title.replace(contender.suffix(), ""));
            }
        }
        return titles;
    }

    private double value(final String system, final int count, final PeerLoad load, final PeerMeasure measure) {
        return figures.median(new Contender(system, count).name(), load, measure)
                .orElse(Double.NaN);
    }

    private String[] ratioCells(final String name, final ToDoubleFunction<Integer> ratioOf) {
        return cells(name, count -> {
            final double ratio = ratioOf.applyAsDouble(count);
            return Double.isFinite(ratio) ? "%.2f".formatted(ratio) : "-";
        });
    }

    private String[] cells(final String first, final Function<Integer, String> cellOf) {
        return Stream.concat(Stream.of(first), counts().stream().map(cellOf)).toArray(String[]::new);
    }
}
