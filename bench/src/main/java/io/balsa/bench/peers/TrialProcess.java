package io.balsa.bench.peers;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.balsa.bench.peers.system.Contender;
import io.balsa.bench.peers.system.JvmCommand;
import io.balsa.bench.peers.trial.LoadFigures;
import io.balsa.bench.peers.trial.OwnedCommand;
import io.balsa.bench.peers.trial.PeerLoad;
import io.balsa.bench.peers.trial.Trial;
import io.balsa.bench.peers.trial.TrialPlan;
import io.balsa.bench.turns.TurnEngine;
import io.balsa.compare.platform.ProcessPause;
import io.balsa.compare.platform.Progress;
import io.balsa.compare.result.Json;
import io.balsa.rig.machine.ProcessUse;
import io.balsa.rig.network.NetworkNamespace;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One start of a system: a {@link Trial} in a separate process, with the class path of its system. Threading: one thread, except
 * {@link #close}, which a shutdown hook may call at any time.
 */
final class TrialProcess implements TurnEngine.Participant {
    private static final long LOOK_MS = 250;

    private final TrialPlan plan;
    private final PeerFolders folders;
    private final Progress progress;
    private final Path log;
    private final Process process;
    private final ProcessPause pause = new ProcessPause();
    private ProcessUse use = ProcessUse.NONE;
    private String title = "";

    TrialProcess(final TrialPlan plan, final String classPath, final PeerFolders folders, final Progress progress)
            throws IOException {
        this.plan = plan;
        this.folders = folders;
        this.progress = progress;
        final Path planFile = Path.of(plan.output(), "trials", plan.key() + "-plan.json");
        log = planFile.resolveSibling(plan.key() + ".log");
        Json.write(planFile, plan);
        final List<String> command =
                OwnedCommand.of(JvmCommand.of(classPath, Trial.class, List.of(planFile.toString())));
        process = new ProcessBuilder(plan.system().equals(PeerModules.IGNITE) ? NetworkNamespace.of(command) : command)
                .redirectError(log.toFile())
                .start();
    }

    /** Waits until the cluster runs, and returns the title of its system. */
    String awaitStart() throws IOException, InterruptedException {
        try {
            return awaitReply().title();
        } catch (final IllegalStateException e) {
            close();
            throw e;
        }
    }

    /** The compiler works again when the load changes, so each slice of a warm-up has all loads. Returns the sum of their rates. */
    double warmUp(final List<PeerLoad> loads, final double seconds) throws IOException, InterruptedException {
        double rates = 0;
        for (final PeerLoad load : loads) {
            rates += ask(new Trial.Request(load, 0, seconds / loads.size())).warmupRate();
        }
        return rates;
    }

    LoadFigures measure(final PeerLoad load, final int round) throws IOException, InterruptedException {
        return Objects.requireNonNull(ask(new Trial.Request(load, round, 0)).figures());
    }

    private Trial.Reply ask(final Trial.Request request) throws IOException, InterruptedException {
        try {
            process.outputWriter(UTF_8).append(Json.line(request)).append('\n').flush();
        } catch (final IOException e) {
            throw ended(e);
        }
        return awaitReply();
    }

    private Trial.Reply awaitReply() throws IOException, InterruptedException {
        // The JVM prints its own warnings to the same stream.
        final Future<String> line = CompletableFuture.supplyAsync(() -> process.inputReader(UTF_8)
                .lines()
                .filter(text -> text.startsWith("{"))
                .findFirst()
                .orElseThrow());
        while (true) {
            try {
                progress.tick();
                final Trial.Reply reply =
                        Json.parse(line.get(LOOK_MS, TimeUnit.MILLISECONDS), Trial.Reply.SCHEMA, plan.key());
                if (reply.failure() != null) {
                    throw new IllegalStateException(reply.failure());
                }
                use = reply.use();
                title = reply.title();
                return reply;
            } catch (final ExecutionException e) {
                throw ended(e);
            } catch (final TimeoutException e) {
                continue;
            }
        }
    }

    private IllegalStateException ended(final @Nullable Exception cause) {
        close();
        return new IllegalStateException(
                "the trial's process failed: code=" + process.exitValue() + ", log=" + log, cause);
    }

    /** Returns the title in the last reply. */
    String title() {
        return title;
    }

    @Override
    public String name() {
        return plan.system();
    }

    /** The hosts of the transactional store only idle. After a stop, they would elect all their leaders again in each turn. */
    @Override
    public synchronized void pause(final boolean isPaused) throws IOException {
        if (!Contender.of(plan.system()).system().equals(PeerModules.RANGES)) {
            pause.set(isPaused, Stream.concat(Stream.of(process.toHandle()), process.descendants()));
        }
    }

    @Override
    public void check() {
        if (!process.isAlive()) {
            throw ended(null);
        }
    }

    @Override
    public ProcessUse use() {
        return use;
    }

    @Override
    public synchronized void close() {
        try {
            pause(false);
            // Send a normal termination signal, not SIGKILL, so that the process can kill its nodes before it exits.
            process.destroy();
            process.onExit().join();
            folders.clear(plan.key());
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
