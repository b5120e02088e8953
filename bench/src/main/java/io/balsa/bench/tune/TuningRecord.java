package io.balsa.bench.tune;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * One search, saved as {@code tuning.json}. The fields of this record define the file's format. A test checks that docs/internals/result-files.md
 * lists each of them.
 *
 * @param schemaVersion version of the format, {@link #SCHEMA_VERSION}; increased when a field changes its meaning or is removed
 * @param id name of the search's directory
 * @param startedAt start time in UTC, ISO 8601
 * @param minutes requested duration
 * @param seed seed that determines the random order of the trials
 * @param from the profile to improve
 * @param name name of the profile to write
 * @param load load of each trial
 * @param screenError standard error of a setting's effect in the first step of the search (called the screen)
 * @param screenMargin noise threshold of the screen: a larger effect counts as real
 * @param winner best combination of settings in the second step, the race; null if there was no winner
 * @param verdicts verdicts of the third step, which measures the winner again. The verdict on the objective comes first. Empty without a
 *     winner
 * @param promoted whether the winner is better than the profile; if so, it was written as a new profile
 * @param goalMet whether the best profile meets the stated p99; null if none was stated
 * @param reasons reasons as text, starting with the decisive reason
 * @param written folder of the new profile; null if none was written
 * @param before node settings of the profile
 * @param after node settings of the winner; without a winner, the same as {@code before}
 */
public record TuningRecord(
        int schemaVersion,
        String id,
        String startedAt,
        double elapsedSeconds,
        double minutes,
        Objective objective,
        long seed,
        String from,
        String name,
        Load load,
        List<Effect> effects,
        double screenError,
        double screenMargin,
        List<CandidateRecord> candidates,
        @Nullable String winner,
        List<MetricVerdict> verdicts,
        boolean promoted,
        @Nullable Boolean goalMet,
        List<String> reasons,
        @Nullable String written,
        Nodes before,
        Nodes after) {
    /** The version of this format. */
    public static final int SCHEMA_VERSION = 1;

    /**
     * The load of each trial.
     *
     * @param commandBytes size of each command
     * @param outstanding number of outstanding commands in the warm-up and the closed loop
     * @param ratePerSecond rate of the open loop; by default 30% of the unchanged profile's throughput
     * @param warmupSeconds length of the warm-up of the first JVMs
     * @param closedSeconds length of the closed loop; the first fifth is not measured
     * @param openSeconds length of the open loop; the first fifth is not measured
     */
    public record Load(
            int commandBytes,
            int outstanding,
            int ratePerSecond,
            double warmupSeconds,
            double closedSeconds,
            double openSeconds) {}

    /**
     * The settings of the nodes.
     *
     * @param settings effective settings, defaults included, by key
     * @param jvmArguments flags of each node's JVM
     */
    public record Nodes(Map<String, String> settings, List<String> jvmArguments) {}
}
