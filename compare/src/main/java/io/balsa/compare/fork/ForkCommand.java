package io.balsa.compare.fork;

import io.balsa.compare.platform.ForeignText;
import io.balsa.compare.platform.OperatingSystem;
import java.io.DataInputStream;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Builds the command line of a fork.
 *
 * <p>On the class path, the {@link ForkHelpers} come first, because the build of an arm may contain another version of them. The build comes
 * before the rest of this program. A benchmark runs with the JVM flags that its annotations request, as in JMH.
 *
 * <p>Threading: one thread.
 */
final class ForkCommand {
    private static final Pattern AGENT = Pattern.compile("-javaagent:([^=]+)(.*)");

    private final Path ownJar;
    private final Path scratch;
    private final Map<List<Object>, Map<BenchmarkModule, ArmListing>> listed = new ConcurrentHashMap<>();
    private final Map<String, SharedCounts> shared = new HashMap<>();

    ForkCommand(final Path ownJar, final Path scratch) {
        this.ownJar = ownJar;
        this.scratch = scratch.toAbsolutePath();
    }

    /**
     * Returns the command line and the environment of a fork.
     *
     * @param ownFlags JVM flags that connect the fork with its runner
     * @param profilers names of JMH profilers
     */
    ProcessBuilder of(final Arm arm, final ForkPlan plan, final List<String> ownFlags, final List<String> profilers)
            throws IOException, InterruptedException {
        final List<String> command = new ArrayList<>(List.of(java(arm)));
        // A thread on a shared core would count only that core. The project's own flag follows, and overrules this one.
        command.add("-XX:ActiveProcessorCount=" + moduleOf(arm, plan).getValue().processors());
        final List<BenchmarkModule> modules = BenchmarkModule.of(arm.jar());
        flags(arm, plan).forEach(flag -> command.add(withOwnAgent(flag, modules)));
        final Map.Entry<BenchmarkModule, ArmListing> module = moduleOf(arm, plan);
        final BenchmarkModule placed = arm.site().placed(module.getKey());
        command.addAll(module.getValue().flags());
        command.addAll(ownFlags);
        command.addAll(List.of("-Djmh.ignoreLock=true", "-cp", classPath(placed), ForkMain.class.getName()));

        plan.parameters().forEach((name, value) -> command.add(name + "=" + value));
        command.addAll(List.of(ForkMain.OPTIONS, "(^|\\.)" + Pattern.quote(plan.benchmark()) + "$"));
        command.addAll(List.of("-f", "0", "-bm", plan.mode().jmhName(), "-foe", "true"));
        command.addAll(shared(plan).applyTo(placed).jmhOptions(plan.mode()));
        if (plan.mode() != ForkPlan.Mode.SINGLE_SHOT) {
            command.addAll(List.of("-wi", "" + plan.leastWarmups(), "-w", plan.iterationMs() + "ms"));
            command.addAll(List.of("-i", "" + plan.iterations(), "-r", plan.iterationMs() + "ms"));
        }
        command.addAll(List.of("-prof", TurnProfiler.class.getName() + ":" + profilers.isEmpty()));
        profilers.forEach(profiler -> command.addAll(List.of("-prof", profiler)));

        final ProcessBuilder builder = OperatingSystem.CURRENT
                .process(command)
                .directory(arm.site().root().resolve(placed.folder()).toFile());
        builder.environment().putAll(placed.environment());
        return builder;
    }

    /** Returns what a fork is started with, for its record. Reports get published, so a checksum stands for each value that may be a secret. */
    Map<String, String> settings(final Arm arm, final ForkPlan plan) throws IOException, InterruptedException {
        final BenchmarkModule placed = arm.site().placed(moduleOf(arm, plan).getKey());
        final Stream<String> flags = flags(arm, plan).stream()
                .map(flag -> flag.replace(arm.site().root().toString(), "."))
                .map(flag -> flag.startsWith("-X") ? flag : concealed(flag));
        final Stream<String> variables = placed.values("environment").stream()
                .map(variable -> concealed(variable.replace(arm.site().root().toString(), ".")));
        final Map<String, String> settings = new HashMap<>(Map.of(
                "benchmarkMode",
                modes(arm, plan).stream().sorted().collect(Collectors.joining(" ")),
                "JMH options",
                String.join(" ", shared(plan).applyTo(placed).jmhOptions(plan.mode())),
                "JVM flags",
                flags.collect(Collectors.joining(" ")),
                "environment",
                variables.sorted().collect(Collectors.joining(" ")),
                "working folder",
                placed.folder()));
        if (plan.warmupMs() > 0) {
            settings.put(ForkNotes.WARMUP_MS, Long.toString(plan.warmupMs()));
        }
        return settings;
    }

    private static String concealed(final String setting) {
        final String[] parts = setting.split("=", 2);
        return parts.length == 1 ? setting : parts[0] + "=#" + Integer.toHexString(parts[1].hashCode() & 0xffff);
    }

    /** Returns the modes in which the project runs a benchmark. */
    List<String> modes(final Arm arm, final ForkPlan plan) throws IOException, InterruptedException {
        return find(arm, plan).map(JmhBenchmark::modes).orElse(List.of());
    }

    /** Returns a plan that measures a rate, if the project does. */
    ForkPlan inOwnMode(final Arm arm, final ForkPlan plan) throws IOException, InterruptedException {
        final boolean isRate =
                plan.mode() == ForkPlan.Mode.AVERAGE && ForkPlan.Mode.first(modes(arm, plan)) == ForkPlan.Mode.RATE;
        return isRate ? plan.in(ForkPlan.Mode.RATE) : plan;
    }

    /** Lets all later forks of a benchmark run with the counts of the new build. */
    void shareCounts(final Arm old, final Arm young, final ForkPlan plan) throws IOException, InterruptedException {
        shared.put(plan.key(), SharedCounts.between(counts(old, plan), counts(young, plan)));
    }

    SharedCounts shared(final ForkPlan plan) {
        return shared.getOrDefault(plan.key(), SharedCounts.NONE);
    }

    private Map<String, String> counts(final Arm arm, final ForkPlan plan) throws IOException, InterruptedException {
        final Map.Entry<BenchmarkModule, ArmListing> module = moduleOf(arm, plan);
        final Map<String, String> annotated = find(arm, plan)
                .map(benchmark -> module.getValue().counts().get(benchmark.name()))
                .orElse(Map.of());
        return arm.site().placed(module.getKey()).counts(annotated, plan.mode());
    }

    private Optional<JmhBenchmark> find(final Arm arm, final ForkPlan plan) throws IOException, InterruptedException {
        return benchmarks(arm).stream()
                .filter(benchmark -> benchmark.isCalled(plan.benchmark()))
                .findFirst();
    }

    private List<String> flags(final Arm arm, final ForkPlan plan) throws IOException, InterruptedException {
        final List<String> inherited = new ArrayList<>(arm.jvmArguments());
        inherited.addAll(arm.site().placed(moduleOf(arm, plan).getKey()).values(BenchmarkModule.HOST_FLAGS));
        final List<String> flags = new ArrayList<>(find(arm, plan)
                .map(benchmark -> benchmark.jvmArguments(inherited))
                .orElse(inherited));
        flags.addAll(arm.addedArguments());

        return flags;
    }

    /** If a flag names an agent that the build wrote, the arm uses its own copy. That path would give both arms the same file, or none. */
    private static String withOwnAgent(final String flag, final List<BenchmarkModule> modules) {
        final Matcher agent = AGENT.matcher(flag);
        if (!agent.matches()) {
            return flag;
        }
        final Path named = Path.of(agent.group(1)).normalize();
        return modules.stream()
                .filter(module -> module.values(BenchmarkModule.AGENT).stream()
                        .map(Path::of)
                        .anyMatch(written -> written.endsWith(named)
                                || named.toAbsolutePath().normalize().endsWith(written)))
                .findFirst()
                .map(module -> "-javaagent:" + module.classPath().get(0).toAbsolutePath() + agent.group(2))
                .orElse(flag);
    }

    private static String java(final Arm arm) {
        return arm.javaHome().resolve("bin").resolve("java").toAbsolutePath().toString();
    }

    private String classPath(final BenchmarkModule module) throws IOException {
        return Stream.of(List.of(ForkHelpers.jar()), module.classPath(), List.of(ownJar))
                .flatMap(List::stream)
                .map(element -> element.toAbsolutePath().toString())
                .collect(Collectors.joining(File.pathSeparator));
    }

    /**
     * Returns the benchmarks that an arm can run.
     *
     * @throws IOException if the build cannot list them; the message contains its output
     */
    List<JmhBenchmark> benchmarks(final Arm arm) throws IOException, InterruptedException {
        final Map<String, JmhBenchmark> all = new TreeMap<>();
        listings(arm)
                .values()
                .forEach(listing -> listing.benchmarks().forEach(one -> all.putIfAbsent(one.name(), one)));
        return List.copyOf(all.values());
    }

    /** Lists the benchmarks of several arms at the same time, because each listing starts JVMs. */
    void listAhead(final List<Arm> arms) {
        arms.parallelStream().forEach(arm -> {
            try {
                listings(arm);
            } catch (final IOException e) {
                return; // The next use of this arm fails in the same way, and reports it.
            } catch (final InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        });
    }

    /** Returns the first module that has a benchmark. A later one may have it only through a dependency. */
    Map.Entry<BenchmarkModule, ArmListing> moduleOf(final Arm arm, final ForkPlan plan)
            throws IOException, InterruptedException {
        final Set<Map.Entry<BenchmarkModule, ArmListing>> modules =
                listings(arm).entrySet();
        return modules.stream()
                .filter(module ->
                        module.getValue().benchmarks().stream().anyMatch(one -> one.isCalled(plan.benchmark())))
                .findFirst()
                .orElse(modules.iterator().next());
    }

    private Map<BenchmarkModule, ArmListing> listings(final Arm arm) throws IOException, InterruptedException {
        final List<Object> build = List.of(arm.jar(), arm.javaHome(), arm.site());
        Map<BenchmarkModule, ArmListing> found = listed.get(build);
        if (found == null) {
            found = new LinkedHashMap<>();
            for (final BenchmarkModule module : BenchmarkModule.of(arm.jar())) {
                if (module.hasBenchmarks()) {
                    found.put(module, list(arm, arm.site().placed(module)));
                }
            }
            listed.put(build, found);
        }
        return found;
    }

    private ArmListing list(final Arm arm, final BenchmarkModule module) throws IOException, InterruptedException {
        final Path file = Files.createTempFile(scratch, "benchmarks-", ".list");
        final Path log = Files.createTempFile(scratch, "benchmarks-", ".log");
        try {
            final List<String> command = new ArrayList<>(List.of(java(arm)));

            // These properties choose the kind of blackholes.
            Stream.concat(arm.jvmArguments().stream(), module.values(BenchmarkModule.HOST_FLAGS).stream())
                    .filter(flag -> flag.startsWith("-Djmh."))
                    .forEach(command::add);
            command.addAll(List.of("-cp", classPath(module), BenchmarkLister.class.getName(), file.toString()));
            final Process process = OperatingSystem.CURRENT
                    .process(command)
                    .redirectErrorStream(true)
                    .redirectOutput(log.toFile())
                    .start();
            try {
                if (process.waitFor() != 0) {
                    throw new IOException(
                            "this build has no JMH benchmarks: build=" + arm.label() + ", output="
                                    + ForeignText.lines(log).stream()
                                            .findFirst()
                                            .orElse("nothing")
                                    + "; specify a jar that runs benchmarks when it is started with java -jar, and a JDK 17 or later");
                }
            } finally {
                process.destroyForcibly();
            }
            try (DataInputStream in = new DataInputStream(Files.newInputStream(file))) {
                return withHints(ArmListing.read(in), module);
            }
        } finally {
            OperatingSystem.CURRENT.delete(file);
            OperatingSystem.CURRENT.delete(log);
        }
    }

    /** Writes JMH's commands for the JIT compiler to a file that is deleted when this process ends. */
    private static ArmListing withHints(final ArmListing listing, final BenchmarkModule module) throws IOException {
        final Path hints = Files.createTempFile("versus-", ".hints");
        hints.toFile().deleteOnExit();
        Files.write(hints, listing.hints());
        final List<String> flags = new ArrayList<>(listing.flags());
        if (!listing.hints().isEmpty()) {
            flags.add(BenchmarkLister.HINTS + hints);
        }
        return new ArmListing(
                module.configure(listing.benchmarks()), flags, listing.hints(), listing.counts(), listing.processors());
    }
}
