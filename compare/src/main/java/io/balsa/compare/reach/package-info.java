/**
 * Finds the benchmarks that run changed code.
 *
 * <p>A <em>trial run</em> is a short fork in which an agent counts the calls of each method. Its times mean nothing. Its result is a
 * <em>trace</em>. A call is <em>timed</em> if it happens while JMH's clock runs, and not in the setup of a trial or an iteration.
 *
 * <ol>
 *   <li>{@link io.balsa.compare.reach.CodeChange} compares two builds method by method.
 *   <li>{@link io.balsa.compare.reach.TrialRuns} gets the traces, and keeps them with the build.
 *   <li>{@link io.balsa.compare.reach.Survey} decides which trial runs are needed.
 *   <li>{@link io.balsa.compare.reach.Choice} turns a change and its traces into a {@link io.balsa.compare.reach.Scope}.
 * </ol>
 *
 * <p>The traces of the old build are enough for edited and removed methods. A benchmark that calls none of them runs the same code in the new
 * build. Only added code, such as a new override, needs traces of the new build.
 */
@NullMarked
package io.balsa.compare.reach;

import org.jspecify.annotations.NullMarked;
