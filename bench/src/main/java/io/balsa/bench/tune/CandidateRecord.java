package io.balsa.bench.tune;

import java.util.Map;
import java.util.StringJoiner;
import org.jspecify.annotations.Nullable;

/**
 * A candidate of the race, which is the second phase of a search.
 *
 * @param name name within the search; {@code +2} has two changes
 * @param changes changes to the profile, by the name of the factor
 * @param rounds number of rounds in which it ran
 * @param estimate logarithm of the ratio of its cost to the unchanged profile's cost; below 0 if the candidate is better
 * @param dropped why it dropped out, or null
 */
public record CandidateRecord(
        String name,
        Map<String, String> changes,
        int rounds,
        double estimate,
        @Nullable String dropped) {
    /** Returns changes as a user writes them: {@code key=value} for a setting, and a JVM flag as it is. */
    public static String words(final Map<String, String> changes) {
        final StringJoiner words = new StringJoiner(", ");
        changes.forEach((factor, value) -> {
            for (final String key : factor.split(Factor.AND, -1)) {
                words.add(value.startsWith("-") ? value : key + "=" + value);
            }
        });
        return words.toString();
    }
}
