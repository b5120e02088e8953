package io.balsa.bench.election;

import java.util.List;

/**
 * The reproduction of figure 16 of the Raft paper, saved as {@code elections.json}.
 *
 * @param schemaVersion version of the format, {@link #SCHEMA_VERSION}; increased when a field changes its meaning or is removed
 * @param commit full hash of the Git commit whose code ran in the simulation
 * @param dirty whether the sources differed from that commit
 * @param seed seed of all trials
 * @param tickMs length of a tick of the simulated clock
 * @param patienceMs time limit of a trial
 * @param curves all curves; the published curves come first
 */
public record ElectionRecord(
        int schemaVersion,
        String commit,
        boolean dirty,
        long seed,
        double tickMs,
        double patienceMs,
        List<ElectionCurves> curves) {
    /** The version of this format. */
    public static final int SCHEMA_VERSION = 1;
}
