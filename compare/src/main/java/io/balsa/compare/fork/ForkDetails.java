package io.balsa.compare.fork;

import java.util.ArrayList;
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
 * @param alone what the build has measured without turns, to check this fork and its peers
 */
public record ForkDetails(
        List<Double> operations,
        Map<String, List<Double>> methods,
        Map<String, Double> counters,
        Fixtures fixtures,
        boolean singleShot,
        List<String> remarks,
        Map<String, String> settings,
        List<Stretch> alone) {
    /** The details of a fork that has none. */
    public static final ForkDetails NONE =
            new ForkDetails(List.of(), Map.of(), Map.of(), Fixtures.NONE, false, List.of(), Map.of());

    /** Creates the details of a fork that holds no stretch. */
    public ForkDetails(
            final List<Double> operations,
            final Map<String, List<Double>> methods,
            final Map<String, Double> counters,
            final Fixtures fixtures,
            final boolean singleShot,
            final List<String> remarks,
            final Map<String, String> settings) {
        this(operations, methods, counters, fixtures, singleShot, remarks, settings, List.of());
    }

    /** Returns a copy with one more stretch. */
    public ForkDetails with(final Stretch stretch) {
        final List<Stretch> all = new ArrayList<>(alone);
        all.add(stretch);
        return new ForkDetails(
                operations, methods, counters, fixtures, singleShot, remarks, settings, List.copyOf(all));
    }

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
