package io.balsa.bench.tune;

import io.balsa.compare.verdict.Estimate;
import io.balsa.compare.verdict.Margin;
import io.balsa.compare.verdict.Outcome;

/**
 * The verdict on one metric in the confirmation step. That step compares the winner of a search with the original profile. Each estimate is
 * a change in cost. So a value below 0 is an improvement for every metric, including the throughput.
 *
 * @param metric the metric
 * @param outcome the verdict
 * @param estimate the winner's cost compared with the profile's
 * @param identical the profile's cost compared with itself
 * @param band the noise margin that the estimate must exceed to count as a change
 */
public record MetricVerdict(Objective metric, Outcome outcome, Estimate estimate, Estimate identical, Margin band) {}
