package io.balsa.bench.tune;

import io.balsa.bench.cluster.ClusterSpec;
import io.balsa.bench.cluster.Leftovers;
import io.balsa.bench.measure.LoadSpec;
import io.balsa.bench.measure.MeasuredLoad;
import io.balsa.bench.probe.Warmup;
import io.balsa.bench.profile.BenchSetting;
import io.balsa.bench.profile.Profile;
import io.balsa.bench.result.RunDirectory;
import io.balsa.bench.turns.ClusterArm;
import io.balsa.bench.turns.StartedArm;
import io.balsa.bench.turns.TurnRemarks;
import io.balsa.client.ClientException;
import io.balsa.compare.platform.Progress;
import io.balsa.compare.report.Format;
import io.balsa.kv.tools.NodeProfile;
import io.balsa.rig.machine.ProcessUse;
import io.balsa.tools.ClusterException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.HdrHistogram.Histogram;
import org.agrona.CloseHelper;
import org.jspecify.annotations.Nullable;

/**
 * Runs trials on real clusters. Candidates with the same JVM flags share their JVMs, which are warmed up once.
 *
 * <p>Threading: one thread.
 */
final class ClusterArena implements Arena, AutoCloseable {
    /** JVMs are warm when the compiler was nearly idle in this many trials, taken together. */
    private static final int WARM_TRIALS = 3;
    /** How often a trial sends its loads before it fails as cold. */
    private static final int ATTEMPTS = 100;
    /** A launch always gives the compiler some work. So the warm-up accepts a higher share than a measured trial. */
    private static final double LAUNCHED_SHARE = 0.1;

    /**
     * Minimum share of its rate that an open loop must reach. A normal run requires 99%. But in a trial of a few seconds, a single stall
     * at the end delays more than 1% of the commands. Accepting such a trial is safe, because its latencies include the delay.
     */
    private static final double REQUIRED_SHARE = 0.9;

    private static final double TAIL = 99.9;
    private static final double NS_PER_SECOND = 1e9;

    private final SearchSpace space;
    private final Profile profile;
    private final RunDirectory files;
    private final Path dataPlace;
    private final Progress progress;
    private final double seconds;
    private final Map<List<String>, TrialJvms> jvmsByFlags = new HashMap<>();
    private final TurnRemarks remarks = new TurnRemarks();
    private Leftovers leftovers = Leftovers.NONE;
    private List<Candidate> paths = List.of();
    private TrialLoad load;
    /** The load of the warm-ups. It adapts to the cluster until the first trial. */
    private TrialLoad shortLoad;

    private ProcessUse measured = ProcessUse.NONE;
    private double warmupSeconds;
    private int ratePerSecond;
    private boolean isRateStated;
    private int order;
    private int starts;

    /**
     * What the first warm cluster has shown.
     *
     * @param load the shortest load that shows the capacity
     * @param capacity commands per second of the profile in a closed loop
     * @param overheadSeconds duration of a trial without its loads
     */
    record Calibration(TrialLoad load, double capacity, double warmupSeconds, double overheadSeconds) {}

    /** The loads of a trial. */
    private record Loads(MeasuredLoad closed, MeasuredLoad open, ProcessUse use) {}

    /**
     * @param files directory for raw latencies and the output of the nodes
     * @param seconds duration of the search, on the clock of {@code progress}
     */
    ClusterArena(
            final SearchSpace space,
            final Profile profile,
            final RunDirectory files,
            final Path dataPlace,
            final Progress progress,
            final double seconds) {
        this.space = space;
        this.profile = profile;
        this.files = files;
        this.dataPlace = dataPlace;
        this.progress = progress;
        this.seconds = seconds;
        shortLoad = TrialLoad.shortest(LoadSpec.warmupOutstanding(profile.settings()));
        load = shortLoad;
    }

    /** Sets the loads of all further trials. */
    void use(final TrialLoad trialLoad, final int rate) {
        load = trialLoad;
        ratePerSecond = rate;
    }

    @Override
    public void renew(final List<Candidate> candidates) {
        close();
        paths = candidates;
    }

    @Override
    public double warmupSeconds() {
        return warmupSeconds;
    }

    @Override
    public double secondsLeft() {
        return seconds - progress.elapsedSeconds();
    }

    /**
     * Warms up the JVMs of the unchanged profile, and then measures it.
     *
     * @param rate the rate of the open loops; with 0, each derives its rate from the closed loop before it
     * @throws IllegalStateException if the profile cannot be measured with warm code
     */
    Calibration calibrate(final int rate) throws IOException, InterruptedException {
        isRateStated = rate > 0;
        ratePerSecond = rate;
        final TrialJvms jvms = warmJvms(profile.nodes());
        final double warmAt = progress.elapsedSeconds();
        final double[] loadSeconds = new double[1];
        final Loads loads = jvms.run(profile.nodes(), arm -> {
            final double from = progress.elapsedSeconds();
            final Loads warm = sendUntilWarm(() -> send(arm, shortLoad, "capacity", null));
            loadSeconds[0] = leftovers.statics().isEmpty() ? progress.elapsedSeconds() - from : shortLoad.seconds();
            return warm;
        });
        return new Calibration(
                shortLoad,
                loads.closed().sustained().sent().commandsPerSecond(),
                progress.elapsedSeconds(),
                progress.elapsedSeconds() - warmAt - loadSeconds[0]);
    }

    private TrialJvms warmJvms(final NodeProfile nodes) throws IOException, InterruptedException {
        final TrialJvms kept = jvmsByFlags.get(nodes.jvmArguments());
        if (kept != null && kept.isUsable()) {
            return kept;
        }
        CloseHelper.close(kept);
        final String name = "%04d".formatted(++starts);
        final TrialJvms jvms = new TrialJvms(
                new ClusterArm(
                        name,
                        ClusterSpec.of(profile).withNodes(nodes),
                        List.of(),
                        files.nodes().resolve(name)),
                profile.settings(),
                dataPlace,
                progress::tick);
        jvmsByFlags.put(nodes.jvmArguments(), jvms);
        return warmUp(jvms) ? jvms : warmJvms(nodes);
    }

    /**
     * Runs short trials of all candidates in turn, because the JVM discards compiled code when a setting or a launch takes a new path.
     * Returns false if a candidate has broken the JVMs. Later warm-ups leave out a candidate that has failed.
     */
    private boolean warmUp(final TrialJvms jvms) throws IOException, InterruptedException {
        progress.result("warming up new JVMs");
        final double set = profile.settings().number(BenchSetting.WARMUP_LIMIT_SECONDS);
        final double from = progress.elapsedSeconds();
        final List<ProcessUse> uses = new ArrayList<>();
        while (true) {
            final Candidate candidate = paths.get(uses.size() % paths.size());
            try {
                uses.add(jvms.run(space.profile(candidate), this::rehearse).use());
            } catch (final IllegalStateException | ClusterException | ClientException e) {
                if (candidate.changes().isEmpty()) {
                    throw e;
                }
                progress.result(candidate.words() + ": FAILED: " + firstLine(e));
                paths = paths.stream().filter(other -> !other.equals(candidate)).toList();
                if (!jvms.isUsable()) {
                    return false;
                }
                continue;
            }
            noteLeftovers(jvms);
            final double spent = progress.elapsedSeconds() - from;
            final Double share = uses.stream()
                    .skip(Math.max(0, uses.size() - WARM_TRIALS))
                    .reduce(ProcessUse.NONE, ProcessUse::plus)
                    .compilerShare();
            final boolean isOver =
                    spent >= (set > 0 ? set : share == null ? TuneScope.blindWarmupSeconds(seconds) : seconds);
            final boolean isWarm = share == null ? isOver : share <= LAUNCHED_SHARE;
            if (isWarm && uses.size() >= paths.size()) {
                warmupSeconds = spent;
                progress.result("warmed up for %.0f s".formatted(spent));
                return true;
            }
            if (isOver && !isWarm) {
                throw new IllegalStateException(
                        "the code did not get warm: seconds=%.0f, compiler=%s; stop other programs, or raise %s"
                                .formatted(
                                        spent,
                                        Format.share(Objects.requireNonNull(share)),
                                        set > 0 ? BenchSetting.WARMUP_LIMIT_SECONDS.key() : "--minutes"));
            }
        }
    }

    /** Newly loaded classes are cold after each launch, so only their later loads can show that the rest is warm. */
    private Loads rehearse(final StartedArm arm) throws IOException, InterruptedException {
        final Attempt attempt = () -> send(arm, shortLoad, "warmup", null);
        final Loads loads = leftovers.statics().isEmpty() ? attempt.send() : sendUntilWarm(attempt);
        if (order == 0) {
            shortLoad = shortLoad.filling(
                    loads.open().latencies().getMinValue() / NS_PER_SECOND,
                    loads.closed().latencies().getValueAtPercentile(50) / NS_PER_SECOND);
        }
        return loads;
    }

    private void noteLeftovers(final TrialJvms jvms) {
        final List<String> known = leftoverRemarks();
        leftovers = leftovers.plus(jvms.leftovers());
        leftoverRemarks().stream().filter(line -> !known.contains(line)).forEach(progress::result);
    }

    private List<String> leftoverRemarks() {
        final List<String> lines = new ArrayList<>();
        if (!leftovers.statics().isEmpty()) {
            lines.add("the service has static state, so each trial loads and warms its classes anew: fields="
                    + leftovers.statics() + "; use instance fields for a faster search");
        }
        if (!leftovers.threads().isEmpty()) {
            lines.add("threads of earlier trials still run, and may slow later ones: threads=" + leftovers.threads()
                    + "; stop them in the state machine's close");
        }
        return lines;
    }

    /** Without files, the loads are a rehearsal. Their rate then stays below the throughput, so that it cannot overload cold nodes. */
    private Loads send(
            final StartedArm arm, final TrialLoad lengths, final String name, final @Nullable RunDirectory into)
            throws IOException, InterruptedException {
        final ProcessUse before = arm.use();
        final MeasuredLoad closed = arm.measure(lengths.closed(name + "-closed"), into);
        final int safe = TuneRun.defaultRate(closed.sent().commandsPerSecond());
        final int rate = into != null ? ratePerSecond : ratePerSecond == 0 ? safe : Math.min(ratePerSecond, 2 * safe);
        final MeasuredLoad open = arm.measure(lengths.open(name + "-open", rate), into);
        return new Loads(closed, open, arm.use().since(before));
    }

    private interface Attempt {
        Loads send() throws IOException, InterruptedException;
    }

    private static Loads sendUntilWarm(final Attempt attempt) throws IOException, InterruptedException {
        for (int i = 0; i < ATTEMPTS; i++) {
            final Loads loads = attempt.send();
            if (!Warmup.isCold(loads.use().compilerShare())) {
                return loads;
            }
        }
        throw new IllegalStateException("the compiler worked during each repetition of a trial: repetitions=" + ATTEMPTS
                + "; stop other programs, or raise --minutes");
    }

    @Override
    public TrialRecord measure(final Phase phase, final int round, final Candidate candidate)
            throws IOException, InterruptedException {
        final Instant startedAt = Instant.now();
        final String name = "%04d".formatted(++order);
        Figures figures = null;
        String failure = null;
        try {
            final NodeProfile nodes = space.profile(candidate);
            final TrialJvms jvms = warmJvms(nodes);
            final Loads loads = jvms.run(nodes, arm -> sendUntilWarm(() -> send(arm, load, name, files)));
            noteLeftovers(jvms);
            figures = figures(loads.closed().sustained(), loads.open(), mayMissRate(phase, candidate, isRateStated));
            measured = measured.plus(loads.use());
            remarks.add("all trials", loads.closed());
            remarks.add("all trials", loads.open());
        } catch (final IllegalStateException | ClusterException | ClientException e) {
            failure = firstLine(e);
        }
        return new TrialRecord(
                order,
                phase,
                round,
                candidate.name(),
                candidate.labels(),
                startedAt.truncatedTo(ChronoUnit.SECONDS).toString(),
                startedAt.until(Instant.now(), ChronoUnit.MILLIS) / 1e3,
                figures,
                failure);
    }

    private static String firstLine(final RuntimeException failure) {
        return String.valueOf(failure.getMessage()).lines().findFirst().orElse("");
    }

    /**
     * Returns whether an open loop counts although it fell behind. Without such trials, the screen would judge a harmful change only by the
     * combinations in which it does no harm. The confirmation would drop the blocks in which a bad profile is worst. But a winner must hold
     * the rate, and so must the profile if the user has stated it.
     */
    static boolean mayMissRate(final Phase phase, final Candidate candidate, final boolean isRateStated) {
        return candidate.changes().isEmpty() ? phase == Phase.CONFIRM && !isRateStated : phase == Phase.SCREEN;
    }

    static Figures figures(final MeasuredLoad closed, final MeasuredLoad open, final boolean mayMissRate) {
        final boolean isBehind =
                open.sent().commandsPerSecond() < REQUIRED_SHARE * open.load().ratePerSecond();
        final Histogram response = (isBehind && !mayMissRate ? open.sustained() : open).latencies();
        return new Figures(
                closed.sent().commandsPerSecond(),
                response.getValueAtPercentile(50),
                response.getValueAtPercentile(99),
                response.getValueAtPercentile(TAIL),
                open.nodeMicrosPerCommand());
    }

    @Override
    public List<String> remarks() {
        final List<String> lines = new ArrayList<>(remarks.lines());
        final Double share = measured.compilerShare();
        lines.add(
                share == null
                        ? "the code may be cold: only Linux reports the time of the JIT compiler"
                        : "the compiler's share of the measured trials was " + Format.share(share));
        lines.addAll(leftoverRemarks());
        return lines;
    }

    @Override
    public void close() {
        final List<TrialJvms> all = List.copyOf(jvmsByFlags.values());
        jvmsByFlags.clear();
        CloseHelper.closeAll(all);
    }
}
