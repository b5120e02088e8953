package io.balsa.bench.run;

import io.balsa.bench.cluster.ClusterEvent;
import io.balsa.bench.cluster.ClusterUsage;
import io.balsa.bench.load.Arrivals;
import io.balsa.bench.probe.Disturbance;
import io.balsa.bench.probe.MachineProbe;
import io.balsa.bench.result.LoadRecord;
import io.balsa.bench.result.StageRecord;
import io.balsa.bench.stats.LatencySummary;
import io.balsa.bench.stats.LatencyTrack;
import io.balsa.rig.machine.ProcessUse;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The raw results of one load.
 *
 * @param startSeconds start of the measured part, counted from the start of the run
 * @param disturbance processor time that the machine lost to its host or to other programs during the load; empty if the system does not
 *     report it
 * @param used resources that the cluster used in the measured part
 * @param processes processor time of the nodes and the load generators in the measured part
 * @param events events on the nodes
 * @param waitsNs time during which requests have waited in the nodes, by reason
 * @param stages time of the commands in each stage; null if the leader sampled too few of them
 */
public record MeasuredLoad(
        LoadSpec spec,
        double startSeconds,
        SentLoad sent,
        Optional<Disturbance> disturbance,
        ClusterUsage used,
        ProcessUse processes,
        List<ClusterEvent> events,
        Map<String, Long> waitsNs,
        String hlog,
        @Nullable StageRecord stages) {
    private static final double NS_PER_US = 1e3;

    /**
     * Returns the record of this load. The record compares the latencies with the time that the hardware alone needs for a commit. That
     * time comes from the machine probe that ran closest to this load.
     *
     * @param here whether the nodes ran on the machine that was probed
     */
    LoadRecord toRecord(final List<MachineProbe> probes, final boolean here) {
        final double middle = startSeconds + spec.seconds() / 2;
        final MachineProbe nearest = probes.stream()
                .min(Comparator.comparingDouble(probe -> Math.abs(probe.atSeconds() - middle)))
                .orElseThrow();
        final String failure =
                isAboveCapacity() ? "held only %,.0f/s".formatted(sent.commandsPerSecond()) : sent.shortfall();
        final Arrivals arrivals = spec.arrivals();
        return new LoadRecord(
                spec.name(),
                spec.kind(),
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
                isAboveCapacity(),
                failure == null ? numbers(here ? nearest.limit().sharedDiskNs() : null) : null,
                events,
                waitsNs,
                hlog);
    }

    /** Returns whether an optional rate was missed, although the cluster was at work and answered everything that it was sent. */
    boolean isAboveCapacity() {
        return spec.isBounded() && sent.shortfall() != null && sent.failure() == null && sent.commandsPerSecond() > 0;
    }

    LatencySummary summary(final String tag) {
        return LatencySummary.of(sent.latencies(tag));
    }

    private LoadRecord.Numbers numbers(final @Nullable Long limitNs) {
        final LatencySummary response = summary(spec.name());
        final double commands = Math.max(1, sent.commandsPerSecond() * spec.seconds());
        final Map<String, LatencySummary> operations = new LinkedHashMap<>();
        final String prefix = LatencyTrack.kindTag(spec.name(), "");
        sent.histograms().keySet().stream()
                .filter(tag -> tag.startsWith(prefix))
                .forEach(tag -> operations.put(tag.substring(prefix.length()), summary(tag)));
        return new LoadRecord.Numbers(
                sent.commandsPerSecond(),
                response,
                spec.arrivals() == null ? response : summary(LoadRecord.serviceTag(spec.name())),
                summary(LoadRecord.hiccupTag(spec.name())),
                limitNs == null ? null : response.p50Ns() / (double) limitNs,
                limitNs == null ? null : response.p99Ns() / (double) limitNs,
                disturbance.map(Disturbance::refusedShare).orElse(null),
                // A null limitNs means that the nodes may have run on another machine. The share of processor time that
                // other programs used is then unknown.
                limitNs == null
                        ? null
                        : disturbance.map(Disturbance::othersShare).orElse(null),
                processes.compilerShare(),
                used.cpuNs() / NS_PER_US / commands,
                used.leaderAllocatedBytes() / commands,
                used.syncs() / commands,
                used.collections(),
                operations);
    }
}
