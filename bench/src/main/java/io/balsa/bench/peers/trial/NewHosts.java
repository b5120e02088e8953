package io.balsa.bench.peers.trial;

import io.balsa.bench.peers.balsa.CollectorState;
import io.balsa.bench.peers.system.PeerClient;
import io.balsa.bench.peers.system.PeerSetup;
import io.balsa.bench.peers.system.PeerSystem;
import io.balsa.compare.platform.FileTree;
import java.io.IOException;
import java.nio.file.Path;

/**
 * Measures the {@link GroupCase}s that need a new cluster, because their result would depend on how much earlier loads have written. The
 * warm cluster is gone afterwards. Threading: one thread.
 */
final class NewHosts {
    private final PeerSystem system;
    private final PeerSetup setup;
    private final NodeProcesses nodes;
    private final TrialPlan plan;
    /** Whether the running cluster has only created its groups. */
    private boolean isUnused;

    NewHosts(final PeerSystem system, final PeerSetup setup, final NodeProcesses nodes, final TrialPlan plan) {
        this.system = system;
        this.setup = setup;
        this.nodes = nodes;
        this.plan = plan;
    }

    static boolean measures(final PeerLoad load) {
        return load.groupCase() != null && load.groupCase().compareTo(GroupCase.CREATE) >= 0;
    }

    LoadFigures measure(final PeerLoad load) throws IOException, InterruptedException {
        if (load.groupCase() == GroupCase.CREATE) {
            return LoadFigures.ofRecovery(load, createNs(load), 0);
        }
        if (!isUnused) {
            createNs(load);
        }
        isUnused = false;
        if (load.groupCase() == GroupCase.RESTART) {
            nodes.killAll();
            return LoadFigures.ofRecovery(load, startNs(load), 0);
        }
        try (PeerClient client = system.connect(setup, load.commandBytes())) {
            return new CollectionMeter(client, () -> CollectorState.read(setup), nodes::useWithClient)
                    .measure(load, CollectionMeter.INTERVAL, CollectionMeter.LIMIT);
        }
    }

    private long createNs(final PeerLoad load) throws IOException {
        nodes.killAll();
        FileTree.delete(setup.folder());
        isUnused = true;
        return startNs(load);
    }

    private long startNs(final PeerLoad load) throws IOException {
        final long startNs = System.nanoTime();
        nodes.start(system, setup, Path.of(plan.output(), "nodes"), plan.key());
        // The client is connected when every group has answered it.
        final PeerClient client = system.connect(setup, load.commandBytes());
        final long lengthNs = System.nanoTime() - startNs;
        client.close();
        return lengthNs;
    }
}
