package io.balsa.bench.peers.trial;

import io.balsa.bench.measure.MeasuredLoad;
import io.balsa.bench.probe.Warmup;
import io.balsa.bench.stats.LatencySummary;
import io.balsa.compare.fork.LatencyHistogram;
import io.balsa.compare.report.Format;
import java.util.Map;
import org.HdrHistogram.Histogram;
import org.jspecify.annotations.Nullable;

/**
 * A row of {@code peers.json}: one case of the plan on one system in one round.
 *
 * <p>If the load killed nodes, the latency is the time until a new command was answered.
 * This time starts when the leader is killed, or when all nodes are restarted. For such a load, the rate and the processor times
 * are 0, and the shares are unknown. A kill in a store has the figures of an open loop. An idle cluster has other meanings,
 * see {@link #ofIdle}.
 *
 * @param failure why the results are not reliable, such as a missed rate; null if there was no problem
 * @param commandsPerSecond commands answered per second in the measured part
 * @param latency time from when a command should have been sent until the load's thread received its answer; null if no command was
 *     answered
 * @param nodeMicrosPerCommand processor time of all nodes for one command
 * @param clientMicrosPerCommand processor time of the client's process for one command
 * @param refusedShare share of the machine's processor time that the machine did not get, because of its hypervisor or a CPU quota; null if
 *     it is unknown
 * @param otherShare share of the machine's processor time that other programs used; null if it is unknown
 * @param nodeBytes mean resident memory of the nodes before they were killed; 0 if no nodes were killed, or if the value is unknown
 * @param hlog file of the raw latencies, relative to the run's folder
 * @param compilerShare the JIT compilers' share of the processor time of nodes and client; null if it is unknown
 * @param collection the rate over time; null unless the load is a {@link GroupCase#COLLECTION}
 * @param facts the figures that a {@link PeerLoad#event} or a {@link GroupCase#RETURN} has added, by name
 */
public record LoadFigures(
        PeerLoad load,
        @Nullable String failure,
        double commandsPerSecond,
        @Nullable LatencySummary latency,
        double nodeMicrosPerCommand,
        double clientMicrosPerCommand,
        @Nullable Double refusedShare,
        @Nullable Double otherShare,
        long nodeBytes,
        String hlog,
        @Nullable Double compilerShare,
        @Nullable CollectionCourse collection,
        Map<String, Double> facts) {
    /** Returns whether the compilers have disturbed a plain load. A failed load counts as it is, and a fault is meant to run new code. */
    public boolean isWorthRepeating() {
        return failure == null
                && !load.kills()
                && load.groupCase() == null
                && load.event() == null
                && Warmup.isCold(compilerShare);
    }

    /** Returns the row of a measured load, with the latencies that count. */
    static LoadFigures of(
            final PeerLoad load,
            final MeasuredLoad measured,
            final Histogram latencies,
            final String hlog,
            final Map<String, Double> facts) {
        return new LoadFigures(
                load,
                measured.sent().shortfall(),
                measured.sent().commandsPerSecond(),
                latencies.getTotalCount() == 0 ? null : LatencySummary.of(latencies),
                measured.nodeMicrosPerCommand(),
                measured.clientMicrosPerCommand(),
                measured.refusedShare(),
                measured.othersShare(),
                0,
                hlog,
                measured.compilerShare(),
                null,
                facts);
    }

    /**
     * Returns the results of a load that killed nodes.
     *
     * @param recoveryNs time from the kill of the leader, or from the restart of all nodes, until a new command was answered
     */
    static LoadFigures ofRecovery(final PeerLoad load, final long recoveryNs, final long nodeBytes) {
        return ofIdle(load, recoveryNs, 0, nodeBytes);
    }

    /** Returns the results of an event without a load. Its duration is stored as the latency. */
    static LoadFigures ofEvent(final PeerLoad load, final long lengthNs, final Map<String, Double> facts) {
        return new LoadFigures(load, null, 0, once(lengthNs), 0, 0, null, null, 0, "", null, null, facts);
    }

    /**
     * Returns the results of an idle cluster.
     *
     * @param wakeNs time until every group has answered again; stored as the latency
     * @param micros processor time of one node per second; stored as the time per command
     * @param bytes live heap and direct buffers of one node
     */
    static LoadFigures ofIdle(final PeerLoad load, final long wakeNs, final double micros, final long bytes) {
        return new LoadFigures(load, null, 0, once(wakeNs), micros, 0, null, null, bytes, "", null, null, Map.of());
    }

    /**
     * Returns the results of a collection.
     *
     * @param lengthNs duration of the load; stored as the latency
     * @param compilerShare share of the compilers before the first round
     */
    static LoadFigures ofCollection(
            final PeerLoad load,
            final @Nullable String failure,
            final long lengthNs,
            final CollectionCourse course,
            final @Nullable Double compilerShare) {
        return new LoadFigures(
                load, failure, 0, once(lengthNs), 0, 0, null, null, 0, "", compilerShare, course, Map.of());
    }

    /** Returns the results of a load without figures. */
    static LoadFigures ofFailure(final PeerLoad load, final String failure) {
        return new LoadFigures(load, failure, 0, null, 0, 0, null, null, 0, "", null, null, Map.of());
    }

    private static LatencySummary once(final long timeNs) {
        final Histogram once = LatencyHistogram.create();
        LatencyHistogram.record(once, timeNs);
        return LatencySummary.of(once);
    }

    /** Returns the results in one line. */
    public String words() {
        if (load.event() != null && !load.sends() && latency != null) {
            return load.words() + ": " + Format.time(latency.maxNs());
        }
        if (collection != null) {
            return failure != null
                    ? load.words() + ": " + failure
                    : "%s: %,.0f/s; %,.0f/s before, and %,.0f/s since the first round began"
                            .formatted(
                                    load.words(),
                                    collection.rateDuring(),
                                    collection.rateBefore(),
                                    collection.rateSince());
        }
        if (load.groupCase() == GroupCase.IDLE) {
            return "idle: %.1f%% of a core and %,d MiB per node".formatted(nodeMicrosPerCommand / 1e4, nodeBytes >> 20);
        }
        if (load.groupCase() != null && load.kills() && latency != null) {
            return "%s: every group has answered after %,.0f ms".formatted(load.words(), latency.maxNs() / 1e6);
        }
        if (load.killsLeader() && load.store() != null && latency != null) {
            return "node killed, longest latency %,.0f ms%s"
                    .formatted(latency.maxNs() / 1e6, failure == null ? "" : "; " + failure);
        }
        if (load.kills()) {
            return latency == null
                    ? String.valueOf(failure)
                    : "%s, next answer after %,.0f ms"
                            .formatted(
                                    load.killsLeader() ? "leader killed" : "all nodes started again",
                                    latency.maxNs() / 1e6);
        }
        return "%s: %,.0f/s, %s%.1f us of node CPU time per command%s"
                .formatted(
                        load.words(),
                        commandsPerSecond,
                        latency == null
                                ? ""
                                : "p50 %,.0f us, p99 %,.0f us, "
                                        .formatted(latency.p50Ns() / 1e3, latency.p99Ns() / 1e3),
                        nodeMicrosPerCommand,
                        failure == null ? "" : "; " + failure);
    }
}
