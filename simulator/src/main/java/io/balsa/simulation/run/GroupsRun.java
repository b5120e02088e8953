package io.balsa.simulation.run;

import io.balsa.simulation.RunTrace;
import io.balsa.simulation.cluster.SimCluster;
import io.balsa.simulation.fault.RunResult;
import io.balsa.simulation.groups.GroupCluster;
import io.balsa.simulation.safety.LinearizabilityChecker;
import io.balsa.simulation.settings.SimLoad;

/** A storm and a calm, as in {@link Simulation}, for hosts with many groups. Threading: one thread. */
final class GroupsRun {
    private final SimCluster cluster;
    private final FaultInjector injector;
    private final long stormNs;

    GroupsRun(final RunSpec spec) {
        final long seed = spec.seed();
        cluster = new SimCluster(seed, spec.nodeCount(), 0, 0, SimLoad.ofLongCommands(0), seed % 2 == 0, RunTrace.NONE);
        if (seed % 3 == 0) {
            cluster.useApplyThreads();
        }
        if (spec.plan().readsInAllModes()) {
            cluster.readInAllModes();
            cluster.addListeners();
        }
        injector = new FaultInjector(cluster);
        injector.plan(spec.faults());
        stormNs = spec.plan().stormNs();
    }

    RunResult run() {
        return cluster.resultOf(() -> {
            final GroupCluster groups = new GroupCluster(cluster);
            groups.start();
            cluster.scheduler().runUntil(stormNs);
            injector.calm();
            groups.checkCalm();
            LinearizabilityChecker.check(cluster.history().operations());
        });
    }
}
