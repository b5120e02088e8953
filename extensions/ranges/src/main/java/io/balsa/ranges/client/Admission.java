package io.balsa.ranges.client;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Keeps further functions from running while the client has many bytes to commit. An attempt that waited after its function would grow too
 * old. The size of a running function is not known yet, so it counts as much as the last ones. The {@link AttemptWindow}
 * also limits their number.
 *
 * <p>Threading: any thread.
 */
final class Admission {
    private static final long MAX_BYTES = 4 << 20;

    /** A running function may be waiting for one that is kept out. So the size that it counts for halves after each such time. */
    private static final long PATIENCE_NS = TimeUnit.MILLISECONDS.toNanos(200);

    private final Groups groups;
    private final Alarms alarms;
    private final AttemptWindow window = new AttemptWindow();
    private final Deque<CompletableFuture<Void>> waiting = new ArrayDeque<>();
    private final Drain drain = new Drain(this::admitNext);
    private Alarms.@Nullable Alarm alarm;
    private int running;
    private int committing;
    private long usualBytes;
    private long bytes;

    Admission(final Groups groups, final Alarms alarms) {
        this.groups = groups;
        this.alarms = alarms;
    }

    /** Completes when a function may run. The caller must then call {@link #leave} or {@link #withdraw}. */
    synchronized CompletableFuture<Void> enter() {
        if (waiting.isEmpty() && hasRoom()) {
            running++;
            return Futures.done();
        }
        final CompletableFuture<Void> turn = new CompletableFuture<>();
        waiting.add(turn);
        alarm = alarm != null ? alarm : alarms.every(PATIENCE_NS, this::loosen);
        return turn;
    }

    private boolean hasRoom() {
        return bytes + running * usualBytes < MAX_BYTES && window.hasRoom(running + committing);
    }

    /** Returns whether the functions that were let in together have turned out much larger than expected. */
    synchronized boolean isOverfull() {
        return bytes > 2 * MAX_BYTES;
    }

    /** Ends a function. Its bytes count until they are {@linkplain #release released}. */
    void leave(final long lengthBytes) {
        synchronized (this) {
            bytes += lengthBytes;
            committing += lengthBytes > 0 ? 1 : 0;
            usualBytes += (lengthBytes - usualBytes) / (lengthBytes > usualBytes ? 2 : 8);
        }
        withdraw();
    }

    /** Ends a turn in which the function has not run to its end. */
    void withdraw() {
        synchronized (this) {
            running--;
        }
        drain.run();
    }

    void release(final long lengthBytes) {
        synchronized (this) {
            bytes -= lengthBytes;
            committing--;
        }
        drain.run();
    }

    /** Reports the result of an attempt, before it gives its room back. */
    synchronized void onResult(final long ageNs, final boolean isLate) {
        window.onEnded(ageNs, isLate, running + committing, groups.nanoTime());
    }

    private void loosen() {
        synchronized (this) {
            window.loosen(groups.nanoTime());
            usualBytes /= bytes == 0 ? 2 : 1;
        }
        drain.run();
    }

    private boolean admitNext() {
        final CompletableFuture<Void> turn;
        synchronized (this) {
            if (waiting.isEmpty() && alarm != null) {
                alarm.cancel();
                alarm = null;
            }
            if (waiting.isEmpty() || !hasRoom()) {
                return false;
            }
            running++;
            turn = waiting.remove();
        }
        turn.complete(null);
        return true;
    }
}
