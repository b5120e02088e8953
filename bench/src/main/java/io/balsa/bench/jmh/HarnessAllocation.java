package io.balsa.bench.jmh;

import io.balsa.bench.result.MicroRecord;

/** Distinguishes the allocations of a benchmark from the allocations that JMH and its profiler make in each iteration. */
public final class HarnessAllocation {
    /**
     * If a benchmark allocates fewer bytes per operation than this limit, it counts as free of allocation. The limit is above 0, because
     * the profiler counts its own objects too.
     */
    public static final double LIMIT_BYTES = 0.01;

    /**
     * Upper bound for the bytes that JMH and its profiler allocate per iteration. About 6 KB were observed. The limit per operation is this
     * value divided by the number of operations in an iteration. With more than 1024 operations, the limit is below the size of the
     * smallest object (16 bytes). So even one allocation per operation is detected. Only the benchmarks with the largest batches run fewer
     * than 1024 operations per iteration.
     */
    private static final double HARNESS_BYTES = 16 << 10;

    private static final double NS_PER_MS = 1e6;

    private HarnessAllocation() {}

    /**
     * Returns whether the benchmark itself allocates.
     *
     * @param iterationMs minimum duration of an iteration of the benchmark
     */
    public static boolean isExceededBy(final MicroRecord record, final double iterationMs) {
        // Use !(a < b) instead of a >= b, so that a result of NaN also counts as exceeding the limit.
        return !(record.allocatedBytesPerOp() < limitBytes(record, iterationMs));
    }

    /** Returns the limit in bytes per operation. The limit depends on the number of operations that fit into {@code iterationMs}. */
    static double limitBytes(final MicroRecord record, final double iterationMs) {
        return Math.max(LIMIT_BYTES, HARNESS_BYTES / operations(record, iterationMs * NS_PER_MS));
    }

    private static double operations(final MicroRecord record, final double iterationNs) {
        return switch (record.unit()) {
            case "ns/op" -> iterationNs / record.score();
            case "us/op" -> iterationNs / 1e3 / record.score();
            case "ops/s" -> iterationNs / 1e9 * record.score();
            default ->
                throw new IllegalArgumentException(
                        "a benchmark has an unknown unit: name=" + record.name() + ", unit=" + record.unit());
        };
    }
}
