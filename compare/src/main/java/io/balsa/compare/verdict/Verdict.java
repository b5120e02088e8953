package io.balsa.compare.verdict;

import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The verdict on one benchmark, with its reasons.
 *
 * @param key name of the benchmark, with its parameters
 * @param outcome the verdict
 * @param metric the metric by which the benchmark was judged
 * @param estimate the difference between the builds B and A in that metric; {@code null} if there were too few forks
 * @param twin the difference in the other metric (wall time or processor time); {@code null} if not measured
 * @param band the margin, which is the slowdown that the user accepts
 * @param morePairs estimated number of additional forks of each arm that would decide an inconclusive verdict. It is null for other verdicts, or
 *     if too many forks would be needed
 * @param reasons the reasons in words, the decisive one first
 */
public record Verdict(
        String key,
        Outcome outcome,
        Metric metric,
        @Nullable Estimate estimate,
        @Nullable Estimate twin,
        Margin band,
        @Nullable Integer morePairs,
        List<String> reasons) {

    /** Returns a copy with another outcome. The given reason comes before the existing reasons. */
    public Verdict overruled(final Outcome other, final String reason) {
        return new Verdict(key, other, metric, estimate, twin, band, null, joined(List.of(reason), reasons));
    }

    /** Returns a copy with the outcome UNSTABLE if the measurement has defects. Otherwise returns this verdict. */
    Verdict doubted(final List<String> defects) {
        return defects.isEmpty()
                ? this
                : new Verdict(key, Outcome.UNSTABLE, metric, estimate, twin, band, null, joined(defects, reasons));
    }

    /** Returns a copy with {@code morePairs} set to {@code more}, and with the remarks appended to the reasons. */
    public Verdict with(final @Nullable Integer more, final List<String> remarks) {
        return new Verdict(key, outcome, metric, estimate, twin, band, more, joined(reasons, remarks));
    }

    private static List<String> joined(final List<String> first, final List<String> second) {
        return Stream.concat(first.stream(), second.stream()).toList();
    }
}
