package io.balsa.bench.run;

import io.balsa.bench.load.WorkloadPort;
import io.balsa.bench.cluster.BenchCluster;
import io.balsa.bench.load.Arrivals;
import io.balsa.bench.load.KvCommands;
import io.balsa.bench.profile.BenchSettings;
import io.balsa.bench.result.RunDirectory;
import io.balsa.bench.stats.LatencySummary;
import io.balsa.client.ClientConfig;
import io.balsa.client.SnapshotPromise;
import io.balsa.client.SnapshotRequest;
import io.balsa.client.StatusProbe;
import io.balsa.client.StatusReport;
import io.balsa.compare.platform.Progress;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * Measures how much a snapshot slows down clients. The same open loop runs with and without a snapshot. The two variants
 * take turns, because the speed of a disk changes over time. When the measured part of a load starts, this class asks the
 * leader to write the snapshot. The leader writes its whole state each time.
 *
 * <p>Threading: one thread.
 */
public final class SnapshotRounds implements AutoCloseable {
    /** Length of the unmeasured part of each load, in seconds. */
    public static final double WARMUP_SECONDS = 2;

    private static final String KEY_PREFIX = "state/";
    private static final int FILLING_COMMAND_BYTES = 16 << 10;
    private static final int FILLING_OUTSTANDING = 64;
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(10);
    private static final Duration STATUS_TIMEOUT = Duration.ofSeconds(5);
    private static final long SNAPSHOT_TIMEOUT_NS = TimeUnit.MINUTES.toNanos(10);
    private static final long PAUSE_MS = 100;

    /**
     * The latencies of one load without a snapshot, and of one load while the leader writes a snapshot. A latency counts from the time at
     * which the command should have been sent.
     */
    public record Round(LatencySummary without, LatencySummary with) {
        /** Returns the 99.9th percentile with a snapshot, divided by the same percentile without a snapshot. */
        public double ratio() {
            return with.p999Ns() / (double) without.p999Ns();
        }
    }

    private final BenchCluster cluster;
    private final BenchSettings settings;
    private final LoadPhases phases;
    private final Progress progress;
    private final int ratePerSecond;
    private final double seconds;
    private final LoadSeries series = new LoadSeries();

    /**
     * Opens a session with a running cluster.
     *
     * @param settings size and keys of the commands, and how long the warm-up takes
     * @param files directory for raw latencies
     * @param ratePerSecond rate of the open loop, at least 1
     * @param seconds measured duration of each load; must exceed the time that writing the snapshot takes
     */
    public SnapshotRounds(
            final BenchCluster cluster,
            final BenchSettings settings,
            final RunDirectory files,
            final Progress progress,
            final int ratePerSecond,
            final double seconds) {
        this.cluster = cluster;
        this.settings = settings;
        this.progress = progress;
        this.ratePerSecond = ratePerSecond;
        this.seconds = seconds;
        phases = new LoadPhases(cluster, settings, files, progress);
    }

    /** Fills the store with the given amount of data, under keys that the load does not use. */
    public void fill(final int megabytes) {
        final KvCommands probe = KvCommands.puts(KEY_PREFIX, FILLING_COMMAND_BYTES, 1);
        final int count = (int) (((long) megabytes << 20) / probe.valueLength());
        progress.phase("put %,d MB into the store".formatted(megabytes), 0);
        try (WorkloadPort port = new WorkloadPort(cluster.clientConfig(), KvCommands.puts(KEY_PREFIX, FILLING_COMMAND_BYTES, Math.max(1, count)))) {
            port.awaitConnected(CONNECT_TIMEOUT);
            final AtomicLong answered = new AtomicLong();
            for (long sent = 0; answered.get() < count; ) {
                while (sent < count && sent - answered.get() < FILLING_OUTSTANDING && port.offer(sent)) {
                    sent++;
                }
                port.poll((tag, failure) -> onFilled(answered, failure), TimeUnit.MILLISECONDS.toNanos(10));
            }
        }
    }

    private static void onFilled(final AtomicLong answered, final @Nullable String failure) {
        if (failure != null) {
            throw new IllegalStateException("a put failed while filling the store: answer=" + failure);
        }
        answered.incrementAndGet();
    }

    /** Runs an unmeasured load. Without it, the first round would measure the JIT compiler and not the snapshot. */
    public void warmUp() throws InterruptedException {
        final String failure = phases.warmUp(LoadSpec.warmup(settings)).failure(0);
        if (failure != null) {
            throw new IllegalStateException("the warm-up failed: " + failure);
        }
    }

    /**
     * Runs one round: a load with a snapshot and a load without.
     *
     * @param number number of the round, starting at 1; in rounds with an even number, the load with the snapshot runs first
     * @throws IllegalStateException if a load failed or the leader cannot write its snapshot
     */
    public Round run(final int number) throws IOException, InterruptedException {
        if (number % 2 == 0) {
            final LatencySummary with = withSnapshot(number);
            return new Round(load("without-" + number), with);
        }
        final LatencySummary without = load("without-" + number);
        return new Round(without, withSnapshot(number));
    }

    /** Returns how the machine has disturbed the loads so far, with one line for each remark. The list is empty if the machine was quiet. */
    public List<String> remarks() {
        return series.remarks();
    }

    private LatencySummary withSnapshot(final int number) throws IOException, InterruptedException {
        final ClientConfig leader = cluster.clientConfig().build();
        final CompletableFuture<SnapshotPromise> asked = CompletableFuture.supplyAsync(
                () -> SnapshotRequest.send(leader),
                CompletableFuture.delayedExecutor(Math.round(WARMUP_SECONDS * 1e3), TimeUnit.MILLISECONDS));
        final LatencySummary latencies = load("with-" + number);
        awaitWritten(asked.join());
        return latencies;
    }

    private LatencySummary load(final String name) throws IOException, InterruptedException {
        final LoadSpec spec = new LoadSpec(name, 0, Arrivals.constant(ratePerSecond), WARMUP_SECONDS, seconds);
        final MeasuredLoad measured = series.run(phases, spec);
        final String failure = measured.result().failure(ratePerSecond);
        if (failure != null) {
            throw new IllegalStateException(name + ": " + failure);
        }
        return LatencySummary.of(measured.result().response().total());
    }

    /** Waits until the snapshot is written, so that it does not overlap with the next load. */
    private void awaitWritten(final SnapshotPromise promise) throws InterruptedException {
        final long startNs = System.nanoTime();
        while (true) {
            final StatusReport leader = StatusProbe.ask(promise.address(), 0, STATUS_TIMEOUT);
            if (leader.snapshotIndex() >= promise.index()) {
                return;
            }
            if (leader.failedSnapshotIndex() >= promise.index() || System.nanoTime() - startNs > SNAPSHOT_TIMEOUT_NS) {
                throw new IllegalStateException("the leader wrote no snapshot: node=" + promise.nodeId() + ", index="
                        + promise.index() + "; see the node's log for the reason");
            }
            TimeUnit.MILLISECONDS.sleep(PAUSE_MS);
        }
    }

    @Override
    public void close() {
        phases.close();
    }
}
