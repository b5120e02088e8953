package io.balsa.compare;

import io.balsa.compare.build.BenchmarkCode;
import io.balsa.compare.build.BuildDigest;
import io.balsa.compare.build.DataFiles;
import io.balsa.compare.build.Edits;
import io.balsa.compare.build.SameBytes;
import io.balsa.compare.comparison.Comparison;
import io.balsa.compare.comparison.ComparisonDirectory;
import io.balsa.compare.comparison.ComparisonPlan;
import io.balsa.compare.comparison.ComparisonRecord;
import io.balsa.compare.comparison.ComparisonRecord.Kind;
import io.balsa.compare.comparison.RecordedArms;
import io.balsa.compare.comparison.Suite;
import io.balsa.compare.fork.Arm;
import io.balsa.compare.fork.ForkPlan;
import io.balsa.compare.platform.Interruption;
import io.balsa.compare.platform.Progress;
import io.balsa.compare.platform.RunningTime;
import io.balsa.compare.platform.ScratchFolder;
import io.balsa.compare.platform.Terminal;
import io.balsa.compare.reach.Request;
import io.balsa.compare.reach.Scope;
import io.balsa.compare.reach.Survey;
import io.balsa.compare.reach.TrialRuns;
import io.balsa.compare.report.comparison.ComparisonReport;
import io.balsa.compare.report.comparison.PlanText;
import io.balsa.compare.verdict.NoiseHistory;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Compares two builds by running their benchmarks alternately. All commands for such comparisons use this class.
 *
 * <p>Threading: one thread.
 */
public final class SideBySide {
    private final Suite suite;
    private final NoiseHistory noise;
    private final Path comparisons;
    private ComparisonPlan plan;
    private @Nullable Request request;
    private Function<List<ForkPlan>, ComparisonPlan> planner = chosen -> plan;
    private boolean resumes;
    private Edits edits = Edits.UNKNOWN;

    /**
     * Creates a comparison.
     *
     * @param plan the benchmarks and the time for them
     * @param comparisons parent directory; each comparison creates its own directory there
     */
    public SideBySide(final Suite suite, final ComparisonPlan plan, final Path comparisons) throws IOException {
        this.suite = suite;
        this.plan = plan;
        this.comparisons = comparisons;
        noise = suite.noise().history();
    }

    /** Sets whether to continue the latest comparison of the same builds, instead of starting a new one. */
    public SideBySide resuming(final boolean wanted) {
        resumes = wanted;
        return this;
    }

    /** Names the sources that differ between the builds. Without them, only the built classes and resources are examined. */
    public SideBySide knowing(final Edits sources) {
        edits = sources;
        return this;
    }

    /**
     * Lets the change choose among the benchmarks, and makes the verdict say what it covers.
     *
     * @param plans returns the plan for the chosen benchmarks
     */
    public SideBySide choosing(final Request wanted, final Function<List<ForkPlan>, ComparisonPlan> plans) {
        request = wanted;
        planner = plans;
        return this;
    }

    /** Prints each benchmark that {@link #compare} would measure, a tab, and the reason. All other lines go to the error stream. */
    public void list(final Arm armA, final Arm armB, final List<String> remarks)
            throws IOException, InterruptedException {
        final Scope scope = survey(Objects.requireNonNull(request), armA, armB, System.err);
        narrow(scope);
        plan.benchmarks()
                .forEach(one ->
                        System.out.println(one.text() + "\t" + scope.chosen().get(one.key())));
        Stream.concat(scope.preview().stream(), remarks.stream()).forEach(System.err::println);
    }

    private Scope survey(final Request wanted, final Arm armA, final Arm armB, final PrintStream out)
            throws IOException, InterruptedException {
        try (ScratchFolder scratch = ScratchFolder.create(Files.createDirectories(comparisons))) {
            return Survey.of(armA, armB, edits, wanted, new TrialRuns(suite.jar(), scratch.path(), out::println));
        }
    }

    /** The settings still name all candidates, so that {@code --resume} finds the comparison without another survey. */
    private void narrow(final Scope scope) {
        final Map<String, ForkPlan> candidates =
                plan.benchmarks().stream().collect(Collectors.toMap(ForkPlan::key, one -> one));
        final List<ForkPlan> chosen =
                scope.chosen().keySet().stream().map(candidates::get).toList();
        if (chosen.isEmpty()) {
            plan = new ComparisonPlan(chosen, 0, plan.question(), plan.settings());
            return;
        }
        final ComparisonPlan timed = planner.apply(chosen);
        final Map<String, String> settings = new LinkedHashMap<>(timed.settings());
        settings.computeIfPresent(
                "compare.benchmarks", (key, some) -> plan.settings().get(key));
        plan = new ComparisonPlan(chosen, timed.seconds(), timed.question(), settings);
    }

    /** The result of a comparison, and the directory that holds its files. */
    public record Found(ComparisonDirectory directory, ComparisonRecord record) {}

    /**
     * Prints what will run, and runs it.
     *
     * @param words text to append to the name of the comparison's directory
     * @param remarks notes that the report shows with the verdicts, one per line
     */
    public Found compare(
            final Kind kind, final String words, final Arm armA, final Arm armB, final List<String> remarks)
            throws IOException, InterruptedException {
        final String what = armB.label() + " against " + armA.label();
        final String builds =
                BuildDigest.of(armA.jar()) + "\n" + BuildDigest.of(armB.jar()) + "\n" + DataFiles.digest(armA, armB);
        if (resumes) {
            final ComparisonDirectory earlier = ComparisonDirectory.latest(comparisons, builds, plan.settings())
                    .orElseThrow(() -> new IOException("nothing to resume: these two builds were never compared with"
                            + " these settings: directory=" + comparisons + "; run the command without --resume"));
            Optional.ofNullable(earlier.read().scope()).ifPresent(this::narrow);
            final Begun again = begin(earlier, "continued: " + what, plan.secondsAtMost());
            return again.finish(() -> again.comparison().resume(armA, armB, again.progress()));
        }
        final Scope scope = request == null ? null : survey(request, armA, armB, System.out);
        if (scope != null) {
            narrow(scope);
            scope.preview().forEach(System.out::println);
        }
        final Begun begun = begin(words, what, plan.secondsAtMost());
        begun.directory().writeBuilds(builds);
        if (plan.fewestSeconds() > plan.seconds()) {
            System.out.printf(
                    Locale.ROOT,
                    "the time is short: a verdict on each benchmark needs about %.0f s%n",
                    plan.fewestSeconds());
        }
        remarks.stream().filter(SameBytes::isOwn).forEach(System.out::println);
        plan.cuts(2).forEach(System.out::println);
        final List<String> all = new ArrayList<>(remarks);
        all.addAll(BenchmarkCode.edits(armA, armB, plan.benchmarks()));
        return begun.finish(() -> begun.comparison().run(kind, armA, armB, all, scope, begun.progress()));
    }

    /**
     * Runs three copies of a build in turns, one of them artificially slowed down.
     *
     * @param blocks number of forks of each copy
     */
    public Found record(final String words, final RecordedArms arms, final int blocks)
            throws IOException, InterruptedException {
        final Begun begun = begin(
                words,
                arms.one().label() + " against itself and against a slowed copy, " + blocks + " forks of each copy",
                plan.longestSecondsOf(3 * blocks));
        return new Found(begun.directory(), begun.comparison().record(arms, blocks, begun.progress()));
    }

    /** A new or continued comparison, ready to run. */
    private record Begun(ComparisonDirectory directory, Comparison comparison, Progress progress) {
        Found finish(final Interruption.Work<ComparisonRecord> work) throws IOException, InterruptedException {
            final Interruption.Report report = () -> {
                comparison.cutShort();
                ComparisonReport.tell(directory, System.out);
            };
            return new Found(directory, Interruption.reporting(report, work));
        }
    }

    private Begun begin(final String words, final String what, final double seconds) throws IOException {
        return begin(ComparisonDirectory.create(comparisons, Instant.now(), words), what, seconds);
    }

    private Begun begin(final ComparisonDirectory directory, final String what, final double seconds) {
        if (!plan.benchmarks().isEmpty()) {
            System.out.print(PlanText.of(plan));
            System.out.printf(Locale.ROOT, "%s; takes up to %.0f s; results in %s%n", what, seconds, directory.path());
        }
        return new Begun(
                directory,
                new Comparison(directory, suite, Instant.now(), noise, plan, edits),
                new Progress(System.out, Terminal.isStandardOutput(), RunningTime.OWN::nowNs, seconds));
    }
}
