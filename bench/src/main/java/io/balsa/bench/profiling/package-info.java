/**
 * Draws flame graphs of processor time, allocations and waits, with async-profiler.
 *
 * <pre>
 *   {@link io.balsa.bench.profiling.ProfileEvent}        what is sampled: cpu, wall, alloc, lock
 *   {@link io.balsa.bench.profiling.BenchmarkProfiler}   forks of a benchmark      -&gt;  {@link io.balsa.bench.profiling.Stacks}
 *   {@link io.balsa.bench.profiling.LoadProfiler}        nodes under load          -&gt;  {@link io.balsa.bench.profiling.NodeSamples}
 *     {@link io.balsa.bench.profiling.CommitTimes}       send and answer times of each commit; finds the slowest
 *     {@link io.balsa.bench.profiling.Recording}         samples of certain times  -&gt;  Stacks
 *   {@link io.balsa.bench.profiling.FlamePage}           Stacks                    -&gt;  page
 *   {@link io.balsa.bench.profiling.StackDiff}           two Stacks                -&gt;  {@link io.balsa.bench.profiling.DiffPage}
 *
 *   results/flames/20261125T140000Z-6e05f6e/
 *     ProposeCommitBenchmark.batchOf16-payloadBytes-0-cpu.html        the page
 *     ProposeCommitBenchmark.batchOf16-payloadBytes-0-cpu.collapsed   its samples: stack, space, weight
 * </pre>
 *
 * <p>A profiler slows a program down. So the scores of profiled runs are never used for comparisons or verdicts. Profiled benchmarks run in
 * separate forks, after all forks whose scores count.
 *
 * <p><b>The slowest commits.</b> A flame graph of all samples mostly shows typical commands, and hides why the slowest 1% are slow. So the
 * load records when each command was sent and answered. A command is slow if it took longer than a given percentile. The flame graph of the
 * slowest commits uses only samples that were taken while such a command was in progress. For this selection, the load and the profiler
 * need a common clock. The profiler uses {@code CLOCK_MONOTONIC}, which all processes of a machine share. On Linux,
 * {@link java.lang.System#nanoTime} reads the same clock. A recording with another clock is rejected.
 *
 * <p><b>Differential flame graphs.</b> The profiler's library draws the ordinary flame graphs. It is not used for differential flame
 * graphs, for two reasons. First, it compares numbers of samples, which depend on the length of a run. Second, it leaves out frames that
 * occur only in the first profile. {@link io.balsa.bench.profiling.StackDiff} compares shares of the samples, and shows all frames.
 */
@NullMarked
package io.balsa.bench.profiling;

import org.jspecify.annotations.NullMarked;
