package io.balsa.compare;

import io.balsa.compare.build.Build;
import io.balsa.compare.build.Commits;
import io.balsa.compare.build.ProjectBuilder;
import io.balsa.compare.build.Workplace;
import io.balsa.compare.comparison.ComparisonPlan;
import io.balsa.compare.comparison.ComparisonRecord;
import io.balsa.compare.comparison.Suite;
import io.balsa.compare.environment.Environment;
import io.balsa.compare.environment.EnvironmentReader;
import io.balsa.compare.flames.BenchmarkProfiler;
import io.balsa.compare.flames.BranchProfiler;
import io.balsa.compare.flames.NoSamplesException;
import io.balsa.compare.flames.ProfileEvent;
import io.balsa.compare.flames.RegressionFlames;
import io.balsa.compare.fork.Arm;
import io.balsa.compare.fork.BenchmarkChoice;
import io.balsa.compare.fork.ForkEffort;
import io.balsa.compare.fork.ForkHelpers;
import io.balsa.compare.fork.ForkPlan;
import io.balsa.compare.fork.ForkRunner;
import io.balsa.compare.fork.JmhBenchmark;
import io.balsa.compare.fork.JvmChoice;
import io.balsa.compare.history.HistoryRecorder;
import io.balsa.compare.platform.FileTree;
import io.balsa.compare.report.FlameLinks;
import io.balsa.compare.report.comparison.ComparisonReport;
import io.balsa.compare.report.comparison.Standing;
import io.balsa.compare.result.StampedDirectory;
import io.balsa.compare.verdict.Percent;
import io.balsa.compare.verdict.Question;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Compares two builds of a project and prints the result. The command line and the Maven goal both use this class.
 *
 * <p>Threading: one thread.
 */
public final class BuildComparison {
    private static final double SECONDS_PER_MINUTE = 60;
    private static final int PROFILED_FORKS = 3;

    private final Workplace place;
    private final ForkEffort effort;
    private final double minutes;
    private final Question question;
    private final List<String> jvmArguments;
    private JvmChoice oldJvm = JvmChoice.SAME;
    private JvmChoice newJvm = JvmChoice.SAME;
    private boolean resumes;
    private boolean explains;
    private Path root = Path.of("");

    /**
     * Creates a comparison.
     *
     * @param place folder for the reports and for the stored copies of builds
     * @param effort how long each fork runs
     * @param minutes approximate duration of the comparison
     * @param question the question to answer, with its margin
     * @param jvmArguments JVM flags of the forks, unless a benchmark defines its own
     */
    public BuildComparison(
            final Workplace place,
            final ForkEffort effort,
            final double minutes,
            final Question question,
            final List<String> jvmArguments) {
        this.place = place;
        this.effort = effort;
        this.minutes = minutes;
        this.question = question;
        this.jvmArguments = List.copyOf(jvmArguments);
    }

    /** Continues the latest comparison of the same builds if {@code wanted} is true. Otherwise a new comparison starts. */
    public BuildComparison resuming(final boolean wanted) {
        resumes = wanted;
        return this;
    }

    /** Sets whether to draw differential flame graphs of the benchmarks that became worse. */
    public BuildComparison explaining(final boolean wanted) {
        explains = wanted;
        return this;
    }

    /** Sets the JVM of each build. */
    public BuildComparison on(final JvmChoice then, final JvmChoice now) {
        oldJvm = then;
        newJvm = now;
        return this;
    }

    /** Sets the directory of the project. The default is the current directory. */
    public BuildComparison in(final Path project) {
        root = project;
        return this;
    }

    /**
     * Compares two builds.
     *
     * @param wanted the benchmarks, in the syntax of {@link BenchmarkChoice}; an empty list selects all benchmarks
     * @throws IllegalArgumentException if no benchmark matches
     * @throws IOException if a build has no benchmarks, if a fork cannot start, or if a file cannot be written
     */
    public Standing compare(final Build then, final Build now, final List<String> wanted)
            throws IOException, InterruptedException {
        return with(then, now, wanted, pair -> {
            final SideBySide.Found found = measure(pair, "ab");
            if (explains) {
                RegressionFlames.draw(
                        found.directory(), found.record(), pair.suite(), pair.armA(), pair.armB(), pair.benchmarks());
            }
            return ComparisonReport.tell(found.directory(), System.out);
        });
    }

    /**
     * Draws a differential flame graph of each benchmark, and prints the paths of the pages.
     *
     * @param seconds sampling time of each fork
     */
    public void flames(
            final Build then,
            final Build now,
            final List<String> wanted,
            final ProfileEvent event,
            final double seconds)
            throws IOException, InterruptedException {
        final Path drawn = with(then, now, wanted, pair -> {
            pair.remarks().forEach(System.out::println);
            final Path directory = StampedDirectory.create(
                            place.folder().resolve(FlameLinks.FOLDER), Instant.now(), "diff")
                    .toAbsolutePath();
            final BranchProfiler profiler =
                    new BranchProfiler(pair.suite().jar(), pair.suite().environment(), directory, System.out::println);
            final List<String> empty = new ArrayList<>();
            for (final ForkPlan plan : pair.benchmarks()) {
                try {
                    final List<Path> pages = profiler.draw(
                            pair.armA(), pair.armB(), BenchmarkProfiler.plan(plan, seconds), event, PROFILED_FORKS);
                    System.out.println("flame graph: " + pages.get(0));
                } catch (final NoSamplesException e) {
                    empty.add(String.valueOf(e.getMessage()));
                }
            }
            if (!empty.isEmpty()) {
                throw new IOException(String.join("\n", empty));
            }
            return directory;
        });
        System.out.println("graphs of each build: " + drawn);
    }

    /**
     * Finds the commit that made one benchmark slower; see {@link SlowdownSearch#run}.
     *
     * @throws IllegalArgumentException unless exactly one benchmark matches
     */
    public Standing bisect(final ProjectBuilder builder, final String good, final String bad, final List<String> wanted)
            throws IOException, InterruptedException {
        final Work<ComparisonRecord> step = pair -> {
            if (pair.benchmarks().size() != 1) {
                throw new IllegalArgumentException("name exactly one benchmark: found="
                        + pair.benchmarks().stream().map(ForkPlan::key).toList());
            }
            return measure(pair, "bisect-" + pair.armB().commit7()).record();
        };
        return SlowdownSearch.run(
                new Commits(root),
                good,
                bad,
                (start, commit) -> with(builder.commit(start), builder.commit(commit), wanted, step));
    }

    /** Two builds that are ready to run, and the chosen benchmarks that both have. */
    private record Pair(Suite suite, Arm armA, Arm armB, List<ForkPlan> benchmarks, List<String> remarks) {}

    @FunctionalInterface
    private interface Work<T> {
        T on(Pair pair) throws IOException, InterruptedException;
    }

    private SideBySide.Found measure(final Pair pair, final String words) throws IOException, InterruptedException {
        final SideBySide.Found found = new SideBySide(pair.suite(), plan(pair.benchmarks()), place.comparisons())
                .resuming(resumes)
                .compare(ComparisonRecord.Kind.BRANCHES, words, pair.armA(), pair.armB(), pair.remarks());
        // The history would blame a commit for the difference between two JVMs.
        if (found.record().problems().isEmpty()
                && oldJvm.equals(newJvm)
                && !(pair.armA().dirty() && pair.armB().dirty())) {
            try {
                new HistoryRecorder(root, place.folder()).addComparison(found.directory(), found.record());
                HistoryView.draw(root, place.folder());
            } catch (final IOException e) {
                // The verdict is still valid.
                System.err.println("not added to the history: " + e.getMessage());
            }
        }
        return found;
    }

    private <T> T with(final Build then, final Build now, final List<String> wanted, final Work<T> work)
            throws IOException, InterruptedException {
        final Path scratch = Files.createTempDirectory(place.folder(), "run-");
        try {
            final Path helpers = ForkHelpers.jar();
            FileTree.deleteOnExit(scratch);
            final Environment environment = EnvironmentReader.read(root, place.folder(), List.of());
            final Arm armA = oldJvm.applyTo(then.arm("A", jvmArguments));
            final Arm armB = newJvm.applyTo(now.arm("B", jvmArguments));
            final ForkRunner runner = new ForkRunner(helpers, scratch);
            final List<String> remarks = new ArrayList<>();
            final List<ForkPlan> benchmarks =
                    common(choose(runner.benchmarks(armB), wanted), runner.benchmarks(armA), then.label(), remarks);
            for (final String one : wanted.isEmpty() ? List.of("") : wanted) {
                new BenchmarkChoice(runner.benchmarks(armA))
                        .missingIn(runner.benchmarks(armB), one)
                        .forEach(name -> remarks.add("not compared, because only the older build has it: " + name));
            }
            return work.on(new Pair(new Suite(place.folder(), helpers, environment), armA, armB, benchmarks, remarks));
        } finally {
            Files.deleteIfExists(scratch);
        }
    }

    private List<ForkPlan> choose(final List<JmhBenchmark> all, final List<String> wanted) {
        final BenchmarkChoice choice = new BenchmarkChoice(all);
        return ForkPlan.distinct((wanted.isEmpty() ? List.of("") : wanted)
                .stream().flatMap(one -> choice.find(one, effort).stream()).toList());
    }

    /**
     * Returns the chosen benchmarks that also exist in the older build with the same parameter names. JMH ignores an unknown parameter. So
     * with different parameters, the two builds would do different work.
     */
    static List<ForkPlan> common(
            final List<ForkPlan> chosen,
            final List<JmhBenchmark> earlier,
            final String label,
            final List<String> remarks)
            throws IOException {
        final List<ForkPlan> common = chosen.stream()
                .filter(plan -> earlier.stream().anyMatch(benchmark -> runs(benchmark, plan)))
                .toList();
        final String added = chosen.stream()
                .filter(plan -> !common.contains(plan))
                .map(ForkPlan::benchmark)
                .distinct()
                .collect(Collectors.joining(", "));
        if (common.isEmpty()) {
            throw new IOException("nothing to compare: the older build has none of these benchmarks with the same"
                    + " parameters: build=" + label + ", missing=" + added);
        }
        if (!added.isEmpty()) {
            remarks.add(
                    "these benchmarks were not compared, because they are new or their parameters differ: " + added);
        }
        return common;
    }

    private static boolean runs(final JmhBenchmark benchmark, final ForkPlan plan) {
        return benchmark.isCalled(plan.benchmark())
                && benchmark.parameters().keySet().equals(plan.parameters().keySet());
    }

    ComparisonPlan plan(final List<ForkPlan> benchmarks) {
        final Map<String, String> settings = new LinkedHashMap<>();
        settings.put(
                "compare.benchmarks", benchmarks.stream().map(ForkPlan::text).collect(Collectors.joining(";")));
        settings.put("compare.warmup.iterations", Integer.toString(effort.warmupIterations()));
        settings.put("compare.iterations", Integer.toString(effort.iterations()));
        settings.put("compare.iteration.ms", Integer.toString(effort.iterationMs()));
        settings.put("compare.minutes", Double.toString(minutes));
        settings.put("compare.margin", Percent.unsigned(question.margin()));
        if (!oldJvm.equals(JvmChoice.SAME) || !newJvm.equals(JvmChoice.SAME)) {
            settings.put("compare.jvms", "old" + oldJvm.suffix() + ", new" + newJvm.suffix());
        }
        return new ComparisonPlan(benchmarks, SECONDS_PER_MINUTE * minutes, question, settings);
    }
}
