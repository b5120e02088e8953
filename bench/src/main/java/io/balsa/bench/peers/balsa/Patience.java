package io.balsa.bench.peers.balsa;

import io.balsa.client.ClientException;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/** Waits for nodes of Balsa. */
public final class Patience {
    private static final long PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(200);

    private Patience() {}

    /**
     * Waits for a condition, which may ask nodes that do not answer yet.
     *
     * @throws IllegalStateException if the time is up
     */
    public static void await(final String what, final Duration limit, final BooleanSupplier condition) {
        final long startNs = System.nanoTime();
        ClientException last = null;
        while (System.nanoTime() - startNs < limit.toNanos()) {
            try {
                if (condition.getAsBoolean()) {
                    return;
                }
            } catch (final ClientException e) {
                last = e;
            }
            LockSupport.parkNanos(PAUSE_NS);
        }
        throw new IllegalStateException(
                "timed out waiting for " + what + (last == null ? "" : ": cause=" + last.getMessage()), last);
    }
}
