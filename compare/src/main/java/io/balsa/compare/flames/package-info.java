/**
 * Draws flame graphs with async-profiler. {@link io.balsa.compare.flames.BenchmarkProfiler} samples one fork, and
 * {@link io.balsa.compare.flames.BranchProfiler} draws the difference between two builds.
 *
 * <p>A profiler slows a program down. So the scores of profiled runs are never used for comparisons or verdicts. Profiled benchmarks run in
 * separate forks, after all forks whose scores count.
 *
 * <p><b>Differential flame graphs.</b> The profiler's library draws the ordinary flame graphs. It is not used for differential flame
 * graphs, for two reasons. First, it compares numbers of samples, which depend on the length of a run. Second, it leaves out frames that
 * occur only in the first profile. {@link io.balsa.compare.flames.StackDiff} compares shares of the samples, and shows all frames.
 */
@NullMarked
package io.balsa.compare.flames;

import org.jspecify.annotations.NullMarked;
