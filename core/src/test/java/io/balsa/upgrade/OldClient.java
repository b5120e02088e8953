package io.balsa.upgrade;

import io.balsa.rig.Background;
import io.balsa.testing.Spin;
import java.net.URI;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import org.assertj.core.api.Assertions;

/** Runs a load in the background with the classes of an old jar. The load sees no class of today's library. */
final class OldClient implements AutoCloseable {
    private static final int STEPS = 60;

    private final Runnable load;
    private final AtomicLong steps = new AtomicLong();
    private final CompletableFuture<Void> running;
    private volatile boolean isStopped;

    OldClient(final Path jar, final Class<?> loadClass, final String addresses) throws Exception {
        final URL[] classPath = {jar.toUri().toURL(), locationOf(loadClass), locationOf(Assertions.class)};
        load = (Runnable) new URLClassLoader(classPath, ClassLoader.getPlatformClassLoader())
                .loadClass(loadClass.getName())
                .getConstructor(String.class)
                .newInstance(addresses);
        running = Background.run(() -> {
            while (!isStopped) {
                load.run();
                steps.incrementAndGet();
            }
        });
    }

    private static URL locationOf(final Class<?> type) {
        return type.getProtectionDomain().getCodeSource().getLocation();
    }

    /** Returns the folder or jar of a class. */
    static Path pathOf(final Class<?> type) {
        return Path.of(URI.create(locationOf(type).toString()));
    }

    /** Waits for more steps of the load, and throws if a step has failed. */
    void awaitProgress() {
        final long target = steps.get() + STEPS;
        Await.until("the old client makes progress", () -> running.isDone() || steps.get() >= target);
        running.getNow(null);
    }

    /** Stops the load, and lets it check the store. */
    @Override
    public void close() {
        isStopped = true;
        Spin.join(running);
        try {
            ((AutoCloseable) load).close();
        } catch (final Exception e) {
            throw new IllegalStateException(e);
        }
    }
}
