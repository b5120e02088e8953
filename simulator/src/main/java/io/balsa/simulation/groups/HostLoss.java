package io.balsa.simulation.groups;

import io.balsa.disk.SimDisk.Survival;
import io.balsa.disk.StorageException;
import io.balsa.log.directory.HostLayout;
import io.balsa.log.format.LogConfig;
import io.balsa.log.shared.LogRewrites;
import io.balsa.log.shared.StoredLog;
import io.balsa.simulation.SimRandom;
import io.balsa.simulation.cluster.SimCluster;
import io.balsa.simulation.cluster.SimMachine;
import io.balsa.simulation.fault.DiskRot;
import io.balsa.simulation.fault.Effect;
import io.balsa.simulation.fault.Fault;
import io.balsa.simulation.settings.SimSettings;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * Lets one host of a run lose acknowledged data, and acts as its operator. No replica moves afterwards, so each group keeps a majority
 * without losses.
 *
 * <p>Threading: one thread.
 */
final class HostLoss {
    private final SimCluster cluster;
    private final GroupTable groups;
    private final SimRandom random;
    private @Nullable SimMachine victim;

    HostLoss(final SimCluster cluster, final GroupTable groups) {
        this.cluster = cluster;
        this.groups = groups;
        random = cluster.random("host loss", 0);
    }

    boolean hasStruck() {
        return victim != null;
    }

    boolean hasStruck(final SimMachine machine) {
        return victim == machine;
    }

    /** Does nothing unless every group can do without the host. */
    void strike(final Fault fault) {
        final SimMachine machine = cluster.machine(fault.node());
        if (hasStruck() || !machine.isRunning() || !groups.all().stream().allMatch(SimGroup::survivesAHost)) {
            return;
        }
        victim = machine;
        machine.cutPower(Survival.ALL, 0);
        groups.all().forEach(group -> group.on(machine.nodeId()).onDestroyed());
        // The groups have many more files than the shared log.
        final Path directory = SimSettings.directoryOf(machine.nodeId()).resolve(random.happens(0.7) ? "loops" : "");
        switch (fault.kind()) {
            case BIT_ROT -> DiskRot.flipBit(machine.disk(), directory, random);
            case WORN_PAGE -> DiskRot.wearOut(machine.disk(), directory, random);
            case LOST_FILE -> DiskRot.loseFile(machine.disk(), directory, random);
            default -> machine.startEmpty();
        }
        machine.damage().doubtAllFiles();
    }

    /** Follows the advice of a host that does not start. Afterwards, {@link GroupOperator} joins the missing groups. */
    boolean mend(final SimMachine machine, final Throwable complaint) {
        final String advice = String.valueOf(complaint.getMessage());
        if (!hasStruck(machine) || !(complaint instanceof StorageException)) {
            return false;
        }
        if (advice.contains("scripts/log repair")) {
            machine.cutPower(Survival.ALL, 0);
            repair(HostLayout.read(machine.disk(), SimSettings.directoryOf(machine.nodeId())));
            cluster.effects().on(Effect.SHARED_LOG_REPAIRED);
        } else if (advice.contains("replace this node") || advice.contains("check that the disk works")) {
            machine.startEmpty();
        } else {
            return false;
        }
        groups.all().forEach(group -> group.on(machine.nodeId()).onDestroyed());
        return true;
    }

    private static void repair(final HostLayout layout) {
        for (int loop = 0; loop < layout.loopCount(); loop++) {
            final StoredLog log = new StoredLog(layout, loop, bytes -> {});
            if (!log.isSound()) {
                LogRewrites.repair(layout, loop, log, new LogConfig(64 << 10, 64 << 10), bytes -> {});
            }
        }
    }
}
