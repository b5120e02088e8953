package io.balsa.ranges.client;

import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;

/** Repeats a step until it finds no work. A step may ask for further steps, but the stack does not grow. Threading: any thread. */
final class Drain {
    private final AtomicInteger requests = new AtomicInteger();
    private final BooleanSupplier step;

    /** @param step returns whether it has done something; it runs on one thread at a time, and must not throw */
    Drain(final BooleanSupplier step) {
        this.step = step;
    }

    void run() {
        if (requests.getAndIncrement() > 0) {
            return;
        }
        int seen;
        do {
            seen = requests.get();
        } while (step.getAsBoolean() || !requests.compareAndSet(seen, 0));
    }
}
