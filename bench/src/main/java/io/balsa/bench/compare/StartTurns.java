package io.balsa.bench.compare;

import io.balsa.bench.load.Outcomes;
import io.balsa.bench.measure.LoadSpec;
import io.balsa.bench.measure.MeasuredLoad;
import io.balsa.bench.probe.Disturbance;
import io.balsa.bench.probe.WarmupRecord;
import io.balsa.bench.turns.StartedArm;
import io.balsa.compare.comparison.StartAllocation;
import io.balsa.compare.fork.ForkDetails;
import io.balsa.compare.fork.ForkRecord;
import io.balsa.compare.fork.LatencyHistogram;
import io.balsa.compare.verdict.LoadFigure;
import io.balsa.compare.verdict.Percentile;
import io.balsa.compare.verdict.Starts;
import io.balsa.rig.machine.ProcessUse;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.HdrHistogram.Histogram;
import org.apache.commons.statistics.descriptive.Variance;

/** Collects the turns of one load on one start of a cluster, and converts them to the record that {@link Starts} judges. */
final class StartTurns {
    private final LoadSpec load;
    private final List<MeasuredLoad> turns = new ArrayList<>();
    private final Histogram latencies = LatencyHistogram.create();
    private final Map<String, Double> details = new LinkedHashMap<>();

    StartTurns(final LoadSpec load, final WarmupRecord warmup) {
        this.load = load;
        if (warmup.fullSpeedSeconds() != null) {
            details.put(Starts.FULL_SPEED, warmup.fullSpeedSeconds());
        }
    }

    MeasuredLoad measure(final StartedArm arm) throws IOException, InterruptedException {
        final MeasuredLoad turn = arm.measure(load, null);
        turns.add(turn);
        latencies.add(turn.latencies());
        return turn;
    }

    /** Reads the stage times, before the next load overwrites them on the node. Returns this object. */
    StartTurns readStages(final StartedArm arm) {
        arm.stages(turns).forEach((stage, ns) -> details.put(Starts.STAGE + stage, Math.rint(ns)));
        return this;
    }

    /** Notes how much the ratios to the other start of the pair depend on single rounds. This is the jackknife. */
    void pairWith(final StartTurns other) {
        final int rounds = turns.size();
        for (final LoadFigure figure : List.of(LoadFigure.P50, LoadFigure.P99, LoadFigure.PROCESSOR)) {
            final double[] ratios = IntStream.range(0, rounds)
                    .mapToDouble(round -> Math.log1p(without(round, figure)) - Math.log1p(other.without(round, figure)))
                    .toArray();
            details.put(
                    Starts.TURN_VARIANCE + figure.figure(),
                    (rounds - 1) * Variance.of(ratios).setBiased(true).getAsDouble());
        }
    }

    private double without(final int round, final LoadFigure figure) {
        final MeasuredLoad turn = turns.get(round);
        if (figure == LoadFigure.PROCESSOR) {
            return (turns.stream().mapToDouble(MeasuredLoad::cpuNs).sum() - turn.cpuNs())
                    / Math.max(
                            1,
                            turns.stream()
                                            .mapToLong(each -> each.sent().completed())
                                            .sum()
                                    - turn.sent().completed());
        }
        final Histogram others = latencies.copy();
        others.subtract(turn.latencies());
        return (double) others.getValueAtPercentile(figure == LoadFigure.P50 ? 50 : 99);
    }

    /** @param seconds this record's share of the time of its pair, with start and warm-up */
    ForkRecord toRecord(final String arm, final String profile, final int pair, final int order, final double seconds) {
        if (latencies.getTotalCount() == 0) {
            throw new IllegalStateException("no command was answered in the measured time: load=" + load.name());
        }
        turns.stream()
                .map(turn -> turn.used().processes())
                .reduce(ProcessUse::plus)
                .map(ProcessUse::compilerShare)
                .ifPresent(share -> details.put(Starts.COMPILER, share));
        final Outcomes outcomes = turns.stream()
                .map(turn -> turn.sent().outcomes())
                .reduce(Outcomes::plus)
                .orElseThrow();
        details.put(Starts.REJECTED, outcomes.rejected() / (double) outcomes.operations());
        details.put(
                Starts.MISSED,
                turns.stream().filter(turn -> turn.sent().shortfall() != null).count() / (double) turns.size());
        if (turns.stream()
                .anyMatch(turn -> turn.used().nodes().meanAllocatedBytes().isEmpty())) {
            details.put(StartAllocation.UNCOUNTED, 1.0);
        }
        final Map<String, Double> percentiles = new LinkedHashMap<>();
        for (final Percentile percentile : Percentile.values()) {
            percentiles.put(percentile.figure(), (double) latencies.getValueAtPercentile(percentile.percent()));
        }
        return new ForkRecord(
                ForkRecord.SCHEMA_VERSION,
                pair,
                order,
                arm,
                "Cluster." + load.name(),
                Map.of("profile", profile),
                Starts.UNIT,
                (int) (1e3 * load.seconds()),
                Instant.now().minusMillis(Math.round(1e3 * seconds)).toString(),
                seconds,
                List.of(),
                turns.stream().map(StartTurns::iteration).toList(),
                percentiles,
                LatencyHistogram.encode(latencies),
                null,
                new ForkDetails(List.of(), Map.of(), details, ForkDetails.Fixtures.NONE, false, List.of(), Map.of()));
    }

    /** A turn in which the cluster stalled counts as one command per second. */
    private static ForkRecord.Iteration iteration(final MeasuredLoad turn) {
        final Disturbance disturbance = turn.disturbance();
        return new ForkRecord.Iteration(
                1e9 / Math.max(1, turn.sent().commandsPerSecond()),
                turn.perCommand(
                        Math.max(1, turn.cpuNs() - turn.used().processes().compilerNs())),
                turn.perCommand(
                        Math.round(turn.used().nodes().meanAllocatedBytes().orElse(0))),
                (int) turn.used().nodes().collections(),
                null,
                null,
                disturbance == null ? null : disturbance.refusedShare(),
                null,
                null);
    }
}
