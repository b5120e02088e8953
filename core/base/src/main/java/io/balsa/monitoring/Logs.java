package io.balsa.monitoring;

import java.lang.System.Logger;
import java.time.Duration;
import java.util.ResourceBundle;
import org.jspecify.annotations.Nullable;

/**
 * Creates the loggers of Balsa. They pass their lines to {@link System#getLogger} through one queue, so no thread waits for the output. This
 * class is internal.
 *
 * <p>Threading: any thread.
 */
public final class Logs {
    private static final ExitOutput OUTPUT = ExitOutput.forProcess();
    private static final LogQueue QUEUE = new LogQueue(System::nanoTime, OUTPUT);
    private static final ThreadLocal<Boolean> IS_DIRECT = ThreadLocal.withInitial(() -> false);

    private Logs() {}

    /** Returns a logger that never waits. */
    public static Logger named(final String name) {
        return new Queued(System.getLogger(name));
    }

    /** Called when a node has started. Waits for its first lines, and notes the level at which its last ones must be written. */
    public static void onNodeStarted() {
        OUTPUT.rememberLevel();
        flush();
    }

    /** Waits for the lines so far, at most six seconds. A slow output gets only the newest ones, and a blocked output ends the wait. */
    public static void flush() {
        flush(LogQueue.PATIENCE);
    }

    /** See {@link LogQueue#flush}. */
    public static void flush(final Duration patience) {
        QUEUE.flush(patience.toNanos());
    }

    /** Returns how many lines this process has dropped. */
    public static long droppedCount() {
        return QUEUE.droppedCount();
    }

    /** Lets this thread write its own lines from now on. A simulation has no real time to lose, and must print the same in each run. */
    public static void writeDirectlyOnThisThread() {
        IS_DIRECT.set(true);
    }

    private record Queued(Logger backEnd) implements Logger {
        @Override
        public String getName() {
            return backEnd.getName();
        }

        @Override
        public boolean isLoggable(final Level level) {
            return backEnd.isLoggable(level);
        }

        @Override
        public void log(
                final Level level,
                final @Nullable ResourceBundle bundle,
                final @Nullable String text,
                final @Nullable Throwable thrown) {
            if (isLoggable(level)) {
                pass(LogLine.of(backEnd, level, String.valueOf(text), null, thrown));
            }
        }

        @Override
        public void log(
                final Level level,
                final @Nullable ResourceBundle bundle,
                final @Nullable String format,
                final @Nullable Object @Nullable ... values) {
            if (isLoggable(level)) {
                pass(LogLine.of(backEnd, level, String.valueOf(format), values, null));
            }
        }

        private static void pass(final LogLine line) {
            if (IS_DIRECT.get()) {
                line.write();
            } else {
                QUEUE.add(line);
            }
        }
    }
}
