package io.balsa.bench.tune;

import io.balsa.compare.verdict.Estimate;
import io.balsa.compare.verdict.Margin;
import io.balsa.compare.verdict.Outcome;

/**
 * The verdict of the confirmation on one figure. Estimates are changes of costs. So a value below 0 is an improvement for every figure,
 * including the throughput.
 *
 * @param metric the figure
 * @param outcome the verdict
 * @param estimate the winner's cost compared with the profile's
 * @param identical the profile's cost compared with itself
 * @param band the noise margin that the estimate must exceed to count as a change
 */
public record MetricVerdict(Objective metric, Outcome outcome, Estimate estimate, Estimate identical, Margin band) {}
