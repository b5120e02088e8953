/**
 * Draws flame graphs of nodes under load, with the parts in {@link io.balsa.compare.flames}.
 *
 * <pre>
 *   {@link io.balsa.compare.flames.ProfileEvent}        what is sampled: cpu, wall, alloc, lock
 *   {@link io.balsa.bench.profiling.LoadProfiler}        nodes under load          -&gt;  {@link io.balsa.bench.profiling.NodeSamples}
 *     {@link io.balsa.bench.profiling.CommitTimes}       send and answer times of each commit; finds the slowest
 *     {@link io.balsa.compare.flames.Recording}         samples of certain times  -&gt;  Stacks
 *   {@link io.balsa.bench.profiling.ClusterProfiler}     two builds, in turns      -&gt;  Stacks of each
 *   {@link io.balsa.compare.flames.FlamePage}           Stacks                    -&gt;  page
 *
 *   results/flames/20261125T140000Z-6e05f6e/
 *     ProposeCommitBenchmark.batchOf16-payloadBytes-0-cpu.html        the page
 *     ProposeCommitBenchmark.batchOf16-payloadBytes-0-cpu.collapsed   its samples: stack, space, weight
 * </pre>
 *
 * <p><b>The slowest commits.</b> A flame graph of all samples mostly shows typical commands, and hides why the slowest 1% are slow. So the
 * load records when each command was sent and answered. A command is slow if it took longer than a given percentile. The flame graph of the
 * slowest commits uses only samples that were taken while such a command was in progress. For this selection, the load and the profiler
 * need a common clock. The profiler uses {@code CLOCK_MONOTONIC}, which all processes of a machine share. On Linux,
 * {@link java.lang.System#nanoTime} reads the same clock. A recording with another clock is rejected.
 */
@NullMarked
package io.balsa.bench.profiling;

import org.jspecify.annotations.NullMarked;
