package io.balsa.compare;

import io.balsa.compare.build.BenchmarkCode;
import io.balsa.compare.build.Build;
import io.balsa.compare.build.Commits;
import io.balsa.compare.build.Edits;
import io.balsa.compare.build.ProjectBuilder;
import io.balsa.compare.build.SameBytes;
import io.balsa.compare.build.Sites;
import io.balsa.compare.build.Workplace;
import io.balsa.compare.comparison.ComparisonPlan;
import io.balsa.compare.comparison.ComparisonRecord;
import io.balsa.compare.comparison.Suite;
import io.balsa.compare.environment.EnvironmentReader;
import io.balsa.compare.flames.BenchmarkProfiler;
import io.balsa.compare.flames.BranchProfiler;
import io.balsa.compare.flames.NoSamplesException;
import io.balsa.compare.flames.ProfileEvent;
import io.balsa.compare.flames.RegressionFlames;
import io.balsa.compare.fork.Arm;
import io.balsa.compare.fork.BenchmarkChoice;
import io.balsa.compare.fork.BenchmarkModule;
import io.balsa.compare.fork.ForkEffort;
import io.balsa.compare.fork.ForkHelpers;
import io.balsa.compare.fork.ForkPlan;
import io.balsa.compare.fork.ForkRunner;
import io.balsa.compare.fork.JmhBenchmark;
import io.balsa.compare.fork.JvmChoice;
import io.balsa.compare.history.HistoryRecorder;
import io.balsa.compare.platform.ScratchFolder;
import io.balsa.compare.reach.Request;
import io.balsa.compare.report.FlameLinks;
import io.balsa.compare.report.comparison.ComparisonReport;
import io.balsa.compare.report.comparison.Standing;
import io.balsa.compare.result.StampedDirectory;
import io.balsa.compare.verdict.Percent;
import io.balsa.compare.verdict.Question;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Compares two builds of a project and prints the result.
 *
 * <p>Threading: one thread.
 */
final class BuildComparison {
    private static final double SECONDS_PER_MINUTE = 60;
    private static final int PROFILED_FORKS = 3;

    private static final double USUAL_MINUTES = 10;

    private final Path root;
    private final Workplace place;
    private final CompareOptions options;
    private final List<String> jvmArguments;
    private final JvmChoice oldJvm;
    private final JvmChoice newJvm;

    BuildComparison(final Path root, final Workplace place, final CompareOptions options) {
        this.root = root;
        this.place = place;
        this.options = options;
        jvmArguments = options.isMaven ? List.of() : Suite.jvmArguments();
        oldJvm = options.oldJvm();
        newJvm = options.newJvm();
    }

    /** Lists or runs the benchmarks of one build. */
    Standing alone(final Build build) throws IOException, InterruptedException {
        try (ScratchFolder scratch = ScratchFolder.create(place.folder())) {
            final ForkRunner runner = new ForkRunner(ForkHelpers.jar(), scratch.path());
            final Arm arm = new Sites(root, place, scratch.path()).ofNew(newJvm.applyTo(build.arm("B", jvmArguments)));
            final List<ForkPlan> plans = choose(runner.benchmarks(arm));
            if (options.lists) {
                plans.forEach(plan -> System.out.println(plan.text()));
                return Standing.PASS;
            }
            ignoredSettings(runner, arm, plans).forEach(System.out::println);
            return SoloRun.measure(runner, arm, plan(plans), place.folder().resolve("runs"))
                    .standing();
        } catch (final IOException e) {
            if (options.save == null) {
                throw e;
            }
            // A library without benchmarks is still a baseline for later ones.
            System.out.println("not measured: " + e.getMessage());
            return Standing.PASS;
        }
    }

    Standing compare(final Build then, final Build now, final List<String> remarks)
            throws IOException, InterruptedException {
        return with(then, now, remarks, pair -> {
            final SideBySide sides = sides(pair).choosing(pair.request(), this::plan);
            if (options.lists) {
                sides.list(pair.armA(), pair.armB(), pair.remarks());
                return Standing.PASS;
            }
            final SideBySide.Found found = measure(sides, pair, "ab");
            if (options.explains) {
                RegressionFlames.draw(
                        found.directory(), found.record(), pair.suite(), pair.armA(), pair.armB(), pair.benchmarks());
            }
            return ComparisonReport.tell(found.directory(), System.out);
        });
    }

    /** Draws a differential flame graph of each benchmark, and prints the paths of the pages. */
    void flames(final Build then, final Build now, final List<String> remarks, final ProfileEvent event)
            throws IOException, InterruptedException {
        final Path drawn = with(then, now, remarks, pair -> {
            pair.remarks().forEach(System.out::println);
            if (pair.benchmarks().isEmpty()) {
                throw new IOException("nothing to draw: the older build has none of these benchmarks: build="
                        + then.label() + "; --new-benchmarks runs them against the old library");
            }
            final Path directory = StampedDirectory.create(
                            place.folder().resolve(FlameLinks.FOLDER), Instant.now(), "diff")
                    .toAbsolutePath();
            final BranchProfiler profiler =
                    new BranchProfiler(pair.suite().jar(), pair.suite().environment(), directory, System.out::println);
            final List<String> empty = new ArrayList<>();
            for (final ForkPlan plan : pair.benchmarks()) {
                try {
                    final List<Path> pages = profiler.draw(
                            pair.armA(),
                            pair.armB(),
                            BenchmarkProfiler.plan(plan, options.seconds),
                            event,
                            PROFILED_FORKS);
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
    Standing bisect(final ProjectBuilder builder, final String good, final String bad)
            throws IOException, InterruptedException {
        final Work<ComparisonRecord> step = pair -> {
            if (pair.benchmarks().size() != 1) {
                throw new IllegalArgumentException("name exactly one benchmark: found="
                        + pair.benchmarks().stream().map(ForkPlan::key).toList());
            }
            return measure(sides(pair), pair, "bisect-" + pair.armB().commit7()).record();
        };
        return new SlowdownSearch(
                        new Commits(root),
                        commit -> builder.commit(commit).arm("", List.of()),
                        (start, commit, marginPercent) -> {
                            options.margin = marginPercent;
                            return with(builder.commit(start), builder.commit(commit), List.of(), step);
                        })
                .run(good, bad, options.margin);
    }

    /** Two builds that are ready to run, and the chosen benchmarks that both have. */
    private record Pair(Suite suite, Arm armA, Arm armB, Request request, Edits edits, List<String> remarks) {
        List<ForkPlan> benchmarks() {
            return request.candidates();
        }
    }

    @FunctionalInterface
    private interface Work<T> {
        T on(Pair pair) throws IOException, InterruptedException;
    }

    private SideBySide sides(final Pair pair) throws IOException {
        return new SideBySide(pair.suite(), plan(pair.benchmarks()), place.comparisons())
                .resuming(options.resumes)
                .knowing(pair.edits());
    }

    private SideBySide.Found measure(final SideBySide sides, final Pair pair, final String words)
            throws IOException, InterruptedException {
        final SideBySide.Found found =
                sides.compare(ComparisonRecord.Kind.BRANCHES, words, pair.armA(), pair.armB(), pair.remarks());
        // The history would blame a commit for the difference between two JVMs, or two versions of a benchmark.
        if (found.record().problems().isEmpty()
                && !found.record().verdicts().isEmpty()
                && oldJvm.equals(newJvm)
                && !options.sharesBenchmarks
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

    private <T> T with(final Build then, final Build now, final List<String> known, final Work<T> work)
            throws IOException, InterruptedException {
        try (ScratchFolder scratch = ScratchFolder.create(place.folder())) {
            final Suite suite = new Suite(
                    place.folder(), ForkHelpers.jar(), EnvironmentReader.read(root, place.folder(), List.of()));
            final ForkRunner runner = new ForkRunner(suite.jar(), scratch.path());
            final List<String> remarks = new ArrayList<>(known);
            (options.lists ? System.err : System.out).println("preparing the files of both builds");
            final Sites sites = new Sites(root, place, scratch.path());
            final Arm armB = sites.ofNew(newJvm.applyTo(now.arm("B", jvmArguments)));
            final List<ForkPlan> chosen = choose(runner.benchmarks(armB));
            final Arm old = oldJvm.applyTo(then.arm("A", jvmArguments));
            final Arm armA = sites.ofOld(
                    options.sharesBenchmarks ? BenchmarkCode.onOldLibrary(old, armB, scratch.path(), remarks) : old,
                    then,
                    now,
                    remarks);
            final List<ForkPlan> benchmarks = options.sharesBenchmarks
                    ? chosen
                    : declared(
                            CommonBenchmarks.of(chosen, runner.benchmarks(armA), runner.benchmarks(armB), remarks),
                            runner.benchmarks(armA));
            for (final String one : wanted()) {
                new BenchmarkChoice(runner.benchmarks(armA))
                        .missingIn(runner.benchmarks(armB), one)
                        .forEach(name ->
                                remarks.add(ComparisonRecord.NOT_COMPARED + "only the older build has it: " + name));
            }
            BenchmarkCode.refuseNamesakes(armB, benchmarks);
            final List<BenchmarkModule> measured = modules(runner, armB, benchmarks);
            final Edits edits = new Commits(root).edits(old, armB, options.allowsIdentical);
            if (oldJvm.equals(newJvm) && !benchmarks.isEmpty()) {
                remarks.addAll(SameBytes.remarks(
                        armA,
                        modules(runner, armA, benchmarks),
                        armB,
                        measured,
                        !edits.files().isEmpty() && !edits.mayIncludeData()));
            }
            remarks.addAll(ignoredSettings(runner, armB, benchmarks));
            final int total =
                    options.wanted.isEmpty() ? chosen.size() : Math.max(chosen.size(), count(runner.benchmarks(armB)));
            final Request request =
                    new Request(benchmarks, total, benchmarks.size() == chosen.size(), options.demand());
            return work.on(new Pair(suite, armA, armB, request, edits, remarks));
        }
    }

    /** Each combination of parameters counts. */
    private static int count(final List<JmhBenchmark> all) {
        return all.stream()
                .mapToInt(one -> one.parameters().values().stream()
                        .mapToInt(values -> Math.max(1, values.size()))
                        .reduce(1, Math::multiplyExact))
                .sum();
    }

    private static List<BenchmarkModule> modules(final ForkRunner runner, final Arm arm, final List<ForkPlan> plans)
            throws IOException, InterruptedException {
        final Set<BenchmarkModule> modules = new LinkedHashSet<>();
        for (final ForkPlan plan : plans) {
            modules.add(runner.module(arm, plan));
        }
        return List.copyOf(modules);
    }

    /** Returns a remark that names the settings of the build that the benchmarks do not follow; none if there are none. */
    private static List<String> ignoredSettings(final ForkRunner runner, final Arm arm, final List<ForkPlan> plans)
            throws IOException, InterruptedException {
        final Set<String> names = new LinkedHashSet<>();
        for (final ForkPlan plan : plans) {
            names.addAll(runner.ignored(arm, plan));
        }
        return names.isEmpty()
                ? List.of()
                : List.of("these settings of the build are not followed: " + String.join(", ", names));
    }

    private List<String> wanted() {
        return options.wanted.isEmpty() ? List.of("") : options.wanted;
    }

    private List<ForkPlan> choose(final List<JmhBenchmark> all) throws IOException {
        if (all.isEmpty()) {
            throw new IOException("no JMH benchmarks were built: project=" + root.toAbsolutePath()
                    + "; check that jmh-generator-annprocess is an annotation processor, and whether the benchmarks need a profile."
                    + " From JDK 23 on, a processor among the dependencies needs -Dmaven.compiler.proc=full, or javac's -proc:full."
                    + " jmh-maven-plugin adds that processor only to its own run."
                    + " If they are a project of their own, run this command in its folder");
        }
        final BenchmarkChoice choice = new BenchmarkChoice(all);
        final ForkEffort effort = new ForkEffort(options.warmupIterations, options.iterations, options.iterationMs);
        return declared(
                choice.exclude(
                        ForkPlan.distinct(wanted().stream()
                                .flatMap(one -> choice.find(one, effort).stream())
                                .toList()),
                        options.unwanted),
                all);
    }

    private List<ForkPlan> declared(final List<ForkPlan> plans, final List<JmhBenchmark> listed) {
        return options.setsWarmup()
                ? plans
                : plans.stream().map(plan -> plan.declaredIn(listed)).toList();
    }

    ComparisonPlan plan(final List<ForkPlan> benchmarks) {
        final Question question = Question.ofPercent(options.margin);
        final double neededSeconds = new ComparisonPlan(benchmarks, 0, question, Map.of()).ampleSeconds();
        final double minutes = Objects.requireNonNullElse(
                options.minutes, Math.max(USUAL_MINUTES, Math.ceil(neededSeconds / SECONDS_PER_MINUTE)));
        final Map<String, String> settings = new LinkedHashMap<>();
        settings.put(
                "compare.benchmarks", benchmarks.stream().map(ForkPlan::text).collect(Collectors.joining(";")));
        settings.put("compare.warmup.iterations", Integer.toString(options.warmupIterations));
        settings.put("compare.iterations", Integer.toString(options.iterations));
        settings.put("compare.iteration.ms", Integer.toString(options.iterationMs));
        settings.put("compare.minutes", Double.toString(minutes));
        settings.put("compare.margin", Percent.unsigned(question.margin()));
        settings.putAll(options.recorded());
        if (options.isMaven) {
            settings.put(ComparisonRecord.BY_MAVEN, "true");
        }
        return new ComparisonPlan(benchmarks, SECONDS_PER_MINUTE * minutes, question, settings);
    }
}
