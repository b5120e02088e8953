package io.balsa.bench;

import io.balsa.bench.compare.ArmBuilder;
import io.balsa.bench.profiling.FlameSummary;
import io.balsa.compare.comparison.Suite;
import io.balsa.compare.flames.BranchProfiler;
import io.balsa.compare.flames.ProfileEvent;
import io.balsa.compare.flames.Stacks;
import io.balsa.compare.fork.Arm;
import io.balsa.compare.fork.ForkPlan;
import io.balsa.compare.fork.Role;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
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
                    + " NEW spends a larger share of its time in this method than OLD. Blue: a smaller share."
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
            paramLabel = "OLD",
            description = "The version to compare with: a branch, a tag or a commit.")
    private String revisionA;

    @Parameters(
            index = "1",
            paramLabel = "NEW",
            description = "The version to examine: a branch, a tag or a commit. '.' is this work tree with its local"
                    + " changes.")
    private String revisionB;

    @Parameters(
            index = "2..*",
            arity = "0..*",
            paramLabel = "BENCHMARK",
            description = "Benchmarks to profile: names, such as 'LogAppendBenchmark.append{payloadLength=256}', or"
                    + " regular expressions. Default: compare.benchmarks of the profile.")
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
                pages.addAll(options.draw(
                        () -> profiler.draw(armA, armB, plan, event, forks, (a, b) -> summarize(a, b, event))));
            }
        }
        return options.tell(directory, pages);
    }

    /** Prints the difference, and returns a warning for each side whose code was cold. */
    static List<String> summarize(final Stacks stacksA, final Stacks stacksB, final ProfileEvent event) {
        final List<String> warnings = Stream.concat(coldness(Role.OLD, stacksA), coldness(Role.NEW, stacksB))
                .toList();
        warnings.forEach(System.out::println);
        System.out.print(FlameSummary.difference(stacksA, stacksB, event));
        return warnings;
    }

    private static Stream<String> coldness(final String arm, final Stacks stacks) {
        return FlameSummary.coldness(FlameSummary.compilerShare(stacks), "raise --seconds").stream()
                .map(warning -> arm + ": " + warning);
    }
}
