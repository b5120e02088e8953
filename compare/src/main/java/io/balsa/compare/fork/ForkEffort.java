package io.balsa.compare.fork;

import java.util.Map;

/**
 * The length of a fork.
 *
 * @param warmupIterations number of unmeasured iterations
 * @param iterations number of measured iterations
 * @param iterationMs length of each iteration in ms
 */
public record ForkEffort(int warmupIterations, int iterations, int iterationMs) {
    /** The default minimum of unmeasured iterations. Some forks need more. */
    public static final int USUAL_WARMUP = 6;

    /** The default number of measured iterations. Unlike other numbers, it grows if the iterations vary more than the forks. */
    public static final int USUAL_ITERATIONS = 10;

    /** Returns a plan for a benchmark. The plan takes the number and length of its iterations from this record. */
    ForkPlan plan(final String benchmark, final Map<String, String> parameters, final ForkPlan.Mode mode) {
        return new ForkPlan(benchmark, parameters, mode, warmupIterations, iterations, iterationMs);
    }
}
