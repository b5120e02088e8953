package io.balsa.bench.turns;

import io.balsa.bench.cluster.ClusterUsage;
import io.balsa.bench.cluster.ClusterWatch;
import io.balsa.bench.cluster.Leftovers;
import io.balsa.bench.cluster.ProcessCluster;
import io.balsa.bench.measure.LoadMain;
import io.balsa.bench.measure.LoadMeter;
import io.balsa.bench.measure.LoadSpec;
import io.balsa.bench.measure.MeasuredLoad;
import io.balsa.bench.measure.SentLoad;
import io.balsa.bench.measure.Usage;
import io.balsa.bench.profile.BenchSettings;
import io.balsa.bench.result.ResultDirectory;
import io.balsa.bench.result.RunDirectory;
import io.balsa.bench.stages.StageBreakdown;
import io.balsa.bench.stages.StagePart;
import io.balsa.compare.environment.Environment;
import io.balsa.compare.fork.LatencyHistogram;
import io.balsa.kv.tools.NodeProfile;
import io.balsa.node.StageSample;
import io.balsa.rig.JavaProgram;
import io.balsa.rig.machine.ProcessUse;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.HdrHistogram.Histogram;
import org.agrona.CloseHelper;
import org.jspecify.annotations.Nullable;

/** One start of an arm: its nodes and its client. Use an arm of {@link ClusterTurns} only within a round. */
public final class StartedArm implements TurnEngine.Participant {
    /** The time of a command outside the leader's stages: in the client, in the gateway, and between them. */
    private static final String OUTSIDE = "client and gateway";

    private static final Duration LEADER_TIMEOUT = Duration.ofSeconds(30);

    private final String name;
    private final ProcessCluster cluster;
    private final LoadMain.Started client;
    private final LoadMeter meter;
    private final BenchSettings settings;
    private final Consumer<MeasuredLoad> onMeasured;
    private ClusterWatch watch;

    /** Starts the client of a running cluster. The caller closes the cluster if this constructor fails. */
    public StartedArm(
            final ClusterArm arm,
            final ProcessCluster cluster,
            final BenchSettings settings,
            final Runnable tick,
            final Consumer<MeasuredLoad> onMeasured)
            throws IOException, InterruptedException {
        name = arm.name();
        this.cluster = cluster;
        this.onMeasured = onMeasured;
        this.settings = settings;
        final JavaProgram nodes = arm.cluster().program();
        final JavaProgram program =
                JavaProgram.of(LoadMain.class).withJava(nodes.java()).withClassPath(nodes.classPath());
        client = LoadMain.start(cluster, program, arm.clientFlags(), settings, arm.logs(), tick);
        watch = cluster.watch();
        meter = new LoadMeter(this::usage, cluster.topology().hosts().isEmpty(), tick);
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public void pause(final boolean isPaused) throws IOException {
        cluster.pause(isPaused);
    }

    @Override
    public void check() throws IOException {
        cluster.check();
    }

    @Override
    public ProcessUse use() throws IOException {
        return cluster.use();
    }

    /** Disconnects the client, and calls {@link ProcessCluster#stopNodes}. All JVMs stay. */
    public Leftovers stopNodes() throws IOException, InterruptedException {
        client.sender().disconnect();
        watch.close();
        return cluster.stopNodes();
    }

    /** Launches new nodes after {@link #stopNodes}, and connects the client to them. */
    public void launch(final NodeProfile nodes) throws IOException, InterruptedException {
        cluster.launch(nodes);
        LoadMain.connect(client.sender(), cluster, settings);
        watch = cluster.watch();
    }

    /** Returns the nodes. */
    public ProcessCluster cluster() {
        return cluster;
    }

    /** Waits for a leader, and returns it. On hosts, that is the leader of the first group. */
    public int leaderId() {
        return watch.awaitLeader(LEADER_TIMEOUT).getFirst().leaderId();
    }

    /** Returns the JVM of the client. */
    public Environment.Jvm jvm() {
        return client.jvm();
    }

    /**
     * Measures a turn.
     *
     * @param files directory for the raw latencies; null to write none
     * @throws IllegalStateException if a command failed or got no answer
     */
    public MeasuredLoad measure(final LoadSpec load, final @Nullable RunDirectory files)
            throws IOException, InterruptedException {
        final MeasuredLoad turn = meter.measureWhole(
                this::send, load, files == null ? null : files.path().resolve(ResultDirectory.hlog(load.name())));
        onMeasured.accept(turn);
        return turn;
    }

    /** Reports a failure before the meter waits for a leader. */
    private SentLoad send(final LoadSpec load, final @Nullable Path hlog, final CompletableFuture<?> end)
            throws IOException, InterruptedException {
        final SentLoad sent = client.sender().send(load, hlog, end);
        if (sent.failure() != null) {
            throw new IllegalStateException(load.name() + sent.outcomes().suffix() + ": " + sent.failure());
        }
        return sent;
    }

    private Usage usage() {
        return new Usage(ClusterUsage.of(watch.awaitLeader(LEADER_TIMEOUT), false), cluster.use(), 0);
    }

    /**
     * Returns the mean time of a command in each stage, in nanoseconds; empty if the leader has timed too few commands.
     */
    public Map<String, Double> stages(final List<MeasuredLoad> turns) {
        final List<StageSample> samples = turns.stream()
                .map(turn -> turn.used().nodes().leaderId())
                .distinct()
                .flatMap(leaderId -> cluster.stageTimes(leaderId).stream())
                .flatMap(file -> file.samples().stream())
                .filter(sample -> turns.stream().anyMatch(turn -> turn.covers(sample.receivedNs())))
                .toList();
        final Map<String, Double> stages = new LinkedHashMap<>();
        if (samples.size() >= StageBreakdown.LEAST_SAMPLES) {
            // A node keeps only its newest samples, so the client's mean must cover the same turns.
            final long firstNs =
                    samples.stream().mapToLong(StageSample::receivedNs).min().orElseThrow();
            final Histogram sampled = LatencyHistogram.create();
            turns.stream()
                    .dropWhile(turn -> !turn.covers(firstNs))
                    .map(MeasuredLoad::latencies)
                    .forEach(sampled::add);
            stages.put(
                    OUTSIDE,
                    Math.max(
                            0,
                            sampled.getMean()
                                    - samples.stream().collect(Collectors.averagingLong(StageSample::totalNs))));
            for (final StagePart part : StagePart.values()) {
                if (!part.isParallel()) {
                    stages.put(part.word(), samples.stream().collect(Collectors.averagingLong(part::ns)));
                }
            }
        }
        return stages;
    }

    @Override
    public void close() {
        CloseHelper.closeAll(watch, cluster);
    }
}
