package io.balsa.client.hosts;

import java.nio.channels.spi.SelectorProvider;
import java.security.SecureRandom;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.locks.LockSupport;

/**
 * What the blocking calls that administer hosts use of their machine. A simulator binds {@link #BOUND}, and so runs the real drains, backups
 * and restores in simulated time.
 *
 * <p>Threading: any thread. A binding does not reach other threads, so a simulator must run all tasks on its own one.
 */
public interface ToolEnvironment {
    ScopedValue<ToolEnvironment> BOUND = ScopedValue.newInstance();

    static ToolEnvironment current() {
        return BOUND.orElse(Machine.INSTANCE);
    }

    default long nanoTime() {
        return System.nanoTime();
    }

    default long timeMs() {
        return System.currentTimeMillis();
    }

    default long nextRandom() {
        return new SecureRandom().nextLong();
    }

    /** Returns early if the thread is interrupted. */
    default void sleep(final long ns) {
        LockSupport.parkNanos(ns);
    }

    default Thread newThread(final Runnable task, final String name) {
        return new Thread(task, name);
    }

    default ExecutorService newThreads(final int count) {
        return Executors.newFixedThreadPool(count);
    }

    default SelectorProvider sockets() {
        return SelectorProvider.provider();
    }

    /** The real machine. */
    enum Machine implements ToolEnvironment {
        INSTANCE
    }
}
