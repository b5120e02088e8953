package io.balsa.bench.peers;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.balsa.bench.peers.system.JvmCommand;
import io.balsa.bench.peers.trial.OwnedCommand;
import io.balsa.bench.peers.trial.PeerTrial;
import io.balsa.bench.peers.trial.Trial;
import io.balsa.bench.peers.trial.TrialPlan;
import io.balsa.compare.platform.Progress;
import io.balsa.compare.result.Json;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Runs each trial in a separate process, with the class path of its system. Threading: one thread, except {@link #close}, which a shutdown
 * hook may call at any time.
 */
final class TrialProcess implements AutoCloseable {
    private static final long LOOK_MS = 250;

    private final PeersDirectory directory;
    private final Progress progress;
    private @Nullable Process process;
    private boolean closed;

    TrialProcess(final PeersDirectory directory, final Progress progress) {
        this.directory = directory;
        this.progress = progress;
    }

    /**
     * Runs a trial, and prints the result of each load immediately.
     *
     * @throws IOException if the process cannot be started, or if the run is being stopped
     */
    PeerTrial run(final TrialPlan plan, final String classPath) throws IOException, InterruptedException {
        final Path trials = directory.path().resolve("trials").toAbsolutePath();
        final Path planFile = trials.resolve(plan.key() + "-plan.json");
        final Path recordFile = trials.resolve(plan.key() + ".json");
        final Path log = trials.resolve(plan.key() + ".log");
        Json.write(planFile, plan);
        final Process running =
                start(JvmCommand.of(classPath, Trial.class, List.of(planFile.toString(), recordFile.toString())), log);
        try (BufferedReader lines = new BufferedReader(new InputStreamReader(running.getInputStream(), UTF_8))) {
            boolean ended = false;
            while (!ended) {
                ended = running.waitFor(LOOK_MS, TimeUnit.MILLISECONDS);
                while (lines.ready()) {
                    progress.result(lines.readLine());
                }
                progress.tick();
            }
        }
        if (isClosed()) {
            throw new IOException("the run is being stopped");
        }
        if (!Files.exists(recordFile)) {
            final String failure = "the trial's process failed: code=" + running.exitValue() + ", log=" + log;
            return new PeerTrial(plan.system(), plan.system(), plan.round(), failure, List.of(), null);
        }
        return Json.read(recordFile, PeerTrial.SCHEMA);
    }

    private synchronized Process start(final List<String> command, final Path log) throws IOException {
        if (closed) {
            throw new IOException("the run is being stopped");
        }
        final Process started = new ProcessBuilder(OwnedCommand.of(command))
                .redirectError(log.toFile())
                .start();
        process = started;
        return started;
    }

    private synchronized boolean isClosed() {
        return closed;
    }

    /** Stops the current process, if there is one, and its nodes. No further process is started. */
    @Override
    public synchronized void close() {
        closed = true;
        final Process running = process;
        if (running != null) {
            // Send a normal termination signal, not SIGKILL, so that the process can kill its nodes before it exits.
            running.destroy();
            running.onExit().join();
        }
    }
}
