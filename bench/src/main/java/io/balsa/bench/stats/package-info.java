/**
 * Stores latencies in HdrHistograms, in nanoseconds. There is one histogram for a whole phase, and one for each interval. So percentiles
 * are never averaged, and every figure can be derived again from the raw {@code .hlog}.
 */
@NullMarked
package io.balsa.bench.stats;

import org.jspecify.annotations.NullMarked;
