package io.balsa.bench.result;

import io.balsa.bench.stats.LatencySummary;
import java.util.List;

/**
 * How long a load's commands spent in each stage on the leader, from the ingress ring to the client's socket.
 *
 * @param load name of the load
 * @param nodeId the leader
 * @param every sampling interval; for example, 4 means that every fourth command was timed
 * @param total total time of the sampled commands
 * @param parts the stages that add up to the total, in order, followed by the stages that run in parallel
 * @param groups commands grouped by their total time
 * @param hlog file of the raw latencies of each part, relative to the run's directory
 */
public record StageRecord(
        String load, int nodeId, int every, LatencySummary total, List<Part> parts, List<Group> groups, String hlog) {
    /** The percentiles that bound the group of all commands. */
    public static final List<Double> ALL = List.of(0.0, 100.0);
    /** The typical commands are those whose total time is between these two percentiles. */
    public static final List<Double> TYPICAL = List.of(45.0, 55.0);
    /** The percentiles that bound the slowest 1% of the commands. */
    public static final List<Double> SLOWEST = List.of(99.0, 100.0);

    /**
     * One stage.
     *
     * @param name name of the stage, such as {@code followers}
     * @param parallel whether the stage runs in parallel with the other stages, and is therefore not included in the total
     */
    public record Part(String name, boolean parallel, LatencySummary latency) {}

    /**
     * Commands with a similar total time.
     *
     * @param fromPercent percentile of the total time at which the group starts, inclusive
     * @param toPercent percentile at which the group ends, exclusive
     * @param commands number of commands in the group
     * @param totalNs mean total time
     * @param partsNs mean time in each stage, in the order of {@code parts}
     */
    public record Group(double fromPercent, double toPercent, int commands, double totalNs, List<Double> partsNs) {
        private boolean hasBounds(final List<Double> bounds) {
            return bounds.equals(List.of(fromPercent, toPercent));
        }
    }

    /** Returns whether the group with these bounds contains commands. */
    public boolean hasGroup(final List<Double> bounds) {
        return groups.stream().anyMatch(group -> group.hasBounds(bounds));
    }

    /**
     * Returns the group with these bounds.
     *
     * @throws IllegalArgumentException if there is no such group
     */
    public Group group(final List<Double> bounds) {
        return groups.stream()
                .filter(group -> group.hasBounds(bounds))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException(
                        "no such group of commands: load=" + load + ", percentiles=" + bounds));
    }
}
