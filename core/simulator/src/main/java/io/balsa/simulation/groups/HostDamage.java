package io.balsa.simulation.groups;

import io.balsa.disk.PathText;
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
import io.balsa.simulation.fault.FaultKind;
import io.balsa.simulation.settings.SimSettings;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Set;

/** Damages or wipes the disks of hosts, and follows the advice of a host that then does not start. Threading: one thread. */
public final class HostDamage {
    private final SimCluster cluster;
    private final SimRandom random;
    private final Set<SimMachine> damaged = new HashSet<>();

    public HostDamage(final SimCluster cluster) {
        this.cluster = cluster;
        random = cluster.random("host loss", 0);
    }

    /** Returns whether files of a host were damaged. It may find that out at any later time. */
    public boolean hasStruck(final SimMachine machine) {
        return damaged.contains(machine);
    }

    boolean hasStruckAny() {
        return !damaged.isEmpty();
    }

    /** The machine must be without power. */
    public void strike(final SimMachine machine, final FaultKind kind) {
        // The groups have many more files than the shared log.
        final Path directory = SimSettings.directoryOf(machine.nodeId()).resolve(random.happens(0.7) ? "loops" : "");
        switch (kind) {
            case BIT_ROT -> DiskRot.flipBit(machine.disk(), directory, random);
            case WORN_PAGE -> DiskRot.wearOut(machine.disk(), directory, random);
            case LOST_FILE -> DiskRot.loseFile(machine.disk(), directory, random);
            default -> {
                machine.startEmpty();
                return;
            }
        }
        damaged.add(machine);
        machine.damage().doubtAllFiles();
    }

    /** Returns false if the complaint is not about the damage. */
    public boolean mend(final SimMachine machine, final Throwable complaint) {
        final String advice = String.valueOf(complaint.getMessage());
        if (!hasStruck(machine) || !(complaint instanceof StorageException)) {
            return false;
        }
        if (advisesRepair(complaint)) {
            machine.cutPower(Survival.ALL, 0);
            repair(HostLayout.read(machine.disk(), SimSettings.directoryOf(machine.nodeId())));
            cluster.effects().on(Effect.SHARED_LOG_REPAIRED);
        } else if (advice.contains("replace this node") || advice.contains("check that the disk works")) {
            machine.startEmpty();
        } else {
            return false;
        }
        return true;
    }

    static boolean advisesRepair(final Throwable complaint) {
        return String.valueOf(complaint.getMessage()).contains(PathText.command("log repair"));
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
