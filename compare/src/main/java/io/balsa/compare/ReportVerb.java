package io.balsa.compare;

import io.balsa.compare.build.Workplace;
import io.balsa.compare.result.StampedDirectory;
import io.balsa.compare.scores.ResultFile;
import io.balsa.compare.scores.ScoreComparison;
import io.balsa.compare.scores.ScorePage;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** The command {@code versus report}. */
@Command(
        name = "versus report",
        description = {
            "Shows result files as tables and as a page with charts. All files are compared with the first.",
            "Reads JMH's JSON, CSV, SCSV, text and console output, and HdrHistogram's logs (.hlog) and percentile tables (.hgrm). The content decides, not the name.",
            "Exit codes: 0 shown; 3 a file cannot be read; 64 wrong command line."
        },
        mixinStandardHelpOptions = true,
        sortOptions = false)
final class ReportVerb implements Callable<Integer> {
    private static final long LARGE_BYTES = 10 << 20;

    @Spec
    private CommandSpec spec;

    @Parameters(
            paramLabel = "FILE",
            arity = "1..*",
            description = "The result files, plain or gzip. A folder counts as one file.")
    private List<Path> files = new ArrayList<>();

    @Option(
            names = "--unit",
            paramLabel = "UNIT",
            description =
                    "Unit of the values in HdrHistogram's files: ns, us, ms or s. Default: ns in logs, ms in percentile tables.")
    private @Nullable String unit;

    @Option(
            names = "--output",
            paramLabel = "DIR",
            defaultValue = Workplace.NAME,
            description = "Folder for reports. Default: ${DEFAULT-VALUE}.")
    private Path output;

    @Override
    public Integer call() throws IOException {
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
        final Path directory =
                StampedDirectory.create(Workplace.at(output).folder().resolve("reports"), Instant.now(), "files");
        out.println("report: "
                + ScorePage.write(comparison, directory).toAbsolutePath().normalize());
        return 0;
    }
}
