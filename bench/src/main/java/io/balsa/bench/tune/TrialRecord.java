package io.balsa.bench.tune;

import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * One trial: a new cluster with a candidate's settings, and its results. This is a line of {@code trials.ndjson}.
 *
 * @param order one-based position of the trial in the search
 * @param phase phase of the search
 * @param round one-based number of the round within the phase; the trials of a round ran directly after each other
 * @param candidate name of the candidate, or the name of the unchanged profile. In the confirmation phase, the unchanged profile runs twice
 *     in each round. The name of one of these two trials ends with {@code again}
 * @param changes changes to the profile; each key is the name of a factor
 * @param startedAt start time in UTC, ISO 8601
 * @param seconds duration, including the start of the nodes
 * @param figures results; null if the trial failed
 * @param failure why there are no results, or null
 */
public record TrialRecord(
        int order,
        Phase phase,
        int round,
        String candidate,
        Map<String, String> changes,
        String startedAt,
        double seconds,
        @Nullable Figures figures,
        @Nullable String failure) {}
