package io.balsa.compare.reach;

import io.balsa.compare.fork.ForkPlan;
import java.util.List;
import java.util.Optional;

/**
 * The benchmarks that a comparison may measure.
 *
 * @param candidates those that both builds can run, and that the user has not excluded
 * @param total number of all benchmarks
 * @param isComplete false if a wanted benchmark is no candidate, because only one build has it
 * @param demand why all candidates must be measured; empty if the change decides
 */
public record Request(List<ForkPlan> candidates, int total, boolean isComplete, Optional<String> demand) {}
