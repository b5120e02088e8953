package io.balsa.bench.tune;

import io.balsa.bench.cluster.Leftovers;
import io.balsa.bench.cluster.ProcessCluster;
import io.balsa.bench.profile.BenchSettings;
import io.balsa.bench.turns.ClusterArm;
import io.balsa.bench.turns.StartedArm;
import io.balsa.bench.turns.TurnEngine;
import io.balsa.kv.tools.NodeProfile;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** The JVMs of one cluster and its client. They run one trial after the other, and are idle between two trials. */
final class TrialJvms implements AutoCloseable {
    private final ClusterArm arm;
    private final BenchSettings settings;
    private final Runnable tick;
    private final ProcessCluster cluster;
    private @Nullable StartedArm started;
    private Leftovers leftovers = Leftovers.NONE;
    private boolean isIdle = true;

    TrialJvms(final ClusterArm arm, final BenchSettings settings, final Path dataPlace, final Runnable tick)
            throws IOException {
        this.arm = arm;
        this.settings = settings;
        this.tick = tick;
        cluster = ProcessCluster.create(dataPlace, Files.createDirectories(arm.logs()), arm.cluster());
    }

    /** Does some work on new nodes with empty data. */
    <T> T run(final NodeProfile nodes, final TurnEngine.Work<StartedArm, T> work)
            throws IOException, InterruptedException {
        isIdle = false;
        if (started == null) {
            cluster.launch(nodes);
            started = new StartedArm(arm, cluster, settings, tick, turn -> {});
        } else {
            started.launch(nodes);
        }
        final StartedArm running = started;
        final Closeable stop = () -> stop(running);
        try (stop) {
            return work.run(running);
        }
    }

    private void stop(final StartedArm running) throws IOException {
        try {
            leftovers = running.stopNodes();
            isIdle = true;
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", e);
        }
    }

    /** Returns false if the last nodes could not be launched or stopped. */
    boolean isUsable() {
        return isIdle;
    }

    Leftovers leftovers() {
        return leftovers;
    }

    @Override
    public void close() {
        if (started == null) {
            cluster.close();
        } else {
            started.close();
        }
    }
}
