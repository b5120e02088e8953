/**
 * Extends {@link io.balsa.compare.comparison} for Balsa. This package builds the benchmark suite from a Git commit, and keeps the builds of
 * baselines. It also reports benchmarks whose own code changed. An <em>arm</em> is one of the builds in a comparison.
 */
@NullMarked
package io.balsa.bench.compare;

import org.jspecify.annotations.NullMarked;
