package io.balsa.simulation.run;

import io.balsa.codec.EntryFrame;
import io.balsa.codec.EntryType;
import io.balsa.disk.Damage;
import io.balsa.disk.SimDisk;
import io.balsa.disk.SimDisk.Survival;
import io.balsa.disk.StorageException;
import io.balsa.log.directory.DataDirectory;
import io.balsa.log.directory.LogInspector;
import io.balsa.log.directory.NewestSnapshot;
import io.balsa.log.format.LogConfig;
import io.balsa.log.segment.SegmentedLog;
import io.balsa.simulation.SimRandom;
import io.balsa.simulation.SimViolation;
import io.balsa.simulation.cluster.Ending;
import io.balsa.simulation.fault.DamagedFile;
import io.balsa.simulation.fault.Effects;
import io.balsa.simulation.fault.FlippedBytes;
import io.balsa.simulation.fault.RunResult;
import io.balsa.simulation.settings.SimSettings;
import io.balsa.statemachine.StateHash;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.function.Consumer;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Tests the log of one node without the node. A run has thousands of changes, hundreds of killed processes and power cuts, damage with
 * repairs, and full disks. In a cluster, each of these is rare, and two of them together almost never occur. Only the last entry of each
 * snapshot is simulated.
 *
 * <p>As in a node, the run first asks whether the log has room. The log must then accept the entries. {@link LogModel} knows which entries
 * the log must have.
 *
 * <p>Threading: one thread.
 */
final class LogRun {
    private static final int LIVES = 60;
    private static final int MOST_STEPS = 80;
    private static final Path ROOT = SimSettings.directoryOf(1);
    private static final Path LOG = ROOT.resolve(Damage.LOG_DIRECTORY);
    private static final Path MARKER = LOG.resolve("marker");
    /** Fraction of the damage events that affect the manifest, which is only one file among many segments. */
    private static final double MARKER_SHARE = 0.2;

    private static final int SIZES = 4;
    private static final int MOST_ROOM = 40_000;
    private static final int MOST_OPERATIONS = 30;
    /** A log always has room for this many term-start entries. A node appends such entries without checking for room. */
    private static final int ELECTIONS = 128;

    private final SimRandom random;
    private LogModel model = new LogModel();
    private SimDisk disk = new SimDisk();
    private FlippedBytes flipped = new FlippedBytes();
    /** The last durable entry according to the manifest, at the time of the last damage. */
    private long markedIndex;

    /** Damage that was not detected yet. */
    private @Nullable DamagedFile damaged;

    private boolean isPageWorn;
    private boolean isMarkerLost;
    private boolean isMade;
    /** Whether the current process has begun a cut. */
    private boolean hasCut;

    private long changes;

    LogRun(final long seed) {
        random = SimRandom.of(seed, "log", 0);
    }

    /** Runs to the end, or to the first violation. */
    RunResult run() {
        SimViolation violation = null;
        try {
            for (int life = 0; life < LIVES; life++) {
                live();
            }
        } catch (final SimViolation found) {
            violation = found;
        } catch (final RuntimeException | Error thrown) {
            violation = new SimViolation(Ending.PROPERTY, "a log ends: " + thrown, thrown);
        }
        return new RunResult(
                violation,
                StateHash.mix(model.lastIndex(), disk.operations()),
                0,
                0,
                changes,
                (int) model.lastTerm(),
                changes,
                new Effects());
    }

    /** Runs one process: it opens the log that the previous one left, changes it, and is then ended in some way. */
    private void live() {
        final LogConfig config = new LogConfig(
                LogConfig.MIN_SEGMENT_BYTES << random.below(SIZES), LogConfig.MIN_BUFFER_BYTES << random.below(SIZES));
        if (isMade && damaged == null && random.happens(0.3)) {
            damaged = damage();
        }
        if (isMade && damaged == null && random.happens(0.1)) {
            disk.leaveRoom(random.below(MOST_ROOM));
        }
        try (DataDirectory directory = DataDirectory.open(disk, ROOT, SimSettings.CLUSTER_ID, 1, 1, config)) {
            isMade = true;
            final SegmentedLog log = open(directory);
            if (isMarkerLost && isOfBefore(log)) {
                replace();
                return;
            }
            isMarkerLost = false;
            model.snapshot().join(log, ROOT);
            model.onOpened(log);
            use(log);
        } catch (final SimDisk.PowerCut cut) {
            // The last operation was partly done.
        } catch (final StorageException refused) {
            if (!new Ending(refused, true, false).isExcusedByDisk()) {
                throw refused;
            }
        }
        final Survival survival = Survival.values()[random.below(Survival.values().length)];
        disk = disk.afterPowerCut(survival, new Random(random.nextLong()));
        if (damaged == null) {
            isPageWorn = false;
            damaged = flipped.uncovered(disk, ROOT);
        }
        if (hasCut && damaged == null) {
            onFullCopy(config, LogRun::appendElections);
            onFullCopy(config, LogRun::joinLaterSnapshot);
        }
        hasCut = false;
    }

    /** A cut may leave a full segment. Opens a copy of the log with another segment size, and changes it on a full disk. */
    private void onFullCopy(final LogConfig before, final Consumer<SegmentedLog> change) {
        final SimDisk copy = disk.afterPowerCut(Survival.ALL, new Random(0));
        final LogConfig config = new LogConfig(2 * before.segmentBytes(), before.bufferBytes());
        try (DataDirectory directory = DataDirectory.open(copy, ROOT, SimSettings.CLUSTER_ID, 1, 1, config);
                SegmentedLog log = directory.openLog()) {
            copy.leaveRoom(0);
            change.accept(log);
        }
    }

    private static void appendElections(final SegmentedLog log) {
        for (int i = 0; i < ELECTIONS; i++) {
            log.append(log.lastIndex() + 1, log.lastTerm() + 1, EntryType.NO_OP, new UnsafeBuffer(0, 0), 0, 0);
        }
    }

    /** The node has received a snapshot, and stopped before it replaced its log. */
    private static void joinLaterSnapshot(final SegmentedLog log) {
        final NewestSnapshot snapshot = new NewestSnapshot(log.lastIndex() + 1, log.lastTerm() + 1);
        snapshot.join(log, ROOT);
        SimViolation.require(
                log.baseIndex() == snapshot.index() && log.lastIndex() == snapshot.index(),
                Ending.PROPERTY,
                "the log does not continue from %s",
                snapshot);
    }

    /**
     * Returns whether only the end of a log is left that the snapshot has replaced. The new log was still empty, and only the manifest knew of
     * it. The node then says that a snapshot is missing, and must be replaced.
     */
    private boolean isOfBefore(final SegmentedLog log) {
        return !model.snapshot().reaches(log.baseIndex()) && model.isCovered();
    }

    private void replace() {
        disk = new SimDisk();
        model = new LogModel();
        flipped = new FlippedBytes();
        isMade = false;
        isMarkerLost = false;
    }

    private void use(final SegmentedLog log) {
        if (random.happens(0.5)) {
            disk.cutPowerAfter(random.between(1, MOST_OPERATIONS));
        }
        for (long steps = random.between(1, MOST_STEPS); steps > 0; steps--) {
            step(log);
            changes++;
        }
        if (random.happens(0.3)) {
            log.close();
            model.onForced();
        }
    }

    private SegmentedLog open(final DataDirectory directory) {
        final DamagedFile injury = damaged;
        final boolean isVerified =
                injury != null && LogInspector.inspect(disk, ROOT).isSound();
        try {
            final SegmentedLog log = directory.openLog();
            if (injury != null) {
                // Entries that are not durable according to the manifest may count as torn.
                model.onDamaged(Math.max(injury.keptIndex(), markedIndex));
                // An unreadable page that was never read is not detected yet.
                damaged = isPageWorn && disk.exists(injury.path()) ? injury : null;
            }
            return log;
        } catch (final StorageException complaint) {
            if (injury == null) {
                throw complaint;
            }
            SimViolation.require(
                    !isVerified, Ending.PROPERTY, "a log that was found to be sound is refused: %s", complaint);
            model.onDamaged(injury.keptIndex());
            if (random.happens(0.3)) {
                disk.cutPowerAfter(random.between(1, MOST_OPERATIONS));
            }
            final SegmentedLog log = repaired(directory, complaint);
            damaged = null;
            return log;
        }
    }

    private SegmentedLog repaired(final DataDirectory directory, final StorageException complaint) {
        try {
            directory.repairLog(model.snapshot());
            return directory.openLog();
        } catch (final StorageException e) {
            throw new SimViolation(
                    Ending.PROPERTY, "a log cannot be repaired: " + e.getMessage() + " after " + complaint, e);
        }
    }

    /** Damages a file of the log between two processes. Returns a description, or null if there was nothing to damage. */
    private @Nullable DamagedFile damage() {
        if (disk.exists(MARKER) && random.happens(MARKER_SHARE)) {
            isPageWorn = false;
            isMarkerLost = true;
            disk.lose(MARKER);
            return new DamagedFile(MARKER, 0, Long.MAX_VALUE);
        }
        final List<Path> files = disk.files().stream()
                .filter(file -> LOG.equals(file.getParent()))
                .toList();
        final Path file = files.get(random.below(files.size()));
        final byte[] content = disk.contentOf(file);
        if (content.length == 0) {
            return null;
        }
        final boolean isPage = random.happens(0.4);
        final boolean isLost = !isPage && random.happens(0.3);
        final int any = random.below(content.length);
        final int position = isLost ? 0 : isPage ? any / SimDisk.PAGE * SimDisk.PAGE : any;
        markedIndex = LogInspector.inspect(disk, ROOT).durableIndex();
        isPageWorn = isPage;
        final DamagedFile injury =
                isNeeded(file) ? DamagedFile.at(disk, ROOT, file, position) : new DamagedFile(file, 0, Long.MAX_VALUE);
        if (isLost) {
            disk.lose(file);
        } else if (isPage) {
            disk.wearOut(file, position);
        } else {
            flipped.flip(disk, file, position, random.below(8));
        }
        return injury;
    }

    /**
     * Returns whether the log needs this file. It does not if the snapshot contains all entries before a later segment: the log could begin
     * there.
     */
    private boolean isNeeded(final Path file) {
        return LogInspector.inspect(disk, ROOT).segments().stream()
                .filter(segment -> segment.file().compareTo(file) > 0 && segment.firstIndex() > 0)
                .noneMatch(next -> model.snapshot().reaches(next.firstIndex() - 1));
    }

    private void step(final SegmentedLog log) {
        final int choice = random.below(100);
        if (choice < 48) {
            append(log, false);
        } else if (choice < 56) {
            log.force();
            model.onForced();
        } else if (choice < 70) {
            log.flush();
        } else if (choice < 84) {
            log.prepare();
        } else if (choice < 86) {
            log.checkpoint();
        } else if (choice < 91) {
            append(log, true);
        } else if (choice < 93) {
            model.takeSnapshot(random);
        } else if (choice < 96) {
            model.compact(log, random);
        } else if (choice < 98) {
            disk.leaveRoom(random.happens(0.5) ? random.below(MOST_ROOM) : Long.MAX_VALUE);
        } else if (choice < 99 && log.canReset()) {
            model.receiveSnapshot(log, random);
        }
    }

    /** Appends the entries of one message, which are accepted together or not at all. They may replace the last entries of the log. */
    private void append(final SegmentedLog log, final boolean isReplacing) {
        final long term = model.lastTerm() + (random.happens(0.1) ? 1 : 0);
        final int[] lengths = new int[1 + random.below(8)];
        final int most = !isReplacing && random.happens(0.1) ? 3 * LogConfig.MIN_SEGMENT_BYTES / 2 : 300;
        int bytes = 0;
        for (int i = 0; i < lengths.length; i++) {
            lengths[i] = random.below(most);
            bytes += EntryFrame.alignedLength(lengths[i]);
        }
        if (log.canTake(bytes)) {
            if (isReplacing) {
                cut(log);
            }
            for (final int length : lengths) {
                model.append(log, Math.max(1, term), length);
            }
        }
    }

    private void cut(final SegmentedLog log) {
        final long least = Math.max(model.snapshot().index() + 1, model.lastIndex() - 40);
        if (least <= model.lastIndex()) {
            hasCut = true;
            model.cut(log, random.between(least, model.lastIndex()));
            if (random.happens(0.2)) {
                // Another program uses the space of the removed files.
                disk.leaveRoom(0);
            }
        }
    }
}
