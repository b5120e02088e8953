package io.balsa.bench.load;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.locks.LockSupport;

/**
 * Wakes an open loop when its next command is due.
 *
 * <p>A selector's timeout is in whole milliseconds, which is too coarse for a schedule in microseconds. A generator that spins until the
 * next command is due would take a core away from the cluster. So the generator blocks in its selector, where an answer wakes it
 * immediately. The pacer's thread sleeps until the next command is due, and then wakes the generator. Above 20,000 commands per second, the
 * generator sends several commands after each wake-up.
 *
 * <p>Threading: runs on its own thread, which {@link #close} stops.
 */
final class Pacer implements AutoCloseable {
    private static final long MIN_PERIOD_NS = 50_000;

    private final CommandPort port;
    private final WakeTimes wakeTimes;
    private final Thread thread;
    private volatile boolean running = true;

    /**
     * Starts the thread that wakes the loop.
     *
     * @param startNs when the load begins, on the monotonic clock
     * @param arrivals schedule of the loop to wake
     */
    Pacer(final CommandPort port, final long startNs, final Arrivals arrivals) {
        this.port = port;
        wakeTimes = new WakeTimes(arrivals.times(startNs), MIN_PERIOD_NS);
        thread = new Thread(this::pace, "bench-pacer");
        thread.setDaemon(true);
        thread.start();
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
