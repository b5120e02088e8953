package io.balsa.bench;

import io.balsa.bench.compare.ComparisonPlans;
import io.balsa.bench.profile.BenchSetting;
import io.balsa.bench.profile.BenchSettings;
import io.balsa.bench.profile.Profile;
import io.balsa.compare.SideBySide;
import io.balsa.compare.SlowdownSearch;
import io.balsa.compare.build.Commits;
import io.balsa.compare.fork.Arm;
import io.balsa.compare.history.HistoryRecorder;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Finds the commit that made a benchmark slower. */
@Command(
        name = "bisect",
        description = {
            "Finds the commit between GOOD and BAD that made one benchmark slower. Each step compares a commit with"
                    + " GOOD. If several commits made the benchmark slower, the search finds the commit that caused"
                    + " most of the slowdown. It steps around commits that do not build or run.",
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

    private BisectCommand() {}

    @Override
    public Integer call() throws IOException, InterruptedException {
        final Path home = Path.of(System.getProperty("balsa.home", ""));
        options.select(named);
        final BenchSettings settings = options.settings(home);
        final int benchmarks = ComparisonPlans.of(settings).benchmarks().size();
        if (benchmarks != 1) {
            throw new ParameterException(
                    spec.commandLine(), "name exactly one benchmark with --benchmarks: found=" + benchmarks);
        }
        options.measuresAll = true; // Each step needs a verdict, even if a profile has named the benchmark.
        final Profile profile = options.profile(home);
        final Comparisons comparisons = options.open(home, profile);
        final Commits commits = new Commits(home);
        if (commits.resolve(bad).equals(comparisons.suite().environment().commit())) {
            options.checkBenchmarks(settings);
        }

        final SlowdownSearch.Step step = (start, commit, marginPercent) -> {
            final Profile asked = new Profile(
                    profile.name(),
                    settings.with(BenchSetting.COMPARE_MARGIN, Double.toString(marginPercent)),
                    profile.nodes());
            final Arm armA = comparisons.builder().build("A", start);
            final Arm armB = comparisons.builder().build("B", commit);
            final SideBySide.Found found = options.open(home, asked)
                    .ofBenchmarks(Comparisons.words("bisect", armA, armB), armA, armB, List.of());
            if (found.record().problems().isEmpty()) {
                ComparisonOutcome.remember(
                        home, 0, () -> new HistoryRecorder(home).addComparison(found.directory(), found.record()));
            }
            return found.record();
        };
        return new SlowdownSearch(commits, commit -> comparisons.builder().build("B", commit), step)
                .run(good, bad, settings.seconds(BenchSetting.COMPARE_MARGIN))
                .exitCode();
    }
}
