package io.balsa.rig;

import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * Runs blocking calls, each on a thread of its own that does not keep the JVM alive.
 *
 * <p>On a machine with two processors, the common pool of recent JDKs has one thread. There, a call would wait for all earlier ones.
 */
public final class Background {
    private Background() {}

    /** Runs a task. */
    public static CompletableFuture<Void> run(final Runnable task) {
        return CompletableFuture.runAsync(task, work -> start("background", work));
    }

    /** Runs a task that has a result. */
    public static <T> CompletableFuture<T> supply(final Supplier<T> task) {
        return CompletableFuture.supplyAsync(task, work -> start("background", work));
    }

    /** Runs a task whose end the caller does not wait for. */
    public static Thread start(final String name, final Runnable task) {
        final Thread thread = new Thread(task, "rig-" + name);
        thread.setDaemon(true);
        thread.start();
        return thread;
    }
}
