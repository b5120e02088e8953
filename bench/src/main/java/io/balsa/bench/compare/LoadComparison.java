package io.balsa.bench.compare;

import io.balsa.bench.cluster.Topology;
import io.balsa.bench.load.Workloads;
import io.balsa.bench.measure.LoadSpec;
import io.balsa.bench.probe.WarmupRecord;
import io.balsa.bench.profile.BenchSetting;
import io.balsa.bench.profile.BenchSettings;
import io.balsa.bench.profile.Profile;
import io.balsa.bench.stages.StageSettings;
import io.balsa.bench.turns.ClusterArm;
import io.balsa.bench.turns.ClusterTurns;
import io.balsa.bench.turns.StartedArm;
import io.balsa.compare.SideBySide;
import io.balsa.compare.comparison.AllocationChange;
import io.balsa.compare.comparison.ComparisonDirectory;
import io.balsa.compare.comparison.ComparisonRecord;
import io.balsa.compare.comparison.Judgement;
import io.balsa.compare.environment.Environment;
import io.balsa.compare.fork.Arm;
import io.balsa.compare.fork.ForkFile;
import io.balsa.compare.fork.ForkRecord;
import io.balsa.compare.fork.Role;
import io.balsa.compare.platform.Interruption;
import io.balsa.compare.platform.Progress;
import io.balsa.compare.platform.Terminal;
import io.balsa.compare.report.comparison.ComparisonReport;
import io.balsa.compare.report.comparison.Standing;
import io.balsa.compare.verdict.ForkPairs;
import io.balsa.compare.verdict.NoiseHistory;
import io.balsa.compare.verdict.Outcome;
import io.balsa.compare.verdict.Question;
import io.balsa.compare.verdict.Starts;
import io.balsa.kv.tools.NodeProfile;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Compares two clusters under load. Both start again and again, because only new starts show how much two starts of one build differ. The
 * files and reports are those of a comparison of forks.
 *
 * <p>Threading: one thread.
 */
public final class LoadComparison {
    /** Short turns give both clusters the same machine. A cluster must also rest for less than the silence after which nodes reconnect. */
    private static final double TURN_SECONDS = 0.5;
    /** A turn lasts for at least this many delays between two nodes. */
    private static final int TURN_DELAYS = 25;

    /** The profile, the workload and the topology. The history compares only loads that agree in these. */
    private final String setup;

    private final BenchSettings settings;
    /** The settings that are saved with the result: those of the profile, and how allocation is judged. */
    private final Map<String, String> recorded;

    private final Environment environment;
    private final Path comparisons;
    private final Path dataPlace;
    private final double seconds;
    private BiPredicate<ComparisonRecord, List<ForkPairs>> ends = LoadComparison::isDecided;

    /**
     * Creates a comparison.
     *
     * @param profile the workload, the loads, the margin and the duration
     * @param options the options for allocation, as {@link io.balsa.compare.SharedOptions#recorded} returns them
     * @param comparisons parent directory of all comparisons
     * @param dataPlace directory for the nodes' data
     */
    public LoadComparison(
            final Profile profile,
            final Map<String, String> options,
            final Environment environment,
            final Path comparisons,
            final Path dataPlace) {
        settings = profile.settings();
        recorded = new LinkedHashMap<>(settings.values());
        recorded.putAll(options);
        final Topology topology = Topology.of(settings);
        setup = profile.name()
                + Workloads.suffix(settings.values())
                + (topology.equals(Topology.DEFAULT) ? "" : ", " + topology.describe());
        this.environment = environment;
        this.comparisons = comparisons;
        this.dataPlace = dataPlace;
        seconds = 60 * settings.seconds(BenchSetting.COMPARE_MINUTES);
    }

    /** Replaces {@link #isDecided} as the rule that ends this comparison before its time is over. Returns this object. */
    public LoadComparison until(final BiPredicate<ComparisonRecord, List<ForkPairs>> rule) {
        ends = rule;
        return this;
    }

    /** Returns whether the settings name any load. */
    public static boolean isWanted(final BenchSettings settings) {
        return !settings.text(BenchSetting.TURNS_LOADS).isEmpty();
    }

    /**
     * Runs and judges the comparison.
     *
     * @param words text to append to the name of the comparison's directory
     * @param resumes whether to continue the latest comparison of the same arms, if there is one
     * @throws IOException if a cluster fails; the finished starts stay in the directory
     */
    public SideBySide.Found compare(
            final ComparisonRecord.Kind kind,
            final String words,
            final LoadArm armA,
            final LoadArm armB,
            final boolean resumes)
            throws IOException, InterruptedException {

        final String builds = armA.identity() + armB.identity();
        final Optional<ComparisonDirectory> earlier =
                resumes ? ComparisonDirectory.latest(comparisons, builds, recorded) : Optional.empty();
        final Instant startedAt = Instant.now().truncatedTo(ChronoUnit.SECONDS);
        final ComparisonDirectory directory = earlier.isPresent()
                ? earlier.get()
                : ComparisonDirectory.create(comparisons, startedAt, words + "-load");
        directory.writeBuilds(builds);
        System.out.printf(
                "%s%s against %s under load; takes at most %.0f s; results in %s%n",
                earlier.isPresent() ? "continued: " : resumes ? "nothing to resume, so a new comparison starts: " : "",
                armB.build().label(),
                armA.build().label(),
                PairPlan.secondsAtMost(seconds),
                directory.path());
        if (armA.identity().equals(armB.identity())) {
            System.out.println("both builds have the same bytes and settings");
        }
        return Interruption.reporting(
                () -> {
                    directory.write(Judgement.ofKilled(directory.read(), directory.readForks(), NoiseHistory.NONE));
                    ComparisonReport.tell(directory, System.out);
                },
                () -> run(kind, armA, armB, directory, startedAt));
    }

    private SideBySide.Found run(
            final ComparisonRecord.Kind kind,
            final LoadArm armA,
            final LoadArm armB,
            final ComparisonDirectory directory,
            final Instant startedAt)
            throws IOException, InterruptedException {
        final List<LoadSpec> loads = loads(settings, armA, armB);
        final boolean isContinued = ComparisonDirectory.isComparison(directory.path());
        final Question question = Question.ofPercent(settings.number(BenchSetting.TURNS_MARGIN))
                .atLook(isContinued ? directory.read().question().look() + 1 : 1);
        final List<String> known = isContinued ? directory.read().remarks() : List.of();
        ForkFile.dropUnfinishedLine(directory.forksFile());
        final int first = nextPair(directory);
        final PairPlan plan = new PairPlan(seconds, Math.max(1, Starts.FEWEST_PAIRS - first));
        final Progress progress = new Progress(
                        System.out, Terminal.isStandardOutput(), System::nanoTime, Double.POSITIVE_INFINITY)
                .endingBy(PairPlan.secondsAtMost(seconds));
        try (ClusterTurns turns = new ClusterTurns(settings, dataPlace, progress)) {
            final FirstTurns early = new FirstTurns(Role.OLD, Role.NEW, progress::result);
            turns.watch((arm, turn) -> early.add(
                    arm,
                    turn.load().name(),
                    turn.sent().commandsPerSecond(),
                    turn.latencies().getValueAtPercentile(50)));
            boolean hasNext = true;
            for (int pair = first; hasNext; pair++) {
                final double fromSeconds = progress.elapsedSeconds();
                turns.start(
                        List.of(cluster(Role.OLD, armA, directory, pair), cluster(Role.NEW, armB, directory, pair)));
                final Map<String, Environment.Jvm> jvms = turns.round(StartedArm::jvm);
                directory.write(new ComparisonRecord(
                        ComparisonRecord.SCHEMA_VERSION,
                        directory.id(),
                        kind,
                        startedAt.toString(),
                        question,
                        0,
                        Starts.FEWEST_PAIRS,
                        recorded,
                        describe(armA, jvms.get(Role.OLD)),
                        describe(armB, jvms.get(Role.NEW)),
                        List.of(),
                        List.of(),
                        List.of(),
                        known,
                        false));
                final Map<String, WarmupRecord> warmups = turns.warmUp(loads, plan.warmUntil(fromSeconds));
                final PairPlan.Rest rest = plan.afterWarmup(pair - first + 1, fromSeconds, progress.elapsedSeconds());
                progress.phase(
                        "pair %d of at most %d: turns".formatted(pair + 1, pair + 1 + rest.pairs()),
                        rest.turnSeconds());
                final List<Map<String, StartTurns>> starts =
                        measure(turns, loads, warmups, rest.turnSeconds(), progress);
                save(starts, directory, pair, progress.elapsedSeconds() - fromSeconds);
                turns.watch((arm, turn) -> {});
                Starts.progress(pairs(directory), question).forEach(progress::result);
                final ComparisonRecord soFar = Judgement.of(directory.read(), directory.readForks(), NoiseHistory.NONE);
                soFar.allocations().forEach(change -> progress.result(describe(change)));
                hasNext = rest.pairs() > 0 && !ends.test(soFar, pairs(directory));
            }
            return judge(directory, turns);
        } catch (final IllegalStateException e) {
            throw new IOException(e.getMessage(), e);
        } finally {
            progress.finish();
        }
    }

    private static SideBySide.Found judge(final ComparisonDirectory directory, final ClusterTurns turns)
            throws IOException {
        final List<String> remarks = new ArrayList<>(turns.remarks());
        if (nextPair(directory) < Starts.FEWEST_PAIRS) {
            remarks.add("a second pair of starts did not fit into the time; raise --minutes");
        }
        final ComparisonRecord found =
                Judgement.of(directory.read().remarking(remarks), directory.readForks(), NoiseHistory.NONE);
        directory.write(found);
        return new SideBySide.Found(directory, found);
    }

    /** Returns whether all verdicts are certain, or one regression is. A comparison of a build with itself records noise, so it uses all its time. */
    public static boolean isDecided(final ComparisonRecord soFar, final List<ForkPairs> loads) {
        final boolean failsByAllocation = AllocationChange.fails(soFar.settings())
                && soFar.allocations().stream().anyMatch(change -> change.outcome() == Outcome.REGRESSED);
        // The times may be certain while the allocation needs more pairs.
        final boolean isCertain =
                Starts.isCertain(loads, soFar.question()) && Standing.of(soFar) != Standing.CANNOT_TELL;
        return soFar.kind() != ComparisonRecord.Kind.SELF && (failsByAllocation || isCertain);
    }

    private static String describe(final AllocationChange change) {
        return "so far %s allocation: from %.1f to %.1f bytes per command"
                .formatted(change.key().replaceFirst("\\{.*", ""), change.bytesA(), change.bytesB());
    }

    private static List<ForkPairs> pairs(final ComparisonDirectory directory) throws IOException {
        final ComparisonRecord begun = directory.read();
        return ForkPairs.of(
                directory.readForks(), begun.armA().name(), begun.armB().name());
    }

    private static int nextPair(final ComparisonDirectory directory) throws IOException {
        return 1
                + directory.readForks().stream()
                        .mapToInt(ForkRecord::block)
                        .max()
                        .orElse(-1);
    }

    /** Gives a warm pair its turns. Returns them for each load, by {@link Role}. */
    private static List<Map<String, StartTurns>> measure(
            final ClusterTurns turns,
            final List<LoadSpec> loads,
            final Map<String, WarmupRecord> warmups,
            final double turnSeconds,
            final Progress progress)
            throws IOException, InterruptedException {
        final List<Map<String, StartTurns>> all = new ArrayList<>();
        final double beginSeconds = progress.elapsedSeconds();
        for (final LoadSpec load : loads) {
            final Map<String, StartTurns> starts = new TreeMap<>();
            warmups.forEach((name, warmup) -> starts.put(name, new StartTurns(load, warmup)));
            all.add(starts);
            final double untilSeconds = beginSeconds + turnSeconds * all.size() / loads.size();
            double fromSeconds;
            do {
                fromSeconds = progress.elapsedSeconds();
                // The order of the arms is balanced after two rounds.
                for (int round = 0; round < 2; round++) {
                    turns.round(arm ->
                            Objects.requireNonNull(starts.get(arm.name())).measure(arm));
                }
            } while (2 * progress.elapsedSeconds() - fromSeconds < untilSeconds);
            turns.round(arm -> Objects.requireNonNull(starts.get(arm.name())).readStages(arm));
        }
        return all;
    }

    private void save(
            final List<Map<String, StartTurns>> loads,
            final ComparisonDirectory directory,
            final int pair,
            final double pairSeconds)
            throws IOException {
        final ComparisonRecord begun = directory.read();
        int order = directory.readForks().size();
        for (final Map<String, StartTurns> starts : loads) {
            final StartTurns old = Objects.requireNonNull(starts.get(Role.OLD));
            final StartTurns young = Objects.requireNonNull(starts.get(Role.NEW));
            old.pairWith(young);
            young.pairWith(old);
            final double share = pairSeconds / loads.size() / 2;
            ForkFile.append(directory.forksFile(), old.toRecord(begun.armA().name(), setup, pair, order++, share));
            ForkFile.append(directory.forksFile(), young.toRecord(begun.armB().name(), setup, pair, order++, share));
        }
    }

    /** Returns one turn of each load that the settings name. */
    public static List<LoadSpec> loads(final BenchSettings settings, final LoadArm... arms) {
        final double turnSeconds = Stream.of(arms)
                .mapToDouble(arm -> TURN_DELAYS * arm.cluster().topology().quorumDelayMs() / 1e3)
                .reduce(TURN_SECONDS, Math::max);
        return Stream.of(settings.text(BenchSetting.TURNS_LOADS).split(",", -1))
                .map(String::strip)
                .distinct()
                .map(name -> {
                    final int size = Integer.parseInt(name.substring(name.indexOf('-') + 1));
                    return name.startsWith("open")
                            ? LoadSpec.open(name, settings, size, 0)
                            : new LoadSpec(name, size, null, 0, 0);
                })
                .map(load -> load.slice(turnSeconds))
                .toList();
    }

    private ClusterArm cluster(
            final String name, final LoadArm arm, final ComparisonDirectory directory, final int pair) {
        final NodeProfile nodes =
                StageSettings.applyTo(arm.cluster().nodes(), settings.integer(BenchSetting.STAGES_EVERY));
        return new ClusterArm(
                name,
                arm.cluster().withNodes(nodes),
                List.of(),
                directory.path().resolve("nodes").resolve(name + "-" + (pair + 1)));
    }

    private ComparisonRecord.ArmRecord describe(final LoadArm arm, final Environment.@Nullable Jvm jvm) {
        final Arm build = arm.build();
        return new ComparisonRecord.ArmRecord(
                build.name(),
                build.label(),
                environment
                        .of(build.commit(), environment.benchJvmArguments(), build.dirty())
                        .withNodes(
                                Objects.requireNonNull(jvm),
                                arm.cluster().nodes().jvmArguments()));
    }
}
