package io.balsa.bench.tune;

import io.balsa.bench.cluster.BenchCluster;
import io.balsa.bench.cluster.ProcessCluster;
import io.balsa.bench.load.LoadResult;
import io.balsa.bench.profile.BenchSetting;
import io.balsa.bench.profile.BenchSettings;
import io.balsa.bench.result.RunDirectory;
import io.balsa.bench.run.LoadPhases;
import io.balsa.bench.run.LoadSeries;
import io.balsa.bench.run.LoadSpec;
import io.balsa.bench.run.MeasuredLoad;
import io.balsa.client.ClientException;
import io.balsa.compare.platform.Progress;
import io.balsa.kv.tools.ClusterException;
import io.balsa.kv.tools.NodeProfile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import org.HdrHistogram.Histogram;
import org.jspecify.annotations.Nullable;

/**
 * Runs trials on this machine. Each trial has a new cluster of three processes, which is deleted afterwards.
 *
 * <p>Threading: one thread; a shutdown hook stops the current trial and prevents new ones, so that Ctrl-C leaves no nodes and no data
 * behind.
 */
final class ClusterArena implements Arena, AutoCloseable {
    /** Estimated time, in seconds, to start three node processes, wait until they elect a leader, and kill the processes. */
    static final double OVERHEAD_SECONDS = 4;

    /** Minimum share of an open loop's commands that must have an answer when the loop ends. */
    private static final double REQUIRED_SHARE = 0.9;

    private static final double TAIL = 99.9;
    private static final double NS_PER_US = 1e3;

    private final SearchSpace space;
    private final BenchSettings settings;
    private final TrialLoad load;
    private final RunDirectory files;
    private final Path dataPlace;
    private final Progress progress;
    private final Thread hook = new Thread(this::end, "bench-tune-shutdown");
    private final Object lock = new Object();
    private final LoadSeries series = new LoadSeries();
    private @Nullable BenchCluster current;
    private boolean ending;
    private int ratePerSecond;
    private int order;

    /**
     * Creates an arena, which runs trials.
     *
     * @param settings size and keys of the commands
     * @param files directory for raw latencies and the output of the nodes
     * @param dataPlace directory for the nodes' data during the trials; its disk is the one measured
     * @param progress progress display for the whole search; single loads are not shown there
     */
    ClusterArena(
            final SearchSpace space,
            final BenchSettings settings,
            final TrialLoad load,
            final RunDirectory files,
            final Path dataPlace,
            final Progress progress) {
        this.space = space;
        // The nodes of trials record no stage times, so do not wait for any.
        this.settings = settings.with(BenchSetting.STAGES_EVERY, "0");
        this.load = load;
        this.files = files;
        this.dataPlace = dataPlace;
        this.progress = progress;
        Runtime.getRuntime().addShutdownHook(hook);
    }

    /**
     * Measures the throughput of a profile in a closed loop.
     *
     * @return commands per second
     * @throws IllegalStateException if the throughput cannot be measured
     */
    double capacity(final Candidate base) throws IOException, InterruptedException {
        return onCluster(base, "capacity", phases -> {
            final MeasuredLoad closed = measured(phases, load.closed("capacity"));
            return closed.result().answeredPerSecond();
        });
    }

    /** Sets the rate of all open loops. */
    void keepRate(final int rate) {
        ratePerSecond = rate;
    }

    @Override
    public TrialRecord measure(final Phase phase, final int round, final Candidate candidate)
            throws IOException, InterruptedException {
        final Instant startedAt = Instant.now();
        final String name = "%04d".formatted(++order);
        Figures figures = null;
        String failure = null;
        try {
            figures = onCluster(candidate, name, phases -> figures(phases, name));
        } catch (final IllegalStateException | ClusterException | ClientException e) {
            if (isEnding()) {
                throw e;
            }
            failure = String.valueOf(e.getMessage()).lines().findFirst().orElse("");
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

    @Override
    public List<String> remarks() {
        return series.remarks();
    }

    private Figures figures(final LoadPhases phases, final String name) throws IOException, InterruptedException {
        final MeasuredLoad closed = measured(phases, load.closed(name + "-closed"));
        final MeasuredLoad open = measured(phases, load.open(name + "-open", ratePerSecond));
        final Histogram response = open.result().response().total();
        return new Figures(
                closed.result().answeredPerSecond(),
                response.getValueAtPercentile(50),
                response.getValueAtPercentile(TAIL),
                open.used().cpuNs() / NS_PER_US / Math.max(1, open.completedMeanwhile()));
    }

    private MeasuredLoad measured(final LoadPhases phases, final LoadSpec spec)
            throws IOException, InterruptedException {
        final MeasuredLoad measured = series.run(phases, spec);
        check(spec, measured.result());
        return measured;
    }

    /**
     * Checks the result of a load. An open loop passes even if it slightly missed its rate. A normal benchmark run requires that 99% of the
     * commands are answered before the end of the loop. But in a trial of a few seconds, a single stall at the end delays more than 1% of
     * the commands. Accepting such a trial is safe: all commands are still answered, and their latencies include the delay, because they
     * count from the intended time of sending.
     */
    private static void check(final LoadSpec spec, final LoadResult result) {
        final String failure = result.failure(0);
        if (failure != null) {
            throw new IllegalStateException(spec.name() + ": " + failure);
        }
        if (spec.ratePerSecond() > 0 && result.answered() < REQUIRED_SHARE * result.intended()) {
            throw new IllegalStateException("%s: rate missed: intended=%,d/s, achieved=%,.0f/s"
                    .formatted(spec.name(), spec.ratePerSecond(), result.answeredPerSecond()));
        }
    }

    /** Work that runs on a cluster after its warm-up. */
    private interface Trial<T> {
        T run(LoadPhases phases) throws IOException, InterruptedException;
    }

    private <T> T onCluster(final Candidate candidate, final String name, final Trial<T> trial)
            throws IOException, InterruptedException {
        final Path logs = files.nodes().resolve(name);
        Files.createDirectories(logs);
        try (BenchCluster cluster = start(space.profile(candidate), logs);
                LoadPhases phases = new LoadPhases(cluster, settings, files, progress)) {
            check(load.warmup(), phases.warmUp(load.warmup()));
            return trial.run(phases);
        } finally {
            synchronized (lock) {
                current = null;
            }
        }
    }

    /**
     * Starts the cluster of a trial. This method holds the lock until all processes run. Otherwise, the shutdown hook could close a cluster
     * while it starts, and miss some processes.
     */
    private BenchCluster start(final NodeProfile profile, final Path logs) throws IOException {
        synchronized (lock) {
            if (ending) {
                throw new IllegalStateException("the search is being stopped");
            }
            final BenchCluster cluster = ProcessCluster.create(dataPlace, logs, profile);
            try {
                cluster.start();
            } catch (final RuntimeException e) {
                cluster.close();
                throw e;
            }
            current = cluster;
            return cluster;
        }
    }

    private void end() {
        synchronized (lock) {
            ending = true;
            if (current != null) {
                current.close();
            }
        }
    }

    private boolean isEnding() {
        synchronized (lock) {
            return ending;
        }
    }

    @Override
    public void close() {
        try {
            Runtime.getRuntime().removeShutdownHook(hook);
        } catch (final IllegalStateException e) {
            // The JVM is shutting down, and the hook is already running.
            return;
        }
    }
}
