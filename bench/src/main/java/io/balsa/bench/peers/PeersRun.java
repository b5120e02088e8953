package io.balsa.bench.peers;

import io.balsa.bench.peers.PeersRecord.Missing;
import io.balsa.bench.peers.system.Contender;
import io.balsa.bench.peers.trial.PeerTrial;
import io.balsa.bench.probe.MachineProbe;
import io.balsa.bench.probe.StallProbe;
import io.balsa.compare.platform.Progress;
import io.balsa.compare.result.Json;
import io.balsa.rig.machine.LocalMachine;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Builds the adapters, probes the machine, and saves the results of {@link PeerRounds}. A system that cannot be built is reported and left
 * out. Threading: one thread.
 */
public final class PeersRun {
    private static final long PROBE_NS = TimeUnit.SECONDS.toNanos(3);
    private static final long STALL_NS = TimeUnit.SECONDS.toNanos(2);

    static final double PROBING_SECONDS = (STALL_NS + 2 * PROBE_NS) / 1e9;

    private final PeersPlan plan;
    private final PeerModules modules;
    private final PeersDirectory directory;
    private final Progress progress;
    private final String startedAt;
    private final List<Missing> missing = new ArrayList<>();
    private final List<MachineProbe> probes = new ArrayList<>();
    private List<PeerTrial> trials = List.of();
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
        try (LocalMachine probed = new LocalMachine(place);
                PeerRounds rounds = new PeerRounds(plan, directory, place, progress)) {
            progress.phase("busy cores", STALL_NS / 1e9);
            stalls = StallProbe.run(Path.of(probed.folder()), STALL_NS);
            probe("before", Path.of(probed.folder()));
            rounds.run(classPaths, soFar -> {
                trials = soFar;
                save();
            });
            probe("after", Path.of(probed.folder()));
        }
        for (final PeerTrial trial : trials) {
            Json.write(directory.path().resolve("trials/" + trial.system() + "-" + trial.round() + ".json"), trial);
        }
        progress.finish();
    }

    private Map<String, String> classPaths() throws InterruptedException {
        final Map<String, String> classPaths = new LinkedHashMap<>();
        for (final String system : plan.systems()) {
            try {
                classPaths.put(system, modules.classPath(Contender.of(system).system()));
            } catch (final IOException | IllegalStateException e) {
                missing.add(new Missing(system, String.valueOf(e.getMessage())));
                progress.result(system + " is left out: " + e.getMessage());
            }
        }
        return classPaths;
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
}
