package io.balsa.monitoring;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * Writes log lines to their loggers, also while the JVM exits. A shutdown hook waits for the lines that are left.
 *
 * <p>Threading: any thread.
 */
final class ExitOutput implements LogQueue.Output {
    /** Time for which the other shutdown hooks may run before a blocked output halts the JVM. */
    private static final long HALT_AFTER_NS = TimeUnit.SECONDS.toNanos(15);

    private static final long LOOK_NS = TimeUnit.MILLISECONDS.toNanos(100);

    /** Null with another back end, which decides by itself when it stops. */
    private final @Nullable JdkLogging jdk;

    private ExitOutput(final @Nullable JdkLogging jdk) {
        this.jdk = jdk;
    }

    static ExitOutput forProcess() {
        final Module backEnd = System.LoggerFinder.getLoggerFinder().getClass().getModule();
        return new ExitOutput("java.logging".equals(backEnd.getName()) ? new JdkLogging() : null);
    }

    void rememberLevel() {
        if (jdk != null) {
            jdk.rememberLevel();
        }
    }

    @Override
    public void write(final LogLine line) {
        if (jdk == null) {
            line.write();
        } else {
            jdk.write(line);
        }
    }

    @Override
    public Runnable open(final LogQueue queue) {
        final Thread hook = new Thread(() -> onExit(queue), "balsa-log-exit");
        try {
            Runtime.getRuntime().addShutdownHook(hook);
        } catch (final IllegalStateException e) {
            // The exit has begun. A node that closes now waits for its own lines, but the output may still block the
            // exit.
            watchExit(queue);
        }
        return () -> {
            try {
                Runtime.getRuntime().removeShutdownHook(hook);
            } catch (final IllegalStateException e) {
                // The hook is running.
            }
        };
    }

    private void onExit(final LogQueue queue) {
        watchExit(queue);
        queue.flush(LogQueue.PATIENCE.toNanos());
    }

    /** The watching thread is no hook, so it delays no exit. It runs until the JVM ends, because the hooks start in any order. */
    private void watchExit(final LogQueue queue) {
        final JdkLogging logging = jdk;
        if (logging != null) {
            final Thread watch = new Thread(() -> haltWhenBlocked(queue, logging), "balsa-exit-watch");
            watch.setDaemon(true);
            watch.start();
        }
    }

    /** The hook of {@code java.util.logging} needs the lock of the handler in which the queue's thread is blocked, and waits forever. */
    private static void haltWhenBlocked(final LogQueue queue, final JdkLogging logging) {
        final long startNs = System.nanoTime();
        while (Math.min(queue.blockedNs(), System.nanoTime() - startNs) <= HALT_AFTER_NS
                || !logging.isClosingHandlers()) {
            LockSupport.parkNanos(LOOK_NS);
        }
        Runtime.getRuntime().halt(1);
    }
}
