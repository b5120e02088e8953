package io.balsa.bench;

import io.balsa.bench.history.RunHistory;
import io.balsa.bench.result.RunDirectory;
import io.balsa.compare.HistoryView;
import io.balsa.compare.history.HistoryFile;
import io.balsa.compare.history.HistoryRecorder;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** Shows how measured figures changed over commits. */
@Command(
        name = "history",
        description = {
            "Shows the results of valid runs, baselines and comparisons for each commit, and which commits changed a"
                    + " figure. A commit is reported as the cause of a change only if it was compared directly with"
                    + " another commit.",
            "Exit codes: 0 shown; 3 results/history.ndjson is damaged; 64 usage error."
        },
        mixinStandardHelpOptions = true,
        sortOptions = false)
final class HistoryCommand implements Callable<Integer> {
    @Spec
    private CommandSpec spec;

    @Mixin
    private HistoryView view;

    @Option(
            names = "--add",
            paramLabel = "RUN",
            description = "Add this run to the history first, for example a run from another machine.")
    private @Nullable Path added;

    private HistoryCommand() {}

    @Override
    public Integer call() throws IOException {
        final Path home = Path.of(System.getProperty("balsa.home", ""));
        final Path results = home.resolve("results");
        final HistoryFile file = new HistoryFile(results);
        if (added != null) {
            add(new HistoryRecorder(home), file, RunDirectory.open(added));
        }
        return view.show(home, results);
    }

    private void add(final HistoryRecorder recorder, final HistoryFile file, final RunDirectory run)
            throws IOException {
        if (RunCommand.exitCode(run.readRun()) != 0) {
            throw new ParameterException(spec.commandLine(), "--add: not a valid run: directory=" + run.path());
        }
        if (!RunHistory.takes(run.readRun())) {
            throw new ParameterException(
                    spec.commandLine(),
                    "--add: the history accepts only runs whose nodes were separate processes on one machine:"
                            + " directory=" + run.path());
        }
        final String name = recorder.nameOf(run.path());
        if (file.read().stream().anyMatch(record -> record.directory().equals(name))) {
            throw new ParameterException(spec.commandLine(), "--add: already in the history: run=" + name);
        }
        RunHistory.add(recorder, run);
    }
}
