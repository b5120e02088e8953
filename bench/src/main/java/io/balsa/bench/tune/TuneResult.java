package io.balsa.bench.tune;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The results of a search.
 *
 * @param screening results of the first phase (the screen), which measures the effect of each change
 * @param candidates candidates of the second phase (the race), which compares combinations of changes
 * @param winner winner of the race; null if none was better than the profile
 * @param verdicts verdicts of the third phase (the confirmation), which measures the winner again; empty without a winner
 * @param better whether the winner should replace the profile
 * @param reasons reasons as text, starting with the decisive reason
 */
record TuneResult(
        Screening screening,
        List<CandidateRecord> candidates,
        @Nullable Candidate winner,
        List<MetricVerdict> verdicts,
        boolean better,
        List<String> reasons) {}
