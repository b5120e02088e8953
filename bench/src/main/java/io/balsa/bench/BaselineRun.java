package io.balsa.bench;

import io.balsa.bench.compare.BaselineBuilds;
import io.balsa.bench.compare.ComparisonPlans;
import io.balsa.bench.compare.LoadComparison;
import io.balsa.bench.load.Workloads;
import io.balsa.bench.profile.BenchSetting;
import io.balsa.bench.profile.BenchSettings;
import io.balsa.bench.profile.Profile;
import io.balsa.compare.SharedOptions;
import io.balsa.compare.SideBySide;
import io.balsa.compare.build.Edits;
import io.balsa.compare.comparison.Baseline;
import io.balsa.compare.comparison.Comparison;
import io.balsa.compare.comparison.ComparisonDirectory;
import io.balsa.compare.comparison.ComparisonPlan;
import io.balsa.compare.comparison.ComparisonRecord;
import io.balsa.compare.comparison.NoiseStore;
import io.balsa.compare.comparison.Suite;
import io.balsa.compare.environment.Environment;
import io.balsa.compare.fork.Arm;
import io.balsa.compare.fork.ForkRecord;
import io.balsa.compare.history.HistoryFile;
import io.balsa.compare.history.HistoryRecorder;
import io.balsa.compare.platform.Progress;
import io.balsa.compare.platform.RunningTime;
import io.balsa.compare.platform.Terminal;
import io.balsa.compare.report.comparison.PlanText;
import io.balsa.compare.verdict.ForkPairs;
import io.balsa.compare.verdict.NoiseHistory;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.ParameterException;

/** The part of a run that saves a baseline, or compares the current build with a saved baseline. */
final class BaselineRun {
    private final CommandLine command;
    private final Path home;
    private final Profile profile;
    private final BenchSettings settings;
    private final @Nullable String save;
    private final @Nullable String baseline;
    private final boolean resumes;

    /**
     * Creates the baseline step of a run from the command's options.
     *
     * @param save name of the baseline to save; null or blank for none
     * @param baseline name of the baseline to compare with; blank or null for none
     * @param resumes whether to continue the latest comparison of the same two builds
     */
    BaselineRun(
            final CommandLine command,
            final Path home,
            final Profile profile,
            final @Nullable String save,
            final @Nullable String baseline,
            final boolean resumes) {
        this.command = command;
        this.home = home;
        this.profile = profile;
        this.save = name("--save", save);
        this.baseline = name("--baseline", baseline);
        settings = (this.save == null && this.baseline == null) || !Workloads.isBuiltIn(profile.settings())
                ? profile.settings()
                : profile.settings()
                        .with(
                                BenchSetting.COMPARE_BENCHMARKS,
                                String.join(";", new WantedBenchmarks(command).of(profile.settings())));
        this.resumes = resumes;
        if (this.baseline != null && !Workloads.isBuiltIn(settings) && !LoadComparison.isWanted(settings)) {
            throw new ParameterException(
                    command, "--baseline: no load to compare; set turns.loads in the profile, such as closed-256");
        }
    }

    private @Nullable String name(final String option, final @Nullable String given) {
        if (given == null || given.isBlank()) {
            return null;
        }
        if (!Baseline.isName(given)) {
            throw new ParameterException(
                    command,
                    option + ": not a valid name: found=" + given + ", expected=letters, digits, '.', '_', '-'");
        }
        return given;
    }

    /** Returns whether there is a baseline to save or to compare with. */
    boolean isWanted() {
        return save != null || baseline != null;
    }

    /**
     * Prepares the comparison. If the baseline cannot be used, this method fails at once, so that the run does not first
     * measure for minutes.
     *
     * @param dataPlace an existing directory
     * @param options how the comparison judges allocation
     * @return the task to execute at the end of the run; the task returns an exit code
     */
    Callable<Integer> prepare(final Path dataPlace, final SharedOptions options)
            throws IOException, InterruptedException {
        if (!isWanted()) {
            return () -> 0;
        }
        options.resumes = resumes;
        if (!Workloads.isBuiltIn(settings)) {
            return new ServiceComparison(home, profile, dataPlace, options).ofBaselines(save, baseline);
        }
        final Suite suite = Suite.find(home, dataPlace);
        final Comparisons comparisons = new Comparisons(
                suite,
                new Profile(profile.name(), settings, profile.nodes()),
                suite.results().resolve("comparisons"),
                options);
        if (baseline == null) {
            return () -> alone(comparisons, null);
        }
        final BaselineBuilds builds = new BaselineBuilds(home, comparisons.builder());
        final Baseline then = builds.load(suite, baseline);
        then.environment()
                .differencesTo(suite.environment())
                .forEach(difference -> System.out.println(
                        "WARNING: the environment has changed since the baseline was saved: " + difference));
        final Optional<Arm> earlier = builds.find(then, "A");
        if (earlier.isPresent()) {
            final BenchSettings candidates = settings.with(
                    BenchSetting.COMPARE_BENCHMARKS,
                    String.join(";", new WantedBenchmarks(command).candidates(settings)));
            final Profile choosing = new Profile(profile.name(), candidates, profile.nodes());
            return () -> inTurns(new Comparisons(suite, choosing, comparisons.folder(), options), earlier.get());
        }
        if (resumes) {
            throw new IOException("nothing to resume: the build of this baseline no longer exists: name=" + baseline
                    + "; compare without --resume");
        }
        System.out.println("WARNING: the build of baseline " + then.name() + " no longer exists: commit="
                + then.environment().commit7() + (then.environment().dirty() ? " with local changes" : "")
                + "; its saved results are used, so only large changes are detected, and no clusters are compared");
        return () -> alone(comparisons, then);
    }

    /**
     * Returns the known noise of a machine: how much results vary when the code is the same. The data comes from recordings of identical
     * code, and from baselines.
     */
    static NoiseHistory noise(final Path results, final Environment machine) throws IOException {
        return new NoiseStore(results, machine).history().with(new HistoryFile(results).sessions(machine));
    }

    /** Runs the baseline's build and the current build in turns: first their benchmarks, then their clusters. */
    private int inTurns(final Comparisons comparisons, final Arm earlier) throws IOException, InterruptedException {
        final SideBySide.Found found = comparisons.ofBenchmarks(
                "baseline-" + baseline, earlier, comparisons.suite().here("B"), List.of());
        final int time = ComparisonOutcome.conclude(home, found);
        final int load = comparisons.checkClusters(earlier);
        // The first verdict has scrolled out of the terminal by now.
        System.out.println("against baseline " + baseline + ": " + ComparisonOutcome.words(time, load, settings));
        return ComparisonOutcome.worse(ComparisonOutcome.worse(time, load), save(comparisons, found));
    }

    /** Runs the current build alone. If there is a baseline, compares the results with the baseline's saved results. */
    private int alone(final Comparisons comparisons, final @Nullable Baseline then)
            throws IOException, InterruptedException {
        final Suite suite = comparisons.suite();
        final Instant startedAt = Instant.now();
        final ComparisonDirectory directory = ComparisonDirectory.create(
                comparisons.folder(), startedAt, "baseline-" + (then == null ? save : then.name()));
        final int count = settings.integer(BenchSetting.BASELINE_FORKS);
        final ComparisonPlan plan = ComparisonPlans.of(settings);
        final Arm arm = suite.here("B");
        final Comparison comparison = new Comparison(
                directory, suite, startedAt, noise(suite.results(), suite.environment()), plan, Edits.UNKNOWN);
        final double seconds = plan.longestSecondsOf(count);
        System.out.print(PlanText.of(plan));
        System.out.printf("%d forks per benchmark, up to %.0f s, results in %s%n", count, seconds, directory.path());
        final Progress progress =
                new Progress(System.out, Terminal.isStandardOutput(), RunningTime.OWN::nowNs, seconds);
        final ComparisonRecord begun = then == null ? null : comparison.begin(then, arm, count);
        final List<ForkRecord> forks = comparison.run(arm, count, progress);
        final int remembered = forks.stream().allMatch(ForkPairs::measured)
                ? ComparisonOutcome.remember(
                        home, 0, () -> new HistoryRecorder(home).addBaseline(directory, suite.environment(), forks))
                : 0;
        int code = 0;
        if (begun != null) {
            comparison.judge(begun, forks);
            code = withoutClusters(ComparisonOutcome.tell(directory));
        }
        return ComparisonOutcome.worse(ComparisonOutcome.worse(code, remembered), save(comparisons, forks));
    }

    /** Returns the exit code of a comparison with saved results. They have no loads, and a load that was not compared cannot pass. */
    int withoutClusters(final int time) {
        if (!LoadComparison.isWanted(settings)) {
            return time;
        }
        System.out.println(
                "against baseline " + baseline + ": " + ComparisonOutcome.words(time, Main.EXIT_UNDECIDED, settings)
                        + "; save the baseline again, or leave turns.loads empty");
        return ComparisonOutcome.worse(time, Main.EXIT_UNDECIDED);
    }

    /** Saves the forks of arm B and the current build as a baseline, if the user gave a name with {@code --save}. */
    int save(final Comparisons comparisons, final List<ForkRecord> forks) {
        return save(comparisons, forks, true);
    }

    /** Saves the new build of a comparison. If that needed no fork, the baseline has a build and no times. */
    int save(final Comparisons comparisons, final SideBySide.Found found) throws IOException {
        return save(comparisons, found.directory().readForks(), !found.record().needsNoFork());
    }

    private int save(final Comparisons comparisons, final List<ForkRecord> forks, final boolean needsForks) {
        if (save == null) {
            return 0;
        }
        final Suite suite = comparisons.suite();
        final Baseline made = new Baseline(
                save,
                suite.environment(),
                forks.stream().filter(fork -> fork.arm().equals("B")).toList());
        if (needsForks && made.forks().isEmpty()) {
            System.err.println(
                    "not saved as a baseline, because no fork ended in time: name=" + save + "; raise --minutes");
            return Main.EXIT_INVALID;
        }
        try {
            final Path directory = made.save(suite.results());
            new BaselineBuilds(home, comparisons.builder()).keep(made, suite.jar());
            System.out.println("baseline: " + directory.toAbsolutePath().normalize());
            return 0;
        } catch (final IOException e) {
            System.err.println(Main.reason(e));
            return Main.EXIT_INVALID;
        }
    }
}
