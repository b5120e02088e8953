package io.balsa.bench.turns;

import io.balsa.bench.cluster.ClusterUsage;
import io.balsa.bench.probe.Disturbance;
import io.balsa.bench.run.LoadSpec;
import io.balsa.bench.run.SentLoad;
import io.balsa.rig.machine.ProcessUse;
import org.HdrHistogram.Histogram;
import org.jspecify.annotations.Nullable;

/**
 * The results of one load on one cluster. Costs include the unmeasured start of the load, and so do the commands that share them.
 *
 * @param nodes what the nodes used
 * @param processes processor time of nodes and client as the system counts it, with that of their JIT compilers
 * @param disturbance null if it is unknown
 * @param fromNs approximate start of the measured part, on the monotonic clock
 */
public record Turn(
        LoadSpec load,
        SentLoad sent,
        ClusterUsage nodes,
        ProcessUse processes,
        @Nullable Disturbance disturbance,
        long fromNs) {
    /** Returns the response times of the measured part. */
    public Histogram latencies() {
        return sent.latencies(load.name());
    }

    /** Divides a cost of this turn among its commands. */
    public double perCommand(final long cost) {
        return cost / (double) Math.max(1, sent.completed());
    }

    /** Returns the processor time of nodes and client. */
    public long cpuNs() {
        return nodes.cpuNs() + sent.cpuNs();
    }

    /**
     * Returns this turn.
     *
     * @throws IllegalStateException if the load missed its rate, or no command was answered
     */
    public Turn sustained() {
        if (sent.shortfall() != null) {
            throw new IllegalStateException(load.name() + ": " + sent.shortfall());
        }
        return this;
    }

    boolean covers(final long timeNs) {
        return timeNs >= fromNs && timeNs - fromNs < load.seconds() * 1e9;
    }
}
