/**
 * The allocation gate: on every machine, the benchmarks of the commit path must allocate nothing.
 *
 * <p>This is the second of three levels. The first level is tests in {@code core}, which measure each agent. The third level is a cluster
 * that runs without a garbage collector. For each benchmark that allocates, {@link io.balsa.bench.profiling} draws a flame graph of the
 * allocations.
 */
@NullMarked
package io.balsa.bench.gate;

import org.jspecify.annotations.NullMarked;
