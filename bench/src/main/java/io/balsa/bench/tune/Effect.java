package io.balsa.bench.tune;

/**
 * The effect of changing one factor, averaged over all settings of the other factors. Effects are natural logarithms of ratios of costs. 0
 * means no effect, and below 0 is better, for the throughput too.
 *
 * @param factor its name
 * @param before its value in the profile
 * @param level its new value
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
            case BALANCED -> objective;
        };
    }
}
