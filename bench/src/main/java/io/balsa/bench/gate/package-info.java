/**
 * The allocation gate: on every machine, the benchmarks of the commit path must allocate nothing.
 *
 * <p>This gate is one of three checks for allocation. The other two are tests in {@code core}: they measure each agent, and run a cluster
 * without a garbage collector. For each benchmark that allocates, {@link io.balsa.bench.profiling} draws a flame graph of the allocations.
 */
@NullMarked
package io.balsa.bench.gate;

import org.jspecify.annotations.NullMarked;
