package io.balsa.bench.measure;

import io.balsa.bench.load.LoadWindow;
import io.balsa.rig.Background;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/** A load that is being sent in the background. Threading: one thread, which must call {@link #stop}. */
public final class Sending {
    private static final long TICK_NS = TimeUnit.MILLISECONDS.toNanos(500);

    /** After a failure, a load gets this long to release its sender. */
    private static final long STOP_NS = TimeUnit.SECONDS.toNanos(10);

    private final CompletableFuture<Void> end = new CompletableFuture<>();
    private final FutureTask<SentLoad> task;
    private final LoadWindow window;
    private final String name;
    private final Runnable tick;

    /**
     * Starts a load. See {@link LoadSender#send} for the file.
     *
     * @param tick called while a method waits, to show progress
     */
    public Sending(final LoadSender sender, final LoadSpec load, final @Nullable Path hlog, final Runnable tick) {
        this.tick = tick;
        name = load.name();
        task = new FutureTask<>(() -> sender.send(load, hlog, end));
        Background.start("load", task);
        window = load.startingAt(System.nanoTime());
    }

    /** Returns the planned times. */
    public LoadWindow window() {
        return window;
    }

    /** Waits until a time on the monotonic clock, or until the load has ended or failed. Returns whether it still runs. */
    public boolean await(final long untilNs) throws InterruptedException {
        while (!task.isDone() && System.nanoTime() < untilNs) {
            try {
                task.get(Math.min(untilNs - System.nanoTime(), TICK_NS), TimeUnit.NANOSECONDS);
            } catch (final ExecutionException | TimeoutException _) {
                // The method result reports a failure.
                tick.run();
            }
        }
        return !task.isDone();
    }

    /** Ends the measured part now; see {@link LoadSender#send}. */
    void finish() {
        end.complete(null);
    }

    /** Waits for the last answers, and returns the result. */
    public SentLoad result() throws InterruptedException {
        try {
            return task.get();
        } catch (final ExecutionException e) {
            throw new IllegalStateException("the load failed: load=" + name + ", cause=" + e.getCause(), e);
        }
    }

    /** Ends the load if it still runs, and waits until it has released its sender. */
    public void stop() throws InterruptedException {
        finish();
        await(System.nanoTime() + STOP_NS);
    }
}
