package io.balsa.rig;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** A time of day for some processes, which libfaketime moves. Their monotonic clock stays true. */
public final class Clock {
    private static final String FIND =
            "ls /usr/lib/*/faketime/$0 /usr/lib*/faketime/$0 /usr/lib*/libfaketime/$0 /usr/local/lib/faketime/$0 2>&-; true";

    private final Path file;
    private final String library;

    /**
     * Creates a clock with the true time.
     *
     * @param file tells the processes the shift
     */
    public Clock(final Path file) throws IOException {
        this.file = file;
        library = Shell.run("sh", "-c", FIND, "libfaketimeMT.so.1")
                .lines()
                .findFirst()
                .orElseThrow(
                        () -> new IOException("clock jumps need libfaketime; install it: apt-get install libfaketime"));
        shift(0);
    }

    /** Returns a command that runs another one with this clock. */
    public List<String> on(final List<String> command) {
        return Stream.concat(
                        Stream.of(
                                "env",
                                "LD_PRELOAD=" + library,
                                "FAKETIME_TIMESTAMP_FILE=" + file,
                                "FAKETIME_CACHE_DURATION=1",
                                "FAKETIME_DONT_FAKE_MONOTONIC=1",
                                "FAKETIME_FORCE_MONOTONIC_FIX=0",
                                "NO_FAKE_STAT=1"),
                        command.stream())
                .toList();
    }

    /** Sets how far this clock is ahead of the true time. The processes see the change within two seconds. */
    public void shift(final long seconds) throws IOException {
        final Path next = file.resolveSibling(file.getFileName() + ".next");
        Files.writeString(next, String.format(Locale.ROOT, "%+d", seconds));
        Files.move(next, file, StandardCopyOption.ATOMIC_MOVE);
    }
}
