package io.balsa.bench.tune;

import java.io.IOException;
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

    /**
     * Returns remarks about other activity on the machine that disturbed the trials. The list is empty if the machine was otherwise idle.
     */
    default List<String> remarks() {
        return List.of();
    }
}
