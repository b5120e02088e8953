package io.balsa.bench;

import io.balsa.bench.cluster.ClusterForm;
import io.balsa.bench.cluster.ClusterSource;
import io.balsa.bench.cluster.RunningCluster;
import io.balsa.bench.history.RunHistory;
import io.balsa.bench.load.Workloads;
import io.balsa.bench.profile.BenchSetting;
import io.balsa.bench.profile.BenchSettings;
import io.balsa.bench.profile.Profile;
import io.balsa.bench.profile.ProfileCatalog;
import io.balsa.bench.profile.ProfileException;
import io.balsa.bench.report.ConsoleReport;
import io.balsa.bench.report.HtmlReport;
import io.balsa.bench.report.MarkdownReport;
import io.balsa.bench.report.RunJUnit;
import io.balsa.bench.report.ShortAnswer;
import io.balsa.bench.result.FailoverRecord;
import io.balsa.bench.result.RunDirectory;
import io.balsa.bench.result.RunRecord;
import io.balsa.bench.run.BenchRun;
import io.balsa.compare.SharedOptions;
import io.balsa.compare.comparison.AllocationChange;
import io.balsa.compare.environment.Environment;
import io.balsa.compare.environment.EnvironmentReader;
import io.balsa.compare.history.HistoryRecorder;
import io.balsa.compare.platform.Terminal;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** Measures everything a profile asks for and writes the report. */
@Command(
        name = "run",
        description = {
            "Measures what the profile asks for, and writes tables and an HTML page. A profile can include:"
                    + " measurements of the disk and the network, loads on a cluster, the highest rate that meets a"
                    + " latency objective, kills of the leader, and benchmarks.",
            "Exit codes: 0 success; 1 an acknowledged command was lost or applied twice,"
                    + " or a benchmark allocates memory although it must not; 3 a part could not be measured,"
                    + " or a load FAILED, for example because it did not reach a rate that you have set; 64 usage error."
                    + " A default rate above the capacity of the cluster is a result, not a failure."
                    + " The report is always written, except after a usage error."
        },
        mixinStandardHelpOptions = true,
        sortOptions = false)
final class RunCommand implements Callable<Integer> {
    @Spec
    private CommandSpec spec;

    @Option(
            names = "--profile",
            paramLabel = "NAME",
            defaultValue = "quick",
            description =
                    "The profile: what to measure, and with which settings. A directory in profiles/. The profile groups"
                            + " takes the options of 'peers'. Default:" + " ${DEFAULT-VALUE}.")
    private String profileName;

    @Option(
            names = "--output",
            paramLabel = "DIR",
            description = "Create the directory of this run here. Default: results/runs.")
    private @Nullable Path output;

    @Option(
            names = "--data-dir",
            paramLabel = "DIR",
            description = "Directory for the nodes' data during the run. The run measures the disk that holds this"
                    + " directory. Default: the directory of --output.")
    private @Nullable Path dataDirectory;

    @Option(
            names = "--save",
            paramLabel = "NAME",
            description =
                    "Also run the profile's compare.benchmarks, and save the results as a baseline with this name."
                            + " Nothing is saved if a benchmark fails.")
    private @Nullable String save;

    @Option(
            names = "--baseline",
            paramLabel = "NAME",
            description =
                    "Also compare this build with a baseline: both builds run in turns, as in bench compare and compare --load, with the same"
                            + " exit codes. Exit code 4 means that the baseline was measured on different hardware. If the"
                            + " baseline's build no longer exists and cannot be built again, its saved results are used."
                            + " A comparison with saved results finds only large changes. It measures no cluster,"
                            + " so it passes only if turns.loads is empty.")
    private @Nullable String baseline;

    @Option(
            names = "--minutes",
            paramLabel = "M",
            description =
                    "Time limit for the comparison with the baseline. Default: the profile's compare.minutes, normally 10,"
                            + " for benchmarks and clusters each.")
    private @Nullable Double minutes;

    @Option(
            names = "--allocation-margin",
            paramLabel = "PERCENT",
            defaultValue = AllocationChange.DEFAULT_MARGIN,
            description =
                    "With --baseline: the increase of allocated bytes that you accept. Default: ${DEFAULT-VALUE}.")
    private double allocationMargin;

    @Option(
            names = "--allocation",
            paramLabel = "fail|report",
            defaultValue = "fail",
            description = "With --baseline: what a larger increase does. Default: ${DEFAULT-VALUE}.")
    private String allocation;

    @Option(
            names = "--resume",
            description = "Continue the latest comparison of this build with the baseline. Measure nothing else.")
    private boolean resumes;

    @Option(
            names = "--cluster",
            paramLabel = "HOST:PORT",
            split = ",",
            description = {
                "Measure a cluster that is already running, on any machines. Give the client ports of all its nodes,"
                        + " separated by commas. The run writes numbered keys, starting at bench/0000000000."
                        + " It does not kill the leader or run benchmarks. It also does not compare latencies with the"
                        + " time that this machine's hardware needs for a commit."
            })
    private List<String> cluster = List.of();

    @Option(names = "--profiles", paramLabel = "DIR", description = "Directory of the profiles. Default: profiles.")
    private @Nullable Path profiles;

    @Option(names = "--verbose", description = "Print all settings before the run, and all tables after it.")
    private boolean isVerbose;

    @Mixin
    private TopologyOptions topology;

    @Mixin
    private WorkloadOptions workload;

    private RunCommand() {}

    @Override
    public Integer call() throws Exception {
        final Path home = Path.of(System.getProperty("balsa.home", ""));
        final Profile profile = profile(profiles == null ? home.resolve("profiles") : profiles);
        final ClusterSource source = source(profile);
        final Path runs = output == null ? home.resolve("results").resolve("runs") : output;
        final Path data = dataDirectory == null ? runs : dataDirectory;
        final BaselineRun baselines = new BaselineRun(
                spec.commandLine(),
                home,
                new Profile(profile.name(), compared(profile.settings()), profile.nodes()),
                save,
                baseline,
                resumes);
        final SharedOptions options = allocationOptions();
        makeWritable("--output", runs);
        makeWritable("--data-dir", data);
        final Callable<Integer> baselineRun = baselines.prepare(data, options);
        if (resumes) {
            return baselineRun.call();
        }
        final PrintStream out = System.out;
        final Instant startedAt = Instant.now();
        final Environment environment = EnvironmentReader.read(home, data, nodeArguments(profile, source));
        final RunDirectory directory = RunDirectory.create(runs, startedAt, profile.name(), environment.commit7());
        final BenchRun bench = new BenchRun(
                profile, source, environment, directory, data, startedAt, out, Terminal.isStandardOutput());
        out.printf(
                "profile %s, up to %.0f s%s, results in %s%n",
                profile.name(),
                bench.plannedSeconds(),
                baselines.isWanted() ? " before the baseline" : "",
                directory.path());
        if (isVerbose) {
            out.print(SettingsText.ofRun(profile.settings()));
            out.print(
                    cluster.isEmpty()
                            ? SettingsText.ofNodes(profile.nodes())
                            : "node settings: unknown, because the cluster is already running\n");
        }
        final RunRecord run = bench.execute();
        directory.pointLatestHere();
        final int measured = conclude(home, directory, exitCode(run), isVerbose, out);
        try {
            final int compared = baselineRun.call();
            if (measured != 0 && baselines.isWanted()) {
                out.println("the run before was " + ComparisonOutcome.word(measured) + "; see "
                        + absolute(directory.report()));
            }
            return ComparisonOutcome.worse(measured, compared);
        } catch (final IOException e) {
            // The run itself is complete. Do not throw, so that the exit code can still report a regression.
            System.err.println("cannot compare with or save a baseline: " + Main.reason(e));
            return ComparisonOutcome.worse(measured, Main.EXIT_INVALID);
        }
    }

    /**
     * Adds a valid run to the history and redraws the history page. The report is written last, because it links to that page.
     *
     * @param outcome outcome of the run, as an exit code
     * @return the given outcome, or the exit code for an invalid run if the history or its page could not be updated
     */
    static int conclude(
            final Path home,
            final RunDirectory directory,
            final int outcome,
            final boolean verbose,
            final PrintStream out)
            throws IOException {
        final boolean isComparable = outcome == 0 && RunHistory.takes(directory.readRun());
        final int remembered = !isComparable
                ? outcome
                : ComparisonOutcome.remember(home, outcome, () -> RunHistory.add(new HistoryRecorder(home), directory));
        tell(directory, verbose, out);
        return remembered;
    }

    /** Prints and writes what a run found, and returns the exit code. */
    static int tell(final RunDirectory directory, final boolean verbose, final PrintStream out) throws IOException {
        final RunRecord run = directory.readRun();
        HtmlReport.write(directory);
        final Path markdown = MarkdownReport.write(directory);
        final Path junit = RunJUnit.write(directory);
        out.println();
        if (verbose) {
            out.print(ConsoleReport.render(run, directory.readEnvironment(), directory.readStages()));
            out.println("for a pull request: " + absolute(markdown));
            out.println("for a build server: " + absolute(junit));
            out.println();
        }
        out.print(ShortAnswer.render(directory));
        out.println("report: " + absolute(directory.report()));
        return exitCode(run);
    }

    private static Path absolute(final Path path) {
        return path.toAbsolutePath().normalize();
    }

    /**
     * Returns which cluster to measure. If the cluster is already running, this method contacts it now. So a wrong address fails at once,
     * and not after minutes of measuring.
     */
    private ClusterSource source(final Profile profile) {
        if (cluster.isEmpty()) {
            return ClusterSource.started(profile.settings().text(BenchSetting.CLUSTER_FORM));
        }
        topology.reject("cannot change a running --cluster");
        try (RunningCluster running = new RunningCluster(cluster)) {
            running.start();
            if (profile.settings().text(BenchSetting.SERVICE).isEmpty()) {
                running.checkStore();
            }
        } catch (final IllegalArgumentException e) {
            throw new ParameterException(spec.commandLine(), "--cluster: " + e.getMessage(), e);
        }
        return new ClusterSource(ClusterForm.ADDRESSES, cluster);
    }

    /** Returns the JVM flags of the nodes. They apply only to JVMs that the run starts. */
    private static List<String> nodeArguments(final Profile profile, final ClusterSource source) {
        return source.form() == ClusterForm.PROCESSES ? profile.nodes().jvmArguments() : List.of();
    }

    private Profile profile(final Path place) {
        try {
            return topology.applyTo(workload.applyTo(new ProfileCatalog(place).load(profileName)));
        } catch (final ProfileException e) {
            throw new ParameterException(spec.commandLine(), String.valueOf(e.getMessage()), e);
        }
    }

    /** Returns the settings for the comparison with a baseline. */
    private BenchSettings compared(final BenchSettings settings) {
        if ((minutes != null || resumes) && (baseline == null || baseline.isBlank())) {
            throw new ParameterException(
                    spec.commandLine(), (resumes ? "--resume" : "--minutes") + " needs --baseline");
        }
        if (minutes == null) {
            return settings;
        }
        try {
            final BenchSettings limited = settings.with(BenchSetting.COMPARE_MINUTES, minutes.toString());
            return Workloads.isBuiltIn(settings) ? Comparisons.sharingTime(limited) : limited;
        } catch (final IllegalArgumentException e) {
            throw new ParameterException(spec.commandLine(), "--minutes: " + e.getMessage(), e);
        }
    }

    private SharedOptions allocationOptions() {
        final SharedOptions options = new SharedOptions();
        options.allocationMargin = allocationMargin;
        options.allocation = allocation;
        try {
            options.check();
        } catch (final IllegalArgumentException e) {
            throw new ParameterException(spec.commandLine(), String.valueOf(e.getMessage()), e);
        }
        return options;
    }

    private void makeWritable(final String option, final Path directory) {
        try {
            Files.createDirectories(directory);
        } catch (final IOException e) {
            throw new ParameterException(
                    spec.commandLine(), "cannot create the directory: " + option + "=" + directory + ", cause=" + e, e);
        }
        if (!Files.isWritable(directory)) {
            throw new ParameterException(
                    spec.commandLine(),
                    "the directory is not writable: " + option + "=" + directory + "; name another directory");
        }
    }

    /** Returns the exit code of a run. If there are several problems, the most serious one determines the code. */
    static int exitCode(final RunRecord run) {
        for (final FailoverRecord failover : run.failovers()) {
            if (failover.lost() > 0 || failover.repeated() > 0) {
                return Main.EXIT_REGRESSION;
            }
        }
        if (!run.regressions().isEmpty()) {
            return Main.EXIT_REGRESSION;
        }
        return run.defects().isEmpty() ? 0 : Main.EXIT_INVALID;
    }
}
