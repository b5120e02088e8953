package io.balsa.compare.comparison;

import io.balsa.compare.fork.ForkEffort;
import io.balsa.compare.fork.ForkPlan;
import io.balsa.compare.fork.ForkRecord;
import java.util.List;
import java.util.Optional;

/**
 * The settings with which forks were measured. Times are comparable only if these settings are the same. For example, a longer run gives
 * the JIT compiler more time to optimize, and timing each single operation adds overhead.
 *
 * @param warmups number of unmeasured iterations
 * @param iterations number of measured iterations
 * @param iterationMs length of each iteration in ms; 0 if unknown
 * @param samples whether single operations were timed
 */
record MeasuredWay(int warmups, int iterations, int iterationMs, boolean samples) {
    private static MeasuredWay of(final ForkRecord fork) {
        return new MeasuredWay(
                fork.warmup().size(), fork.iterations().size(), fork.iterationMs(), fork.histogram() != null);
    }

    /**
     * Describes how the settings of earlier and current forks differ. The result is empty if the settings are equal, or if a list has no forks.
     */
    static Optional<String> difference(final List<ForkRecord> earlier, final List<ForkRecord> now) {
        if (earlier.isEmpty() || now.isEmpty()) {
            return Optional.empty();
        }
        final MeasuredWay then = of(earlier.get(0));
        final MeasuredWay today = of(now.get(0));
        return then.isLike(today) ? Optional.empty() : Optional.of("then=" + then + ", now=" + today);
    }

    private boolean isLike(final MeasuredWay other) {
        // With equal settings, one warm-up may have been extended to its limit.
        return Math.max(warmups, other.warmups) <= ForkPlan.LONGEST_WARMUP * Math.min(warmups, other.warmups)
                // With the default, a comparison chooses the number of iterations.
                && (iterations == other.iterations
                        || (iterations > other.iterations && other.iterations == ForkEffort.USUAL_ITERATIONS))
                && samples == other.samples
                && (iterationMs == other.iterationMs || iterationMs == 0 || other.iterationMs == 0);
    }

    @Override
    public String toString() {
        return warmups + "+" + iterations + " iterations" + (iterationMs == 0 ? "" : " of " + iterationMs + " ms")
                + (samples ? ", single operations timed" : "");
    }
}
