package io.balsa.compare.scores;

import java.util.function.DoubleUnaryOperator;

/**
 * Latencies from a file of HdrHistogram.
 *
 * @param tag distinguishes the distributions of one file; may be empty
 * @param count number of recorded values
 * @param msAt returns the latency in ms at a percentile from 0 to 100, or NaN if the file ends before it
 * @param timeline the latency over time; empty for a percentile table
 */
record Distribution(String tag, long count, DoubleUnaryOperator msAt, Timeline timeline) {}
