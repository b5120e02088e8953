package io.balsa.bench;

import io.balsa.bench.compare.ArmBuilder;
import io.balsa.bench.compare.ClusterBuilds;
import io.balsa.bench.compare.ComparisonPlans;
import io.balsa.bench.compare.LoadArm;
import io.balsa.bench.compare.LoadComparison;
import io.balsa.bench.profile.BenchSetting;
import io.balsa.bench.profile.BenchSettings;
import io.balsa.bench.profile.Profile;
import io.balsa.compare.CommonBenchmarks;
import io.balsa.compare.SharedOptions;
import io.balsa.compare.SideBySide;
import io.balsa.compare.build.Commits;
import io.balsa.compare.build.Edits;
import io.balsa.compare.build.SameBytes;
import io.balsa.compare.comparison.ComparisonPlan;
import io.balsa.compare.comparison.ComparisonRecord;
import io.balsa.compare.comparison.Suite;
import io.balsa.compare.environment.Environment;
import io.balsa.compare.fork.Arm;
import io.balsa.compare.fork.BenchmarkLister;
import io.balsa.compare.fork.BenchmarkModule;
import io.balsa.compare.fork.ForkPlan;
import io.balsa.compare.fork.ForkRunner;
import io.balsa.compare.fork.JmhBenchmark;
import io.balsa.compare.platform.ScratchFolder;
import io.balsa.compare.reach.Request;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Connects the commands to the engine of Versus. It supplies Balsa's builds, the settings of a profile, and the folder {@code results}.
 *
 * @param profile the settings, with those of the command line
 * @param folder parent directory of all comparisons
 * @param options the options that have no setting in a profile
 */
record Comparisons(Suite suite, Profile profile, Path folder, SharedOptions options) implements ClusterBuilds {
    private static final double MOST_MINUTES = 1_440;

    ArmBuilder builder() {
        return new ArmBuilder(suite, (options.lists ? System.err : System.out)::println);
    }

    ComparisonPlan plan() {
        return ComparisonPlans.of(profile.settings(), options.recorded());
    }

    SideBySide sides() throws IOException {
        return new SideBySide(suite, plan(), folder).resuming(options.resumes);
    }

    /** Returns the end of a directory's name. */
    static String words(final String verb, final Arm armA, final Arm armB) {
        return verb + "-" + armA.commit7() + "-" + armB.commit7();
    }

    SideBySide.Found ofBenchmarks(final String words, final Arm armA, final Arm armB, final List<String> remarks)
            throws IOException, InterruptedException {
        final List<String> all = new ArrayList<>(remarks);
        if (armA.javaHome().equals(armB.javaHome()) && armA.addedArguments().equals(armB.addedArguments())) {
            final boolean hasEdits = !armA.commit().equals(armB.commit()) || armA.dirty() != armB.dirty();
            all.addAll(SameBytes.remarks(
                    armA, BenchmarkModule.of(armA.jar()), armB, BenchmarkModule.of(armB.jar()), hasEdits));
        }
        return choosing(armA, armB, all).compare(ComparisonRecord.Kind.BRANCHES, words, armA, armB, all);
    }

    /**
     * Prepares a comparison of the benchmarks that the options name, or else of those that run changed code.
     *
     * @param remarks receives the benchmarks that only one build has
     */
    SideBySide choosing(final Arm armA, final Arm armB, final List<String> remarks)
            throws IOException, InterruptedException {
        final List<ForkPlan> wanted = plan().benchmarks();
        final List<ForkPlan> common = options.wanted.isEmpty() ? common(wanted, armA, armB, remarks) : wanted;
        final int total = options.wanted.isEmpty()
                ? wanted.size()
                : ForkPlan.distinct(
                                Stream.concat(WantedBenchmarks.typical(profile.settings()).stream(), wanted.stream())
                                        .toList())
                        .size();
        final Edits edits = commits().edits(armA, armB, options.allowsIdentical);
        return sides().knowing(edits.withoutOtherCopies())
                .choosing(new Request(common, total, common.size() == wanted.size(), options.demand()), this::planOf);
    }

    private List<ForkPlan> common(
            final List<ForkPlan> wanted, final Arm armA, final Arm armB, final List<String> remarks)
            throws IOException, InterruptedException {
        try (ScratchFolder scratch = ScratchFolder.create(folder)) {
            final ForkRunner runner = new ForkRunner(suite.jar(), scratch.path());
            final List<JmhBenchmark> today = runner.benchmarks(armB);
            return CommonBenchmarks.of(
                    CommonBenchmarks.of(wanted, today, BenchmarkLister.here(), remarks),
                    runner.benchmarks(armA),
                    today,
                    remarks);
        }
    }

    private ComparisonPlan planOf(final List<ForkPlan> chosen) {
        final BenchSettings settings = profile.settings()
                .with(
                        BenchSetting.COMPARE_BENCHMARKS,
                        chosen.stream().map(ForkPlan::text).collect(Collectors.joining(";")));
        return ComparisonPlans.of(options.minutes == null ? withAmpleTime(settings) : settings, options.recorded());
    }

    /** Raises the time limit of a profile, if its benchmarks are too many for it. */
    static BenchSettings withAmpleTime(final BenchSettings settings) {
        final double needed =
                Math.min(MOST_MINUTES, Math.ceil(ComparisonPlans.of(settings).ampleSeconds() / 60));
        return needed > settings.seconds(BenchSetting.COMPARE_MINUTES)
                ? settings.with(BenchSetting.COMPARE_MINUTES, Double.toString(needed))
                : settings;
    }

    @Override
    public Commits commits() {
        return new Commits(suite.home());
    }

    @Override
    public Environment environment() {
        return suite.environment();
    }

    @Override
    public Arm build(final String name, final String revision) throws IOException, InterruptedException {
        return builder().build(name, revision);
    }

    @Override
    public Arm base(final String from, final String to, final List<String> remarks)
            throws IOException, InterruptedException {
        return builder().base(from, to, remarks);
    }

    @Override
    public LoadArm cluster(final Arm build) throws IOException {
        return LoadArm.of(build, profile, "", suite.jar());
    }

    LoadComparison ofClusters() {
        return new LoadComparison(
                profile,
                options.recorded(),
                suite.environment(),
                folder,
                Path.of(suite.environment().dataDisk().directory()));
    }

    /**
     * Compares the cluster of this work tree with that of an earlier build, as one of several checks.
     *
     * @return the exit code; 0 if the profile names no load
     */
    int checkClusters(final Arm earlier) throws InterruptedException {
        if (!LoadComparison.isWanted(profile.settings())) {
            return 0;
        }
        final Arm here = suite.here("B");
        try {
            return ComparisonOutcome.conclude(
                    suite.home(),
                    ofClusters()
                            .compare(
                                    ComparisonRecord.Kind.BRANCHES,
                                    words("ab", earlier, here),
                                    cluster(earlier),
                                    cluster(here),
                                    options.resumes));
        } catch (final IOException e) {
            // An exception would hide the other checks.
            System.err.println("clusters not compared: " + Main.reason(e) + "; to skip them, leave turns.loads empty");
            return Main.EXIT_INVALID;
        }
    }

    /** Gives benchmarks and clusters half of the time each, if both are compared. */
    static BenchSettings sharingTime(final BenchSettings settings) {
        return LoadComparison.isWanted(settings)
                ? settings.with(
                        BenchSetting.COMPARE_MINUTES,
                        Double.toString(settings.seconds(BenchSetting.COMPARE_MINUTES) / 2))
                : settings;
    }
}
