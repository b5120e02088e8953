package io.balsa.upgrade;

import static org.assertj.core.api.Assertions.fail;

import io.balsa.client.ClientException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/** Waits for a condition in other processes. A node that does not answer is asked again. */
final class Await {
    private Await() {}

    static void until(final String expected, final BooleanSupplier condition) {
        final long deadlineNs = System.nanoTime() + TimeUnit.MINUTES.toNanos(2);
        ClientException unanswered = null;
        while (System.nanoTime() - deadlineNs < 0) {
            try {
                if (condition.getAsBoolean()) {
                    return;
                }
            } catch (final ClientException e) {
                unanswered = e;
            }
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(50));
        }
        fail("timed out: expected=" + expected, unanswered);
    }
}
