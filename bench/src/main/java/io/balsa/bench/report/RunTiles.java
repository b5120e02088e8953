package io.balsa.bench.report;

import io.balsa.bench.jmh.HarnessAllocation;
import io.balsa.bench.jmh.PathOrder;
import io.balsa.bench.load.Outcomes;
import io.balsa.bench.probe.WarmupRecord;
import io.balsa.bench.profile.BenchSetting;
import io.balsa.bench.result.FailoverRecord;
import io.balsa.bench.result.KneeRecord;
import io.balsa.bench.result.LoadRecord;
import io.balsa.bench.result.MicroRecord;
import io.balsa.bench.result.Remarks;
import io.balsa.bench.result.RunRecord;
import io.balsa.compare.report.Format;
import io.balsa.compare.report.HtmlTables;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.stream.Collectors;

/** The most important figures of a run, each compared with the previous run. */
final class RunTiles {
    private final RunRecord run;
    private final LastRun last;
    private final List<Tile> tiles = new ArrayList<>();

    /** A figure, and a remark that explains it. */
    record Tile(String name, String value, String remark) {}

    RunTiles(final RunRecord run, final LastRun last) {
        this.run = run;
        this.last = last;
    }

    /** Renders the figures as HTML tiles. */
    String render() {
        loads();
        return withOtherFigures().stream().map(RunTiles::html).collect(Collectors.joining());
    }

    /** Adds the figures that do not describe a load, and returns all tiles so far. */
    List<Tile> withOtherFigures() {
        warmup();
        knee();
        failovers();
        allocation();
        return tiles;
    }

    /**
     * Adds tiles for the closed loops with the fewest and the most outstanding commands. If the run has no closed loops, the tiles show the
     * latency at the highest rate that the cluster sustained.
     */
    private void loads() {
        final List<LoadRecord> closed = measured(LoadRecord.Kind.CLOSED);
        final List<LoadRecord> open = measured(LoadRecord.Kind.OPEN);
        if (!closed.isEmpty()) {
            latencies(closed.get(0));
            final LoadRecord most = closed.get(closed.size() - 1);
            tile(
                    Validity.label(run, most.name()) + ", rate",
                    Format.count(numbers(most).commandsPerSecond()) + "/s",
                    compared(
                            Format.digits(numbers(most).cpuMicrosPerCommand()) + " µs CPU per command" + outcomes(most),
                            most,
                            "throughput"));
        } else if (!open.isEmpty()) {
            latencies(open.get(open.size() - 1));
        }
    }

    private List<LoadRecord> measured(final LoadRecord.Kind kind) {
        return run.loads().stream()
                .filter(load -> load.kind() == kind && load.numbers() != null)
                .sorted(Comparator.comparingInt(LoadRecord::outstanding).thenComparingInt(LoadRecord::ratePerSecond))
                .toList();
    }

    private static String outcomes(final LoadRecord load) {
        return Optional.ofNullable(load.outcomes()).map(Outcomes::suffix).orElse("");
    }

    private void latencies(final LoadRecord load) {
        final String name = Validity.label(run, load.name());
        final LoadRecord.Numbers numbers = numbers(load);
        final String multiple = numbers.limitMultipleP50() == null
                ? "nodes elsewhere"
                : LimitMultiple.of(run, load, numbers.response().p50Ns()) + " the limit";
        tile(
                name + ", median",
                Format.time(numbers.response().p50Ns()),
                compared(multiple + outcomes(load), load, "p50"));
        tile(
                name + ", p99",
                Format.time(numbers.response().p99Ns()),
                compared("p99.9 " + Format.time(numbers.response().p999Ns()), load, "p99"));
    }

    private String compared(final String remark, final LoadRecord load, final String figure) {
        return last.words("load." + load.name() + "." + figure)
                .map(words -> remark + "; " + words)
                .orElse(remark);
    }

    private static LoadRecord.Numbers numbers(final LoadRecord load) {
        final LoadRecord.Numbers numbers = load.numbers();
        if (numbers == null) {
            throw new IllegalStateException("load without numbers: name=" + load.name());
        }
        return numbers;
    }

    private void warmup() {
        final WarmupRecord warmup = run.cluster().warmup();
        if (warmup != null) {
            final Double seconds = Validity.of(run).cold().isEmpty() ? warmup.fullSpeedSeconds() : null;
            final Double compiler = warmup.compilerSeconds();
            tile(
                    "time to full speed",
                    seconds == null ? "unknown" : Format.count(seconds) + " s",
                    (seconds == null ? "not settled after " : "settled after ") + Format.count(warmup.seconds()) + " s"
                            + (compiler == null
                                    ? ""
                                    : ", with " + Format.count(compiler) + " s of CPU for the compiler"));
        }
    }

    private void knee() {
        final KneeRecord knee = run.knee();
        final Integer found = knee == null ? null : knee.ratePerSecond();
        if (knee != null && found != null) {
            tile(
                    "knee: " + KneeChart.name(knee) + " within " + Format.time(knee.objectiveNs()),
                    found == 0 ? "none" : Format.count(found) + "/s",
                    "highest rate that meets this objective");
        }
    }

    private void failovers() {
        final OptionalDouble recovery = run.failovers().stream()
                .map(FailoverRecord::recoverySeconds)
                .flatMap(seconds -> Optional.ofNullable(seconds).stream())
                .mapToDouble(Double::doubleValue)
                .max();
        if (recovery.isPresent()) {
            final long lost = run.failovers().stream()
                    .mapToLong(f -> f.lost() + f.repeated())
                    .sum();
            tile(
                    "time from killing the leader to the next commit",
                    Format.seconds(recovery.getAsDouble()) + " s",
                    lost == 0 ? "no command lost or applied twice" : lost + " commands lost or applied twice");
        }
    }

    /**
     * Adds the tile for allocation. JMH itself allocates a little in each iteration. If an iteration has few operations,
     * JMH's allocations amount to many bytes per operation, even if the benchmark allocates nothing. The tile shows 0 in
     * that case.
     */
    private void allocation() {
        final List<MicroRecord> steady = run.benchmarks().stream()
                .filter(benchmark -> PathOrder.isSteady(benchmark.name()))
                .toList();
        if (steady.isEmpty()) {
            return;
        }
        final String key = BenchSetting.JMH_ITERATION_MS.key();
        final double iterationMs =
                Double.parseDouble(run.settings().getOrDefault(key, BenchSetting.JMH_ITERATION_MS.defaultValue()));
        final OptionalDouble allocated = steady.stream()
                .filter(benchmark -> HarnessAllocation.isExceededBy(benchmark, iterationMs))
                .mapToDouble(MicroRecord::allocatedBytesPerOp)
                .max();
        tile(
                "allocated on the commit path",
                Format.digits(allocated.orElse(0)) + " B/op",
                allocated.isPresent()
                        ? "by the benchmark that allocates most"
                        : "in " + Format.count(steady.size()) + " benchmarks, not counting JMH's own allocations");
    }

    private void tile(final String name, final String value, final String remark) {
        tiles.add(new Tile(name, value, remark));
    }

    private static String html(final Tile tile) {
        return "<div class=\"tile" + (Remarks.isMarked(tile.name()) ? " doubted" : "") + "\"><span>"
                + HtmlTables.escape(tile.name()) + "</span><b>" + HtmlTables.escape(tile.value()) + "</b><i>"
                + HtmlTables.escape(tile.remark()) + "</i></div>\n";
    }
}
