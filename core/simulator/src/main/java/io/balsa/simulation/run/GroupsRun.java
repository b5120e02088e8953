package io.balsa.simulation.run;

import io.balsa.simulation.RunTrace;
import io.balsa.simulation.cluster.SimCluster;
import io.balsa.simulation.fault.FaultKind;
import io.balsa.simulation.fault.RunResult;
import io.balsa.simulation.groups.GroupCluster;
import io.balsa.simulation.safety.LinearizabilityChecker;
import io.balsa.simulation.settings.SimLoad;
import java.util.stream.Stream;

/** A storm and a calm, as in {@link Simulation}, for hosts with many groups. Threading: one thread. */
final class GroupsRun {
    private final SimCluster cluster;
    private final FaultInjector injector;
    private final long stormNs;
    private final boolean hasPlacement;

    GroupsRun(final RunSpec spec) {
        final long seed = spec.seed();
        final boolean needsTcp = seed % 2 == 0 || spec.plan().refusesConnections();
        cluster = new SimCluster(seed, spec.nodeCount(), 0, 0, SimLoad.ofLongCommands(0), needsTcp, RunTrace.NONE);
        if (seed % 3 == 0) {
            cluster.useApplyThreads();
        }
        if (seed % 4 == 3) {
            cluster.settings().takeSnapshotsOften();
        }
        if (spec.plan().readsInAllModes()) {
            cluster.readInAllModes();
            cluster.addListeners();
        }
        injector = new FaultInjector(cluster);
        injector.plan(spec.faults());
        hasPlacement = spec.plan().hasPlacement();
        stormNs = spec.plan().stormNs();
    }

    RunResult run() {
        return cluster.resultOf(() -> {
            final GroupCluster groups = new GroupCluster(cluster, hasPlacement);
            groups.start();
            cluster.scheduler().runUntil(stormNs);
            injector.calm();
            renewUnreliableConnections();
            groups.checkCalm();
            LinearizabilityChecker.check(cluster.history().operations());
        });
    }

    /** Groups stay safe if single messages are lost, repeated or late. But to wake each other, they need a connection like that of TCP. */
    private void renewUnreliableConnections() {
        if (Stream.of(FaultKind.DROP, FaultKind.REPEAT, FaultKind.REORDER, FaultKind.ECHO)
                .anyMatch(cluster.effects()::hasStruck)) {
            for (int high = 2; high <= cluster.machines().size(); high++) {
                for (int low = 1; low < high; low++) {
                    cluster.network().breakConnection(cluster.network().connection(low, high));
                }
            }
        }
    }
}
