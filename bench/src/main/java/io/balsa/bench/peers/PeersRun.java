package io.balsa.bench.peers;

import io.balsa.bench.peers.PeersRecord.Missing;
import io.balsa.bench.peers.trial.PeerTrial;
import io.balsa.bench.peers.trial.TrialPlan;
import io.balsa.bench.probe.MachineProbe;
import io.balsa.bench.probe.StallProbe;
import io.balsa.compare.fork.FairOrder;
import io.balsa.compare.platform.Progress;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Runs every system once in each round. A system that cannot be built is reported and left out. If a system fails in one
 * round, it still runs in the next round.
 *
 * <p>Each turn has a new cluster. Other systems cannot rest between turns: they poll while idle, and time out when they are paused.
 *
 * <p>Threading: one thread. Ctrl-C ends the trial, kills its nodes and deletes their data.
 */
public final class PeersRun {
    private static final long PROBE_NS = TimeUnit.SECONDS.toNanos(3);
    private static final long STALL_NS = TimeUnit.SECONDS.toNanos(2);

    private final PeersPlan plan;
    private final PeerModules modules;
    private final PeersDirectory directory;
    private final Progress progress;
    private final String startedAt;
    private final List<Missing> missing = new ArrayList<>();
    private final List<MachineProbe> probes = new ArrayList<>();
    private final List<PeerTrial> trials = new ArrayList<>();
    private StallProbe.@Nullable Stalls stalls;

    /** Creates a run; {@link #execute} starts it. */
    public PeersRun(
            final PeersPlan plan,
            final PeerModules modules,
            final PeersDirectory directory,
            final Progress progress,
            final Instant startedAt) {
        this.plan = plan;
        this.modules = modules;
        this.directory = directory;
        this.progress = progress;
        this.startedAt = startedAt.truncatedTo(ChronoUnit.SECONDS).toString();
    }

    /**
     * Measures everything.
     *
     * @param place directory for the nodes' data during the run
     * @throws IOException if a file cannot be written
     * @throws InterruptedException if the thread is interrupted
     */
    public void execute(final Path place) throws IOException, InterruptedException {
        final Map<String, String> classPaths = classPaths();
        final TrialProcess process = new TrialProcess(directory, progress);
        final PeerFolders folders = new PeerFolders(place);
        final Thread hook = new Thread(() -> end(process, folders), "bench-peers-shutdown");
        Runtime.getRuntime().addShutdownHook(hook);
        progress.phase("busy cores", STALL_NS / 1e9);
        stalls = StallProbe.run(folders.disk(), STALL_NS);
        probe("before", folders.disk());
        final FairOrder<String> order = new FairOrder<>(new Random());
        for (int round = 1; round <= plan.rounds(); round++) {
            for (final String system : order.next(plan.systems())) {
                final String classPath = classPaths.get(system);
                if (classPath != null) {
                    takeTurn(process, system, round, classPath, folders);
                }
            }
        }
        probe("after", folders.disk());
        progress.finish();
        Runtime.getRuntime().removeShutdownHook(hook);
        folders.close();
    }

    private Map<String, String> classPaths() throws InterruptedException {
        final Map<String, String> classPaths = new LinkedHashMap<>();
        for (final String system : plan.systems()) {
            try {
                classPaths.put(system, modules.classPath(system));
            } catch (final IOException e) {
                missing.add(new Missing(system, String.valueOf(e.getMessage())));
                progress.result(system + " is left out: " + e.getMessage());
            }
        }
        return classPaths;
    }

    private void takeTurn(
            final TrialProcess process,
            final String system,
            final int round,
            final String classPath,
            final PeerFolders folders)
            throws IOException, InterruptedException {
        progress.phase("round %d of %d: %s".formatted(round, plan.rounds(), system), plan.trialSeconds());
        final String key = system + "-" + round;
        final PeerTrial trial = process.run(
                new TrialPlan(
                        system,
                        round,
                        plan.nodes(),
                        plan.clients(),
                        plan.durable(),
                        plan.loads(),
                        PeersPlan.FIRST_WARMUP_SECONDS,
                        PeersPlan.WARMUP_SECONDS,
                        plan.seconds(),
                        folders.data(key).toString(),
                        folders.buffers(key).toString(),
                        directory.path().toAbsolutePath().toString()),
                classPath);
        folders.clear(key);
        trials.add(trial);
        if (trial.failure() != null) {
            progress.result(system + " failed: " + trial.failure());
        }
        save();
    }

    private void probe(final String name, final Path place) throws IOException, InterruptedException {
        progress.phase("disk and loopback", PROBE_NS / 1e9);
        probes.add(MachineProbe.take(
                name, progress.elapsedSeconds(), place, plan.loads().get(0).commandBytes(), PROBE_NS));
        save();
    }

    private void save() throws IOException {
        directory.write(new PeersRecord(
                PeersRecord.SCHEMA_VERSION,
                startedAt,
                plan,
                List.copyOf(missing),
                List.copyOf(probes),
                stalls,
                List.copyOf(trials)));
    }

    private static void end(final TrialProcess process, final PeerFolders folders) {
        process.close();
        try {
            folders.close();
        } catch (final IOException e) {
            // Ignore the error: the next run in the same directory deletes the folders.
            return;
        }
    }
}
