package io.balsa.ranges.faults;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.balsa.client.ClientException;
import io.balsa.simulation.SimViolation;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** Runs the tools of the system, and waits for conditions. */
final class Shell {
    /** Longest wait for anything that must happen. */
    static final long PATIENCE_SECONDS = 90;

    private static final long POLL_MS = 100;

    private Shell() {}

    /** Runs a program, which must succeed. */
    static void run(final Object... words) {
        final List<String> command = Arrays.stream(words).map(String::valueOf).toList();
        try {
            final Process process =
                    new ProcessBuilder(command).redirectErrorStream(true).start();
            final String output = new String(process.getInputStream().readAllBytes(), UTF_8);
            if (process.onExit().join().exitValue() != 0) {
                throw new IOException(
                        "a tool has failed: command=" + String.join(" ", command) + ", output=" + output.strip());
            }
        } catch (final IOException e) {
            throw new UncheckedIOException(e.getMessage(), e);
        }
    }

    /** Waits until a check returns an empty text. Otherwise its text, or its {@link ClientException}, says what is missing. */
    static void await(final String what, final Supplier<String> check) {
        final long endNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(PATIENCE_SECONDS);
        for (String problem = attempt(check); !problem.isEmpty(); problem = attempt(check)) {
            SimViolation.require(
                    System.nanoTime() - endNs < 0,
                    "liveness",
                    "not within %d s: %s; %s",
                    PATIENCE_SECONDS,
                    what,
                    problem);
            letPass(POLL_MS);
        }
    }

    private static String attempt(final Supplier<String> check) {
        try {
            return check.get();
        } catch (final ClientException e) {
            return e.toString();
        }
    }

    static void letPass(final long ms) {
        new CompletableFuture<Void>()
                .completeOnTimeout(null, ms, TimeUnit.MILLISECONDS)
                .join();
    }
}
