package io.balsa.bench.result;

import io.balsa.compare.result.Json;
import io.balsa.compare.result.Schema;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;

/** The files of one run, as listed in the description of this package. */
public final class RunDirectory extends ResultDirectory {
    private static final String LATEST = "latest";
    private static final String STAGES = "stages.json";
    private static final Schema<RunRecord> RUN =
            new Schema<>(RunRecord.class, "run", RunRecord.SCHEMA_VERSION, AddedFields::fillIn);
    private static final Schema<StagesRecord> STAGE_TIMES =
            new Schema<>(StagesRecord.class, "record of stage times", StagesRecord.SCHEMA_VERSION);

    private RunDirectory(final Path path) {
        super(path);
    }

    /**
     * Creates the directory of a new run.
     *
     * @param runs the directory of all runs; created if missing
     * @throws IOException if the directory cannot be created, or if another run started in the same second
     */
    public static RunDirectory create(
            final Path runs, final Instant startedAt, final String profile, final String commit7) throws IOException {
        return new RunDirectory(createFolders(runs, startedAt, profile + "-" + commit7));
    }

    /**
     * Opens the directory of an earlier run.
     *
     * @throws IOException if the directory contains no run
     */
    public static RunDirectory open(final Path path) throws IOException {
        if (!Files.isRegularFile(path.resolve("run.json"))) {
            throw new IOException("no run here: missing=" + path.resolve("run.json"));
        }
        Files.createDirectories(path.resolve("report"));
        return new RunDirectory(path);
    }

    /**
     * Makes the link {@code latest} point to this run. The link is next to the run's directory. The link is only a
     * convenience, so this method does not fail if the file system has no links, or if another run updates the link at the
     * same time.
     */
    public void pointLatestHere() {
        final Path latest = path().resolveSibling(LATEST);
        try {
            if (Files.isSymbolicLink(latest)) {
                Files.delete(latest);
            }
            Files.createSymbolicLink(latest, path().getFileName());
        } catch (final UnsupportedOperationException | IOException e) {
            return;
        }
    }

    /** Returns the file of JMH's own results. */
    public Path jmhJson() {
        return path().resolve("jmh.json");
    }

    /** Saves {@code run.json}. */
    public void write(final RunRecord run) throws IOException {
        Json.write(path().resolve("run.json"), run);
    }

    /**
     * Reads {@code run.json}.
     *
     * @throws IOException if the file cannot be read, or if its schema version is not supported
     */
    public RunRecord readRun() throws IOException {
        return Json.read(path().resolve("run.json"), RUN);
    }

    /** Saves {@code stages.json}. */
    public void write(final StagesRecord stages) throws IOException {
        Json.write(path().resolve(STAGES), stages);
    }

    /**
     * Reads {@code stages.json}; returns an empty record if the file does not exist.
     *
     * @throws IOException if the file cannot be read, or if its schema version is not supported
     */
    public StagesRecord readStages() throws IOException {
        final Path file = path().resolve(STAGES);
        if (!Files.exists(file)) {
            return new StagesRecord(StagesRecord.SCHEMA_VERSION, List.of());
        }
        return Json.read(file, STAGE_TIMES);
    }
}
