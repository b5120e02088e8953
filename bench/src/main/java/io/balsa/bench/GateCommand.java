package io.balsa.bench;

import io.balsa.bench.compare.ArmBuilder;
import io.balsa.bench.compare.LoadComparison;
import io.balsa.bench.profile.BenchSettings;
import io.balsa.bench.profile.Profile;
import io.balsa.compare.fork.Arm;
import io.balsa.compare.platform.Git;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.IntStream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Runs every performance check that a change must pass before it is merged. */
@Command(
        name = "gate",
        description = {
            "Checks this work tree in four steps. 1: the messages, copies and syncs of a request"
                    + " must match results/counters.txt (scripts/counters). 2: the commit path must not allocate (bench"
                    + " alloc). 3: no benchmark may be slower than on the target branch (bench compare)."
                    + " 4: nor may a cluster under load (bench compare --load); --loads '' skips this step.",
            "Exit codes (the worst result of the four steps counts): 0"
                    + " pass; 1 something regressed; 2 inconclusive; 3" + " invalid; 64 usage error."
        },
        mixinStandardHelpOptions = true,
        sortOptions = false)
final class GateCommand implements Callable<Integer> {
    @Spec
    private CommandSpec spec;

    @Parameters(
            index = "0",
            arity = "0..1",
            paramLabel = "BASE",
            defaultValue = "main",
            description = "The target branch of the merge. Default: main.")
    private String base;

    @Mixin
    private CompareOptions options;

    @Mixin
    private LoadOptions loads;

    private GateCommand() {}

    @Override
    public Integer call() throws IOException, InterruptedException {
        final Path home = Path.of(System.getProperty("balsa.home", ""));
        if (new Git(home)
                .ask("rev-parse", "--verify", "--quiet", base + "^{commit}")
                .isEmpty()) {
            throw new ParameterException(
                    spec.commandLine(), "no such branch or commit: " + base + "; git branch -a lists all branches");
        }
        options.followsChange = true;
        final Profile profile = loads.applyTo(options.profile(home));
        final BenchSettings settings = spec.commandLine().getParseResult().hasMatchedOption("--minutes")
                ? Comparisons.sharingTime(profile.settings())
                : profile.settings();
        options.checkBenchmarks(settings);
        final Comparisons comparisons = options.open(home, new Profile(profile.name(), settings, profile.nodes()));
        System.out.println("1 of 4: counters");
        final int counters = counters(home);
        System.out.println("2 of 4: allocation");
        final int allocation = Main.commandLine().execute("alloc");
        System.out.println("3 of 4: " + ArmBuilder.HERE + " against " + base);
        final int time = time(comparisons);
        System.out.println("4 of 4: clusters under load");
        final int load = LoadComparison.isWanted(settings) ? load(comparisons) : 0;
        System.out.println("gate: counters "
                + (counters == Main.EXIT_REGRESSION ? "CHANGED" : ComparisonOutcome.word(counters)) + ", allocation "
                + ComparisonOutcome.word(allocation) + ", " + ComparisonOutcome.words(time, load, settings));
        return IntStream.of(counters, allocation, time, load).reduce(0, ComparisonOutcome::worse);
    }

    private int load(final Comparisons comparisons) throws InterruptedException {
        try {
            return comparisons.checkClusters(comparisons.builder().base(base, ArmBuilder.HERE, new ArrayList<>()));
        } catch (final IOException e) {
            System.err.println("clusters not compared: " + Main.reason(e));
            return Main.EXIT_INVALID;
        }
    }

    /**
     * Runs the third check, which compares the speed of two builds. An I/O error is printed and not thrown, so that it does
     * not hide the results of the first two checks.
     */
    private int time(final Comparisons comparisons) throws InterruptedException {
        try {
            final List<String> remarks = new ArrayList<>();
            final Arm earlier = comparisons.builder().base(base, ArmBuilder.HERE, remarks);
            final Arm here = comparisons.suite().here("B");
            return ComparisonOutcome.conclude(
                    comparisons.suite().home(),
                    comparisons.ofBenchmarks(Comparisons.words("ab", earlier, here), earlier, here, remarks));
        } catch (final IOException e) {
            System.err.println("not compared: " + Main.reason(e));
            return Main.EXIT_INVALID;
        }
    }

    /**
     * Counts the costs of a request. The counting code runs as a separate program, because it belongs to the library's tests
     * and is not in the jar of this suite.
     *
     * @return the exit code
     */
    static int counters(final Path home) throws IOException, InterruptedException {
        final Process replay = new ProcessBuilder(
                        home.resolve("scripts").resolve("counters").toString())
                .inheritIO()
                .start();
        try {
            return switch (replay.waitFor()) {
                case 0 -> 0;
                case 1 -> Main.EXIT_REGRESSION;
                default -> Main.EXIT_INVALID;
            };
        } finally {
            replay.destroy();
        }
    }
}
