package io.balsa.bench.tune;

/**
 * The effect of changing one factor, averaged over all settings of the other factors. An effect is the natural logarithm of a ratio: the
 * measured time with the change, divided by the time without it. 0 means no effect. A value below 0 is an improvement for every figure,
 * including the throughput.
 *
 * @param factor name of the factor
 * @param before the factor's value in the profile
 * @param level the factor's new value
 * @param trials number of trials used for the effect, with and without the change
 * @param throughput effect on the time per command, the inverse of the throughput
 * @param p999 effect on the 99.9th percentile
 * @param cpu effect on the processor time per command
 * @param objective effect on the objective of the search
 */
public record Effect(
        String factor,
        String before,
        String level,
        int trials,
        double throughput,
        double p999,
        double cpu,
        double objective) {
    /** Returns the effect on one objective. */
    public double on(final Objective part) {
        return switch (part) {
            case THROUGHPUT -> throughput;
            case P999 -> p999;
            case CPU -> cpu;
            case P99, BALANCED -> objective;
        };
    }
}
