package io.balsa.bench.peers.trial;

import io.balsa.bench.peers.system.PeerClient;
import io.balsa.bench.peers.system.PeerSetup;
import io.balsa.bench.peers.system.StoreLoad;
import io.balsa.bench.peers.system.StoreSystem;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;

/** Runs the loads of a trial on a key-value store. Threading: one thread. */
final class StoreMeter {
    private final StoreSystem system;
    private final NodeProcesses nodes;
    private final TrialPlan plan;
    private final Path output;

    /** @param nodes the nodes, which must already be running */
    StoreMeter(final StoreSystem system, final NodeProcesses nodes, final TrialPlan plan) {
        this.system = system;
        this.nodes = nodes;
        this.plan = plan;
        output = Path.of(plan.output());
    }

    /**
     * Fills the store, and runs all loads. Loads that kill nodes run last.
     *
     * @throws IOException if a node cannot be started, or a file cannot be written
     * @throws InterruptedException if the thread is interrupted
     */
    void run(final PeerSetup setup, final LoadMeter meter, final Consumer<LoadFigures> results)
            throws IOException, InterruptedException {
        final List<PeerLoad> steady =
                plan.loads().stream().filter(load -> !load.kills()).toList();
        steady.stream().findFirst().ifPresent(first -> fill(setup, first));
        for (final PeerLoad load : steady) {
            try (PeerClient client = system.connect(setup, store(load), load.commandBytes())) {
                meter.run(List.of(load), List.of(client), results);
            }
        }
        for (final PeerLoad load : plan.loads()) {
            if (load.kills()) {
                results.accept(recover(setup.in(load.key()), load));
            }
        }
    }

    /**
     * Measures recovery on a new cluster. Reusing the cluster of the earlier loads would be unfair: a faster system has written more
     * data during those loads, and so would have more to recover.
     */
    private LoadFigures recover(final PeerSetup setup, final PeerLoad load) throws IOException {
        final Path logs = output.resolve("nodes");
        nodes.killAll();
        nodes.start(system, setup, logs, plan.key());
        fill(setup, load);
        return new RecoveryMeter(system, setup, nodes, logs, plan.key()).run(load);
    }

    private void fill(final PeerSetup setup, final PeerLoad load) {
        system.fill(setup, store(load).keys(), load.commandBytes());
    }

    private static StoreLoad store(final PeerLoad load) {
        return Objects.requireNonNull(load.store());
    }
}
