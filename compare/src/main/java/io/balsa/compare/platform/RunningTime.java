package io.balsa.compare.platform;

import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * A clock that stands still while this process is stopped, as by Ctrl-Z. A process gets no notice of that. So a thread reads the clock often,
 * and a long gap between two readings counts as a stop.
 *
 * <p>Threading: any thread.
 */
public final class RunningTime {
    private static final long READ_EVERY_MS = 200;
    private static final long SHORTEST_STOP_NS = TimeUnit.SECONDS.toNanos(3);

    /** The clock of this process. */
    public static final RunningTime OWN = watched();

    private final LongSupplier clockNs;

    private long latestNs;
    private long stoppedNs;

    /** Creates a clock that only its callers read. */
    public RunningTime(final LongSupplier clockNs) {
        this.clockNs = clockNs;
        latestNs = clockNs.getAsLong();
    }

    private static RunningTime watched() {
        final RunningTime time = new RunningTime(System::nanoTime);
        final var unused = Executors.newSingleThreadScheduledExecutor(task -> {
                    final Thread thread = new Thread(task, "versus-clock");
                    thread.setDaemon(true);
                    return thread;
                })
                .scheduleWithFixedDelay(time::nowNs, READ_EVERY_MS, READ_EVERY_MS, TimeUnit.MILLISECONDS);
        return time;
    }

    /** Returns the time without all stops. Only differences have a meaning. */
    public synchronized long nowNs() {
        final long gapNs = clockNs.getAsLong() - latestNs;
        latestNs += gapNs;
        stoppedNs += gapNs >= SHORTEST_STOP_NS ? gapNs : 0;
        return latestNs - stoppedNs;
    }

    /** Returns the length of all stops so far. */
    public synchronized long stoppedNs() {
        nowNs();
        return stoppedNs;
    }

    /** Returns the time since an earlier result of {@link #nowNs}. */
    public long elapsedMs(final long startNs) {
        return TimeUnit.NANOSECONDS.toMillis(nowNs() - startNs);
    }
}
