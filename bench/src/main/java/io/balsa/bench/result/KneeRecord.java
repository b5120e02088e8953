package io.balsa.bench.result;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The search for the knee. The knee is the highest rate at which a percentile of the response time meets a latency objective.
 *
 * @param percentile the percentile, above 0 and below 100
 * @param objectiveNs highest allowed response time at that percentile
 * @param ratePerSecond the highest rate that met the objective, per second; 0 if the first rate already missed it, null if the search did
 *     not finish
 * @param steps the rates that were tried, in order of time
 */
public record KneeRecord(
        double percentile, long objectiveNs, @Nullable Integer ratePerSecond, List<Step> steps) {
    /**
     * A rate that was tried.
     *
     * @param ratePerSecond intended rate
     * @param commandsPerSecond commands answered per second
     * @param latencyNs the response time at the percentile of the search; null if no command was answered
     * @param kept whether the load reached its rate and met the objective
     * @param failure the error, such as a missed rate, or null. A latency above the objective is no error, and a failed step leaves the run
     *     valid
     * @param hlog file of the raw latencies, relative to the run's directory
     */
    public record Step(
            int ratePerSecond,
            double commandsPerSecond,
            @Nullable Long latencyNs,
            boolean kept,
            @Nullable String failure,
            String hlog) {}
}
