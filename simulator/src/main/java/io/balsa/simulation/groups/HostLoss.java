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
import java.util.HashSet;
import java.util.Set;

/**
 * Lets one host at a time lose acknowledged data, at any moment, and acts as its operator. Another host can follow when all groups have
 * their voters back.
 *
 * <p>Threading: one thread.
 */
final class HostLoss {
    private final SimCluster cluster;
    private final GroupTable groups;
    private final SimRandom random;
    private final Set<SimMachine> damaged = new HashSet<>();
    private int victimId;
    private boolean areGroupsFounded;

    HostLoss(final SimCluster cluster, final GroupTable groups) {
        this.cluster = cluster;
        this.groups = groups;
        random = cluster.random("host loss", 0);
    }

    /** Returns the host whose loss is not yet made good, 0 for none. */
    int victimId() {
        return victimId;
    }

    /** Returns whether files of a host were damaged. It may find that out at any later time. */
    boolean hasStruck(final SimMachine machine) {
        return damaged.contains(machine);
    }

    boolean areGroupsFounded() {
        return areGroupsFounded;
    }

    /** Called when every group has all its voters. */
    void onWhole() {
        areGroupsFounded = true;
        victimId = damaged.isEmpty() ? 0 : victimId;
    }

    /** Returns whether a host may lose replicas now, and if so, excludes all other hosts. */
    boolean tryChoose(final int hostId) {
        victimId = areGroupsFounded && victimId == 0 ? hostId : victimId;
        return victimId == hostId;
    }

    void strike(final Fault fault) {
        final SimMachine machine = cluster.machine(fault.node());
        if (hasStruck(machine) || !machine.isRunning() || !tryChoose(fault.node())) {
            return;
        }
        machine.cutPower(Survival.ALL, 0);
        groups.all().forEach(group -> group.on(machine.nodeId()).onDestroyed());
        // The groups have many more files than the shared log.
        final Path directory = SimSettings.directoryOf(machine.nodeId()).resolve(random.happens(0.7) ? "loops" : "");
        switch (fault.kind()) {
            case BIT_ROT -> DiskRot.flipBit(machine.disk(), directory, random);
            case WORN_PAGE -> DiskRot.wearOut(machine.disk(), directory, random);
            case LOST_FILE -> DiskRot.loseFile(machine.disk(), directory, random);
            default -> {
                groups.all().forEach(group -> group.on(machine.nodeId()).onWiped());
                machine.startEmpty();
                return;
            }
        }
        damaged.add(machine);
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
