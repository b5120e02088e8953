package io.balsa.bench.peers;

import io.balsa.bench.cluster.Worker;
import io.balsa.bench.peers.system.Contender;
import io.balsa.bench.peers.system.PeerSetup;
import io.balsa.bench.peers.trial.LoadFigures;
import io.balsa.bench.peers.trial.PeerLoad;
import io.balsa.bench.peers.trial.Trial;
import io.balsa.bench.peers.trial.TrialPlan;
import io.balsa.bench.turns.TurnEngine;
import io.balsa.compare.platform.ProcessPause;
import io.balsa.compare.platform.Progress;
import io.balsa.compare.result.Json;
import io.balsa.rig.JavaProgram;
import io.balsa.rig.machine.LocalMachine;
import io.balsa.rig.machine.ProcessUse;
import io.balsa.rig.network.NetworkNamespace;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * One start of a system: a {@link Trial} in a separate process, with the class path of its system. Threading: one thread, except
 * {@link #close}, which a shutdown hook may call at any time.
 */
final class TrialProcess implements TurnEngine.Participant {
    /** Each step of a trial has its own timeout. */
    private static final double NO_LIMIT = Double.POSITIVE_INFINITY;

    private final TrialPlan plan;
    private final LocalMachine machine;
    private final Worker worker;
    private final ProcessPause pause = new ProcessPause();
    private Trial.Reply last = new Trial.Reply("", ProcessUse.NONE, 0, null);

    /** @param machine has the folders of the plan; this object closes it */
    TrialProcess(final TrialPlan plan, final String classPath, final LocalMachine machine, final Progress progress)
            throws IOException {
        this.plan = plan;
        this.machine = machine;
        Json.write(plan.log().resolveSibling(plan.key() + "-plan.json"), plan);
        final List<String> command = JavaProgram.of(Trial.class)
                .withClassPath(Stream.of(classPath.split(File.pathSeparator, -1))
                        .map(Path::of)
                        .toList())
                .command(PeerSetup.JVM_FLAGS);
        worker = new Worker(
                "the trial",
                machine,
                plan.system().equals(PeerModules.IGNITE) ? NetworkNamespace.of(command) : command,
                plan.log(),
                progress::tick);
    }

    /** Waits until the cluster runs, and returns the title of its system. */
    String awaitStart() throws IOException, InterruptedException {
        try {
            return ask(plan).title();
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

    private Trial.Reply ask(final Object request) throws IOException, InterruptedException {
        last = worker.tell(request).await(Trial.Reply.class, NO_LIMIT);
        return last;
    }

    /** Returns the title in the last reply. */
    String title() {
        return last.title();
    }

    @Override
    public String name() {
        return plan.system();
    }

    /** The hosts of the transactional store only idle. After a stop, they would elect all their leaders again in each turn. */
    @Override
    public synchronized void pause(final boolean isPaused) throws IOException {
        if (!Contender.of(plan.system()).system().equals(PeerModules.RANGES)) {
            final ProcessHandle process = worker.child().handle();
            pause.set(isPaused, Stream.concat(Stream.of(process), process.descendants()));
        }
    }

    @Override
    public void check() {
        worker.check();
    }

    @Override
    public ProcessUse use() {
        return last.use();
    }

    @Override
    public synchronized void close() {
        try (machine) {
            pause(false);
            // Send SIGTERM, so that the process can save the logs of its nodes and end them.
            worker.child().handle().destroy();
            worker.child().guardian().awaitEnd();
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
