package io.balsa.bench.measure;

import io.balsa.bench.probe.Disturbance;
import org.HdrHistogram.Histogram;
import org.jspecify.annotations.Nullable;

/**
 * The figures of one load on a cluster of any system. The rows of the result files are copied from this record.
 *
 * @param used the cost of the load
 * @param commands number of the commands that share this cost
 * @param disturbance processor time that the machine lost to others; null if the nodes run elsewhere, or the machine has no such counters
 * @param fromNs start of the measured part on the monotonic clock; that of the sender is slightly later
 */
public record MeasuredLoad(
        LoadSpec load,
        SentLoad sent,
        Usage used,
        double commands,
        @Nullable Disturbance disturbance,
        long fromNs) {
    private static final double NS_PER_US = 1e3;

    /** Returns the response times of the measured part. */
    public Histogram latencies() {
        return sent.latencies(load.name());
    }

    /** Divides a cost of this load among its commands. */
    public double perCommand(final long cost) {
        return cost / Math.max(1, commands);
    }

    /** Returns the processor time of all nodes for one command. */
    public double nodeMicrosPerCommand() {
        return perCommand(used.nodes().cpuNs()) / NS_PER_US;
    }

    /** Returns the processor time of the clients for one command. */
    public double clientMicrosPerCommand() {
        return perCommand(used.clientsNs()) / NS_PER_US;
    }

    /** Returns the processor time of nodes and sender, for a load that was {@linkplain LoadMeter#measureWhole measured as a whole}. */
    public long cpuNs() {
        return used.nodes().cpuNs() + sent.cpuNs();
    }

    /** Returns the share of the JIT compilers in the processor time; null if it is unknown. */
    public @Nullable Double compilerShare() {
        return used.processes().compilerShare();
    }

    /** Returns the share of the machine's processor time that its hypervisor or a quota withheld; null if it is unknown. */
    public @Nullable Double refusedShare() {
        return disturbance == null ? null : disturbance.refusedShare();
    }

    /** Returns the share of the machine's processor time that other programs used; null if it is unknown. */
    public @Nullable Double othersShare() {
        return disturbance == null ? null : disturbance.othersShare();
    }

    /** Returns whether a bounded open loop missed its rate, although the cluster was at work and answered every command. */
    public boolean isAboveCapacity() {
        return load.isBounded() && sent.shortfall() != null && sent.failure() == null && sent.commandsPerSecond() > 0;
    }

    /**
     * Returns this load.
     *
     * @throws IllegalStateException if the load missed its rate, or no command was answered
     */
    public MeasuredLoad sustained() {
        if (sent.shortfall() != null) {
            throw new IllegalStateException(load.name() + ": " + sent.shortfall());
        }
        return this;
    }

    /** Returns whether a time on the monotonic clock is in the measured part. */
    public boolean covers(final long timeNs) {
        return timeNs >= fromNs && timeNs - fromNs < load.seconds() * 1e9;
    }
}
