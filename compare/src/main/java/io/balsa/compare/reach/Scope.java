package io.balsa.compare.reach;

import io.balsa.compare.platform.Names;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * What a comparison covers.
 *
 * @param benchmarks number of all benchmarks, with each combination of parameters
 * @param chosen the reason for each benchmark that is measured, by its key; the most likely suspect comes first
 * @param basis why these were chosen, or why none was
 * @param uncalled the changed methods that no chosen benchmark calls
 * @param untimed the changed methods that the chosen benchmarks call only while their clock stands still
 * @param needsNoFork whether the change is known to affect no benchmark
 */
public record Scope(
        int benchmarks,
        Map<String, String> chosen,
        String basis,
        List<String> uncalled,
        List<String> untimed,
        boolean needsNoFork) {
    /**
     * Returns the sentences that belong to the verdict.
     *
     * @param ran number of benchmarks that have a fork; a comparison can end before all chosen ones have run
     */
    public List<String> lines(final int ran) {
        return lines(count(ran) + " ran; " + (ran == chosen.size() ? "" : chosen.size() + " were planned; ") + basis);
    }

    /** Returns the same sentences before the first fork. */
    public List<String> preview() {
        return lines(count(chosen.size()) + " to measure; " + basis);
    }

    private String count(final int some) {
        return some + " of " + benchmarks + (benchmarks == 1 ? " benchmark" : " benchmarks");
    }

    private List<String> lines(final String first) {
        final List<String> lines = new ArrayList<>(List.of(first));
        if (!uncalled.isEmpty()) {
            lines.add("not measured, because none of them called these changed methods: " + Names.few(uncalled));
        }
        if (!untimed.isEmpty()) {
            lines.add("not measured, because only a setup called these changed methods: " + Names.few(untimed));
        }
        return lines;
    }
}
