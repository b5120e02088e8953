package io.balsa.upgrade;

import io.balsa.client.ClientException;
import io.balsa.testing.Spin;
import java.time.Duration;
import java.util.function.BooleanSupplier;

/** Waits for a condition in other processes. A node that does not answer is asked again. */
final class Await {
    private Await() {}

    static void until(final String expected, final BooleanSupplier condition) {
        Spin.poll(expected, Duration.ofMinutes(2), ClientException.class, condition);
    }
}
