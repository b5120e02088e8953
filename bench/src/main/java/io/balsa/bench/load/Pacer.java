package io.balsa.bench.load;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * Wakes an open loop when its next command is due.
 *
 * <p>A selector's timeout is in whole milliseconds, which is too coarse for a schedule in microseconds. A generator that spins until the
 * next command is due would take a core away from the cluster. So the generator blocks in its selector, where an answer wakes it
 * immediately. The pacer's thread sleeps until the next command is due, and then wakes the generator.
 *
 * <p>From 20,000 commands per second on, two threads that wake each other would take a large part of a core. The generator then sleeps
 * by itself, and sends and receives every 50 us. The latencies include this wait.
 *
 * <p>Threading: the generator's thread calls all methods.
 */
final class Pacer implements AutoCloseable {
    private static final long MIN_PERIOD_NS = 50_000;
    private static final long NS_PER_SECOND = 1_000_000_000;

    private final CommandPort port;
    private final WakeTimes wakeTimes;
    /** Null if the generator sleeps by itself. */
    private final @Nullable Thread thread;

    private volatile boolean running = true;

    /**
     * @param startNs when the load begins, on the monotonic clock
     * @param arrivals schedule of the loop to wake
     */
    Pacer(final CommandPort port, final long startNs, final Arrivals arrivals) {
        this.port = port;
        wakeTimes = new WakeTimes(arrivals.times(startNs), MIN_PERIOD_NS);
        thread =
                arrivals.ratePerSecond() < NS_PER_SECOND / MIN_PERIOD_NS ? new Thread(this::pace, "bench-pacer") : null;
    }

    void start() {
        if (thread == null) {
            askForPreciseTimers();
        } else {
            thread.setDaemon(true);
            thread.start();
        }
    }

    /** Delivers the available answers, and returns when the next command may be due. */
    void await(final CommandPort.AnswerHandler answers, final long maxWaitNs) {
        if (thread != null) {
            port.poll(answers, maxWaitNs);
            return;
        }
        final long startNs = System.nanoTime();
        port.poll(answers, 0);
        if (maxWaitNs > 0) {
            LockSupport.parkNanos(startNs + MIN_PERIOD_NS - System.nanoTime());
        }
    }

    private void pace() {
        askForPreciseTimers();
        while (running) {
            final long nowNs = System.nanoTime();
            if (nowNs < wakeTimes.nextNs()) {
                LockSupport.parkNanos(wakeTimes.nextNs() - nowNs);
            } else {
                port.wakeup();
                wakeTimes.onWoken(nowNs);
            }
        }
    }

    /**
     * Asks Linux not to delay this thread's timers. By default, Linux delays them by up to 50 us to save wake-ups. If this request fails,
     * commands are sent slightly late. The latencies include that delay, because they count from the time at which a command was due.
     */
    private static void askForPreciseTimers() {
        try {
            final Path self = Files.readSymbolicLink(Path.of("/proc/thread-self"));
            Files.writeString(Path.of("/proc", self.getFileName().toString(), "timerslack_ns"), "1");
        } catch (final IOException | UnsupportedOperationException | SecurityException e) {
            return;
        }
    }

    @Override
    public void close() {
        running = false;
        LockSupport.unpark(thread);
    }
}
