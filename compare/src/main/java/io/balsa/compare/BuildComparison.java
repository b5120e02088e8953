package io.balsa.compare;

import io.balsa.compare.build.Build;
import io.balsa.compare.build.Workplace;
import io.balsa.compare.comparison.ComparisonPlan;
import io.balsa.compare.comparison.ComparisonRecord;
import io.balsa.compare.comparison.Suite;
import io.balsa.compare.environment.Environment;
import io.balsa.compare.environment.EnvironmentReader;
import io.balsa.compare.fork.Arm;
import io.balsa.compare.fork.BenchmarkChoice;
import io.balsa.compare.fork.ForkEffort;
import io.balsa.compare.fork.ForkHelpers;
import io.balsa.compare.fork.ForkPlan;
import io.balsa.compare.fork.ForkRunner;
import io.balsa.compare.fork.JmhBenchmark;
import io.balsa.compare.platform.FileTree;
import io.balsa.compare.report.comparison.ComparisonReport;
import io.balsa.compare.report.comparison.Standing;
import io.balsa.compare.verdict.Percent;
import io.balsa.compare.verdict.Question;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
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

    private final Workplace place;
    private final ForkEffort effort;
    private final double minutes;
    private final Question question;
    private final List<String> jvmArguments;
    private boolean resumes;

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

    /**
     * Compares two builds.
     *
     * @param wanted the benchmarks, in the syntax of {@link BenchmarkChoice}; an empty list selects all benchmarks
     * @throws IllegalArgumentException if no benchmark matches
     * @throws IOException if a build has no benchmarks, if a fork cannot start, or if a file cannot be written
     */
    public Standing compare(final Build then, final Build now, final List<String> wanted)
            throws IOException, InterruptedException {
        final Path scratch = Files.createTempDirectory(place.folder(), "run-");
        final Path helpers = scratch.resolve("helpers.jar");
        try {
            ForkHelpers.write(helpers);
            FileTree.deleteOnExit(scratch);
            final Environment environment = EnvironmentReader.read(Path.of(""), place.folder(), List.of());
            final Arm armA = then.arm("A", jvmArguments);
            final Arm armB = now.arm("B", jvmArguments);
            final ForkRunner runner = new ForkRunner(helpers, scratch);
            final List<String> remarks = new ArrayList<>();
            final List<ForkPlan> benchmarks =
                    common(choose(runner.benchmarks(armB), wanted), runner.benchmarks(armA), then.label(), remarks);
            final SideBySide.Found found = new SideBySide(
                            new Suite(place.folder(), helpers, environment), plan(benchmarks), place.comparisons())
                    .resuming(resumes)
                    .compare(ComparisonRecord.Kind.BRANCHES, "ab", armA, armB, remarks);
            return ComparisonReport.tell(found.directory(), System.out);
        } finally {
            Files.deleteIfExists(helpers);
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
        return ("." + benchmark.name()).endsWith("." + plan.benchmark())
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
        return new ComparisonPlan(benchmarks, SECONDS_PER_MINUTE * minutes, question, settings);
    }
}
