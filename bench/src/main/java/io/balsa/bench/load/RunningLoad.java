package io.balsa.bench.load;

import io.balsa.rig.Background;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** A load whose parts each run on a thread of their own, while the caller measures or causes an event. Threading: one thread. */
public final class RunningLoad implements AutoCloseable {
    private final List<LoadGenerator> parts;
    private final List<CompletableFuture<LoadResult>> results;

    /** Starts at least one part. All parts have the same window. */
    public RunningLoad(final List<LoadGenerator> parts) {
        this.parts = parts;
        results = parts.stream().map(part -> Background.supply(part::run)).toList();
    }

    /** Returns one of several nearly equal shares, which add up to the whole. */
    public static int share(final int whole, final int parts, final int index) {
        return whole / parts + (index < whole % parts ? 1 : 0);
    }

    /** Waits until a time on the monotonic clock, or until the load has ended. Returns whether it still runs. */
    public boolean await(final long untilNs) throws InterruptedException {
        try {
            results.get(0).get(Math.max(0, untilNs - System.nanoTime()), TimeUnit.NANOSECONDS);
            return false;
        } catch (final ExecutionException e) {
            throw failure(e);
        } catch (final TimeoutException e) {
            return true;
        }
    }

    /** Returns the number of commands answered so far. */
    public long completed() {
        return parts.stream().mapToLong(LoadGenerator::completed).sum();
    }

    /** Waits for the end of the load, and returns the sum of its parts. Call this method once. */
    public LoadResult result() throws InterruptedException {
        try {
            LoadResult sum = results.get(0).get();
            for (final CompletableFuture<LoadResult> part : results.subList(1, results.size())) {
                sum = sum.plus(part.get());
            }
            return sum;
        } catch (final ExecutionException e) {
            throw failure(e);
        }
    }

    private static IllegalStateException failure(final ExecutionException e) {
        return new IllegalStateException("the load failed: cause=" + e.getCause(), e);
    }

    /** Stops sending. The load still waits for its last answers. */
    public void finish() {
        parts.forEach(LoadGenerator::finish);
    }

    /** Stops sending, and waits until the threads have released their ports. */
    @Override
    public void close() {
        finish();
        results.forEach(part -> part.handle((result, failure) -> true).join());
    }
}
