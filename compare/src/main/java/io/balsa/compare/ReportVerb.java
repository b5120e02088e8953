package io.balsa.compare;

import io.balsa.compare.build.Workplace;
import io.balsa.compare.scores.FileReport;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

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
    @Parameters(
            paramLabel = "FILE",
            arity = "1..*",
            description = "The result files, plain or gzip. A folder counts as one file.")
    private List<Path> files = new ArrayList<>();

    @Mixin
    private FileReport report;

    @Option(
            names = "--output",
            paramLabel = "DIR",
            defaultValue = Workplace.NAME,
            description = "Folder for reports. Default: ${DEFAULT-VALUE}.")
    private Path output;

    @Override
    public Integer call() throws IOException {
        report.writePage(report.print(files), Workplace.at(output).folder().resolve("reports"));
        return 0;
    }
}
