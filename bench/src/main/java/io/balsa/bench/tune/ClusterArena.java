package io.balsa.bench.tune;

import io.balsa.bench.cluster.ClusterSpec;
import io.balsa.bench.result.RunDirectory;
import io.balsa.bench.run.LoadSpec;
import io.balsa.bench.turns.ClusterArm;
import io.balsa.bench.turns.ClusterTurns;
import io.balsa.bench.turns.Turn;
import java.io.IOException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.HdrHistogram.Histogram;

/**
 * Runs trials on real clusters. Each trial has a new cluster. The clusters of a round warm up together, and take turns under each load.
 *
 * <p>Threading: one thread.
 */
final class ClusterArena implements Arena, AutoCloseable {
    /** Estimated time, in seconds, to start three node processes, wait until they elect a leader, and kill the processes. */
    static final double OVERHEAD_SECONDS = 4;

    /** Limits the memory of a round. A larger round runs in groups of this many clusters. */
    private static final int MOST_CLUSTERS = 3;
    /**
     * Minimum share of its rate that an open loop must reach. A normal run requires 99%. But in a trial of a few seconds, a single stall
     * at the end delays more than 1% of the commands. Accepting such a trial is safe, because its latencies include the delay.
     */
    private static final double REQUIRED_SHARE = 0.9;

    private static final double TAIL = 99.9;
    private static final double NS_PER_US = 1e3;

    private final SearchSpace space;
    private final ClusterSpec cluster;
    private final TrialLoad load;
    private final RunDirectory files;
    private final ClusterTurns turns;
    private final Map<String, String> failures = new HashMap<>();
    private boolean isFirstCold;
    private int ratePerSecond;
    private int order;

    /**
     * Creates an arena, which closes {@code turns}.
     *
     * @param cluster the cluster of the unchanged profile
     * @param files directory for raw latencies and the output of the nodes
     */
    ClusterArena(
            final SearchSpace space,
            final ClusterSpec cluster,
            final TrialLoad load,
            final RunDirectory files,
            final ClusterTurns turns) {
        this.space = space;
        this.cluster = cluster;
        this.load = load;
        this.files = files;
        this.turns = turns;
        turns.onFailure((name, cause) -> failures.put(
                name, String.valueOf(cause.getMessage()).lines().findFirst().orElse("")));
    }

    /**
     * Measures the throughput of a profile in a closed loop.
     *
     * @return commands per second
     * @throws IllegalStateException if the throughput cannot be measured
     */
    double capacity(final Candidate base) throws IOException, InterruptedException {
        final LoadSpec closed = load.closed("capacity");
        turns.start(List.of(arm(closed.name(), base)));
        isFirstCold = turns.warmUp(List.of(closed)).values().stream().anyMatch(warmup -> warmup.remark() != null);
        final Turn turn =
                turns.round(arm -> arm.measure(closed, files).sustained()).get(closed.name());
        if (turn == null) {
            throw new IllegalStateException(failures.get(closed.name()));
        }
        return turn.sent().commandsPerSecond();
    }

    /** Returns whether the warm-up of {@link #capacity} reached its limit. */
    boolean isFirstCold() {
        return isFirstCold;
    }

    /** Sets the rate of all open loops. */
    void keepRate(final int rate) {
        ratePerSecond = rate;
    }

    @Override
    public TrialRecord measure(final Phase phase, final int round, final Candidate candidate)
            throws IOException, InterruptedException {
        return inTurns(phase, round, List.of(candidate)).get(0);
    }

    @Override
    public List<TrialRecord> compare(final Phase phase, final int round, final List<Candidate> candidates)
            throws IOException, InterruptedException {
        final List<TrialRecord> trials = new ArrayList<>();
        for (int from = 0; from < candidates.size(); from += MOST_CLUSTERS) {
            trials.addAll(
                    inTurns(phase, round, candidates.subList(from, Math.min(candidates.size(), from + MOST_CLUSTERS))));
        }
        return trials;
    }

    private List<TrialRecord> inTurns(final Phase phase, final int round, final List<Candidate> candidates)
            throws IOException, InterruptedException {
        final Instant startedAt = Instant.now();
        final List<ClusterArm> arms = new ArrayList<>();
        candidates.forEach(candidate -> arms.add(arm("%04d".formatted(order + arms.size() + 1), candidate)));
        turns.start(arms);
        turns.warmUp(List.of(load.closed("warmup"), load.open("warmup", ratePerSecond)));
        final Map<String, Turn> closed = turns.round(
                arm -> arm.measure(load.closed(arm.name() + "-closed"), files).sustained());
        final Map<String, Figures> figures = turns.round(arm -> figures(
                Objects.requireNonNull(closed.get(arm.name())),
                arm.measure(load.open(arm.name() + "-open", ratePerSecond), files)));
        final double seconds = startedAt.until(Instant.now(), ChronoUnit.MILLIS) / 1e3 / arms.size();
        final List<TrialRecord> trials = new ArrayList<>();
        for (final Candidate candidate : candidates) {
            final String name = arms.get(trials.size()).name();
            trials.add(new TrialRecord(
                    ++order,
                    phase,
                    round,
                    candidate.name(),
                    candidate.labels(),
                    startedAt.truncatedTo(ChronoUnit.SECONDS).toString(),
                    seconds,
                    figures.get(name),
                    failures.remove(name)));
        }
        return trials;
    }

    private ClusterArm arm(final String name, final Candidate candidate) {
        return new ClusterArm(
                name,
                cluster.withNodes(space.profile(candidate)),
                List.of(),
                files.nodes().resolve(name));
    }

    private Figures figures(final Turn closed, final Turn open) {
        final Histogram response = (open.sent().commandsPerSecond() < REQUIRED_SHARE * ratePerSecond
                        ? open.sustained()
                        : open)
                .latencies();
        return new Figures(
                closed.sent().commandsPerSecond(),
                response.getValueAtPercentile(50),
                response.getValueAtPercentile(99),
                response.getValueAtPercentile(TAIL),
                open.perCommand(open.nodes().cpuNs()) / NS_PER_US);
    }

    @Override
    public List<String> remarks() {
        return turns.remarks();
    }

    @Override
    public void close() {
        turns.close();
    }
}
