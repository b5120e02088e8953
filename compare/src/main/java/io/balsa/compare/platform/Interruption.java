package io.balsa.compare.platform;

import java.io.IOException;

/** Writes a report when the process is told to end, as by Ctrl-C. */
public final class Interruption {
    /** Ctrl-C reaches the child processes, too. They may end before this JVM has noticed the signal. */
    private static final long SIGNAL_MS = 300;

    private Interruption() {}

    /** A long piece of work. */
    @FunctionalInterface
    public interface Work<T> {
        /** Does the work. */
        T run() throws IOException, InterruptedException;
    }

    /** Reports what is known so far. It runs on another thread, so it should read what the work has saved. */
    @FunctionalInterface
    public interface Report {
        /** Writes the report. */
        void write() throws IOException;
    }

    /** Does some work. If the process ends meanwhile, this method writes the report and does not return. */
    public static <T> T reporting(final Report report, final Work<T> work) throws IOException, InterruptedException {
        final Thread hook = new Thread(
                () -> {
                    try {
                        report.write();
                    } catch (final IOException e) {
                        System.err.println("interrupted, and no report was written: " + e.getMessage());
                    }
                },
                "versus-report");
        Runtime.getRuntime().addShutdownHook(hook);
        boolean hasFailed = true;
        try {
            final T result = work.run();
            hasFailed = false;
            return result;
        } finally {
            try {
                waitIfEnding(hasFailed);
            } finally {
                Runtime.getRuntime().removeShutdownHook(hook);
            }
        }
    }

    /**
     * Blocks for ever if the process is ending. So the caller does not record a killed child as a failure, and starts no further one.
     *
     * @param hasChildFailed whether to wait a moment for the signal
     */
    public static void waitIfEnding(final boolean hasChildFailed) throws InterruptedException {
        Thread.sleep(hasChildFailed ? SIGNAL_MS : 0);
        if (isEnding()) {
            Thread.currentThread().join();
        }
    }

    /** Returns whether the JVM is shutting down. */
    public static boolean isEnding() {
        try {
            Runtime.getRuntime().removeShutdownHook(Thread.currentThread());
            return false;
        } catch (final IllegalStateException e) {
            return true;
        }
    }
}
