package io.balsa.bench.probe;

import io.balsa.compare.fork.LatencyHistogram;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BrokenBarrierException;
import java.util.concurrent.Callable;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.HdrHistogram.Histogram;

/**
 * Measures three simultaneous syncs of one disk. The three nodes of a cluster on one machine sync in the same way.
 *
 * <p>Each round simulates one command. A leader and two followers start their syncs together, each on its own file. The next round starts
 * when all three syncs have ended. A commit waits for the second fastest sync of its round. To find that sync, the probe stores the times
 * of every round, and not only a distribution.
 */
public final class SharedSyncProbe {
    private static final int NODES = 3;
    private static final int MAX_ROUNDS = 1 << 17;

    private final long[][] syncNs = new long[NODES][MAX_ROUNDS];
    private final CyclicBarrier barrier = new CyclicBarrier(NODES, this::onRoundStart);
    private final long durationNs;
    private long startNs;
    private int rounds;
    private volatile boolean running = true;

    private SharedSyncProbe(final long durationNs) {
        this.durationNs = durationNs;
    }

    /**
     * Runs rounds for a given time.
     *
     * @param durationNs length of the measurement
     * @throws IOException if the disk fails
     * @throws InterruptedException if the thread is interrupted
     */
    public static SharedSyncProbe run(final Path directory, final long durationNs)
            throws IOException, InterruptedException {
        final SharedSyncProbe probe = new SharedSyncProbe(durationNs);
        final ExecutorService nodes = Executors.newFixedThreadPool(NODES);
        try {
            final List<Callable<Void>> tasks = new ArrayList<>();
            for (int node = 0; node < NODES; node++) {
                final long[] samples = probe.syncNs[node];
                tasks.add(() -> probe.syncInRounds(directory, samples));
            }
            for (final Future<Void> task : nodes.invokeAll(tasks)) {
                task.get();
            }
        } catch (final ExecutionException e) {
            throw new IOException("the sync probe failed: directory=" + directory + ", cause=" + e.getCause(), e);
        } finally {
            nodes.shutdownNow();
        }
        return probe;
    }

    /** Returns the distribution of all syncs. */
    public Histogram latencies() {
        final Histogram latencies = LatencyHistogram.create();
        for (final long[] samples : syncNs) {
            for (int round = 0; round < rounds; round++) {
                LatencyHistogram.record(latencies, samples[round]);
            }
        }
        return latencies;
    }

    /**
     * Returns the distribution of the time that a commit takes after the leader has received the command. Each round gives
     * three durations: the leader's own sync, and for each follower a round trip plus its sync. The commit takes the second
     * shortest of these durations.
     *
     * @param peerRoundTripNs round trip between the leader and a follower
     */
    public Histogram quorumLatencies(final long peerRoundTripNs) {
        final Histogram latencies = LatencyHistogram.create();
        for (int round = 0; round < rounds; round++) {
            LatencyHistogram.record(
                    latencies,
                    second(syncNs[0][round], peerRoundTripNs + syncNs[1][round], peerRoundTripNs + syncNs[2][round]));
        }
        return latencies;
    }

    /** Returns the median of three values. */
    static long second(final long a, final long b, final long c) {
        return Math.max(Math.min(a, b), Math.min(Math.max(a, b), c));
    }

    private Void syncInRounds(final Path directory, final long[] samples) throws IOException, InterruptedException {
        try (SyncProbe probe = new SyncProbe(directory)) {
            for (int round = 0; ; round++) {
                barrier.await();
                if (!running) {
                    return null;
                }
                samples[round] = probe.syncOnce();
            }
        } catch (final BrokenBarrierException e) {
            throw new IOException("another thread of the probe failed: directory=" + directory, e);
        }
    }

    private void onRoundStart() {
        final long nowNs = System.nanoTime();
        if (rounds == 0) {
            // Start the clock at the first round. On a busy disk, creating the three files may take longer than the
            // whole measurement.
            startNs = nowNs;
        }
        if (rounds > 0 && (nowNs - startNs >= durationNs || rounds == MAX_ROUNDS)) {
            running = false;
        } else {
            rounds++;
        }
    }
}
