package io.balsa.simulation.cluster;

import io.balsa.disk.SimDisk;
import io.balsa.disk.SimDisk.Survival;
import io.balsa.disk.StorageException;
import io.balsa.log.directory.DataDirectory;
import io.balsa.log.directory.DirectoryInspector;
import io.balsa.log.directory.LogRepair;
import io.balsa.log.format.LogConfig;
import io.balsa.log.segment.CutTail;
import io.balsa.log.segment.SegmentedLog;
import io.balsa.node.NodeConfig;
import io.balsa.node.NodeSetting;
import io.balsa.simulation.SimViolation;
import io.balsa.simulation.fault.DamagedFile;
import io.balsa.simulation.safety.Checkers;
import io.balsa.snapshot.SnapshotInspector;
import io.balsa.snapshot.SnapshotReport;
import io.balsa.tools.data.VerifiedDirectory;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Inspects or repairs the disk of a node while the node is stopped.
 *
 * <p>Threading: one thread.
 */
public final class OfflineDirectory {
    public static final String LEFT_INTACT = "sound directories";

    private final SimDisk disk;
    private final NodeConfig config;

    public OfflineDirectory(final SimDisk disk, final NodeConfig config) {
        this.disk = disk;
        this.config = config;
    }

    /** Returns a copy without the writes that were not synced. */
    OfflineDirectory afterPowerCut() {
        return new OfflineDirectory(disk.afterPowerCut(Survival.FORCED_ONLY, new Random(0)), config);
    }

    /** Returns whether a node has created all files of its directory; changes nothing. */
    boolean isComplete() {
        try {
            DirectoryInspector.identityOf(copy(), config.dataDirectory());
            return true;
        } catch (final StorageException e) {
            return e.isDamage();
        }
    }

    /** Returns whether the files say that a member had the log beyond an index; changes nothing. */
    public boolean remembers(final int peerId, final long index) {
        try (DataDirectory directory = open(copy())) {
            return directory.state().readPeers(file -> {}).getOrDefault(peerId, 0L) > index;
        } catch (final StorageException damaged) {
            return false;
        }
    }

    /** Returns the last index of the log, or 0 if it is damaged, because a node does not start with a damaged log. Changes nothing. */
    public long lastIndex() {
        try (DataDirectory directory = open(copy());
                SegmentedLog log = directory.openLog()) {
            return log.lastIndex();
        } catch (final StorageException damaged) {
            return 0;
        }
    }

    /** Returns the damage between head and end of all snapshots except the newest, in the words of {@link #problems}; changes nothing. */
    List<String> problemsInOlderSnapshots() {
        final List<SnapshotReport> snapshots = snapshots();
        return snapshots.stream()
                .limit(Math.max(0, snapshots.size() - 1))
                .filter(snapshot -> snapshot.found() != null)
                .flatMap(snapshot -> Stream.ofNullable(snapshot.damage()))
                .toList();
    }

    /** Returns the problems found by {@code scripts/log verify}, one per line; changes nothing. */
    List<String> problems() {
        return VerifiedDirectory.problems(copy(), config.dataDirectory());
    }

    /** Returns what a start would remove from the end of the log, or null; changes nothing. */
    public @Nullable CutTail cutTail() {
        try (DataDirectory directory = open(copy());
                SegmentedLog log = directory.openLog()) {
            return log.recoveredEntries().cutTail();
        }
    }

    /** Repairs the log like {@code scripts/log repair}. */
    public LogRepair.Outcome repair() {
        try (DataDirectory directory = open(disk)) {
            return directory.repairLog(VerifiedDirectory.newestSnapshot(copy(), config.dataDirectory()));
        }
    }

    /** Repairs the log, which may only lose the damaged entries and the ones after them. */
    void repairLog(final DamagedFile damaged, final Throwable complaint, final Checkers checkers) {
        try {
            repair();
        } catch (final RuntimeException e) {
            throw new SimViolation(
                    Ending.PROPERTY,
                    "node=" + config.nodeId() + " cannot be repaired: " + e + " after " + complaint,
                    e);
        }
        checkers.durability().onRepaired(config.nodeId(), damaged.keptIndex(), lastIndex(), complaint);
        checkers.quorum().onDestroyed(config.nodeId());
    }

    private List<SnapshotReport> snapshots() {
        final SimDisk copy = copy();
        final Path directory = config.dataDirectory();
        return SnapshotInspector.inspect(copy, directory, DirectoryInspector.identityOf(copy, directory), bytes -> {});
    }

    private SimDisk copy() {
        return disk.afterPowerCut(Survival.ALL, new Random(0));
    }

    private DataDirectory open(final SimDisk opened) {
        final LogConfig sizes =
                new LogConfig(config.getInt(NodeSetting.SEGMENT_BYTES), config.getInt(NodeSetting.APPEND_BUFFER_BYTES));
        return DataDirectory.open(opened, config.dataDirectory(), config.clusterId(), config.nodeId(), 1, sizes);
    }

    /** Checks the problems in the directory of a node that was shut down normally. */
    static void checkIntact(final int nodeId, final List<String> problems) {
        if (!problems.isEmpty()) {
            throw new SimViolation(
                    LEFT_INTACT, "node=" + nodeId + " leaves on its disk: " + String.join("; ", problems));
        }
    }
}
