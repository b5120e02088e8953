package io.balsa.rig;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;

/** Runs the tools of the system. */
public final class Shell {
    private Shell() {}

    /**
     * Runs a program to its end, and returns its output.
     *
     * @throws IOException if the program is missing or fails; the message has its output
     */
    public static String run(final Object... words) throws IOException {
        final List<String> command = Stream.of(words).map(String::valueOf).toList();
        final Process process =
                new ProcessBuilder(command).redirectErrorStream(true).start();
        process.getOutputStream().close();
        final String output = new String(process.getInputStream().readAllBytes(), UTF_8).strip();
        if (process.onExit().join().exitValue() != 0) {
            throw new IOException("a tool has failed: command=" + String.join(" ", command) + ", output=" + output);
        }
        return output;
    }
}
