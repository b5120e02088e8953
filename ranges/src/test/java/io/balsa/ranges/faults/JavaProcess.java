package io.balsa.ranges.faults;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.balsa.rig.Background;
import io.balsa.simulation.SimViolation;
import java.io.IOException;
import java.io.Reader;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** A JVM on a machine of the {@link RoutedNetwork}. The kernel kills it when the thread that has started it ends, even if it is paused. */
final class JavaProcess {
    private final Path log;
    private final Process process;
    private final CompletableFuture<Void> reading;

    /**
     * @param prefix a command that runs the rest of its arguments
     * @param log receives the errors
     * @param output receives each line that the process has completed
     */
    JavaProcess(
            final List<String> prefix,
            final Class<?> main,
            final List<?> arguments,
            final Path log,
            final Consumer<String> output)
            throws IOException {
        this.log = log;
        final List<String> command = new ArrayList<>(List.of("setpriv", "--pdeathsig", "KILL"));
        command.addAll(prefix);
        Collections.addAll(
                command,
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-Xmx256m",
                "-Xlog:disable",
                "-ea",
                "-Dbalsa.checks=true",
                // A killed host leaves its copy of the library of RocksDB there.
                "-Djava.io.tmpdir=" + log.getParent(),
                "--add-opens",
                "java.base/jdk.internal.misc=ALL-UNNAMED",
                "-cp",
                System.getProperty("java.class.path"),
                main.getName());
        arguments.forEach(argument -> command.add(argument.toString()));
        process = new ProcessBuilder(command)
                .redirectError(ProcessBuilder.Redirect.appendTo(log.toFile()))
                .start();
        reading = Background.run(() -> read(output));
    }

    private void read(final Consumer<String> output) {
        final StringBuilder line = new StringBuilder();
        try (Reader in = process.inputReader(UTF_8)) {
            for (int next = in.read(); next >= 0; next = in.read()) {
                if (next == '\n') {
                    output.accept(line.toString());
                    line.setLength(0);
                } else {
                    line.append((char) next);
                }
            }
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    void requireRunning() {
        if (!process.isAlive()) {
            throw new SimViolation(
                    "crash", "a process has ended by itself: exit=" + process.exitValue() + ", log=" + log);
        }
    }

    void sendByte() {
        requireRunning();
        try {
            process.getOutputStream().write(0);
            process.getOutputStream().flush();
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    void pauseFor(final long ms) {
        requireRunning();
        Shell.run("sh", "-c", "kill -STOP " + process.pid());
        Shell.letPass(ms);
        Shell.run("sh", "-c", "kill -CONT " + process.pid());
    }

    /** Sends SIGKILL. The method of {@link Process} would also close the output, which may not be read yet. */
    void beginKill() {
        process.toHandle().destroyForcibly();
    }

    /** Kills the process, and waits until its output is read. */
    void kill() {
        beginKill();
        process.onExit().join();
        reading.join();
    }

    /** Ends the input of the process, which must then exit without an error. */
    void finish() throws IOException {
        requireRunning();
        process.getOutputStream().close();
        Shell.await("a process ends", () -> process.isAlive() ? "see " + log : "");
        reading.join();
        SimViolation.require(process.exitValue() == 0, "crash", "a process has failed: log=%s", log);
    }
}
