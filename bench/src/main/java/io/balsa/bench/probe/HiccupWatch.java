package io.balsa.bench.probe;

import io.balsa.bench.stats.LatencyTrack;
import java.util.concurrent.locks.LockSupport;

/**
 * Measures how late a sleeping thread of this JVM wakes up during a load. These delays come from the machine or from this JVM, and not from
 * the cluster.
 *
 * <p>Threading: runs on its own thread until {@link #stop}. The recorded delays may be read afterwards.
 */
public final class HiccupWatch {
    private final long startNs;
    private final long endNs;
    private final LatencyTrack hiccups;
    private final Thread thread;
    private volatile boolean running = true;

    /**
     * Starts the thread.
     *
     * @param startNs start of the measured time, on the monotonic clock
     * @param endNs end of the measured time
     * @param hiccups records the delays
     */
    public HiccupWatch(final long startNs, final long endNs, final LatencyTrack hiccups) {
        this.startNs = startNs;
        this.endNs = endNs;
        this.hiccups = hiccups;
        thread = new Thread(this::watch, "bench-hiccups");
        thread.setDaemon(true);
        thread.start();
    }

    private void watch() {
        final HiccupRecorder recorder = new HiccupRecorder(startNs, hiccups);
        long nowNs = System.nanoTime();
        while (running && nowNs < endNs) {
            recorder.onAwake(nowNs);
            LockSupport.parkNanos(recorder.nextNs() - nowNs);
            nowNs = System.nanoTime();
        }
        // If a stall continues after the end of the measurement, count only the part before endNs.
        recorder.onAwake(Math.min(nowNs, endNs));
    }

    /**
     * Stops the thread and waits until it has ended.
     *
     * @throws InterruptedException if the calling thread is interrupted
     */
    public void stop() throws InterruptedException {
        running = false;
        LockSupport.unpark(thread);
        thread.join();
    }
}
