package io.balsa.bench.run;

import io.balsa.bench.load.LoadWindow;
import io.balsa.bench.probe.Disturbance;
import io.balsa.bench.probe.ProcessorTime;
import io.balsa.rig.Background;
import io.balsa.rig.machine.ProcessUse;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * Sends a load to any system, and measures the processor time that the load has cost, and the time that the machine has lost to others.
 *
 * <p>Threading: one thread. The load runs on other threads, so an observer never delays a command.
 */
public final class LoadMeter {
    private static final long TICK_NS = TimeUnit.MILLISECONDS.toNanos(500);

    /** After a failure, a load gets this long to release its sender. */
    private static final long STOP_NS = TimeUnit.SECONDS.toNanos(10);

    private final Processes processes;
    private final boolean isLocal;
    private final Runnable tick;

    /** The nodes and the senders of the load. */
    @FunctionalInterface
    public interface Processes {
        /** Returns what they have used so far. */
        ProcessUse use() throws IOException;
    }

    /** Watches the cluster during the measured part, or causes an event in it. The measurement ends when the observer returns. */
    @FunctionalInterface
    public interface Observer<T> {
        /** Returns what it has seen. */
        T observe(Sending load) throws IOException, InterruptedException;
    }

    /**
     * The results of a load.
     *
     * @param window the planned times on this machine; those of the sender are slightly later
     * @param disturbance null if it is unknown: the nodes run on other machines, or this system has no such counters
     * @param seen the result of the observer
     */
    public record Measured<T>(
            SentLoad sent,
            LoadWindow window,
            ProcessUse use,
            @Nullable Disturbance disturbance,
            T seen) {}

    private record Reading(ProcessUse use, Optional<ProcessorTime> machine) {}

    /**
     * @param isLocal whether the nodes run on this machine
     * @param tick called while a method waits, to show progress
     */
    public LoadMeter(final Processes processes, final boolean isLocal, final Runnable tick) {
        this.processes = processes;
        this.isLocal = isLocal;
        this.tick = tick;
    }

    /** Measures a load from the end of its unmeasured start. See {@link LoadSender#send} for the file. */
    public <T> Measured<T> measure(
            final LoadSender sender, final LoadSpec load, final @Nullable Path hlog, final Observer<T> observer)
            throws IOException, InterruptedException {
        final Sending sending = new Sending(sender, load, hlog);
        try {
            sending.await(sending.window.measureFromNs());
            final Reading before = read();
            final T seen = observer.observe(sending);
            final Reading after = read();
            return measured(sending.result(), sending.window, before, after, seen);
        } finally {
            sending.finish();
            sending.await(System.nanoTime() + STOP_NS);
        }
    }

    /** Like {@link #measure}, but the costs include the start and the last answers. This suits short loads. The result sees the load. */
    public Measured<LoadSpec> measureWhole(final LoadSender sender, final LoadSpec load, final @Nullable Path hlog)
            throws IOException, InterruptedException {
        final Reading before = read();
        final LoadWindow window = load.startingAt(System.nanoTime());
        final SentLoad sent = sender.send(load, hlog);
        return measured(sent, window, before, read(), load);
    }

    private Reading read() throws IOException {
        return new Reading(processes.use(), isLocal ? ProcessorTime.read() : Optional.empty());
    }

    private static <T> Measured<T> measured(
            final SentLoad sent, final LoadWindow window, final Reading before, final Reading after, final T seen) {
        final ProcessUse use = after.use.since(before.use);
        final Optional<Disturbance> disturbance = before.machine.flatMap(
                earlier -> after.machine.map(now -> Disturbance.between(earlier, now, use.cpuNs())));
        return new Measured<>(sent, window, use, disturbance.orElse(null), seen);
    }

    /** A load that is being sent. */
    public final class Sending {
        private final CompletableFuture<Void> end = new CompletableFuture<>();
        private final FutureTask<SentLoad> task;
        private final LoadWindow window;
        private final String name;

        private Sending(final LoadSender sender, final LoadSpec load, final @Nullable Path hlog) {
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
                } catch (final ExecutionException | TimeoutException e) {
                    // The method result reports a failure.
                    tick.run();
                }
            }
            return !task.isDone();
        }

        /** Ends the measured part now; see {@link LoadSender#send}. */
        public void finish() {
            end.complete(null);
        }

        private SentLoad result() throws InterruptedException {
            try {
                return task.get();
            } catch (final ExecutionException e) {
                throw new IllegalStateException("the load failed: load=" + name + ", cause=" + e.getCause(), e);
            }
        }
    }
}
