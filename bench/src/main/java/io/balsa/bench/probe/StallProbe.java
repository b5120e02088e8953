package io.balsa.bench.probe;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.jspecify.annotations.Nullable;

/**
 * Checks whether the machine pauses threads that keep the cores busy. To imitate nodes under load, one thread per core runs a busy loop,
 * and another thread syncs the disk. An idle machine does not show these pauses (stalls), because a host that enforces a CPU quota pauses
 * only busy programs.
 */
public final class StallProbe {
    /** Shortest pause that counts as a stall. Shorter pauses are normal, because threads share cores on every system. */
    private static final long SHORTEST_NS = 5_000_000;

    /** The default period of processor quotas on Linux. */
    private static final long PERIOD_NS = 100_000_000;

    private static final int FEWEST = 5;
    private static final double REGULAR = 0.8;

    /**
     * The results of the probe.
     *
     * @param share share of the time during which a core was stalled, 0 to 1
     * @param longestNs longest stall of a core
     * @param capped whether the stalls ended at regular times, which indicates a quota of processor time
     */
    public record Stalls(double share, long longestNs, boolean capped) {}

    private record Gap(long endNs, long lengthNs) {}

    private StallProbe() {}

    /**
     * Keeps all cores and the disk busy for a given time.
     *
     * @param directory a directory on the disk that holds the data of the runs
     * @throws IOException if the disk fails
     * @throws InterruptedException if the calling thread is interrupted
     */
    public static Stalls run(final Path directory, final long durationNs) throws IOException, InterruptedException {
        final int cores = Runtime.getRuntime().availableProcessors();
        final ExecutorService threads = Executors.newFixedThreadPool(cores + 1);
        try {
            final long endNs = System.nanoTime() + durationNs;
            final Future<?> syncs = threads.submit(() -> sync(directory, endNs));
            final List<Callable<List<Gap>>> counting = new ArrayList<>();
            for (int core = 0; core < cores; core++) {
                counting.add(() -> gaps(endNs));
            }
            final List<Gap> gaps = new ArrayList<>();
            for (final Future<List<Gap>> found : threads.invokeAll(counting)) {
                gaps.addAll(found.get());
            }
            syncs.get();
            return judge(gaps, durationNs * cores);
        } catch (final ExecutionException e) {
            throw new IOException("cannot keep the disk busy: directory=" + directory + ", cause=" + e.getCause(), e);
        } finally {
            threads.shutdownNow();
        }
    }

    private static @Nullable Void sync(final Path directory, final long endNs) throws IOException {
        try (SyncProbe disk = new SyncProbe(directory)) {
            while (System.nanoTime() < endNs) {
                disk.syncOnce();
            }
        }
        return null;
    }

    private static List<Gap> gaps(final long endNs) {
        final List<Gap> gaps = new ArrayList<>();
        long lastNs = System.nanoTime();
        while (lastNs < endNs) {
            final long nowNs = System.nanoTime();
            if (nowNs - lastNs >= SHORTEST_NS) {
                gaps.add(new Gap(nowNs, nowNs - lastNs));
            }
            lastNs = nowNs;
        }
        return gaps;
    }

    private static Stalls judge(final List<Gap> gaps, final long totalNs) {
        final long lostNs = gaps.stream().mapToLong(Gap::lengthNs).sum();
        final long longestNs = gaps.stream().mapToLong(Gap::lengthNs).max().orElse(0);
        final long[] endsNs = gaps.stream().mapToLong(Gap::endNs).toArray();
        return new Stalls(lostNs / (double) Math.max(1, totalNs), longestNs, isRegular(endsNs));
    }

    /**
     * Returns whether most of the given times fall at about the same offset within the quota period. To compare the offsets, the method
     * treats each time as an angle. One period is a full circle.
     */
    static boolean isRegular(final long[] momentsNs) {
        double x = 0;
        double y = 0;
        for (final long momentNs : momentsNs) {
            final double angle = 2 * Math.PI * Math.floorMod(momentNs, PERIOD_NS) / PERIOD_NS;
            x += Math.cos(angle);
            y += Math.sin(angle);
        }
        return momentsNs.length >= FEWEST && Math.hypot(x, y) >= REGULAR * momentsNs.length;
    }
}
