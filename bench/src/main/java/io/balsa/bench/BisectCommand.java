package io.balsa.bench;

import io.balsa.bench.compare.ArmBuilder;
import io.balsa.bench.compare.ComparisonPlans;
import io.balsa.bench.history.HistoryRecorder;
import io.balsa.bench.profile.BenchSettings;
import io.balsa.compare.SideBySide;
import io.balsa.compare.comparison.Bisection;
import io.balsa.compare.comparison.ComparisonRecord;
import io.balsa.compare.comparison.Slowdown;
import io.balsa.compare.comparison.Suite;
import io.balsa.compare.fork.Arm;
import io.balsa.compare.verdict.Estimate;
import io.balsa.compare.verdict.Outcome;
import io.balsa.compare.verdict.Verdict;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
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
        final String start = builder.start(good, bad);
        if (!start.equals(good)) {
            System.out.println(bad + " does not contain " + good + ", so the search starts at their common ancestor: "
                    + builder.describe(start));
        }
        final List<String> commits = builder.between(start, bad);
        if (builder.resolve(bad).equals(suite.environment().commit())) {
            options.checkBenchmarks(settings);
        }
        final Arm armA = builder.build("A", start);
        final SideBySide sides = new SideBySide(suite, ComparisonPlans.of(settings), comparisons);
        final Judge judge = (commit, left) -> {
            System.out.printf("%d commits left; %s%n", left, builder.describe(commit));
            return compare(home, sides, armA, builder.build("B", commit));
        };
        final Optional<Slowdown> seen =
                Slowdown.clearest(judge.verdicts(commits.get(commits.size() - 1), commits.size()));
        if (seen.isEmpty()) {
            System.out.println("nothing to search: " + bad + " is not clearly slower than " + start);
            return Main.EXIT_UNDECIDED;
        }
        final Bisection.Range found = new Bisection(commits, (commit, left) -> {
                    final Outcome outcome = seen.get().in(judge.verdicts(commit, left));
                    System.out.println("    " + words(outcome));
                    return outcome;
                })
                .run();
        if (found.isFound()) {
            System.out.println("made it slower: " + builder.describe(found.first()));
            return Main.EXIT_REGRESSION;
        }
        System.out.println("between " + builder.describe(found.first()) + " and " + builder.describe(found.last())
                + ": inconclusive at " + builder.describe(String.valueOf(found.undecided()))
                + "; raise --minutes");
        return Main.EXIT_UNDECIDED;
    }

    /** Compares a commit with the commit at which the search starts. */
    @FunctionalInterface
    private interface Judge {
        List<Verdict> verdicts(String commit, int left) throws IOException, InterruptedException;
    }

    private static List<Verdict> compare(final Path home, final SideBySide sides, final Arm armA, final Arm armB)
            throws IOException, InterruptedException {
        final SideBySide.Found found = sides.compare(
                ComparisonRecord.Kind.BRANCHES,
                "bisect-" + armA.commit7() + "-" + armB.commit7(),
                armA,
                armB,
                List.of());
        final ComparisonRecord record = found.record();
        if (ComparisonOutcome.exitCode(record) == Main.EXIT_INVALID) {
            throw new IOException(String.join("; ", record.problems()));
        }
        for (final Verdict verdict : record.verdicts()) {
            final Estimate estimate = verdict.estimate();
            System.out.printf(
                    Locale.ROOT,
                    "    %s: %s%n",
                    verdict.key(),
                    estimate == null
                            ? verdict.outcome()
                            : String.format(Locale.ROOT, "%+.1f%%", Estimate.percent(estimate.effect())));
        }
        record.remarks().forEach(remark -> System.out.println("    " + remark));
        if (record.problems().isEmpty()) {
            ComparisonOutcome.remember(
                    home, 0, () -> new HistoryRecorder(home).addComparison(found.directory(), record));
        }
        return record.verdicts();
    }

    private static String words(final Outcome outcome) {
        return switch (outcome) {
            case REGRESSED -> "it has the slowdown";
            case EQUIVALENT, IMPROVED -> "it does not have the slowdown";
            case INCONCLUSIVE, UNSTABLE -> "inconclusive: it may have the slowdown";
        };
    }
}
