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
import java.util.stream.IntStream;
import org.HdrHistogram.Histogram;

/**
 * Measures simultaneous syncs of one disk. The nodes of a cluster on one machine sync in the same way.
 *
 * <p>Each round simulates one command. A leader and its followers start their syncs together, each on its own file. The next round starts
 * when all syncs have ended. A commit waits for a majority of the syncs of its round. To find that time, the probe stores the times
 * of every round, and not only a distribution.
 */
public final class SharedSyncProbe {
    private static final int MAX_ROUNDS = 1 << 17;

    private final long[][] syncNs;
    private final CyclicBarrier barrier;
    private final long durationNs;
    private long startNs;
    private int rounds;
    private volatile boolean running = true;

    private SharedSyncProbe(final int size, final long durationNs) {
        syncNs = new long[size][MAX_ROUNDS];
        barrier = new CyclicBarrier(size, this::onRoundStart);
        this.durationNs = durationNs;
    }

    /**
     * Runs rounds for a given time.
     *
     * @param size number of nodes
     * @param durationNs length of the measurement
     * @throws IOException if the disk fails
     * @throws InterruptedException if the thread is interrupted
     */
    public static SharedSyncProbe run(final Path directory, final int size, final long durationNs)
            throws IOException, InterruptedException {
        final SharedSyncProbe probe = new SharedSyncProbe(size, durationNs);
        final ExecutorService nodes = Executors.newFixedThreadPool(size);
        try {
            final List<Callable<Void>> tasks = new ArrayList<>();
            for (int node = 0; node < size; node++) {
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
     * Returns the distribution of the time that a commit takes after the leader has received the command.
     *
     * @param peerRoundTripNs round trip between the leader and a follower
     * @param addedNs added round trip to each follower
     */
    public Histogram quorumLatencies(final long peerRoundTripNs, final long[] addedNs) {
        final Histogram latencies = LatencyHistogram.create();
        IntStream.range(0, rounds)
                .forEach(round -> LatencyHistogram.record(
                        latencies, CommitLimit.quorumNs(node -> syncNs[node][round], peerRoundTripNs, addedNs)));
        return latencies;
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
            // Start the clock at the first round. On a busy disk, creating the files may take longer than the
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
