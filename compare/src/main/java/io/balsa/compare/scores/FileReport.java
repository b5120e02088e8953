package io.balsa.compare.scores;

import io.balsa.compare.result.StampedDirectory;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The part of a command that shows result files, with its option. */
public final class FileReport {
    private static final long LARGE_BYTES = 10 << 20;

    @Spec(Spec.Target.MIXEE)
    private CommandSpec spec;

    @Option(
            names = "--unit",
            paramLabel = "UNIT",
            description =
                    "Unit of the values in HdrHistogram's files: ns, us, ms or s. Default: ns in logs, ms in percentile tables.")
    private @Nullable String unit;

    /** Reads the files, and prints their tables. */
    public ScoreComparison print(final List<Path> files) throws IOException {
        if (unit != null && !unit.matches("[num]?s")) {
            throw new ParameterException(spec.commandLine(), "--unit: found=" + unit + ", expected=ns, us, ms or s");
        }
        final PrintWriter out = spec.commandLine().getOut();
        final List<ResultFile> read = new ArrayList<>();
        for (final Path file : files) {
            if (file.toFile().length() > LARGE_BYTES) {
                out.println("reading " + file + ", " + (Files.size(file) >> 20) + " MB");
            }
            read.add(ResultFile.read(file, unit));
        }
        final ScoreComparison comparison = ScoreComparison.of(read);
        out.println(comparison.render());
        return comparison;
    }

    /** Writes the page into a new directory below {@code reports}, and prints its path. */
    public void writePage(final ScoreComparison comparison, final Path reports) throws IOException {
        final Path page = ScorePage.write(comparison, StampedDirectory.create(reports, Instant.now(), "files"));
        spec.commandLine().getOut().println("report: " + page.toAbsolutePath().normalize());
    }
}
