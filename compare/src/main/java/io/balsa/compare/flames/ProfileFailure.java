package io.balsa.compare.flames;

import io.balsa.compare.fork.ForkMain;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Searches the long output of a JVM for the reason why a program could not be profiled. */
final class ProfileFailure {
    private static final Path PARANOID = Path.of("/proc/sys/kernel/perf_event_paranoid");
    private static final Pattern PERF_EVENTS = Pattern.compile("Perf events unavailable");
    private static final Pattern CAUSE = Pattern.compile(
            "(Caused by: )?([\\w$]+\\.)+[\\w$]*(Exception|Error)(: .*)?|" + Pattern.quote(ForkMain.NO_BENCHMARK));

    private ProfileFailure() {}

    /**
     * Returns the reason as one line.
     *
     * @param what the start of the line: a text that identifies the profiled program
     * @param failure the error
     * @param printed output of the program, which may contain the cause; may be empty
     */
    static String explain(final String what, final ProfileEvent event, final String failure, final String printed) {
        final String begin = what + ", event=" + event.word() + ", cause=";
        if (PERF_EVENTS.matcher(failure + printed).find()) {
            return begin
                    + "the kernel forbids profiling for this user; kernel.perf_event_paranoid is "
                    + paranoid() + "; set it to 1 or less with sysctl, or use --event wall";
        }
        return begin
                + printed.lines()
                        .map(String::strip)
                        .filter(line -> CAUSE.matcher(line).matches())
                        .findFirst()
                        .orElse(oneLine(failure));
    }

    private static String oneLine(final String text) {
        return text.lines().map(String::strip).filter(line -> !line.isEmpty()).collect(Collectors.joining(" | "));
    }

    private static String paranoid() {
        try {
            return Files.readString(PARANOID).strip();
        } catch (final IOException e) {
            return "unknown";
        }
    }
}
