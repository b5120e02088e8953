package io.balsa.bench.measure;

import io.balsa.bench.load.LoadWindow;
import io.balsa.bench.probe.Disturbance;
import io.balsa.bench.probe.ProcessorTime;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Sends a load to any system. Measures what the load has cost, and the processor time that the machine has lost to others.
 *
 * <p>Threading: one thread. The load runs on other threads, so an event never delays a command.
 */
public final class LoadMeter {
    private final Probe probe;
    private final boolean isLocal;
    private final Runnable tick;

    /** Reads the counters of a system. */
    @FunctionalInterface
    public interface Probe {
        /** Returns what nodes and clients have used so far. */
        Usage read() throws IOException;
    }

    /** Acts on the cluster during the measured part, or watches it. */
    @FunctionalInterface
    public interface Event {
        /** Called when the measured part begins. */
        void run(Sending load) throws IOException, InterruptedException;
    }

    private record Reading(Usage usage, Optional<ProcessorTime> machine, long atNs) {}

    /**
     * Creates a meter.
     *
     * @param isLocal whether the nodes run on this machine
     * @param tick called while a method waits, to show progress
     */
    public LoadMeter(final Probe probe, final boolean isLocal, final Runnable tick) {
        this.probe = probe;
        this.isLocal = isLocal;
        this.tick = tick;
    }

    /** Measures a load from the end of its unmeasured start. See {@link LoadSender#send} for the file. */
    public MeasuredLoad measure(
            final LoadSender sender, final LoadSpec load, final @Nullable Path hlog, final Event event)
            throws IOException, InterruptedException {
        final Sending sending = new Sending(sender, load, hlog, tick);
        try {
            final LoadWindow window = sending.window();
            sending.await(window.measureFromNs());
            final Reading before = read();
            event.run(sending);
            if (load.endsWithEvent()) {
                sending.finish();
            } else {
                sending.await(window.endNs());
            }
            final Reading after = read();
            final SentLoad sent = sending.result();
            final double seconds = Math.min(window.measuredNs(), after.atNs - before.atNs) / 1e9;
            return measured(load, sent, window, before, after, sent.commandsPerSecond() * seconds);
        } finally {
            sending.stop();
        }
    }

    /** Like {@link #measure}, but the costs include the start and the last answers. This suits short loads. */
    public MeasuredLoad measureWhole(final LoadSender sender, final LoadSpec load, final @Nullable Path hlog)
            throws IOException, InterruptedException {
        final Reading before = read();
        final LoadWindow window = load.startingAt(System.nanoTime());
        final SentLoad sent = sender.send(load, hlog);
        return measured(load, sent, window, before, read(), (double) sent.completed());
    }

    private Reading read() throws IOException {
        return new Reading(probe.read(), isLocal ? ProcessorTime.read() : Optional.empty(), System.nanoTime());
    }

    private static MeasuredLoad measured(
            final LoadSpec load,
            final SentLoad sent,
            final LoadWindow window,
            final Reading before,
            final Reading after,
            final double commands) {
        final Usage used = after.usage.since(before.usage);
        final long ownNs = used.processes().cpuNs();
        final Optional<Disturbance> disturbance =
                before.machine.flatMap(earlier -> after.machine.map(now -> Disturbance.between(earlier, now, ownNs)));
        return new MeasuredLoad(load, sent, used, commands, disturbance.orElse(null), window.measureFromNs());
    }
}
