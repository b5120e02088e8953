package io.balsa.bench.compare;

import io.balsa.bench.cluster.Topology;
import io.balsa.bench.load.Arrivals;
import io.balsa.bench.load.Workloads;
import io.balsa.bench.probe.WarmupRecord;
import io.balsa.bench.profile.BenchSetting;
import io.balsa.bench.profile.BenchSettings;
import io.balsa.bench.profile.Profile;
import io.balsa.bench.run.LoadSpec;
import io.balsa.bench.stages.StageSettings;
import io.balsa.bench.turns.ClusterArm;
import io.balsa.bench.turns.ClusterTurns;
import io.balsa.bench.turns.StartedArm;
import io.balsa.compare.SideBySide;
import io.balsa.compare.comparison.ComparisonDirectory;
import io.balsa.compare.comparison.ComparisonRecord;
import io.balsa.compare.comparison.Judgement;
import io.balsa.compare.environment.Environment;
import io.balsa.compare.fork.Arm;
import io.balsa.compare.fork.ForkFile;
import io.balsa.compare.fork.ForkRecord;
import io.balsa.compare.platform.Progress;
import io.balsa.compare.platform.Terminal;
import io.balsa.compare.verdict.NoiseHistory;
import io.balsa.compare.verdict.Question;
import io.balsa.compare.verdict.Starts;
import io.balsa.kv.tools.NodeProfile;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

/**
 * Compares two clusters under load. Both start again and again, because only new starts show how much two starts of one build differ. The
 * files and reports are those of a comparison of forks.
 *
 * <p>Threading: one thread.
 */
public final class LoadComparison {
    /** A cluster rests for at most two turns of the other. That is less than the silence after which nodes reconnect. */
    private static final double TURN_SECONDS = 0.8;
    /** The unmeasured start of a turn, as a share of its measured part. It fills the pipeline and the caches. */
    private static final double LEAD_SHARE = 0.25;
    /** A turn lasts for at least this many delays between two nodes. */
    private static final int TURN_DELAYS = 20;
    /** Shortest time for the turns of a pair of starts. Beyond it, another start tells more than further turns do. */
    private static final double PAIR_SECONDS = 30;

    /** The profile, the workload and the topology. The history compares only loads that agree in these. */
    private final String setup;

    private final BenchSettings settings;
    private final Environment environment;
    private final Path comparisons;
    private final Path dataPlace;
    private final double seconds;

    /**
     * Creates a comparison.
     *
     * @param profile the workload, the loads, the margin and the duration
     * @param comparisons parent directory of all comparisons
     * @param dataPlace directory for the nodes' data
     */
    public LoadComparison(
            final Profile profile, final Environment environment, final Path comparisons, final Path dataPlace) {
        settings = profile.settings();
        final Topology topology = Topology.of(settings);
        setup = profile.name()
                + Workloads.suffix(settings.values())
                + (topology.equals(Topology.DEFAULT) ? "" : ", " + topology.describe());
        this.environment = environment;
        this.comparisons = comparisons;
        this.dataPlace = dataPlace;
        seconds = 60 * settings.seconds(BenchSetting.COMPARE_MINUTES);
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
                resumes ? ComparisonDirectory.latest(comparisons, builds, settings.values()) : Optional.empty();
        final Instant startedAt = Instant.now().truncatedTo(ChronoUnit.SECONDS);
        final ComparisonDirectory directory = earlier.isPresent()
                ? earlier.get()
                : ComparisonDirectory.create(comparisons, startedAt, words + "-load");
        final Question question = Question.ofPercent(settings.number(BenchSetting.TURNS_MARGIN))
                .atLook(earlier.isPresent() ? directory.read().question().look() + 1 : 1);
        final List<String> remarks = earlier.isPresent() ? directory.read().remarks() : List.of();
        directory.writeBuilds(builds);
        ForkFile.dropUnfinishedLine(directory.forksFile());
        // The fewest pairs run even if their warm-ups alone exceed the time.
        final double plannedSeconds = Math.max(
                seconds, (earlier.isPresent() ? 1 : Starts.FEWEST_PAIRS) * 2 * ClusterTurns.warmupSeconds(settings));
        System.out.printf(
                "%s%s against %s under load; takes about %.0f s; results in %s%n",
                earlier.isPresent() ? "continued: " : resumes ? "nothing to resume, so a new comparison starts: " : "",
                armB.build().label(),
                armA.build().label(),
                plannedSeconds,
                directory.path());
        final Progress progress =
                new Progress(System.out, Terminal.isStandardOutput(), System::nanoTime, plannedSeconds);
        try (ClusterTurns turns = new ClusterTurns(settings, dataPlace, progress)) {
            int pair = directory.readForks().stream()
                    .mapToInt(ForkRecord::block)
                    .max()
                    .orElse(-1);
            for (boolean hasNext = true; hasNext; ) {
                pair++;
                final double fromSeconds = progress.elapsedSeconds();
                turns.start(List.of(cluster(armA, directory, pair), cluster(armB, directory, pair)));
                final Map<String, Environment.Jvm> jvms = turns.round(StartedArm::jvm);
                directory.write(new ComparisonRecord(
                        ComparisonRecord.SCHEMA_VERSION,
                        directory.id(),
                        kind,
                        startedAt.toString(),
                        question,
                        0,
                        Starts.FEWEST_PAIRS,
                        settings.values(),
                        describe(armA, jvms),
                        describe(armB, jvms),
                        List.of(),
                        List.of(),
                        List.of(),
                        remarks,
                        false));
                hasNext = measure(turns, loads(armA, armB), directory, pair, progress, fromSeconds);
            }
            final ComparisonRecord found =
                    Judgement.of(directory.read().remarking(turns.remarks()), directory.readForks(), NoiseHistory.NONE);
            directory.write(found);
            return new SideBySide.Found(directory, found);
        } catch (final IllegalStateException e) {
            throw new IOException(e.getMessage(), e);
        } finally {
            progress.finish();
        }
    }

    /** Warms up and measures a pair of starts. Returns whether another pair should follow. */
    private boolean measure(
            final ClusterTurns turns,
            final List<LoadSpec> loads,
            final ComparisonDirectory directory,
            final int pair,
            final Progress progress,
            final double fromSeconds)
            throws IOException, InterruptedException {
        final Map<String, WarmupRecord> warmups = turns.warmUp(loads);
        final double warmSeconds = progress.elapsedSeconds() - fromSeconds;
        final double leftSeconds = seconds - progress.elapsedSeconds();
        final int further = Math.max(Starts.FEWEST_PAIRS - pair - 1, furtherPairs(leftSeconds, warmSeconds));
        // Even if the time is over, a pair gets enough turns. Otherwise its noise would spoil the other pairs.
        final double loadSeconds =
                Math.max(Math.min(PAIR_SECONDS, warmSeconds / 4), (leftSeconds - further * warmSeconds) / (further + 1))
                        / loads.size();
        for (final LoadSpec load : loads) {
            final double beginSeconds = progress.elapsedSeconds();
            progress.phase(
                    "pair %d of %d: turns of %s".formatted(pair + 1, pair + 1 + further, load.name()),
                    loadSeconds,
                    Math.max(seconds - beginSeconds, further * warmSeconds));
            final Map<String, StartTurns> starts = new HashMap<>();
            warmups.forEach((name, warmup) -> starts.put(name, new StartTurns(load, warmup)));
            // The order of the arms is balanced after each second round.
            for (int round = 0;
                    round == 0 || round % 2 == 1 || progress.elapsedSeconds() - beginSeconds < loadSeconds;
                    round++) {
                turns.round(
                        arm -> Objects.requireNonNull(starts.get(arm.name())).measure(arm));
            }
            final List<StartTurns> both = List.copyOf(starts.values());
            both.get(0).pairWith(both.get(1));
            both.get(1).pairWith(both.get(0));
            final double share =
                    (warmSeconds / loads.size() + progress.elapsedSeconds() - beginSeconds) / starts.size();
            final AtomicInteger order = new AtomicInteger(directory.readForks().size());
            for (final ForkRecord start : turns.round(arm -> Objects.requireNonNull(starts.get(arm.name()))
                            .toRecord(arm, setup, pair, order.getAndIncrement(), share))
                    .values()) {
                ForkFile.append(directory.forksFile(), start);
            }
        }
        return further > 0;
    }

    /** Returns how many more pairs fit into the time that is left after the warm-up of the current pair. */
    private static int furtherPairs(final double leftSeconds, final double warmSeconds) {
        final double turnSeconds = Math.min(PAIR_SECONDS, warmSeconds);
        return (int) Math.max(0, (leftSeconds - turnSeconds) / (warmSeconds + turnSeconds));
    }

    private List<LoadSpec> loads(final LoadArm... arms) {
        final double turnSeconds = Stream.of(arms)
                .mapToDouble(arm -> TURN_DELAYS * arm.cluster().topology().quorumDelayMs() / 1e3)
                .reduce(TURN_SECONDS, Math::max);
        return Stream.of(settings.text(BenchSetting.TURNS_LOADS).split(",", -1))
                .map(String::strip)
                .distinct()
                .map(name -> {
                    final int size = Integer.parseInt(name.substring(name.indexOf('-') + 1));
                    final Arrivals arrivals = name.startsWith("open")
                            ? LoadSpec.open(name, settings, size, turnSeconds).arrivals()
                            : null;
                    return new LoadSpec(
                            name, arrivals == null ? size : 0, arrivals, LEAD_SHARE * turnSeconds, turnSeconds);
                })
                .toList();
    }

    private ClusterArm cluster(final LoadArm arm, final ComparisonDirectory directory, final int pair) {
        final String name = arm.build().name();
        final NodeProfile nodes =
                StageSettings.applyTo(arm.cluster().nodes(), settings.integer(BenchSetting.STAGES_EVERY));
        return new ClusterArm(
                name,
                arm.cluster().withNodes(nodes),
                List.of(),
                directory.path().resolve("nodes").resolve(name + "-" + (pair + 1)));
    }

    private ComparisonRecord.ArmRecord describe(final LoadArm arm, final Map<String, Environment.Jvm> jvms) {
        final Arm build = arm.build();
        return new ComparisonRecord.ArmRecord(
                build.name(),
                build.label(),
                environment
                        .of(build.commit(), environment.benchJvmArguments(), build.dirty())
                        .withNodes(
                                Objects.requireNonNull(jvms.get(build.name())),
                                arm.cluster().nodes().jvmArguments()));
    }
}
