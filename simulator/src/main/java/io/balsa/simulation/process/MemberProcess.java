package io.balsa.simulation.process;

import io.balsa.rig.Background;
import io.balsa.simulation.SimRandom;
import io.balsa.simulation.SimViolation;
import io.balsa.simulation.cluster.Ending;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Properties;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import org.agrona.IoUtil;
import org.jspecify.annotations.Nullable;

/**
 * Manages the processes of a {@link ProcessNode} or a {@link ProcessHost}: starts, pauses and kills them, and collects their output.
 *
 * <p>Threading: one thread; a second one reads the output of the process.
 */
final class MemberProcess {
    private static final long LONGEST_STOP_SECONDS = 60;

    private final int nodeId;
    private final Properties identity;
    private final SimRandom random;
    private final Class<?> program;
    private final Path directory;
    private final Path errors;
    private final Collection<AppliedCommand> applied = new ConcurrentLinkedQueue<>();
    private final List<CompletableFuture<Void>> readers = new ArrayList<>();
    private @Nullable Process process;

    /**
     * @param members all members, with the addresses that the node uses for them
     * @param random determines the settings
     */
    MemberProcess(
            final int nodeId, final boolean isHost, final String members, final Path folder, final SimRandom random) {
        this.nodeId = nodeId;
        this.random = random;
        program = isHost ? ProcessHost.class : ProcessNode.class;
        directory = folder.resolve("node-" + nodeId);
        final Properties ofNode = ProcessSettings.identity(nodeId, members, directory);
        identity = isHost ? ProcessSettings.ofHost(ofNode) : ofNode;
        errors = folder.resolve("node-" + nodeId + ".txt");
    }

    /** Fixes a setting for all later starts. */
    void set(final String key, final String value) {
        identity.setProperty(key, value);
    }

    /** Starts a process with new settings. It continues with the data of the previous one. */
    void start() throws IOException {
        final List<String> command = command(program, "-XX:TieredStopAtLevel=1", "-Xmx128m");
        ProcessSettings.draw(identity, random).forEach((key, value) -> command.add(key + "=" + value));
        final Process started = new ProcessBuilder(command)
                .redirectError(Redirect.appendTo(errors.toFile()))
                .start();
        process = started;
        readers.add(Background.run(() -> read(started)));
    }

    /** Returns the command that runs a class of this class path. The caller may add arguments. */
    static List<String> command(final Class<?> main, final String... flags) {
        final List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:+UseSerialGC",
                "--add-opens",
                "java.base/jdk.internal.misc=ALL-UNNAMED"));
        Collections.addAll(command, flags);
        Collections.addAll(command, "-cp", System.getProperty("java.class.path"), main.getName());
        return command;
    }

    private void read(final Process source) {
        try (BufferedReader lines = source.inputReader(StandardCharsets.US_ASCII)) {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                applied.add(AppliedCommand.of(line));
            }
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Kills the process. */
    void kill() throws IOException, InterruptedException {
        requireRunning();
        // The method of Process would also close its output, which may not be read yet.
        running().toHandle().destroyForcibly();
        running().waitFor();
    }

    /** Kills the process, and starts another one with an empty disk. */
    void wipe() throws IOException, InterruptedException {
        kill();
        IoUtil.delete(directory.toFile(), false);
        start();
    }

    /** Pauses or resumes the process. */
    void pause(final boolean on) throws IOException, InterruptedException {
        requireRunning();
        final String signal = on ? "STOP" : "CONT";
        new ProcessBuilder("sh", "-c", "kill -" + signal + " " + running().pid())
                .start()
                .waitFor();
    }

    /** Shuts the process down normally. */
    void close() throws IOException, InterruptedException {
        requireRunning();
        running().getOutputStream().close();
        final boolean hasEnded = running().waitFor(LONGEST_STOP_SECONDS, TimeUnit.SECONDS);
        if (!hasEnded || running().exitValue() != 0) {
            throw failure(hasEnded ? "ends with " + running().exitValue() : "does not end when it is closed");
        }
    }

    /** Ends the process if there is one, whatever its state. */
    void discard() {
        if (process != null) {
            process.destroyForcibly();
        }
    }

    private void requireRunning() throws IOException, InterruptedException {
        requireRunningFor(0);
    }

    /** Waits for a while. The process must not end meanwhile unless it is told to. */
    void requireRunningFor(final long ms) throws IOException, InterruptedException {
        if (running().waitFor(ms, TimeUnit.MILLISECONDS)) {
            throw failure("ends by itself with " + running().exitValue());
        }
    }

    private SimViolation failure(final String what) throws IOException {
        return new SimViolation(Ending.PROPERTY, "node=" + nodeId + " " + what + ": " + Files.readString(errors));
    }

    private Process running() {
        if (process == null) {
            throw new IllegalStateException("no process was started: nodeId=" + nodeId);
        }
        return process;
    }

    /** Returns the commands that all processes reported as applied. They must have ended. */
    Collection<AppliedCommand> applied() {
        readers.forEach(CompletableFuture::join);
        return applied;
    }
}
