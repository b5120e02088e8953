package io.balsa.bench.peers;

import io.balsa.bench.stats.HistogramLog;
import io.balsa.compare.environment.Environment;
import io.balsa.compare.result.EnvironmentFile;
import io.balsa.compare.result.Json;
import io.balsa.compare.result.StampedDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import org.HdrHistogram.Histogram;

/**
 * The files of one comparison with other systems.
 *
 * <pre>
 *   peers.json                 the results, replaced after each turn
 *   env.json                   the environment
 *   hlog/SYSTEM-ROUND-LOAD.hlog   raw latencies
 *   nodes/SYSTEM-ROUND-node-I.log   output of the nodes
 *   trials/SYSTEM-ROUND*       results of each trial; plan and log of each start
 *   report/index.html, report.md   page, and the headline table for a README
 *   report/latency.svg         the latency curves of the open loops, for a README
 * </pre>
 */
public final class PeersDirectory {
    private static final String RECORD = "peers.json";

    private final Path path;

    private PeersDirectory(final Path path) {
        this.path = path;
    }

    /**
     * Creates the directory of a new run.
     *
     * @param parent parent directory of all comparisons with other systems; created if missing
     * @param words last part of the directory's name
     * @throws IOException if the directory cannot be created
     */
    public static PeersDirectory create(final Path parent, final Instant startedAt, final String words)
            throws IOException {
        final PeersDirectory directory = new PeersDirectory(StampedDirectory.create(parent, startedAt, words));
        for (final String folder : new String[] {"hlog", "nodes", "trials", "report"}) {
            Files.createDirectories(directory.path.resolve(folder));
        }
        return directory;
    }

    /** Returns whether a directory contains the results of a comparison with other systems. */
    public static boolean isPeers(final Path path) {
        return Files.isRegularFile(path.resolve(RECORD));
    }

    /** Opens the directory of an earlier run. */
    public static PeersDirectory open(final Path path) throws IOException {
        Files.createDirectories(path.resolve("report"));
        return new PeersDirectory(path);
    }

    /** Returns the directory. */
    public Path path() {
        return path;
    }

    /** Returns the page. */
    public Path page() {
        return path.resolve("report").resolve("index.html");
    }

    /** Returns the path of the Markdown file with the summary table. */
    public Path table() {
        return path.resolve("report").resolve("report.md");
    }

    /** Returns the path of the picture with the latency curves. */
    public Path picture() {
        return path.resolve("report").resolve("latency.svg");
    }

    /** Saves the record. */
    public void write(final PeersRecord record) throws IOException {
        Json.write(path.resolve(RECORD), record);
    }

    /** Reads the record. */
    public PeersRecord read() throws IOException {
        return Json.read(path.resolve(RECORD), PeersRecord.SCHEMA);
    }

    /** Saves the environment of the run. */
    public void write(final Environment environment) throws IOException {
        EnvironmentFile.write(path, environment);
    }

    /** Reads the environment of the run. */
    public Environment readEnvironment() throws IOException {
        return EnvironmentFile.read(path);
    }

    /**
     * Reads the latencies of one load.
     *
     * @param file relative to the directory
     */
    public Histogram readLatencies(final String file, final String tag) throws IOException {
        return HistogramLog.sum(HistogramLog.read(path.resolve(file), tag));
    }
}
