/**
 * Runs forks. A fork is one run of a benchmark in its own JVM, and the unit of every comparison.
 *
 * <p>Iterations in one JVM share its heap and its compiled code, so they are not independent measurements. Different forks are independent.
 * Each fork therefore gives one value, the median of its iterations. The forks of a comparison take <em>turns</em>: a turn is an iteration of JMH,
 * and one or more turns form a recorded iteration. A pair that <em>lives on</em> is stopped between its measurements. In a
 * {@link io.balsa.compare.fork.Stretch}, a build runs many iterations alone. The result of a fork is a
 * {@link io.balsa.compare.fork.ForkRecord}, one line of JSON in {@code forks.ndjson}.
 */
@NullMarked
package io.balsa.compare.fork;

import org.jspecify.annotations.NullMarked;
