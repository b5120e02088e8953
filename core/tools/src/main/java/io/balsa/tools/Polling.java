package io.balsa.tools;

import java.util.concurrent.TimeUnit;

/** The pause of a command that waits for a node. */
public final class Polling {
    private static final long POLL_MS = 20;

    private Polling() {}

    /** @throws ClusterException if the thread is interrupted */
    public static void pause() {
        try {
            TimeUnit.MILLISECONDS.sleep(POLL_MS);
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new ClusterException("interrupted", e);
        }
    }
}
