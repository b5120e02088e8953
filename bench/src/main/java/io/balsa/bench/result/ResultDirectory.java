package io.balsa.bench.result;

import io.balsa.bench.stats.HistogramLog;
import io.balsa.bench.stats.LatencyLog;
import io.balsa.compare.environment.Environment;
import io.balsa.compare.result.EnvironmentFile;
import io.balsa.compare.result.StampedDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.HdrHistogram.Histogram;

/** The files that every measurement of clusters has: the environment, raw latencies, the output of the nodes, and the report. */
public abstract class ResultDirectory {
    private final Path path;

    /** Wraps an existing directory. */
    protected ResultDirectory(final Path path) {
        this.path = path;
    }

    /**
     * Creates a new directory, with the folders of these files.
     *
     * @param parent created if missing
     * @param words last part of the directory's name
     * @throws IOException if the directory cannot be created, or if another run started in the same second
     */
    protected static Path createFolders(final Path parent, final Instant startedAt, final String words)
            throws IOException {
        final Path path = StampedDirectory.create(parent, startedAt, words);
        for (final String folder : List.of("hlog", "nodes", "report")) {
            Files.createDirectories(path.resolve(folder));
        }
        return path;
    }

    /** Returns the directory. */
    public Path path() {
        return path;
    }

    /** Returns the name of the directory. */
    public String id() {
        return path.toAbsolutePath().normalize().getFileName().toString();
    }

    /** Returns the directory of the nodes' output. */
    public Path nodes() {
        return path.resolve("nodes");
    }

    /** Returns the page. */
    public Path report() {
        return path.resolve("report").resolve("index.html");
    }

    /** Saves {@code env.json}. */
    public void write(final Environment environment) throws IOException {
        EnvironmentFile.write(path, environment);
    }

    /** Reads {@code env.json}. */
    public Environment readEnvironment() throws IOException {
        return EnvironmentFile.read(path);
    }

    /** Returns the file for raw latencies, relative to this directory. */
    public static String hlog(final String name) {
        return "hlog/" + name + ".hlog";
    }

    /**
     * Saves raw latencies.
     *
     * @return the file, relative to this directory
     */
    public String writeHistograms(final String name, final List<Histogram> intervals) throws IOException {
        final String file = hlog(name);
        HistogramLog.write(path.resolve(file), intervals);
        return file;
    }

    /**
     * Reads raw latencies.
     *
     * @param file relative to this directory
     */
    public List<Histogram> readHistograms(final String file, final String tag) throws IOException {
        return HistogramLog.read(LatencyLog.shortestOf(path.resolve(file)), tag);
    }
}
