package io.balsa.bench;

import io.balsa.bench.history.HistoryRecorder;
import io.balsa.bench.result.RunDirectory;
import io.balsa.compare.environment.EnvironmentReader;
import io.balsa.compare.history.Ancestry;
import io.balsa.compare.history.HistoryFile;
import io.balsa.compare.history.HistoryRecord;
import io.balsa.compare.history.MetricHistory;
import io.balsa.compare.platform.Git;
import io.balsa.compare.report.TextTables;
import io.balsa.compare.report.history.HistoryPage;
import io.balsa.compare.report.history.HistoryTables;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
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

    @Parameters(
            index = "0",
            arity = "0..1",
            paramLabel = "METRIC",
            defaultValue = "",
            description = "Show only metrics whose name contains a match of this regular expression, such as"
                    + " 'closed-16.*p99'. Default: all.")
    private String metric;

    @Option(
            names = "--fingerprint",
            paramLabel = "F",
            description = "Show the machine with this fingerprint. A part of the fingerprint is enough. Default: this"
                    + " machine, but all machines on the HTML page.")
    private @Nullable String fingerprint;

    @Option(names = "--dirty", description = "Also show measurements of work trees with uncommitted changes.")
    private boolean dirty;

    @Option(names = "--html", description = "Also write results/history.html, a page with a chart for each metric.")
    private boolean html;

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
        final List<HistoryRecord> all =
                file.read().stream().filter(record -> dirty || !record.dirty()).toList();
        final Predicate<String> wanted = pattern().asPredicate();
        final String machine = fingerprint == null
                ? EnvironmentReader.read(home, home, List.of()).fingerprint()
                : fingerprint;
        final Ancestry ancestry = Ancestry.of(new Git(home), all);
        final List<MetricHistory> shown = MetricHistory.of(on(machine, all), wanted, ancestry);
        for (final MetricHistory history : shown) {
            System.out.println(TextTables.render(HistoryTables.points(history)));
        }
        System.out.print(
                shown.isEmpty()
                        ? HistoryTables.nothing(machine, metric, all) + "\n"
                        : HistoryTables.changesInWords(shown));
        if (html) {
            final List<MetricHistory> drawn =
                    MetricHistory.of(fingerprint == null ? all : on(fingerprint, all), wanted, ancestry);
            System.out.println("page: "
                    + HistoryPage.write(results, drawn).toAbsolutePath().normalize());
        }
        return 0;
    }

    /**
     * Draws the history of all commits, on the page that the reports link to.
     *
     * @return the page
     */
    static Path draw(final Path home) throws IOException {
        final Path results = home.resolve("results");
        final List<HistoryRecord> clean = new HistoryFile(results)
                .read().stream().filter(record -> !record.dirty()).toList();
        return HistoryPage.write(results, MetricHistory.of(clean, metric -> true, Ancestry.of(new Git(home), clean)));
    }

    private void add(final HistoryRecorder recorder, final HistoryFile file, final RunDirectory run)
            throws IOException {
        if (RunCommand.exitCode(run.readRun()) != 0) {
            throw new ParameterException(spec.commandLine(), "--add: not a valid run: directory=" + run.path());
        }
        if (!HistoryRecorder.takes(run.readRun())) {
            throw new ParameterException(
                    spec.commandLine(),
                    "--add: the history accepts only runs whose nodes were separate processes on one machine:"
                            + " directory=" + run.path());
        }
        final String name = recorder.nameOf(run.path());
        if (file.read().stream().anyMatch(record -> record.directory().equals(name))) {
            throw new ParameterException(spec.commandLine(), "--add: already in the history: run=" + name);
        }
        recorder.add(run);
    }

    private static List<HistoryRecord> on(final String machine, final List<HistoryRecord> records) {
        return records.stream()
                .filter(record -> record.fingerprint().contains(machine))
                .toList();
    }

    private Pattern pattern() {
        try {
            return Pattern.compile(metric);
        } catch (final PatternSyntaxException e) {
            throw new ParameterException(
                    spec.commandLine(), "METRIC is not a regular expression: " + e.getDescription(), e);
        }
    }
}
