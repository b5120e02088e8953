package io.balsa.faults.run;

import io.balsa.client.ClientException;
import io.balsa.simulation.SimViolation;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;

/** Waits for conditions, and for time to pass. */
public final class Patience {
    /** Longest wait for anything that must happen. */
    public static final Duration LIMIT = Duration.ofSeconds(90);

    private static final long POLL_MS = 100;

    private Patience() {}

    /** Waits until a check returns an empty text. Otherwise its text, or its {@link ClientException}, says what is missing. */
    public static void await(final String what, final Supplier<String> check) {
        final long endNs = System.nanoTime() + LIMIT.toNanos();
        for (String problem = attempt(check); !problem.isEmpty(); problem = attempt(check)) {
            SimViolation.require(
                    System.nanoTime() - endNs < 0,
                    "liveness",
                    "not within %d s: %s; %s",
                    LIMIT.toSeconds(),
                    what,
                    problem);
            letPass(POLL_MS);
        }
    }

    /** Repeats an action until it throws no {@link ClientException}. */
    public static void insist(final String what, final Runnable action) {
        await(what, () -> {
            action.run();
            return "";
        });
    }

    private static String attempt(final Supplier<String> check) {
        try {
            return check.get();
        } catch (final ClientException e) {
            return e.toString();
        }
    }

    public static void letPass(final long ms) {
        final long endNs = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(ms);
        while (endNs - System.nanoTime() > 0) {
            LockSupport.parkNanos(endNs - System.nanoTime());
        }
    }
}
