package io.balsa.bench;

import io.balsa.bench.compare.ArmBuilder;
import io.balsa.bench.compare.ComparisonPlans;
import io.balsa.bench.profile.BenchSettings;
import io.balsa.compare.SideBySide;
import io.balsa.compare.SlowdownSearch;
import io.balsa.compare.build.Commits;
import io.balsa.compare.comparison.ComparisonRecord;
import io.balsa.compare.comparison.Suite;
import io.balsa.compare.fork.Arm;
import io.balsa.compare.history.HistoryRecorder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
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
                    + " most of the slowdown.",
            "Exit codes: 1 if the commit was found; 2 if BAD is not clearly slower, or a step was inconclusive; 3 if"
                    + " a step was invalid; 64 for a usage error."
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

    @Mixin
    private CompareOptions options;

    private BisectCommand() {}

    @Override
    public Integer call() throws IOException, InterruptedException {
        final Path home = Path.of(System.getProperty("balsa.home", ""));
        final BenchSettings settings = options.settings(home);
        final int benchmarks = ComparisonPlans.of(settings).benchmarks().size();
        if (benchmarks != 1) {
            throw new ParameterException(
                    spec.commandLine(), "name exactly one benchmark with --benchmark: found=" + benchmarks);
        }
        final Path comparisons = options.comparisons(home);
        Files.createDirectories(comparisons);
        final Suite suite = Suite.find(home, comparisons);
        final ArmBuilder builder = new ArmBuilder(suite, System.out::println);
        final Commits commits = new Commits(home);
        if (commits.resolve(bad).equals(suite.environment().commit())) {
            options.checkBenchmarks(settings);
        }
        final SideBySide sides = new SideBySide(suite, ComparisonPlans.of(settings), comparisons);
        return SlowdownSearch.run(commits, good, bad, (start, commit) -> {
                    final Arm armA = builder.build("A", start);
                    final Arm armB = builder.build("B", commit);
                    final SideBySide.Found found = sides.compare(
                            ComparisonRecord.Kind.BRANCHES,
                            "bisect-" + armA.commit7() + "-" + armB.commit7(),
                            armA,
                            armB,
                            List.of());
                    if (found.record().problems().isEmpty()) {
                        ComparisonOutcome.remember(home, 0, () -> new HistoryRecorder(home)
                                .addComparison(found.directory(), found.record()));
                    }
                    return found.record();
                })
                .exitCode();
    }
}
