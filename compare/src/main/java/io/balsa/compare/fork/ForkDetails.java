package io.balsa.compare.fork;

import java.util.List;
import java.util.Map;

/**
 * What a fork reports besides the times of its iterations.
 *
 * @param operations number of timed operations in each measured iteration; empty in old records
 * @param methods for each method of a {@code @Group}, its time per operation in each measured iteration
 * @param counters the mean of each other secondary result, such as {@code @AuxCounters}, by name and unit
 * @param fixtures how often setups and tear-downs ran
 * @param singleShot whether each iteration was one call, or one batch of calls
 * @param remarks what the reader of a verdict must know about this fork
 * @param settings what the fork ran with, by name; empty in old records and for clusters. A checksum stands for each value that may be a
 *     secret
 */
public record ForkDetails(
        List<Double> operations,
        Map<String, List<Double>> methods,
        Map<String, Double> counters,
        Fixtures fixtures,
        boolean singleShot,
        List<String> remarks,
        Map<String, String> settings) {
    /** The details of a fork that has none. */
    public static final ForkDetails NONE =
            new ForkDetails(List.of(), Map.of(), Map.of(), Fixtures.NONE, false, List.of(), Map.of());

    /** How often the most frequent setup or tear-down runs. JMH leaves fixtures out of the wall time, but a profiler counts their costs. */
    public enum Fixtures {
        /** No fixture runs in a typical iteration. */
        NONE,
        /** A fixture runs once in a typical iteration. */
        PER_ITERATION,
        /** A fixture runs with each call. */
        PER_CALL
    }
}
