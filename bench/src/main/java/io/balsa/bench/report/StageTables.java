package io.balsa.bench.report;

import io.balsa.bench.result.LoadRecord;
import io.balsa.bench.result.RunRecord;
import io.balsa.bench.result.StageRecord;
import io.balsa.bench.result.StagesRecord;
import io.balsa.bench.stats.LatencySummary;
import io.balsa.compare.report.Format;
import io.balsa.compare.report.Table;
import java.util.ArrayList;
import java.util.List;

/** Tables that show how long commands spend in each stage. */
final class StageTables {
    private static final String NONE = "-";

    private StageTables() {}

    /**
     * Returns the mean time in each stage, and the time spent outside the leader. Each load has three rows: all commands, typical commands,
     * and the slowest 1%. The table has no rows if there are no stage times.
     */
    static Table summary(final RunRecord run, final StagesRecord stages) {
        final List<String> columns = new ArrayList<>(List.of("<load", "<commands", "of", "outside", "total"));
        stages.loads().stream()
                .limit(1)
                .flatMap(load -> load.parts().stream())
                .forEach(part -> columns.add(part.parallel() ? "own " + part.name() : part.name()));
        final Table table = new Table(
                "Mean time of a command in each stage on the leader, in ms. The column 'outside' is the time in"
                        + " the client, in the network, and waiting for the leader to read the request",
                columns.toArray(String[]::new));
        for (final StageRecord load : stages.loads()) {
            final String name = Validity.label(run, load.load());
            addRow(table, name, "all", outside(run, load), load.group(StageRecord.ALL));
            addRow(table, name, "typical", NONE, load.group(StageRecord.TYPICAL));
            addRow(table, name, "slowest 1%", NONE, load.group(StageRecord.SLOWEST));
        }
        return table;
    }

    /**
     * Returns the time outside the leader. This time is the client's mean latency minus the mean time on the leader. So the
     * time outside is known only for all commands together, and not for a group such as the slowest 1%. It is unknown for a mixed
     * workload, because the leader samples no queries.
     */
    private static String outside(final RunRecord run, final StageRecord stages) {
        for (final LoadRecord load : run.loads()) {
            final LoadRecord.Numbers numbers = load.numbers();
            if (numbers != null && numbers.operations().isEmpty() && load.name().equals(stages.load())) {
                return Format.ms(
                        Math.round(numbers.service().meanNs() - stages.total().meanNs()));
            }
        }
        return NONE;
    }

    private static void addRow(
            final Table table,
            final String load,
            final String commands,
            final String outside,
            final StageRecord.Group group) {
        final List<String> cells = new ArrayList<>(List.of(
                load, commands, Format.count(group.commands()), outside, Format.ms(Math.round(group.totalNs()))));
        group.partsNs().forEach(partNs -> cells.add(Format.ms(Math.round(partNs))));
        table.row(cells.toArray(String[]::new));
    }

    /** Latency of each stage, over all sampled commands of each load. */
    static Table latencies(final RunRecord run, final StagesRecord stages) {
        final Table table = new Table(
                "Latency of each stage in ms, for all sampled commands",
                "<load",
                "<part",
                "commands",
                "p50",
                "p90",
                "p99",
                "p99.9",
                "max");
        for (final StageRecord load : stages.loads()) {
            final String name = Validity.label(run, load.load());
            for (final StageRecord.Part part : load.parts()) {
                addLatency(table, name, part.parallel() ? "own " + part.name() : part.name(), part.latency());
            }
            addLatency(table, name, "total", load.total());
        }
        return table;
    }

    private static void addLatency(
            final Table table, final String load, final String part, final LatencySummary latency) {
        table.row(
                load,
                part,
                Format.count(latency.count()),
                Format.ms(latency.p50Ns()),
                Format.ms(latency.p90Ns()),
                Format.ms(latency.p99Ns()),
                Format.ms(latency.p999Ns()),
                Format.ms(latency.maxNs()));
    }
}
