package io.balsa.compare.platform;

import java.io.IOException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Shows that a piece of work of unknown length goes on. */
public final class Heartbeat {
    private static final int SECONDS = 5;

    private Heartbeat() {}

    /**
     * Does some work. Meanwhile, another thread reports the elapsed time every few seconds.
     *
     * @param step returns what the work is doing
     */
    public static <T> T during(
            final Consumer<String> progress, final Supplier<String> step, final Interruption.Work<T> work)
            throws IOException, InterruptedException {
        final Thread beats = new Thread(() -> beat(progress, step), "versus-heartbeat");
        beats.setDaemon(true);
        beats.start();
        try {
            return work.run();
        } finally {
            beats.interrupt();
            beats.join();
        }
    }

    private static void beat(final Consumer<String> progress, final Supplier<String> step) {
        try {
            for (int seconds = SECONDS; ; seconds += SECONDS) {
                TimeUnit.SECONDS.sleep(SECONDS);
                progress.accept("    " + seconds + " s: " + step.get());
            }
        } catch (final InterruptedException e) {
            // The work is done.
        }
    }
}
