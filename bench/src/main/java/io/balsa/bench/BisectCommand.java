package io.balsa.bench;

import io.balsa.bench.compare.ClusterBuilds;
import io.balsa.bench.compare.ComparisonPlans;
import io.balsa.bench.compare.LoadArm;
import io.balsa.bench.compare.LoadComparison;
import io.balsa.bench.profile.BenchSetting;
import io.balsa.bench.profile.BenchSettings;
import io.balsa.bench.profile.Profile;
import io.balsa.compare.SideBySide;
import io.balsa.compare.SlowdownSearch;
import io.balsa.compare.build.Commits;
import io.balsa.compare.comparison.ComparisonRecord;
import io.balsa.compare.comparison.Slowdown;
import io.balsa.compare.fork.Arm;
import io.balsa.compare.history.HistoryRecorder;
import io.balsa.compare.verdict.Starts;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Finds the commit that made a benchmark or a cluster slower. */
@Command(
        name = "bisect",
        description = {
            "Finds the commit between GOOD and BAD that made one benchmark slower, or with --load a cluster. Each step"
                    + " compares a commit with GOOD, for at most --minutes. If several commits added to the slowdown, the"
                    + " search finds the commit that caused most of it. It steps around commits that do not build or run.",
            "Exit codes: 1 if the commit was found; 2 if BAD is not clearly slower, or several commits are left; 3 if"
                    + " GOOD or BAD does not build or run; 64 for a usage error."
        },
        mixinStandardHelpOptions = true,
        sortOptions = false)
final class BisectCommand implements Callable<Integer> {
    @Spec
    private CommandSpec spec;

    @Parameters(index = "0", paramLabel = "GOOD", description = "A commit without the slowdown.")
    private String good;

    @Parameters(
            index = "1",
            arity = "0..1",
            paramLabel = "BAD",
            defaultValue = "HEAD",
            description = "A commit with the slowdown. Default: HEAD.")
    private String bad;

    @Parameters(index = "2", arity = "0..1", paramLabel = "BENCHMARK", description = "The same as --benchmarks.")
    private List<String> named = new ArrayList<>();

    @Mixin
    private CompareOptions options;

    @Option(
            names = "--load",
            description = "Compare clusters, as compare --load does. The search follows the figure that BAD has made"
                    + " worst: rate, p50, p99 or processor time. For your own service, this is the default.")
    private boolean isLoad;

    @Mixin
    private LoadOptions load;

    private BisectCommand() {}

    @Override
    public Integer call() throws IOException, InterruptedException {
        final Path home = Path.of(System.getProperty("balsa.home", ""));
        options.measuresClusters = isLoad || ServiceOptions.of(spec).isPresent();
        load.rejectOthers(options.measuresClusters);
        return options.measuresClusters ? searchClusters(home) : searchBenchmarks(home);
    }

    private int searchClusters(final Path home) throws IOException, InterruptedException {
        if (!named.isEmpty()) {
            throw new ParameterException(spec.commandLine(), "--load takes no benchmarks: found=" + named);
        }
        final Profile profile = load.checked(options.profile(home));
        options.ignore(List.of("--allocation", "--allocation-margin"), "the search follows a time");
        options.allocation = "report";
        final Path folder = options.folder(home);
        final ClusterBuilds builds = Projects.open(spec, home, profile, folder);
        return new SlowdownSearch(
                        builds.commits(),
                        commit -> builds.build("B", commit),
                        new ClusterStep(home, folder, profile, builds, options.recorded()))
                .run(good, bad, profile.settings().number(BenchSetting.TURNS_MARGIN))
                .exitCode();
    }

    /** Compares the clusters of two commits. */
    private record ClusterStep(
            Path home, Path folder, Profile profile, ClusterBuilds builds, Map<String, String> options)
            implements SlowdownSearch.Step {
        @Override
        public ComparisonRecord compare(final String start, final String commit, final double marginPercent)
                throws IOException, InterruptedException {
            return run(comparison(marginPercent), start, commit);
        }

        /** Another slowdown must not end the comparison while the figure of the search is still open. */
        @Override
        public ComparisonRecord compare(final String start, final String commit, final Slowdown seen)
                throws IOException, InterruptedException {
            return run(
                    comparison(seen.marginPercent())
                            .until((soFar, loads) -> Starts.isCertain(loads, soFar.question(), seen.key()::equals)),
                    start,
                    commit);
        }

        private LoadComparison comparison(final double marginPercent) {
            return new LoadComparison(
                    with(profile, BenchSetting.TURNS_MARGIN, marginPercent),
                    options,
                    builds.environment(),
                    folder,
                    folder);
        }

        private ComparisonRecord run(final LoadComparison comparison, final String start, final String commit)
                throws IOException, InterruptedException {
            final LoadArm armB = builds.cluster(builds.build("B", commit));
            final LoadArm armA = builds.cluster(builds.build("A", start));
            final String words = Comparisons.words("bisect", armA.build(), armB.build());
            return remembered(home, comparison.compare(ComparisonRecord.Kind.BRANCHES, words, armA, armB, false));
        }
    }

    private static Profile with(final Profile profile, final BenchSetting margin, final double percent) {
        return new Profile(profile.name(), profile.settings().with(margin, Double.toString(percent)), profile.nodes());
    }

    private static ComparisonRecord remembered(final Path home, final SideBySide.Found found) {
        if (found.record().problems().isEmpty()) {
            ComparisonOutcome.remember(
                    home, 0, () -> new HistoryRecorder(home).addComparison(found.directory(), found.record()));
        }
        return found.record();
    }

    private int searchBenchmarks(final Path home) throws IOException, InterruptedException {
        options.select(named);
        final BenchSettings settings = options.settings(home);
        final int benchmarks = ComparisonPlans.of(settings).benchmarks().size();
        if (benchmarks != 1) {
            throw new ParameterException(
                    spec.commandLine(),
                    "name exactly one benchmark with --benchmarks, or use --load: found=" + benchmarks);
        }
        options.measuresAll = true; // Each step needs a verdict, even if a profile has named the benchmark.
        final Profile profile = options.profile(home);
        final Comparisons comparisons = options.open(home, profile);
        final Commits commits = new Commits(home);
        if (commits.resolve(bad).equals(comparisons.suite().environment().commit())) {
            options.checkBenchmarks(settings);
        }

        final SlowdownSearch.Step step = (start, commit, marginPercent) -> {
            final Arm armA = comparisons.builder().build("A", start);
            final Arm armB = comparisons.builder().build("B", commit);
            return remembered(
                    home,
                    options.open(home, with(profile, BenchSetting.COMPARE_MARGIN, marginPercent))
                            .ofBenchmarks(Comparisons.words("bisect", armA, armB), armA, armB, List.of()));
        };
        return new SlowdownSearch(commits, commit -> comparisons.builder().build("B", commit), step)
                .run(good, bad, settings.seconds(BenchSetting.COMPARE_MARGIN))
                .exitCode();
    }
}
