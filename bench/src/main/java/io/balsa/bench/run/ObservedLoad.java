package io.balsa.bench.run;

import io.balsa.bench.cluster.ClusterEvent;
import io.balsa.bench.cluster.ClusterUsage;
import io.balsa.bench.load.Arrivals;
import io.balsa.bench.measure.LoadSpec;
import io.balsa.bench.measure.MeasuredLoad;
import io.balsa.bench.measure.SentLoad;
import io.balsa.bench.probe.MachineProbe;
import io.balsa.bench.result.LoadRecord;
import io.balsa.bench.result.ResultDirectory;
import io.balsa.bench.result.StageRecord;
import io.balsa.bench.stats.LatencySummary;
import io.balsa.bench.stats.LatencyTrack;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A measured load, and what the nodes of Balsa have reported about it.
 *
 * @param startSeconds start of the measured part, counted from the start of the run
 * @param waitsNs time during which requests have waited in the nodes, by reason
 * @param stages time of the commands in each stage; null if the leader sampled too few of them
 */
record ObservedLoad(
        MeasuredLoad measured,
        double startSeconds,
        List<ClusterEvent> events,
        Map<String, Long> waitsNs,
        @Nullable StageRecord stages) {
    /**
     * Returns the row of {@code run.json}. It compares the latencies with the commit limit of the machine probe that is nearest in time.
     *
     * @param here whether the nodes ran on the machine that was probed
     */
    LoadRecord toRecord(final List<MachineProbe> probes, final boolean here) {
        final LoadSpec spec = measured.load();
        final SentLoad sent = measured.sent();
        final double middle = startSeconds + spec.seconds() / 2;
        final MachineProbe nearest = probes.stream()
                .min(Comparator.comparingDouble(probe -> Math.abs(probe.atSeconds() - middle)))
                .orElseThrow();
        final String failure =
                measured.isAboveCapacity() ? "held only %,.0f/s".formatted(sent.commandsPerSecond()) : sent.shortfall();
        final Arrivals arrivals = spec.arrivals();
        return new LoadRecord(
                spec.name(),
                arrivals == null ? LoadRecord.Kind.CLOSED : LoadRecord.Kind.OPEN,
                arrivals == null ? spec.outstanding() : 0,
                spec.ratePerSecond(),
                arrivals == null ? null : arrivals.kind(),
                arrivals != null && arrivals.kind() == Arrivals.Kind.POISSON ? arrivals.seed() : null,
                sent.commandBytes(),
                spec.warmupSeconds(),
                spec.seconds(),
                startSeconds,
                nearest.name(),
                sent.outcomes(),
                failure,
                measured.isAboveCapacity(),
                failure == null ? numbers(here ? nearest.limit().sharedDiskNs() : null) : null,
                events,
                waitsNs,
                ResultDirectory.hlog(spec.name()));
    }

    private LatencySummary summary(final String tag) {
        return LatencySummary.of(measured.sent().latencies(tag));
    }

    /** @param limitNs null if the nodes may have run on another machine. The share of other programs is then unknown too */
    private LoadRecord.Numbers numbers(final @Nullable Long limitNs) {
        final String name = measured.load().name();
        final ClusterUsage nodes = measured.used().nodes();
        final LatencySummary response = summary(name);
        final Map<String, LatencySummary> operations = new LinkedHashMap<>();
        final String prefix = LatencyTrack.kindTag(name, "");
        measured.sent().histograms().keySet().stream()
                .filter(tag -> tag.startsWith(prefix))
                .forEach(tag -> operations.put(tag.substring(prefix.length()), summary(tag)));
        return new LoadRecord.Numbers(
                measured.sent().commandsPerSecond(),
                response,
                measured.load().arrivals() == null ? response : summary(LoadRecord.serviceTag(name)),
                summary(LoadRecord.hiccupTag(name)),
                limitNs == null ? null : response.p50Ns() / (double) limitNs,
                limitNs == null ? null : response.p99Ns() / (double) limitNs,
                measured.refusedShare(),
                limitNs == null ? null : measured.othersShare(),
                measured.compilerShare(),
                measured.nodeMicrosPerCommand(),
                measured.perCommand(nodes.leaderAllocatedBytes()),
                measured.perCommand(nodes.syncs()),
                nodes.collections(),
                operations);
    }
}
