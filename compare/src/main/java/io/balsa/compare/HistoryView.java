package io.balsa.compare;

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
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Shows the history of a project. The commands that do so share these options. */
public final class HistoryView {
    private static final String ANY = "any";

    @Spec(Spec.Target.MIXEE)
    private CommandSpec spec;

    @Parameters(
            index = "0",
            arity = "0..1",
            paramLabel = "METRIC",
            defaultValue = "",
            description = "Show only metrics whose name contains a match of this regular expression, such as"
                    + " 'p99'. Default: all.")
    private String metric;

    @Option(
            names = "--fingerprint",
            paramLabel = "F",
            description = "Show the machine with this fingerprint. A part of the fingerprint is enough. Default: this"
                    + " machine, or the only machine that has a history. The HTML page shows all machines.")
    private @Nullable String fingerprint;

    @Option(names = "--dirty", description = "Also show measurements of work trees with uncommitted changes.")
    private boolean dirty;

    @Option(names = "--html", description = "Also write history.html, a page with a chart for each metric.")
    private boolean html;

    @Option(
            names = "--across-machines",
            description =
                    "Join the comparisons of all machines and JVMs by their ratios. Use this if the runners of your CI differ.")
    private boolean isAcrossMachines;

    /** Prints the history that is kept in {@code results}, and returns the exit code. */
    public int show(final Path home, final Path results) throws IOException {
        final List<HistoryRecord> all = new HistoryFile(results)
                .read().stream()
                        .filter(record -> dirty || !record.dirty())
                        .filter(record -> !isAcrossMachines || record.kind() == HistoryRecord.Kind.COMPARISON)
                        .map(record -> isAcrossMachines ? onAnyMachine(record) : record)
                        .toList();
        final Predicate<String> wanted = pattern().asPredicate();
        final String machine = isAcrossMachines ? ANY : fingerprint == null ? defaultMachine(home, all) : fingerprint;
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
                    MetricHistory.of(fingerprint == null ? all : on(machine, all), wanted, ancestry);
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
    public static Path draw(final Path home, final Path results) throws IOException {
        final List<HistoryRecord> clean = new HistoryFile(results)
                .read().stream().filter(record -> !record.dirty()).toList();
        return HistoryPage.write(results, MetricHistory.of(clean, metric -> true, Ancestry.of(new Git(home), clean)));
    }

    /** Returns this machine, unless the whole history is from one other machine, such as a runner of the CI. Then it prints a note. */
    private static String defaultMachine(final Path home, final List<HistoryRecord> records) throws IOException {
        final String here = EnvironmentReader.read(home, home, List.of()).fingerprint();
        final List<String> known =
                records.stream().map(HistoryRecord::fingerprint).distinct().toList();
        if (known.size() != 1 || known.contains(here)) {
            return here;
        }
        System.out.println(
                "this machine has no history, so another one is shown: this=" + here + ", shown=" + known.get(0));
        return known.get(0);
    }

    private static HistoryRecord onAnyMachine(final HistoryRecord one) {
        return new HistoryRecord(
                one.schemaVersion(),
                one.kind(),
                one.directory(),
                one.measuredAt(),
                one.profile(),
                ANY,
                ANY,
                one.commit(),
                one.committedAt(),
                one.subject(),
                one.dirty(),
                one.figures(),
                one.against(),
                one.lineage());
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
