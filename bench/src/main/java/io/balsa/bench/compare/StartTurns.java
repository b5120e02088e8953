package io.balsa.bench.compare;

import io.balsa.bench.probe.WarmupRecord;
import io.balsa.bench.run.LoadSpec;
import io.balsa.bench.turns.StartedArm;
import io.balsa.bench.turns.Turn;
import io.balsa.compare.fork.ForkRecord;
import io.balsa.compare.fork.LatencyHistogram;
import io.balsa.compare.verdict.Percentile;
import io.balsa.compare.verdict.Starts;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.HdrHistogram.Histogram;

/** Collects the turns of one load on one start of a cluster, and converts them to the record that {@link Starts} judges. */
final class StartTurns {
    private final LoadSpec load;
    private final List<Turn> turns = new ArrayList<>();
    private final Histogram latencies = LatencyHistogram.create();
    private final Map<String, Double> details = new LinkedHashMap<>();

    StartTurns(final LoadSpec load, final WarmupRecord warmup) {
        this.load = load;
        if (warmup.fullSpeedSeconds() != null) {
            details.put(Starts.FULL_SPEED, warmup.fullSpeedSeconds());
        }
    }

    Turn measure(final StartedArm arm) throws IOException, InterruptedException {
        final Turn turn = arm.measure(load, null);
        turns.add(turn);
        latencies.add(turn.latencies());
        return turn;
    }

    /** @param seconds this record's share of the time of its pair, with start and warm-up */
    ForkRecord toRecord(final StartedArm arm, final String profile, final int pair, final int order, final double seconds) {
        if (latencies.getTotalCount() == 0) {
            throw new IllegalStateException("no command was answered in the measured time: load=" + load.name());
        }
        final double cpuNs = turns.stream().mapToDouble(Turn::cpuNs).sum();
        details.put(Starts.COMPILER, turns.stream().mapToDouble(Turn::compilerNs).sum() / Math.max(1, cpuNs));
        arm.stages(turns, latencies.getMean()).forEach((stage, ns) -> details.put(Starts.STAGE + stage, Math.rint(ns)));
        for (final Percentile percentile : Percentile.values()) {
            details.put(percentile.figure(), (double) latencies.getValueAtPercentile(percentile.percent()));
        }
        return new ForkRecord(
                ForkRecord.SCHEMA_VERSION,
                pair,
                order,
                arm.name(),
                "Cluster." + load.name(),
                Map.of("profile", profile),
                Starts.UNIT,
                (int) (1e3 * load.seconds()),
                Instant.now().minusMillis(Math.round(1e3 * seconds)).toString(),
                seconds,
                List.of(),
                turns.stream().map(StartTurns::iteration).toList(),
                details,
                LatencyHistogram.encode(latencies),
                null);
    }

    /** A turn in which the cluster stalled counts as one command per second. */
    private static ForkRecord.Iteration iteration(final Turn turn) {
        return new ForkRecord.Iteration(
                1e9 / Math.max(1, turn.sent().commandsPerSecond()),
                turn.perCommand(Math.max(1, turn.cpuNs() - turn.compilerNs())),
                turn.perCommand(turn.nodes().leaderAllocatedBytes()),
                (int) turn.nodes().collections(),
                null,
                null,
                turn.disturbance().refusedShare(),
                null);
    }
}
