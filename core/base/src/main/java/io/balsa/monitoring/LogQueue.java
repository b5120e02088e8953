package io.balsa.monitoring;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Iterator;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Keeps log lines until a thread of its own has written them. A full queue drops its oldest lines, because the newest ones explain a stop.
 *
 * <p>The thread exists only while there are lines, and a little longer. So a process without nodes keeps no thread and no shutdown hook.
 *
 * <p>Threading: any thread. The lock is never held during a write.
 */
final class LogQueue {
    static final Duration PATIENCE = Duration.ofSeconds(3);

    static final int MOST_LINES = 4096;
    static final long MOST_CHARS = 1 << 20;
    /** Number of lines that a flush keeps for a slow output. */
    static final int LAST_LINES = 8;

    private static final long LINGER_NS = TimeUnit.SECONDS.toNanos(10);
    /** The logger stamps a line when it is written. A line that has waited this long says so. */
    private static final long LATE_NS = TimeUnit.SECONDS.toNanos(1);

    private static final long LOOK_MS = 100;

    /** Where the lines go. Only the thread of the queue calls it. */
    interface Output {
        /** Writes a line. It may block or throw. */
        void write(LogLine line);

        /** Called when a thread begins to write. Returns the action for its end. */
        default Runnable open(final LogQueue queue) {
            return () -> {};
        }
    }

    private record Waiting(long number, long sinceNs, long lengthChars, LogLine line) {}

    private final Logger ownLogger = System.getLogger("io.balsa.node");
    private final LongSupplier clock;
    private final Output output;
    private final ArrayDeque<Waiting> lines = new ArrayDeque<>();
    private long chars;
    private long addedCount;
    private long droppedCount;
    private long reportedCount;
    private boolean hasThread;
    private boolean mayLinger;
    /** The line that is being written. */
    private @Nullable Waiting current;

    private long currentSinceNs;

    LogQueue(final LongSupplier clock, final Output output) {
        this.clock = clock;
        this.output = output;
    }

    void add(final LogLine line) {
        final long lengthChars = line.lengthChars();
        synchronized (this) {
            while (lines.size() == MOST_LINES || (!lines.isEmpty() && chars + lengthChars > MOST_CHARS)) {
                dropOne();
            }
            lines.add(new Waiting(++addedCount, clock.getAsLong(), lengthChars, line));
            chars += lengthChars;
            mayLinger = true;
            wakeThread();
        }
    }

    private void wakeThread() {
        notifyAll();
        if (!hasThread && !lines.isEmpty()) {
            try {
                final Thread thread = new Thread(null, this::run, "balsa-log", 0, false);
                thread.setDaemon(true);
                thread.start();
                hasThread = true;
            } catch (final OutOfMemoryError e) {
                // The operating system cannot create another thread. The next line or flush tries again.
            }
        }
    }

    /** Drops the oldest line, but spares errors unless they fill the older half of the queue. */
    private void dropOne() {
        final Iterator<Waiting> older = lines.iterator();
        Waiting dropped = null;
        for (int left = lines.size() / 2; left > 0 && dropped == null; left--) {
            final Waiting next = older.next();
            if (next.line.level() != Level.ERROR) {
                older.remove();
                dropped = next;
            }
        }
        chars -= (dropped == null ? lines.remove() : dropped).lengthChars;
        droppedCount++;
    }

    synchronized long droppedCount() {
        return droppedCount;
    }

    /** Returns for how long the output has been writing one line, 0 if it is idle. */
    synchronized long blockedNs() {
        return current == null ? 0 : Math.max(1, clock.getAsLong() - currentSinceNs);
    }

    /**
     * Waits for the lines so far. If they take longer than the patience, only the {@link #LAST_LINES} are kept, and get the same time again. If
     * a single line takes that long, the wait ends, and all lines stay. An interrupt does not end the wait, and the thread stays interrupted.
     */
    synchronized void flush(final long patienceNs) {
        final long lastNumber = addedCount;
        final long startNs = clock.getAsLong();
        boolean isInterrupted = false;
        mayLinger = false;
        wakeThread();
        while (hasThread && isWaiting(lastNumber) && blockedNs() < patienceNs) {
            final long waitedNs = clock.getAsLong() - startNs;
            if (waitedNs >= 2 * patienceNs) {
                break;
            }
            while (waitedNs >= patienceNs && blockedNs() < patienceNs / 2 && lines.size() > LAST_LINES) {
                dropOne();
            }
            try {
                wait(LOOK_MS);
            } catch (final InterruptedException e) {
                isInterrupted = true;
            }
        }
        if (isInterrupted) {
            Thread.currentThread().interrupt();
        }
    }

    private boolean isWaiting(final long lastNumber) {
        final Waiting oldest = current == null ? lines.peek() : current;
        return oldest != null && oldest.number <= lastNumber;
    }

    private void run() {
        Runnable close = () -> {};
        try {
            close = output.open(this);
            for (Waiting next = take(); next != null; next = take()) {
                write(next);
            }
        } finally {
            close.run();
            onThreadEnded();
        }
    }

    private synchronized @Nullable Waiting take() {
        current = null;
        notifyAll();
        final long endNs = clock.getAsLong() + LINGER_NS;
        while (lines.isEmpty() && mayLinger && endNs - clock.getAsLong() > 0) {
            try {
                TimeUnit.NANOSECONDS.timedWait(this, endNs - clock.getAsLong());
            } catch (final InterruptedException e) {
                mayLinger = false;
            }
        }
        current = lines.poll();
        currentSinceNs = clock.getAsLong();
        chars -= current == null ? 0 : current.lengthChars;
        return current;
    }

    private synchronized void onThreadEnded() {
        // After an error, such as a full heap, a new thread would fail in the same way.
        final boolean hasFailed = current != null;
        droppedCount += hasFailed ? 1 : 0;
        current = null;
        hasThread = false;
        notifyAll();
        if (!hasFailed) {
            wakeThread();
        }
    }

    private void write(final Waiting next) {
        final long lateNs = clock.getAsLong() - next.sinceNs;
        final LogLine line = lateNs < LATE_NS
                ? next.line
                : next.line.withSuffix(" (written " + TimeUnit.NANOSECONDS.toMillis(lateNs) + " ms late)");
        // The methods of an exception are code of the application, and may throw.
        if (tryWrite(line) || (line.thrown() != null && tryWrite(line.withoutTrace()))) {
            reportDropped();
        } else {
            synchronized (this) {
                droppedCount++;
            }
        }
    }

    /** Reports when the queue is empty, and else only for each queue full of dropped lines. So the reports do not slow a slow output down. */
    private void reportDropped() {
        final long count;
        synchronized (this) {
            count = droppedCount - reportedCount;
            if (count < (lines.isEmpty() ? 1 : MOST_LINES)) {
                return;
            }
            reportedCount = droppedCount;
        }
        final String text = "dropped log lines, because the output was blocked, too slow or failing: count=" + count;
        tryWrite(LogLine.of(ownLogger, Level.WARNING, text, null, null));
    }

    private boolean tryWrite(final LogLine line) {
        try {
            output.write(line);
            return true;
        } catch (final Throwable e) {
            return false;
        }
    }
}
