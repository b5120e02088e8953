package io.balsa.rig.machine;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.balsa.rig.Background;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Runs shell scripts on one host with OpenSSH's {@code ssh}. The user's configuration decides about accounts, keys and jump hosts. No
 * prompt appears: where ssh would ask for a password, or about an unknown host key, it fails.
 */
record Ssh(String destination, String configFile) {
    /** Starts each line that is meant for the caller. A login script or a JVM may print other lines. */
    static final String MARK = "balsa:";

    private static final List<String> OPTIONS = List.of(
            "-T",
            "-oBatchMode=yes",
            "-oConnectTimeout=10",
            "-oServerAliveInterval=5",
            "-oServerAliveCountMax=3",
            "-oClearAllForwardings=yes",
            "-oRemoteCommand=none");
    private static final int SSH_FAILED = 255;
    private static final int SCRIPT_SECONDS = 30;
    private static final int SLOWEST_BYTES_PER_SECOND = 50_000;

    /** Returns the process for a script of one line. The script gets the arguments unchanged, as {@code $1} and so on. */
    ProcessBuilder builder(final String script, final List<String> arguments) {
        final List<String> command = new ArrayList<>(List.of("ssh"));
        command.addAll(OPTIONS);
        if (!configFile.isEmpty()) {
            command.addAll(List.of("-F", configFile));
        }
        // The login shell of the host parses the command, so each word is quoted.
        final String words = Stream.concat(Stream.of(script, "sh"), arguments.stream())
                .map(word -> "'" + word.replace("'", "'\\''") + "'")
                .collect(Collectors.joining(" "));
        command.addAll(List.of("--", destination, "exec sh -c " + words));
        return new ProcessBuilder(command);
    }

    /** Runs a script to its end, and returns the marked lines of its output, without the mark. */
    List<String> run(final String script, final List<String> arguments, final byte[] input) throws IOException {
        final Path output = Files.createTempFile("balsa-ssh", ".log");
        try {
            final Process process = builder(script, arguments)
                    .redirectErrorStream(true)
                    .redirectOutput(output.toFile())
                    .start();
            Background.start("ssh-input", () -> feed(process, input));
            final int seconds = SCRIPT_SECONDS + input.length / SLOWEST_BYTES_PER_SECOND;
            if (!awaitOrKill(process, seconds)) {
                throw new IOException("a host does not answer: host=" + destination + ", seconds=" + seconds);
            }
            final Stream<String> lines = new String(Files.readAllBytes(output), UTF_8).lines();
            if (process.exitValue() != 0) {
                throw new IOException("a host cannot be used: host=" + destination + ", cause="
                        + lines.filter(line -> !line.contains(MARK)).collect(Collectors.joining(" "))
                        + (process.exitValue() == SSH_FAILED
                                ? "; 'ssh " + destination + " true' must work without a prompt"
                                : ""));
            }
            return lines.map(Ssh::marked).flatMap(Optional::stream).toList();
        } finally {
            Files.delete(output);
        }
    }

    /** Returns what follows the mark in a line; empty if the line has no mark. */
    static Optional<String> marked(final String line) {
        return line.contains(MARK) ? Optional.of(line.substring(line.indexOf(MARK) + MARK.length())) : Optional.empty();
    }

    /** Returns whether a process has ended by itself in time. */
    static boolean awaitOrKill(final Process process, final int seconds) {
        final boolean hasEnded = !process.onExit()
                .completeOnTimeout(process, seconds, TimeUnit.SECONDS)
                .join()
                .isAlive();
        process.toHandle().destroyForcibly();
        return hasEnded;
    }

    private static void feed(final Process process, final byte[] input) {
        try (OutputStream in = process.getOutputStream()) {
            in.write(input);
        } catch (final IOException e) {
            // The script has ended early. Its exit code and its output say why.
            return;
        }
    }
}
