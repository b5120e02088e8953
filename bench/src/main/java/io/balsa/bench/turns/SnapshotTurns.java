package io.balsa.bench.turns;

import io.balsa.bench.cluster.BenchCluster;
import io.balsa.bench.load.Arrivals;
import io.balsa.bench.load.KvCommands;
import io.balsa.bench.load.WorkloadPort;
import io.balsa.bench.measure.LoadSpec;
import io.balsa.bench.result.RunDirectory;
import io.balsa.bench.stats.LatencySummary;
import io.balsa.client.ClientConfig;
import io.balsa.client.SnapshotPromise;
import io.balsa.client.SnapshotRequest;
import io.balsa.client.StatusProbe;
import io.balsa.client.StatusReport;
import java.io.IOException;
import java.time.Duration;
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
public final class SnapshotTurns {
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

    private final RunDirectory files;
    private final int ratePerSecond;
    private final double seconds;

    /**
     * Prepares the turns.
     *
     * @param files directory for raw latencies
     * @param ratePerSecond rate of the open loop, at least 1
     * @param seconds measured duration of each load; must exceed the time that writing the snapshot takes
     */
    public SnapshotTurns(final RunDirectory files, final int ratePerSecond, final double seconds) {
        this.files = files;
        this.ratePerSecond = ratePerSecond;
        this.seconds = seconds;
    }

    /** Fills the store with the given amount of data, under keys that the load does not use. Returns the number of keys. */
    public static int fill(final BenchCluster cluster, final int megabytes) {
        final KvCommands probe = KvCommands.puts(KEY_PREFIX, FILLING_COMMAND_BYTES, 1);
        final int count = (int) (((long) megabytes << 20) / probe.valueLength());

        try (WorkloadPort port = new WorkloadPort(
                cluster.clientConfig(), KvCommands.puts(KEY_PREFIX, FILLING_COMMAND_BYTES, Math.max(1, count)))) {
            port.awaitConnected(CONNECT_TIMEOUT);
            final AtomicLong answered = new AtomicLong();
            for (long sent = 0; answered.get() < count; ) {
                while (sent < count && sent - answered.get() < FILLING_OUTSTANDING && port.offer(sent)) {
                    sent++;
                }
                port.poll((tag, failure) -> onFilled(answered, failure), TimeUnit.MILLISECONDS.toNanos(10));
            }
        }
        return count;
    }

    private static void onFilled(final AtomicLong answered, final @Nullable String failure) {
        if (failure != null) {
            throw new IllegalStateException("a put failed while filling the store: answer=" + failure);
        }
        answered.incrementAndGet();
    }

    /** Returns the load of a turn. */
    public LoadSpec load(final String name) {
        return new LoadSpec(name, 0, Arrivals.constant(ratePerSecond), WARMUP_SECONDS, seconds);
    }

    /**
     * Runs a load with a snapshot and a load without.
     *
     * @param number number of the round, starting at 1; in even rounds, the load with the snapshot runs first
     * @throws IllegalStateException if a load failed or the leader cannot write its snapshot
     */
    public Round run(final StartedArm arm, final int number) throws IOException, InterruptedException {
        if (number % 2 == 0) {
            final LatencySummary with = withSnapshot(arm, number);
            return new Round(measure(arm, "without-" + number), with);
        }
        return new Round(measure(arm, "without-" + number), withSnapshot(arm, number));
    }

    private LatencySummary withSnapshot(final StartedArm arm, final int number)
            throws IOException, InterruptedException {
        final ClientConfig leader = arm.cluster().clientConfig().build();
        final CompletableFuture<SnapshotPromise> asked = CompletableFuture.supplyAsync(
                () -> SnapshotRequest.send(leader),
                CompletableFuture.delayedExecutor(Math.round(WARMUP_SECONDS * 1e3), TimeUnit.MILLISECONDS));
        final LatencySummary latencies = measure(arm, "with-" + number);
        awaitWritten(asked.join());
        return latencies;
    }

    private LatencySummary measure(final StartedArm arm, final String name) throws IOException, InterruptedException {
        return LatencySummary.of(arm.measure(load(name), files).sustained().latencies());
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
}
