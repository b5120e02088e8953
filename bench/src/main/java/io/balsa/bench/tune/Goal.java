package io.balsa.bench.tune;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;

/**
 * What a user needs from a cluster.
 *
 * @param ratePerSecond rate of the open loop; 0 to derive it from the throughput
 * @param p99Ms highest acceptable 99th percentile of the response time at that rate; 0 for none
 */
public record Goal(int ratePerSecond, double p99Ms) {
    /** Whether some settings meet a goal, and a sentence that says so. */
    record Standing(boolean isMet, String sentence) {}

    /**
     * Judges a candidate by the median of its trials; a failed trial counts as too slow. If the candidate was measured in the confirmation,
     * only those trials count, because the race selects lucky ones.
     */
    Standing of(final String candidate, final List<TrialRecord> trials) {
        final List<TrialRecord> own = trials.stream()
                .filter(trial -> trial.candidate().equals(candidate))
                .toList();
        final boolean isConfirmed = own.stream().anyMatch(trial -> trial.phase() == Phase.CONFIRM);
        final double[] sortedMs = own.stream()
                .filter(trial -> !isConfirmed || trial.phase() == Phase.CONFIRM)
                .map(TrialRecord::figures)
                .mapToDouble(figures -> figures == null ? Double.POSITIVE_INFINITY : figures.p99Ns() / 1e6)
                .sorted()
                .toArray();
        final double medianMs = sortedMs.length == 0 ? Double.POSITIVE_INFINITY : sortedMs[sortedMs.length / 2];
        final boolean isMet = medianMs <= p99Ms;
        return new Standing(
                isMet,
                String.format(
                        Locale.ROOT,
                        "%s %s the goal of p99 within %s ms at %,d/s: %s, %d of %d trials within the goal",
                        candidate,
                        isMet ? "meets" : "MISSES",
                        p99Ms,
                        ratePerSecond,
                        Double.isFinite(medianMs)
                                ? String.format(Locale.ROOT, "median %.3f ms", medianMs)
                                : "too few valid trials",
                        Arrays.stream(sortedMs).filter(ms -> ms <= p99Ms).count(),
                        sortedMs.length));
    }
}
