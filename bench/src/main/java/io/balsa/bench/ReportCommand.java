package io.balsa.bench;

import io.balsa.bench.peers.PeersDirectory;
import io.balsa.bench.report.tuning.TuningConsole;
import io.balsa.bench.report.tuning.TuningPage;
import io.balsa.bench.result.RunDirectory;
import io.balsa.bench.tune.TuningDirectory;
import io.balsa.compare.comparison.ComparisonDirectory;
import io.balsa.compare.comparison.ComparisonRecord;
import io.balsa.compare.comparison.Judgement;
import io.balsa.compare.scores.FileReport;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Recreates the report of an earlier run, comparison or tuning search, or shows result files of any program. */
@Command(
        name = "report",
        description = {
            "Recreates the tables and the page of an earlier run, comparison or search from its files. If a run"
                    + " was killed, the report shows what it had measured. If a comparison was killed, the verdicts use"
                    + " the forks that had finished.",
            "Also shows any program's logs of HdrHistogram (.hlog) with their latency over time, and JMH's result files."
                    + " Several files are compared with the first.",
            "Exit codes: for a directory, those of the command that made it; for files, 0 shown, 3 unreadable."
        },
        mixinStandardHelpOptions = true)
final class ReportCommand implements Callable<Integer> {
    @Parameters(
            paramLabel = "RUN|FILE",
            arity = "1..*",
            description = "A directory of results, such as results/runs/latest, or result files.")
    private List<Path> paths = new ArrayList<>();

    @Mixin
    private FileReport files;

    private ReportCommand() {}

    @Override
    public Integer call() throws IOException {
        final Path run = paths.get(0);
        if (paths.size() > 1 || !Files.isDirectory(run)) {
            files.writePage(files.print(paths), results().resolve("reports"));
            return 0;
        }
        if (ComparisonDirectory.isComparison(run)) {
            final ComparisonDirectory comparison = ComparisonDirectory.open(run);
            judgeIfKilled(comparison);
            AaCommand.replayStarts(comparison);
            return ComparisonOutcome.tell(comparison);
        }
        if (TuningDirectory.isTuning(run)) {
            final TuningDirectory tuning = TuningDirectory.open(run);
            System.out.print(TuningConsole.render(tuning.read()));
            System.out.println(
                    "report: " + TuningPage.write(tuning).toAbsolutePath().normalize());
            return TuneCommand.exitCode(tuning.read());
        }
        if (PeersDirectory.isPeers(run)) {
            return PeersCommand.tell(PeersDirectory.open(run));
        }
        return RunCommand.tell(RunDirectory.open(run), true, System.out);
    }

    private static Path results() {
        return Path.of(System.getProperty("balsa.home", ""), "results");
    }

    /**
     * Computes the verdicts of a comparison whose process was killed. Its files contain no verdicts, or only outdated verdicts from an
     * earlier report.
     */
    private static void judgeIfKilled(final ComparisonDirectory directory) throws IOException {
        final ComparisonRecord begun = directory.read();
        if ((begun.verdicts().isEmpty() && !begun.needsNoFork()) || begun.cutShort()) {
            directory.write(Judgement.ofKilled(
                    begun,
                    directory.readForks(),
                    BaselineRun.noise(results(), begun.armB().environment())));
        }
    }
}
