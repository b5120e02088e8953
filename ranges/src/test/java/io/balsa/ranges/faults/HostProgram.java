package io.balsa.ranges.faults;

import io.balsa.ranges.tools.RangesCommand;
import io.balsa.rig.Background;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.concurrent.CompletableFuture;

/** Runs {@code scripts/ranges}. For each byte of input, it prints the time that the process sees. */
public final class HostProgram {
    static final String CLOCK = "clock ms: ";

    private HostProgram() {}

    public static void main(final String[] arguments) {
        final CompletableFuture<Void> unused = Background.run(() -> {
            try {
                while (System.in.read() >= 0) {
                    System.out.println(CLOCK + System.currentTimeMillis());
                }
            } catch (final IOException e) {
                throw new UncheckedIOException(e);
            }
        });
        RangesCommand.main(arguments);
    }
}
