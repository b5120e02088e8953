package io.balsa.bench;

import io.balsa.bench.cluster.Topology;
import io.balsa.bench.profile.BenchSetting;
import io.balsa.bench.profile.Profile;
import io.balsa.bench.profiling.FlameSummary;
import io.balsa.bench.profiling.LoadFlames;
import io.balsa.bench.profiling.LoadProfiler;
import io.balsa.bench.profiling.NodeSamples;
import io.balsa.compare.comparison.Suite;
import io.balsa.compare.environment.Environment;
import io.balsa.compare.environment.EnvironmentReader;
import io.balsa.compare.flames.BenchmarkProfiler;
import io.balsa.compare.flames.FlamePage;
import io.balsa.compare.flames.PageHead;
import io.balsa.compare.flames.ProfileEvent;
import io.balsa.compare.flames.Stacks;
import io.balsa.compare.fork.Arm;
import io.balsa.compare.fork.ForkPlan;
import io.balsa.compare.report.FlameLinks;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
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

/** Draws flame graphs. */
@Command(
        name = "flame",
        description = {
            "Draws flame graphs with async-profiler. By default it profiles benchmarks,"
                    + " each in a separate JVM. Times measured here are not used for comparisons. With --load it"
                    + " profiles the leader and one follower of a cluster under load. With --tail it shows"
                    + " only what the nodes did during the slowest commits, and compares this with the whole run.",
            "Exit codes: 0 drawn; 3 no profiler exists for this system, the kernel forbids profiling, the profiled"
                    + " program failed, or there were no samples; 64 usage error."
        },
        mixinStandardHelpOptions = true,
        sortOptions = false)
final class FlameCommand implements Callable<Integer> {
    /** Time to attach the profiler to two nodes, and to draw their samples. */
    private static final double DRAWING_SECONDS = 10;

    private static final double HUNDRED = 100;

    @Spec
    private CommandSpec spec;

    @Parameters(
            arity = "0..*",
            paramLabel = "BENCHMARK",
            description = "Benchmarks to profile: names, such as 'LogAppendBenchmark.append{payloadLength=256}', or"
                    + " regular expressions. Default: compare.benchmarks of the profile.")
    private @Nullable List<String> benchmarks;

    @Option(names = "--load", description = "Profile nodes under load instead of benchmarks.")
    private boolean isLoad;

    @Option(
            names = "--tail",
            paramLabel = "PERCENTILE",
            description =
                    "Profile nodes under load, and show only the time during which a slow commit was in progress. A"
                            + " commit is slow if it took longer than this percentile, such as 99 or 99.9.")
    private @Nullable Double tail;

    @Option(
            names = "--outstanding",
            paramLabel = "N",
            defaultValue = "16",
            description = "Number of commands that the load keeps outstanding. Default: ${DEFAULT-VALUE}.")
    private int outstanding;

    @Mixin
    private FlameOptions options;

    @Mixin
    private WorkloadOptions workload;

    @Mixin
    private TopologyOptions topology;

    private FlameCommand() {}

    @Override
    public Integer call() throws IOException, InterruptedException {
        isLoad |= workload.isGiven();
        check();
        options.check();
        final Path home = Path.of(System.getProperty("balsa.home", ""));
        return isLoad || tail != null ? drawLoad(home) : drawBenchmarks(home);
    }

    private void check() {
        if (tail != null && !(tail > 0 && tail < HUNDRED)) {
            throw new ParameterException(
                    spec.commandLine(), "--tail must be above 0 and below 100: found=" + tail + ", such as 99");
        }
        if (outstanding < 1) {
            throw new ParameterException(spec.commandLine(), "--outstanding must be above 0: found=" + outstanding);
        }
        if (benchmarks != null && (isLoad || tail != null)) {
            throw new ParameterException(
                    spec.commandLine(),
                    "--load and --tail do not take benchmarks: found=" + benchmarks.get(0)
                            + "; remove the benchmark, or remove --load and --tail");
        }
    }

    private int drawBenchmarks(final Path home) throws IOException, InterruptedException {
        topology.reject("need --load or --tail");
        final List<ProfileEvent> events = options.events(ProfileEvent.CPU);
        final List<ForkPlan> plans = options.plans(home, benchmarks);
        new WantedBenchmarks(spec.commandLine()).check(plans);
        final Suite suite = Suite.find(home, home.resolve("results"));
        final Environment environment = suite.environment();
        final Path directory = options.directory(home, environment.commit7());
        final Arm arm = suite.here("B");
        final BenchmarkProfiler profiler = new BenchmarkProfiler(suite.jar(), directory);
        final List<Path> pages = new ArrayList<>();
        for (final ForkPlan plan : plans) {
            for (final ProfileEvent event : events) {
                System.out.printf(
                        Locale.ROOT,
                        "profiling %s, %s, up to %.0f s%n",
                        plan.key(),
                        event.word(),
                        plan.longestSeconds());
                final String made =
                        String.format(Locale.ROOT, "1 fork of %.1f s", plan.iterations() * plan.iterationMs() / 1e3);
                final Stacks stacks = profiler.profile(arm, plan, event);
                final List<String> cold = FlameSummary.coldness(FlameSummary.compilerShare(stacks), "raise --seconds");
                System.out.print(FlameSummary.of(event.word(), stacks, event, "", cold));
                final PageHead head = PageHead.of(
                        plan.key(),
                        environment,
                        PageHead.commit(environment),
                        event,
                        Stream.concat(cold.stream(), Stream.of(made)).toList());
                pages.addAll(options.draw(() -> List.of(FlamePage.write(
                        directory.resolve(BenchmarkProfiler.fileName(plan) + "-" + event.word() + ".html"),
                        stacks,
                        head,
                        event))));
            }
        }
        return options.tell(directory, pages);
    }

    private int drawLoad(final Path home) throws IOException, InterruptedException {
        final Profile profile = topology.applyTo(workload.applyTo(options.profile(home)));
        final Topology nodes = Topology.of(profile.settings());
        if (tail != null && !nodes.loadHosts().isEmpty()) {
            throw new ParameterException(
                    spec.commandLine(),
                    "--tail needs the time of each command, so this machine must send the load; remove --load-hosts");
        }
        final List<ProfileEvent> events = options.events(ProfileEvent.CPU, ProfileEvent.WALL);
        final double seconds = options.seconds();
        final Environment environment = EnvironmentReader.read(
                home, home.resolve("results"), profile.nodes().jvmArguments());
        final Path directory = options.directory(home, "load-" + environment.commit7());
        final String load = String.format(
                Locale.ROOT,
                "%d commands outstanding for %.1f s, profile %s, workload %s",
                outstanding,
                seconds,
                profile.name(),
                profile.settings().text(BenchSetting.WORKLOAD));
        final LoadFlames flames = new LoadFlames(
                environment,
                directory,
                load + ", " + nodes.describe(),
                profile.settings().text(BenchSetting.SERVICE),
                tail);
        final List<Path> pages = new ArrayList<>();
        System.out.println("starting and warming up " + nodes.describe());
        try (LoadProfiler profiler = LoadProfiler.start(
                profile,
                Files.createDirectories(home.resolve("results").resolve(FlameLinks.FOLDER)),
                Files.createDirectories(directory.resolve("nodes")),
                outstanding,
                events,
                events.size() * (seconds + DRAWING_SECONDS))) {
            for (final ProfileEvent event : events) {
                System.out.printf(Locale.ROOT, "profiling leader and follower, %s, %.0f s%n", event.word(), seconds);
                for (final NodeSamples node : profiler.record(event, seconds, directory)) {
                    pages.addAll(options.draw(() -> flames.draw(node)));
                    Files.delete(node.recording());
                }
            }
        }
        return options.tell(directory, pages);
    }
}
