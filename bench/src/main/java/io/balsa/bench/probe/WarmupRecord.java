package io.balsa.bench.probe;

import org.jspecify.annotations.Nullable;

/**
 * The result of a {@link Warmup}.
 *
 * @param seconds time under load
 * @param fullSpeedSeconds time under load until the rate first reached 90% of its final value; null if there is a remark
 * @param compilerSeconds processor time of the JIT compilers; null if it is not known
 * @param remark why the code may still be cold, and what to do; null if the compiler and the rate have settled
 */
public record WarmupRecord(
        double seconds,
        @Nullable Double fullSpeedSeconds,
        @Nullable Double compilerSeconds,
        @Nullable String remark) {
    /** Returns the result in one line. */
    public String describe() {
        return remark != null
                ? remark
                : "full speed after %.0f s, settled after %.0f s".formatted(fullSpeedSeconds, seconds);
    }
}
