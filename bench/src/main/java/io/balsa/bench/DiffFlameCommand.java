package io.balsa.bench;

import io.balsa.bench.compare.ArmBuilder;
import io.balsa.bench.compare.ClusterBuilds;
import io.balsa.bench.load.Workloads;
import io.balsa.bench.profile.Profile;
import io.balsa.bench.profiling.ClusterProfiler;
import io.balsa.bench.profiling.ClusterProfiler.Difference;
import io.balsa.bench.profiling.ClusterProfiler.Subject;
import io.balsa.bench.profiling.FlameSummary;
import io.balsa.compare.build.Commits;
import io.balsa.compare.comparison.Suite;
import io.balsa.compare.flames.BranchPages;
import io.balsa.compare.flames.BranchProfiler;
import io.balsa.compare.flames.ProfileEvent;
import io.balsa.compare.flames.Stacks;
import io.balsa.compare.fork.Arm;
import io.balsa.compare.fork.ForkPlan;
import io.balsa.compare.fork.Role;
import io.balsa.compare.report.FlameLinks;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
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
            "Profiles the benchmarks of two branches, or with --load their clusters, and draws one flame graph of the difference. Red:"
                    + " NEW spends a larger share of its time in this method than OLD. Blue: a smaller share."
                    + " Each share is relative to the total time of that branch."
                    + " Each branch is built once, and the two builds run in turns. These runs give no verdict.",
            "Exit codes: 0 the graph was drawn; 3 no profiler exists for this system, the kernel forbids profiling,"
                    + " a branch does not build, a benchmark or a cluster failed, or there were no samples; 64 usage error."
        },
        mixinStandardHelpOptions = true,
        sortOptions = false)
final class DiffFlameCommand implements Callable<Integer> {
    private static final int USUAL_FORKS = 3;

    @Spec
    private CommandSpec spec;

    @Parameters(
            index = "0",
            paramLabel = "OLD",
            description = "The version to compare with: a branch, a tag or a commit.")
    private String revisionA;

    @Parameters(
            index = "1",
            arity = "0..1",
            defaultValue = Commits.HERE,
            paramLabel = "NEW",
            description =
                    "The version to examine: a branch, a tag or a commit. Default: '.', this work tree with its local"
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
            description = "Forks of each branch, or starts of each cluster. Their samples are added up, because the JIT"
                    + " compiler produces different code in each JVM. Default: 3, and 1 for clusters.")
    private @Nullable Integer forks;

    @Option(
            names = "--load",
            description = "Profile the leader and one follower of two clusters, which take turns as in compare --load."
                    + " For your own service, this is the default.")
    private boolean isLoad;

    @Mixin
    private LoadOptions load;

    @Mixin
    private FlameOptions options;

    private DiffFlameCommand() {}

    @Override
    public Integer call() throws IOException, InterruptedException {
        if (forks != null && forks < 1) {
            throw new ParameterException(spec.commandLine(), "--forks must be above 0: found=" + forks);
        }
        options.check();
        final Path home = Path.of(System.getProperty("balsa.home", ""));
        isLoad |= ServiceOptions.of(spec).isPresent();
        load.rejectOthers(isLoad);
        final List<ProfileEvent> events = options.events(ProfileEvent.CPU);
        return isLoad
                ? drawClusters(home, events, Objects.requireNonNullElse(forks, 1))
                : drawBenchmarks(home, events, Objects.requireNonNullElse(forks, USUAL_FORKS));
    }

    private int drawClusters(final Path home, final List<ProfileEvent> events, final int starts)
            throws IOException, InterruptedException {
        if (benchmarks != null) {
            throw new ParameterException(spec.commandLine(), "--load takes no benchmarks: found=" + benchmarks);
        }
        final double seconds = options.seconds();
        final Profile profile = load.checked(options.profile(home));
        final Path dataPlace = home.resolve("results").resolve(FlameLinks.FOLDER);
        final ClusterBuilds builds = Projects.open(spec, home, profile, dataPlace);
        final ClusterBuilds.Pair pair = builds.pair(revisionA, revisionB);
        pair.remarks().forEach(System.out::println);
        final Arm armA = pair.old().build();
        final Arm armB = pair.young().build();
        final Path directory = options.directory(home, Comparisons.words("diff", armA, armB) + "-load");
        final ClusterProfiler profiler =
                new ClusterProfiler(profile.settings(), dataPlace, directory, pair.old(), pair.young());
        final Map<Subject, Difference> found = profiler.record(events, starts, seconds);
        profiler.remarks().forEach(System.out::println);
        final List<String> made = new ArrayList<>(profiler.remarks());
        made.add("%d × %.1f s of each build, profile %s%s, %s"
                .formatted(
                        starts,
                        seconds,
                        profile.name(),
                        Workloads.suffix(profile.settings().values()),
                        pair.old().cluster().topology().describe()));
        final BranchPages writer = new BranchPages(builds.environment(), directory, armA, armB);
        final List<Path> pages = new ArrayList<>();
        for (final Map.Entry<Subject, Difference> entry : found.entrySet()) {
            final Subject subject = entry.getKey();
            final Difference both = entry.getValue();
            final String title = subject.role() + " under " + subject.load();
            System.out.println(title + ", " + subject.event().word());
            System.out.print(FlameSummary.difference(both.old(), both.young(), subject.event()));
            pages.addAll(options.draw(() -> writer.write(
                    subject.load() + "-" + subject.role(), title, subject.event(), both.old(), both.young(), made)));
        }
        return options.tell(directory, pages);
    }

    private int drawBenchmarks(final Path home, final List<ProfileEvent> events, final int count)
            throws IOException, InterruptedException {
        final List<ForkPlan> plans = options.plans(home, benchmarks);
        final Suite suite = Suite.find(home, home.resolve("results"));
        final ArmBuilder builder = new ArmBuilder(suite, System.out::println);
        final List<String> remarks = new ArrayList<>();
        final Arm armA = builder.base(revisionA, revisionB, remarks);
        remarks.forEach(System.out::println);
        final Arm armB = builder.build("B", revisionB);
        final Path directory = options.directory(home, Comparisons.words("diff", armA, armB));
        final BranchProfiler profiler =
                new BranchProfiler(suite.jar(), suite.environment(), directory, System.out::println);
        final List<Path> pages = new ArrayList<>();
        for (final ForkPlan plan : plans) {
            for (final ProfileEvent event : events) {
                pages.addAll(options.draw(
                        () -> profiler.draw(armA, armB, plan, event, count, (a, b) -> summarize(a, b, event))));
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
