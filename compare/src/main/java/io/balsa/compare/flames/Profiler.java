package io.balsa.compare.flames;

import io.balsa.compare.fork.StackProfiler;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import one.profiler.AsyncProfilerLoader;

/** Starts and stops async-profiler on this system. */
public final class Profiler {
    /**
     * JVM flags for exact samples. Without them, the profiler attributes a sample in compiled code to the nearest safepoint, and not to its
     * true position.
     */
    public static final List<String> JVM_FLAGS = List.of("-XX:+UnlockDiagnosticVMOptions", "-XX:+DebugNonSafepoints");

    private Profiler() {}

    /** Runs the profiler's command line on the machine of the profiled process. */
    @FunctionalInterface
    public interface Launcher {
        /** Runs the profiler with these arguments, and waits for it. */
        void run(List<String> arguments) throws IOException;
    }

    /**
     * Returns the JVM flags with which {@link StackProfiler} records a fork.
     *
     * @param recording a file from {@link #newRecording}
     * @throws IOException if async-profiler does not support this system
     */
    static List<String> ofFork(final ProfileEvent event, final Path recording) throws IOException {
        checkSupported();
        final List<String> flags = new ArrayList<>(JVM_FLAGS);
        flags.addAll(StackProfiler.flags(
                AsyncProfilerLoader.class.getProtectionDomain().getCodeSource().getLocation(),
                AsyncProfilerLoader.getAsyncProfilerPath(),
                "event=" + event.word() + "," + event.agentOptions() + ",jfr,file=" + recording));
        return flags;
    }

    /** Creates a temporary file for a recording. In a path, async-profiler takes a comma for its end, and a percent sign for a placeholder. */
    static Path newRecording() throws IOException {
        final Path usual = Path.of(System.getProperty("java.io.tmpdir")).toAbsolutePath();
        final Path file =
                Files.createTempFile(usual.toString().matches(".*[,%].*") ? Path.of("/tmp") : usual, "versus-", ".jfr");
        file.toFile().deleteOnExit();
        return file;
    }

    /**
     * Starts recording a running process.
     *
     * @throws IOException if the profiler cannot be attached, or if the kernel forbids sampling
     */
    public static void start(final Launcher launcher, final long pid, final ProfileEvent event, final String recording)
            throws IOException {
        final List<String> command = new ArrayList<>(List.of("start"));
        command.addAll(event.commandArguments());
        command.addAll(List.of("-f", recording, Long.toString(pid)));
        run(launcher, command, pid, event);
    }

    /** Stops a recording and completes its file. */
    public static void stop(final Launcher launcher, final long pid, final ProfileEvent event) throws IOException {
        run(launcher, List.of("stop", Long.toString(pid)), pid, event);
    }

    private static void run(
            final Launcher launcher, final List<String> command, final long pid, final ProfileEvent event)
            throws IOException {
        checkSupported();
        try {
            launcher.run(command);
        } catch (final IOException e) {
            throw new IOException(
                    ProfileFailure.explain(
                            "a process cannot be profiled: pid=" + pid, event, String.valueOf(e.getMessage()), ""),
                    e);
        }
    }

    private static void checkSupported() throws IOException {
        if (!AsyncProfilerLoader.isSupported()) {
            throw new IOException("there is no async-profiler for this system: os=" + System.getProperty("os.name")
                    + ", arch=" + System.getProperty("os.arch") + "; it supports Linux and macOS on x86-64 and arm64");
        }
    }
}
