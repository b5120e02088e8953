package io.balsa.bench.peers;

import io.balsa.bench.result.ResultDirectory;
import io.balsa.compare.result.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;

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
public final class PeersDirectory extends ResultDirectory {
    private static final String RECORD = "peers.json";

    private PeersDirectory(final Path path) {
        super(path);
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
        final Path path = createFolders(parent, startedAt, words);
        Files.createDirectories(path.resolve("trials"));
        return new PeersDirectory(path);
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

    /** Returns the path of the Markdown file with the summary table. */
    public Path table() {
        return report().resolveSibling("report.md");
    }

    /** Returns the path of the picture with the latency curves. */
    public Path picture() {
        return report().resolveSibling("latency.svg");
    }

    /** Saves the record. */
    public void write(final PeersRecord record) throws IOException {
        Json.write(path().resolve(RECORD), record);
    }

    /** Reads the record. */
    public PeersRecord read() throws IOException {
        return Json.read(path().resolve(RECORD), PeersRecord.SCHEMA);
    }
}
