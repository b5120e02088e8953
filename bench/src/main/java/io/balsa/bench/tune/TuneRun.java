package io.balsa.bench.tune;

import io.balsa.bench.cluster.Topology;
import io.balsa.bench.load.Workloads;
import io.balsa.bench.profile.BenchSetting;
import io.balsa.bench.profile.Profile;
import io.balsa.bench.result.RunDirectory;
import io.balsa.compare.environment.Environment;
import io.balsa.compare.platform.Progress;
import io.balsa.disk.PathText;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;

/**
 * Runs a complete search on this machine, from the first measurement of the profile to the saved files.
 *
 * <p>Threading: one thread. After Ctrl-C, no nodes and no data are left, but the finished trials stay in {@code trials.ndjson}.
 */
public final class TuneRun {
    /** The default duration of a search. It covers all node settings and JVM flags. */
    public static final int DEFAULT_MINUTES = 20;

    /**
     * Rate of the open loop as a share of the profile's throughput in a closed loop. At this rate, the cluster is busy but not saturated.
     * That holds even if a shared machine temporarily runs at half its speed.
     */
    private static final double RATE_SHARE = 0.3;

    /** How often a trial sends its loads on average. It repeats them if the compiler was at work. */
    private static final double REPETITIONS = 1.3;

    private static final double SECONDS_PER_MINUTE = 60;

    private final TuneRequest request;
    private final Environment environment;
    private final RunDirectory files;
    private final TuningDirectory directory;
    private final Path dataPlace;
    private final Instant startedAt;
    private final Progress progress;
    private double warmupSeconds;

    /**
     * The parameters of a search.
     *
     * @param from the profile to improve
     * @param name name of the profile to write
     * @param minutes approximate duration of the search
     * @param seed seed that determines the random order of the trials
     * @param profiles directory of the profiles
     */
    public record TuneRequest(
            Profile from, String name, Objective objective, Goal goal, double minutes, long seed, Path profiles) {}

    /**
     * Creates a search.
     *
     * @param files directory of the search
     * @param dataPlace directory for the nodes' data during the search; its disk is the one measured
     * @param terminal whether {@code out} is a terminal
     */
    public TuneRun(
            final TuneRequest request,
            final Environment environment,
            final RunDirectory files,
            final Path dataPlace,
            final Instant startedAt,
            final PrintStream out,
            final boolean terminal) {
        this.request = request;
        this.environment = environment;
        this.files = files;
        directory = TuningDirectory.in(files);
        this.dataPlace = dataPlace;
        this.startedAt = startedAt;
        progress = new Progress(out, terminal, System::nanoTime, Double.POSITIVE_INFINITY)
                .endingBy(SECONDS_PER_MINUTE * request.minutes());
    }

    /**
     * Searches, writes a new profile if better settings were found, and saves {@code tuning.json} and {@code env.json}.
     *
     * @throws IOException if a file cannot be written
     * @throws IllegalStateException if nodes with the unchanged profile cannot be measured
     * @throws InterruptedException if the thread is interrupted
     */
    public TuningRecord execute() throws IOException, InterruptedException {
        directory.write(environment);
        final Profile from = request.from();
        final Topology topology = Topology.of(from.settings());
        // The search space counts the cores for three nodes. Each further node needs two of them.
        final SearchSpace ofNodes =
                SearchSpace.of(from.nodes(), environment.cores() - 2 * (topology.nodes() - Topology.DEFAULT.nodes()));
        final SearchSpace all = from.settings().integer(BenchSetting.CLUSTER_GROUPS) > 0 ? ofNodes.forHosts() : ofNodes;
        final double seconds = SECONDS_PER_MINUTE * request.minutes();
        try (ClusterArena arena = new ClusterArena(all, from, files, dataPlace, progress, seconds)) {
            progress.phase("warm up with all settings to try, and measure the throughput of " + from.name(), 0);
            arena.renew(TuneScope.settingsOf(all, request.minutes()).paths());
            final ClusterArena.Calibration warm = arena.calibrate(request.goal().ratePerSecond());
            warmupSeconds = warm.warmupSeconds();
            final int rate = rateFor(warm.capacity());
            final TuneScope scope = TuneScope.of(all, request.minutes(), warmupSeconds);
            final TrialLoad load = warm.load().within(scope.trialsSeconds(), warm.overheadSeconds());
            final TunePlan plan =
                    TunePlan.of(scope.trialsSeconds(), REPETITIONS * load.seconds() + warm.overheadSeconds());
            arena.use(load, rate);
            progress.result("%,.0f commands/s with %,d outstanding; open loop at %,d/s, %d trials of %.1f s"
                    .formatted(warm.capacity(), load.outstanding(), rate, plan.trials(), plan.trialSeconds()));
            scope.remarks().forEach(progress::result);
            if (plan.seconds() > scope.trialsSeconds()) {
                final double needed = seconds + plan.seconds() - scope.trialsSeconds();
                progress.endingBy(needed)
                        .result(
                                "the warm-up is slow here: if there is a winner to confirm, the search takes about %.0f s"
                                        .formatted(needed));
            }
            return search(scope, load, rate, arena, plan);
        }
    }

    /** Runs the search, using {@code arena} for its trials. Writes all files except {@code env.json}. */
    TuningRecord search(
            final TuneScope scope, final TrialLoad load, final int rate, final Arena arena, final TunePlan plan)
            throws IOException, InterruptedException {
        final SearchSpace space = scope.space();
        final Arena recording = new RecordingArena(arena, directory, progress, plan.trialSeconds());
        final TuneResult result =
                new Tuner(space, request.objective(), request.from().name(), recording, request.seed()).run(plan);
        if (request.goal().p99Ms() > 0 && result.winner() == null) {
            // The goal is judged by trials of the unchanged profile, and there may be too few of them yet.
            for (int round = 1; round <= Confirmation.fewestBlocks(); round++) {
                recording.measure(
                        Phase.CONFIRM, round, Candidate.unchanged(request.from().name()));
            }
        }
        progress.finish();
        final List<String> reasons = new ArrayList<>(result.reasons());
        reasons.addAll(scope.remarks());
        reasons.addAll(arena.remarks());
        final Topology topology = Topology.of(request.from().settings());
        if (!topology.equals(Topology.DEFAULT)) {
            reasons.add("measured with " + topology.describe());
        }
        return keep(space, load, rate, result, reasons);
    }

    private int rateFor(final double capacity) {
        final int stated = request.goal().ratePerSecond();
        if (stated > capacity) {
            throw new IllegalStateException(
                    ("the profile cannot sustain the rate: rate=%,d/s, throughput=%,.0f/s; lower --rate,"
                                    + " raise closed.outstanding, or first tune with --objective throughput")
                            .formatted(stated, capacity));
        }
        return stated > 0 ? stated : defaultRate(capacity);
    }

    static int defaultRate(final double capacity) {
        return roundRate(RATE_SHARE * capacity);
    }

    /** Rounds a rate to two significant digits, to make it readable. */
    static int roundRate(final double rate) {
        final double step = Math.pow(10, Math.max(0, Math.floor(Math.log10(Math.max(1, rate))) - 1));
        return (int) Math.max(1, Math.round(Math.rint(rate / step) * step));
    }

    private TuningRecord keep(
            final SearchSpace space,
            final TrialLoad load,
            final int rate,
            final TuneResult result,
            final List<String> reasons)
            throws IOException {
        final Candidate base = Candidate.unchanged(request.from().name());
        final Candidate winner = result.winner() == null ? base : result.winner();
        Boolean goalMet = null;
        if (request.goal().p99Ms() > 0) {
            for (final Candidate candidate : result.better() ? List.of(base, winner) : List.of(base)) {
                final Goal.Standing standing = request.goal().of(candidate.name(), directory.readTrials());
                reasons.add(0, standing.sentence());
                goalMet = standing.isMet();
            }
        }
        final Path written = result.better()
                ? new ProfileWriter(request.profiles(), request.from().name(), space)
                        .write(request.name(), winner, circumstances(), reasons)
                : null;
        final TuningRecord record = new TuningRecord(
                TuningRecord.SCHEMA_VERSION,
                directory.id(),
                startedAt.truncatedTo(ChronoUnit.SECONDS).toString(),
                startedAt.until(Instant.now(), ChronoUnit.MILLIS) / 1e3,
                request.minutes(),
                request.objective(),
                request.seed(),
                request.from().name(),
                request.name(),
                new TuningRecord.Load(
                        request.from().settings().integer(BenchSetting.COMMAND_BYTES),
                        load.outstanding(),
                        rate,
                        warmupSeconds,
                        load.closedSeconds(),
                        load.openSeconds()),
                result.screening().effects(),
                result.screening().error(),
                result.screening().margin(),
                result.candidates(),
                result.winner() == null ? null : result.winner().name(),
                result.verdicts(),
                result.better(),
                goalMet,
                reasons,
                written == null ? null : written.toString(),
                nodes(space, base),
                nodes(space, winner));
        directory.write(record);
        return record;
    }

    private static TuningRecord.Nodes nodes(final SearchSpace space, final Candidate candidate) {
        return new TuningRecord.Nodes(
                Profile.effectiveSettings(space.profile(candidate)),
                space.profile(candidate).jvmArguments());
    }

    /** Returns a phrase that names the command, machine, JVM and commit of the search. It fits at the end of a sentence. */
    private String circumstances() {
        return "tuned by `" + PathText.command("bench tune --objective ")
                + request.objective().word() + "` on "
                + environment.cpuModel() + ", " + environment.cores() + " cores, "
                + environment.dataDisk().fileSystem() + ", JVM "
                + environment.jvm().version() + ", commit " + environment.commit7() + ", search `" + directory.id()
                + "`" + Workloads.suffix(request.from().settings().values());
    }
}
