package io.balsa.bench;

import io.balsa.bench.compare.ArmBuilder;
import io.balsa.bench.compare.BenchmarkEdits;
import io.balsa.bench.compare.ComparisonPlans;
import io.balsa.bench.compare.LoadArm;
import io.balsa.bench.compare.LoadComparison;
import io.balsa.bench.profile.BenchSettings;
import io.balsa.bench.profile.Profile;
import io.balsa.compare.SideBySide;
import io.balsa.compare.comparison.ComparisonPlan;
import io.balsa.compare.comparison.ComparisonRecord;
import io.balsa.compare.comparison.Suite;
import io.balsa.compare.flames.RegressionFlames;
import io.balsa.compare.fork.Arm;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Compares two branches. */
@Command(
        name = "ab",
        description = {
            "Checks whether branch B is slower than branch A by more than a margin. Builds each branch once, and runs"
                    + " their benchmarks in turns, in separate JVMs. With --load, it compares what the clients of two clusters see.",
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

    @Option(names = "--load", description = LoadOptions.DESCRIPTION)
    private boolean comparesClusters;

    @Mixin
    private LoadOptions load;

    @Option(
            names = "--profile-b",
            paramLabel = "NAME",
            description = "With --load: the profile for the nodes of B. The load is always that of --profile.")
    private @Nullable String profileB;

    @Option(names = "--jdk-a", paramLabel = "DIR", description = "With --load: the JDK for nodes and client of A.")
    private @Nullable Path jdkA;

    @Option(names = "--jdk-b", paramLabel = "DIR", description = "The same for B.")
    private @Nullable Path jdkB;

    private AbCommand() {}

    @Override
    public Integer call() throws IOException, InterruptedException {
        final Path home = Path.of(System.getProperty("balsa.home", ""));
        load.rejectOthers(comparesClusters);
        if (comparesClusters) {
            return compareClusters(home);
        }
        final BenchSettings settings = options.settings(home);
        if (revisionB.equals(ArmBuilder.HERE)) {
            options.checkBenchmarks(settings);
        }
        return compare(home, settings, options.comparisons(home), revisionA, revisionB, wantsFlames, resumes);
    }

    private int compareClusters(final Path home) throws IOException, InterruptedException {
        final Profile profile = load.checked(options.profile(home));
        final Profile other = profileB == null ? profile : load.applyTo(options.load(home, profileB));
        final String javaA = load.javaOf(jdkA);
        final String javaB = load.javaOf(jdkB);
        final Path comparisons = Files.createDirectories(options.comparisons(home));
        final Suite suite = Suite.find(home, comparisons);
        final ArmBuilder builder = new ArmBuilder(suite, System.out::println);
        final Arm armA = labelled(builder.build("A", revisionA), profile, jdkA);
        final Arm armB = labelled(builder.build("B", revisionB), other, jdkB);
        final SideBySide.Found found = new LoadComparison(profile, suite.environment(), comparisons, comparisons)
                .compare(
                        ComparisonRecord.Kind.BRANCHES,
                        "ab-" + armA.commit7() + "-" + armB.commit7(),
                        LoadArm.of(armA, profile, javaA, suite.jar()),
                        LoadArm.of(armB, other, javaB, suite.jar()),
                        resumes);
        // The history follows commits, so it must not get the effect of a profile or a JDK.
        return profileB == null && javaA.equals(javaB)
                ? ComparisonOutcome.conclude(home, found)
                : ComparisonOutcome.tell(found.directory());
    }

    private Arm labelled(final Arm arm, final Profile profile, final @Nullable Path jdk) {
        final String label = arm.label()
                + (profileB == null ? "" : " with profile " + profile.name())
                + (jdk == null ? "" : " on " + jdk.getFileName());
        return arm.as(arm.name(), label, List.of());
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
