package io.balsa.bench.tune;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** Runs trials. A trial measures one candidate, which is a profile with some changed settings. */
interface Arena {
    /**
     * Runs one trial of a candidate.
     *
     * @param round number of the round within the phase, starting at 1
     * @return the results, or why there are none; bad settings do not cause an exception
     * @throws IOException if the results cannot be saved
     * @throws InterruptedException if the search is interrupted
     */
    TrialRecord measure(Phase phase, int round, Candidate candidate) throws IOException, InterruptedException;

    /** Runs one trial of each candidate, for comparing them with each other. The results have the order of the candidates. */
    default List<TrialRecord> compare(final Phase phase, final int round, final List<Candidate> candidates)
            throws IOException, InterruptedException {
        final List<TrialRecord> trials = new ArrayList<>();
        for (final Candidate candidate : candidates) {
            trials.add(measure(phase, round, candidate));
        }
        return trials;
    }

    /** Makes all further trials run in new processes. These warm up with the given candidates, of which the first is unchanged. */
    default void renew(final List<Candidate> candidates) {}

    /** Returns how long the warm-up of new processes takes. */
    default double warmupSeconds() {
        return 0;
    }

    /** Returns the time until the search should end. */
    default double secondsLeft() {
        return Double.POSITIVE_INFINITY;
    }

    /** Reports an interim result to the user. */
    default void report(final String line) {}

    /** Returns what has distorted the trials, such as a busy machine; one line each. */
    default List<String> remarks() {
        return List.of();
    }
}
