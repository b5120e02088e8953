package io.balsa.bench;

import io.balsa.bench.compare.ArmBuilder;
import io.balsa.bench.compare.BenchmarkEdits;
import io.balsa.bench.compare.ComparisonPlans;
import io.balsa.bench.profile.BenchSettings;
import io.balsa.compare.SideBySide;
import io.balsa.compare.comparison.ComparisonPlan;
import io.balsa.compare.comparison.ComparisonRecord;
import io.balsa.compare.comparison.Suite;
import io.balsa.compare.fork.Arm;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Compares two branches. */
@Command(
        name = "ab",
        description = {
            "Checks whether branch B is slower than branch A by more than a margin. Builds each branch once, and runs"
                    + " their benchmarks in turns, in separate JVMs.",
            "Exit codes: 0 B is faster or within the margin; 1 a benchmark REGRESSED; 2 inconclusive,"
                    + " more forks are needed; 3 the comparison is invalid; 64 usage error."
        },
        mixinStandardHelpOptions = true,
        sortOptions = false)
final class AbCommand implements Callable<Integer> {
    @Parameters(
            index = "0",
            paramLabel = "A",
            description = "The version to compare with: a branch, a tag or a commit.")
    private String revisionA;

    @Parameters(
            index = "1",
            arity = "0..1",
            paramLabel = "B",
            defaultValue = ArmBuilder.HERE,
            description =
                    "The version to check: a branch, a tag or a commit. The default, '.', is this work tree with its"
                            + " local changes.")
    private String revisionB;

    @Option(
            names = "--flames",
            description =
                    "Afterwards, draw a differential flame graph of each benchmark that REGRESSED or allocates more.")
    private boolean wantsFlames;

    @Option(names = "--resume", description = "Continue the latest comparison of the same two builds.")
    private boolean resumes;

    @Mixin
    private CompareOptions options;

    private AbCommand() {}

    @Override
    public Integer call() throws IOException, InterruptedException {
        final Path home = Path.of(System.getProperty("balsa.home", ""));
        final BenchSettings settings = options.settings(home);
        if (revisionB.equals(ArmBuilder.HERE)) {
            options.checkBenchmarks(settings);
        }
        return compare(home, settings, options.comparisons(home), revisionA, revisionB, wantsFlames, resumes);
    }

    /**
     * Compares two revisions and prints the result.
     *
     * @return the exit code
     */
    static int compare(
            final Path home,
            final BenchSettings settings,
            final Path comparisons,
            final String revisionA,
            final String revisionB,
            final boolean wantsFlames,
            final boolean resumes)
            throws IOException, InterruptedException {
        Files.createDirectories(comparisons);
        final ComparisonPlan plan = ComparisonPlans.of(settings);
        final Suite suite = Suite.find(home, comparisons);
        final ArmBuilder builder = new ArmBuilder(suite, System.out::println);
        final Arm armA = builder.build("A", revisionA);
        final Arm armB = builder.build("B", revisionB);
        final SideBySide.Found found = new SideBySide(suite, plan, comparisons)
                .resuming(resumes)
                .compare(
                        ComparisonRecord.Kind.BRANCHES,
                        "ab-" + armA.commit7() + "-" + armB.commit7(),
                        armA,
                        armB,
                        BenchmarkEdits.remarks(armA, armB, suite.jar(), plan.benchmarks()));
        final int code = ComparisonOutcome.conclude(home, found);
        if (wantsFlames) {
            RegressionFlames.draw(found.directory(), found.record(), suite, armA, armB, plan.benchmarks());
        }
        return code;
    }
}
