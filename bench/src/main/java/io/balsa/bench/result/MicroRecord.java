package io.balsa.bench.result;

import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * One JMH benchmark.
 *
 * @param name class and method
 * @param parameters parameters of the benchmark
 * @param score mean over all measured iterations
 * @param scoreError half the width of the 99.9% confidence interval over all iterations; null if there were too few iterations
 * @param unit unit of score and error
 * @param allocatedBytesPerOp JMH's gc.alloc.rate.norm; below 0.01 means no allocation, because the profiler never reports 0
 * @param cpuNsPerOp processor time of one operation, without the time of the JIT compiler. This value and the following values are null if
 *     the system does not report them.
 * @param cpuPressure share of the time during which at least one task on the machine waited for a processor, 0 to 1
 * @param ioPressure share of the time during which at least one task waited for the disk, 0 to 1
 * @param steal share of the machine's processor time that its host gave to other machines, 0 to 1
 */
public record MicroRecord(
        String name,
        Map<String, String> parameters,
        double score,
        @Nullable Double scoreError,
        String unit,
        double allocatedBytesPerOp,
        @Nullable Double cpuNsPerOp,
        @Nullable Double cpuPressure,
        @Nullable Double ioPressure,
        @Nullable Double steal) {}
