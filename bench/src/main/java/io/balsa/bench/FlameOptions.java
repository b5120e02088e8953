package io.balsa.bench;

import io.balsa.bench.profile.Profile;
import io.balsa.bench.profile.ProfileCatalog;
import io.balsa.bench.profile.ProfileException;
import io.balsa.bench.report.HtmlReport;
import io.balsa.bench.result.RunDirectory;
import io.balsa.compare.comparison.ComparisonDirectory;
import io.balsa.compare.flames.BenchmarkProfiler;
import io.balsa.compare.flames.NoSamplesException;
import io.balsa.compare.flames.ProfileEvent;
import io.balsa.compare.fork.ForkPlan;
import io.balsa.compare.report.FlameLinks;
import io.balsa.compare.report.comparison.ComparisonPage;
import io.balsa.compare.report.comparison.SavedComparison;
import io.balsa.compare.result.StampedDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The options that all flame graph commands share. */
final class FlameOptions {
    @Spec(Spec.Target.MIXEE)
    private CommandSpec spec;

    @Option(
            names = "--event",
            paramLabel = "EVENT",
            split = ",",
            description =
                    "The event to sample: cpu, wall, alloc or lock. May be given more than once. Default: cpu, and"
                            + " for the nodes of flame also wall.")
    private @Nullable List<String> events;

    @Option(
            names = "--seconds",
            paramLabel = "S",
            defaultValue = "5",
            description = "Sampling time of each fork or load, after the warm-up. Default: ${DEFAULT-VALUE}.")
    private double seconds;

    @Option(
            names = "--profile",
            paramLabel = "NAME",
            defaultValue = "quick",
            description = "The profile to use, a directory in profiles/. It provides the list of benchmarks"
                    + " (compare.benchmarks), the node settings and the JVM flags. Default: ${DEFAULT-VALUE}.")
    private String profile;

    @Option(
            names = "--into",
            paramLabel = "DIR",
            description = "Directory of a run or a comparison. The pages are written to DIR/flames, and the report in"
                    + " DIR links to them. Default: a new directory in results/flames.")
    private @Nullable Path into;

    @Option(names = "--open-dir", description = "Open the directory after all pages are drawn.")
    private boolean isToOpen;

    private boolean isIncomplete;

    /** An action that draws flame graphs as HTML pages. */
    @FunctionalInterface
    interface Drawing {
        /**
         * Draws the pages.
         *
         * @return the pages
         */
        List<Path> draw() throws IOException, InterruptedException;
    }

    /** Returns the events to sample. */
    List<ProfileEvent> events(final ProfileEvent... defaults) {
        if (events == null) {
            return List.of(defaults);
        }
        try {
            return events.stream().map(ProfileEvent::parse).distinct().toList();
        } catch (final IllegalArgumentException e) {
            throw new ParameterException(spec.commandLine(), "--event: " + e.getMessage(), e);
        }
    }

    /** Returns how long the profiler takes samples, in seconds. */
    double seconds() {
        if (!(seconds > 0 && seconds <= 3600)) {
            throw new ParameterException(
                    spec.commandLine(), "--seconds must be above 0 and at most 3600: found=" + seconds);
        }
        return seconds;
    }

    /** Returns the selected profile of benchmark and node settings. */
    Profile profile(final Path home) {
        try {
            return new ProfileCatalog(home.resolve("profiles")).load(profile);
        } catch (final ProfileException e) {
            throw new ParameterException(spec.commandLine(), String.valueOf(e.getMessage()), e);
        }
    }

    /**
     * Returns the benchmarks to profile.
     *
     * @param benchmarks names or regular expressions; {@code null} selects the benchmarks that comparisons use
     */
    List<ForkPlan> plans(final Path home, final @Nullable List<String> benchmarks) {
        final double sampledSeconds = seconds();
        final WantedBenchmarks wanted = new WantedBenchmarks(spec.commandLine());
        final List<String> chosen = benchmarks == null ? wanted.of(profile(home).settings()) : wanted.find(benchmarks);
        final List<ForkPlan> plans = new ArrayList<>();
        for (final String benchmark : chosen) {
            try {
                plans.add(BenchmarkProfiler.plan(benchmark, sampledSeconds));
            } catch (final IllegalArgumentException e) {
                throw new ParameterException(spec.commandLine(), String.valueOf(e.getMessage()), e);
            }
        }
        return plans;
    }

    /** Checks {@code --into} before profiling starts, so that the user learns of a mistake at once. */
    void check() {
        if (into != null && !ComparisonDirectory.isComparison(into) && !Files.isRegularFile(into.resolve("run.json"))) {
            throw new ParameterException(
                    spec.commandLine(),
                    "--into must be the directory of a run or a comparison: found=" + into + ", missing=run.json");
        }
    }

    /** Creates the directory of the pages. */
    Path directory(final Path home, final String words) throws IOException {
        return into == null
                ? StampedDirectory.create(home.resolve("results").resolve(FlameLinks.FOLDER), Instant.now(), words)
                : Files.createDirectories(into.resolve(FlameLinks.FOLDER));
    }

    /** Draws pages. If a page has no samples, prints a message and continues with the other pages. */
    List<Path> draw(final Drawing drawing) throws IOException, InterruptedException {
        try {
            return drawing.draw();
        } catch (final NoSamplesException e) {
            final String name = spec.qualifiedName();
            spec.commandLine().getErr().println(name + ": " + Main.reason(e));
            isIncomplete = true;
            return List.of();
        }
    }

    /** Prints which pages were drawn, links them from the report, and returns the exit code. */
    int tell(final Path directory, final List<Path> pages) throws IOException {
        if (into != null && ComparisonDirectory.isComparison(into)) {
            System.out.println("report: " + absolute(ComparisonPage.write(SavedComparison.read(into))));
        } else if (into != null) {
            final RunDirectory run = RunDirectory.open(into);
            HtmlReport.write(run);
            System.out.println("report: " + absolute(run.report()));
        }
        pages.forEach(page -> System.out.println("flame graph: " + absolute(page)));
        System.out.println("directory: " + absolute(directory));
        if (isToOpen) {
            open(directory);
        }
        return isIncomplete ? Main.EXIT_INVALID : 0;
    }

    private static void open(final Path directory) {
        final boolean isMac =
                System.getProperty("os.name", "").toLowerCase(Locale.ROOT).startsWith("mac");
        final String opener = isMac ? "open" : "xdg-open";
        try {
            new ProcessBuilder(opener, absolute(directory).toString())
                    .redirectErrorStream(true)
                    .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                    .start();
        } catch (final IOException e) {
            System.out.println("cannot open the directory: program=" + opener + ", cause=" + Main.reason(e));
        }
    }

    private static Path absolute(final Path path) {
        return path.toAbsolutePath().normalize();
    }
}
