package io.balsa.bench.tune;

import java.util.LinkedHashMap;
import java.util.Map;

/**
 * A variant that the search measures: a profile with some changed settings.
 *
 * @param name name that is unique within a search
 * @param changes new values (levels), by the name of the factor; empty for the profile itself
 */
record Candidate(String name, Map<String, Level> changes) {
    /** Returns the unchanged profile. */
    static Candidate unchanged(final String name) {
        return new Candidate(name, Map.of());
    }

    /** Returns a map from the name of each changed setting to the label of its new value. */
    Map<String, String> labels() {
        final Map<String, String> labels = new LinkedHashMap<>();
        changes.forEach((factor, level) -> labels.put(factor, level.label()));
        return labels;
    }

    /** Returns whether this candidate needs other JVMs than the profile. */
    boolean changesFlags() {
        return changes.values().stream().anyMatch(level -> !level.flags().isEmpty());
    }

    /** Returns the changes as one line. */
    String words() {
        return changes.isEmpty() ? "unchanged" : CandidateRecord.words(labels());
    }
}
