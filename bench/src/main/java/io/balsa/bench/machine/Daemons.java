package io.balsa.bench.machine;

/** Starts threads that do not keep the JVM alive. */
final class Daemons {
    private Daemons() {}

    static Thread start(final String name, final Runnable task) {
        final Thread thread = new Thread(task, "bench-" + name);
        thread.setDaemon(true);
        thread.start();
        return thread;
    }
}
