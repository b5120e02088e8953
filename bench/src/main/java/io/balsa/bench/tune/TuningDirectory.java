package io.balsa.bench.tune;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.balsa.bench.result.ResultDirectory;
import io.balsa.bench.result.RunDirectory;
import io.balsa.compare.result.Json;
import io.balsa.compare.result.Schema;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * The files of one search for better settings.
 *
 * <pre>
 *   results/tunings/20261125T164500Z-balanced-6e05f6e/
 *     tuning.json         the results, {@link TuningRecord}
 *     trials.ndjson       all trials, in the order in which they ended, {@link TrialRecord}
 *     env.json            the environment
 *     hlog/NNNN-LOAD.hlog raw latencies of every trial
 *     nodes/NNNN/         output of each set of JVMs
 *     report/index.html   the page
 * </pre>
 */
public final class TuningDirectory extends ResultDirectory {
    private static final String RECORD = "tuning.json";
    private static final String TRIALS = "trials.ndjson";
    private static final Schema<TuningRecord> SEARCH = new Schema<>(
            TuningRecord.class,
            "search",
            TuningRecord.SCHEMA_VERSION,
            search -> search.putIfAbsent("goalMet", search.nullNode()));
    private static final Schema<TrialRecord> TRIAL = new Schema<>(TrialRecord.class, "trial", 1, trial -> {
        if (trial.get("figures") instanceof ObjectNode figures) {
            figures.put("p99Ns", figures.path("p99Ns").asLong());
        }
    });

    private TuningDirectory(final Path path) {
        super(path);
    }

    /**
     * Creates the directory of a new search.
     *
     * @param files directory for raw latencies and the output of the nodes
     */
    public static TuningDirectory in(final RunDirectory files) {
        return new TuningDirectory(files.path());
    }

    /** Returns whether a directory contains a finished search. */
    public static boolean isTuning(final Path path) {
        return Files.isRegularFile(path.resolve(RECORD));
    }

    /**
     * Opens the directory of an earlier search.
     *
     * @throws IOException if there is none
     */
    public static TuningDirectory open(final Path path) throws IOException {
        if (!isTuning(path)) {
            throw new IOException("no search here: missing=" + path.resolve(RECORD));
        }
        return new TuningDirectory(path);
    }

    /** Adds a trial. */
    public void append(final TrialRecord trial) throws IOException {
        Json.append(path().resolve(TRIALS), trial);
    }

    /**
     * Reads all trials.
     *
     * @throws IOException if the file cannot be read or a line is not a trial; the message names the file and the line
     */
    public List<TrialRecord> readTrials() throws IOException {
        return Json.readLines(path().resolve(TRIALS), TRIAL);
    }

    /** Saves {@code tuning.json}. */
    public void write(final TuningRecord tuning) throws IOException {
        Json.write(path().resolve(RECORD), tuning);
    }

    /**
     * Reads {@code tuning.json}.
     *
     * @throws IOException if the file cannot be read, or if its schema version is not supported
     */
    public TuningRecord read() throws IOException {
        return Json.read(path().resolve(RECORD), SEARCH);
    }
}
