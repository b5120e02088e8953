package io.balsa.bench;

import io.balsa.bench.compare.ArmBuilder;
import io.balsa.bench.profiling.FlameSummary;
import io.balsa.compare.comparison.Suite;
import io.balsa.compare.flames.BranchProfiler;
import io.balsa.compare.flames.ProfileEvent;
import io.balsa.compare.flames.Stacks;
import io.balsa.compare.fork.Arm;
import io.balsa.compare.fork.ForkPlan;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Draws differential flame graphs of two branches. */
@Command(
        name = "diff-flame",
        description = {
            "Profiles the benchmarks of two branches and draws one flame graph of the difference. Red:"
                    + " B spends a larger share of its time in this method than A. Blue: a smaller share."
                    + " Each share is relative to the total time of that branch."
                    + " Each branch is built once, and the two builds run in turns. These runs give no verdict.",
            "Exit codes: 0 the graph was drawn; 3 no profiler exists for this system, the kernel forbids profiling,"
                    + " a branch does not build, a benchmark failed, or there were no samples; 64 usage error."
        },
        mixinStandardHelpOptions = true,
        sortOptions = false)
final class DiffFlameCommand implements Callable<Integer> {
    @Spec
    private CommandSpec spec;

    @Parameters(
            index = "0",
            paramLabel = "A",
            description = "The version to compare with: a branch, a tag or a commit.")
    private String revisionA;

    @Parameters(
            index = "1",
            paramLabel = "B",
            description = "The version to examine: a branch, a tag or a commit. '.' is this work tree with its local"
                    + " changes.")
    private String revisionB;

    @Parameters(
            index = "2..*",
            arity = "0..*",
            paramLabel = "BENCHMARK",
            description = "Benchmarks to profile: names, such as 'LogAppendBenchmark.append{payloadLength=256}', or"
                    + " regular expressions. Default: the benchmarks that 'bench compare' runs.")
    private @Nullable List<String> benchmarks;

    @Option(
            names = "--forks",
            paramLabel = "N",
            defaultValue = "3",
            description =
                    "Forks of each branch. Their samples are added up, because the JIT compiler produces different"
                            + " code in each JVM. Default: ${DEFAULT-VALUE}.")
    private int forks;

    @Mixin
    private FlameOptions options;

    private DiffFlameCommand() {}

    @Override
    public Integer call() throws IOException, InterruptedException {
        if (forks < 1) {
            throw new ParameterException(spec.commandLine(), "--forks must be above 0: found=" + forks);
        }
        options.check();
        final Path home = Path.of(System.getProperty("balsa.home", ""));
        final List<ProfileEvent> events = options.events(ProfileEvent.CPU);
        final List<ForkPlan> plans = options.plans(home, benchmarks);
        final Suite suite = Suite.find(home, home.resolve("results"));
        final ArmBuilder builder = new ArmBuilder(suite, System.out::println);
        final List<String> remarks = new ArrayList<>();
        final Arm armA = builder.base(revisionA, revisionB, remarks);
        remarks.forEach(System.out::println);
        final Arm armB = builder.build("B", revisionB);
        final Path directory = options.directory(home, "diff-" + armA.commit7() + "-" + armB.commit7());
        final BranchProfiler profiler =
                new BranchProfiler(suite.jar(), suite.environment(), directory, System.out::println);
        final List<Path> pages = new ArrayList<>();
        for (final ForkPlan plan : plans) {
            for (final ProfileEvent event : events) {
                pages.addAll(options.draw(() -> summarize(profiler.draw(armA, armB, plan, event, forks), event)));
            }
        }
        return options.tell(directory, pages);
    }

    /** Prints the difference that the pages of {@link BranchProfiler#draw} show, and returns them. */
    private static List<Path> summarize(final List<Path> pages, final ProfileEvent event) throws IOException {
        System.out.print(FlameSummary.difference(stacksOf("A", pages.get(1)), stacksOf("B", pages.get(2)), event));
        return pages;
    }

    private static Stacks stacksOf(final String arm, final Path page) throws IOException {
        final Stacks stacks =
                Stacks.parse(Files.readString(Path.of(page.toString().replaceFirst("\\.html$", ".collapsed"))));
        FlameSummary.coldness(FlameSummary.compilerShare(stacks), "raise --seconds")
                .forEach(warning -> System.out.println(arm + ": " + warning));
        return stacks;
    }
}
