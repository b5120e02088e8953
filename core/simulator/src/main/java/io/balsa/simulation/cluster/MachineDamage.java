package io.balsa.simulation.cluster;

import io.balsa.disk.PathText;
import io.balsa.disk.SimDisk;
import io.balsa.disk.SimDisk.Survival;
import io.balsa.node.SteppedNode;
import io.balsa.simulation.SimRandom;
import io.balsa.simulation.SimViolation;
import io.balsa.simulation.fault.DamagedFile;
import io.balsa.simulation.fault.DiskRot;
import io.balsa.simulation.fault.Effect;
import io.balsa.simulation.fault.LastingFaults;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Random;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the losses and the damage on a machine's disk, which its node cannot know. Also acts as the node's operator when the node detects
 * them.
 *
 * <p>Threading: one thread.
 */
public final class MachineDamage {
    public static final String PROPERTY = "an emptied disk is noticed";

    private final SimMachine machine;
    private final SimCluster cluster;
    private final SimRandom random;
    /** A damaged or deleted file, until the operator has repaired it. */
    private @Nullable DamagedFile damagedFile;

    private final UnreadDamage unreadDamage = new UnreadDamage();
    private boolean losesSyncs;
    private boolean isDoubted;
    /** Number of disks that the machine has had. After a power cut, it still has the same one. */
    private int disks;
    /** Old data that will replace newer data on the disk later. */
    private int copies;
    /** The last entry that the node has acknowledged but may have lost. */
    private long lostIndex;

    /** @param random decides what survives a power cut and what is damaged */
    MachineDamage(final SimMachine machine, final SimCluster cluster, final SimRandom random) {
        this.machine = machine;
        this.cluster = cluster;
        this.random = random;
    }

    /** Copies the disk, and restores the copy after some time. Does nothing if the disk has damage. */
    public void turnBack(final LastingFaults lasting, final long ns) {
        final SteppedNode running = machine.node();
        if (running != null && isSound()) {
            final long copiedIndex = running.raft().lastIndex();
            final SimDisk copy = machine.disk().afterPowerCut(Survival.ALL, new Random(random.nextLong()));
            copies++;
            lasting.later(ns, () -> {
                copies--;
                forget(copiedIndex, copy, Effect.STARTED_WITH_AN_OLD_COPY);
            });
        }
    }

    /** Copies a file, and restores the copy after some time. Does nothing if the file has not changed by then. */
    public void turnBackFile(final LastingFaults lasting, final long ns) {
        // Before its first start, the identity says that the node is still empty, and no other node could contradict
        // that.
        final Path file = machine.isRunning() && isSound() ? DiskRot.chooseToKeep(machine.disk(), random) : null;
        if (file != null) {
            final byte[] copy = machine.disk().contentOf(file);
            final int copiedFrom = disks;
            copies++;
            lasting.later(ns, () -> {
                copies--;
                if (copiedFrom == disks && machine.isRunning() && isSound() && !isSame(file, copy)) {
                    machine.kill();
                    machine.disk().replace(file, copy);
                    damagedFile = DamagedFile.old(file);
                    machine.count(Effect.STARTED_WITH_AN_OLD_FILE);
                    machine.startLater();
                }
            });
        }
    }

    private boolean isSame(final Path file, final byte[] copy) {
        return machine.disk().exists(file) && Arrays.equals(copy, machine.disk().contentOf(file));
    }

    /** The machine starts with an empty disk. */
    public void wipe() {
        if (cluster.machines().size() > 1
                && doOthersRemember(0)
                && cluster.machines().stream().noneMatch(this::mayRememberAfterPowerCut)) {
            throw new SimViolation(
                    PROPERTY,
                    "a power cut would make all others forget that node=" + machine.nodeId() + " had entries");
        }
        forget(0, new SimDisk(), Effect.STARTED_WIPED);
    }

    /** A damaged disk is exempt, because the record may be lost although its node synced it. */
    private boolean mayRememberAfterPowerCut(final SimMachine peer) {
        return peer != machine
                && (!peer.damage().isSound() || peer.directory().afterPowerCut().remembers(machine.nodeId(), 0));
    }

    /**
     * Restores an old copy of the node's disk, but only if all other nodes know that it had more. The node can only learn of a loss from
     * others.
     */
    private void forget(final long heldIndex, final SimDisk other, final Effect effect) {
        if (!machine.isBeingReplaced() && doOthersRemember(heldIndex)) {
            machine.restartWith(other);
            machine.count(effect);
        }
    }

    private boolean doOthersRemember(final long heldIndex) {
        return cluster.machines().stream()
                .allMatch(peer -> peer == machine || peer.directory().remembers(machine.nodeId(), heldIndex));
    }

    /** Flips a bit in a file. Returns false if there was nothing to damage, or if there already is damage. */
    public boolean rot() {
        if (machine.isRunning() && damagedFile == null) {
            damagedFile = DiskRot.flipBit(machine.disk(), machine.dataDirectory(), random);
            machine.disk().whenRenaming(this::onRenamed);
            return damagedFile != null;
        }
        return false;
    }

    private void onRenamed(final Path from, final Path to) {
        if (damagedFile != null) {
            damagedFile = damagedFile.afterRename(from, to);
        }
    }

    /** Makes a page of a file unreadable for the next process. */
    public void wearOut() {
        if (machine.isRunning() && damagedFile == null) {
            machine.kill();
            damagedFile = DiskRot.wearOut(machine.disk(), machine.dataDirectory(), random);
            machine.startLater();
        }
    }

    /** Kills the process and deletes a file before the next one starts. */
    public void loseFile() {
        if (machine.isRunning() && damagedFile == null) {
            machine.kill();
            damagedFile = DiskRot.loseFile(machine.disk(), machine.dataDirectory(), random);
            machine.startLater();
        }
    }

    /** From now on, syncs have no effect but report success, until the power is cut. */
    public void loseSyncs() {
        machine.disk().lieOnForceOf("");
        losesSyncs = true;
    }

    /** The disk has damage that this class does not track, so it need never be intact again. */
    public void doubtAllFiles() {
        isDoubted = true;
    }

    /** Returns whether the disk has no known damage. */
    boolean isSound() {
        return damagedFile == null && !losesSyncs && !isDoubted;
    }

    /** Returns whether the node has ever lost acknowledged data. */
    boolean hasLost() {
        return lostIndex > 0;
    }

    /** Returns whether the node has everything that it ever acknowledged, and knows this. */
    public boolean isWhole() {
        final SteppedNode running = machine.node();
        return running != null
                && isSound()
                && copies == 0
                && !machine.isBeingReplaced()
                && running.raft().mayVote()
                && Math.min(running.raft().commitIndex(), running.raft().persistedIndex()) >= lostIndex;
    }

    /** Returns the disk for the next process. */
    SimDisk afterReboot(final SimDisk disk, final Survival wanted) {
        final SimDisk found = disk.afterPowerCut(wanted, new Random(random.nextLong()));
        if (damagedFile == null || wanted == Survival.ALL) {
            return found;
        }
        if (damagedFile.looksTorn(found, machine.dataDirectory())) {
            return disk.afterPowerCut(Survival.ALL, new Random(random.nextLong()));
        }
        machine.count(Effect.DAMAGED_AND_CUT_OFF);
        return found;
    }

    /** A process has ended. This also ends the time in which syncs have no effect. */
    void onReboot(final Survival wanted) {
        final boolean isForgetful = losesSyncs && wanted != Survival.ALL;
        losesSyncs = false;
        if (isForgetful) {
            goOnWithoutSyncs();
        }
    }

    /** A node can only know of a loss if it finds damage, or if all other nodes report it. Otherwise, its operator replaces it. */
    private void goOnWithoutSyncs() {
        if (!machine.isBeingReplaced() && doOthersRemember(machine.directory().lastIndex())) {
            onLost();
            damagedFile = DamagedFile.anyIn(machine.dataDirectory());
            machine.count(Effect.STARTED_WITHOUT_LOST_SYNCS);
        } else {
            machine.replace();
        }
    }

    /** The machine got a different disk. */
    void onExchanged() {
        disks++;
        damagedFile = null;
        onLost();
    }

    /** The node no longer has everything that it acknowledged. */
    private void onLost() {
        lostIndex = Math.max(lostIndex, cluster.checkers().durability().acknowledgedIndex(machine.nodeId()));
        cluster.checkers().onDestroyed(machine.nodeId());
    }

    /** A process has started and has read all the files it needs. */
    void onStarted() {
        unreadDamage.onStarted(damagedFile, machine.directory());
        damagedFile = null;
    }

    /** A process was shut down normally. Its disk has no errors, except in parts that were not read. */
    void onStopped() {
        if (isSound()) {
            OfflineDirectory.checkIntact(machine.nodeId(), unreadDamage.problemsBeside(machine.directory()));
        }
    }

    /**
     * A process has ended by itself, and its operator follows the advice in the message. Returns false if nothing was damaged, or if the
     * message does not name the damage.
     */
    boolean mend(final Throwable complaint) {
        final DamagedFile damaged = damagedFile;
        if (damaged == null || !mend(damaged, complaint)) {
            return false;
        }
        if (!damaged.path().equals(machine.dataDirectory())) {
            // Clears the known damage. If any file may be damaged, the node reports one problem after another.
            damagedFile = null;
        }
        return true;
    }

    private boolean mend(final DamagedFile damaged, final Throwable complaint) {
        final String advice = String.valueOf(complaint.getMessage());
        if (!damaged.isNamedBy(advice)) {
            return false;
        }
        if (advice.contains(PathText.command("log repair"))) {
            repair(damaged, complaint);
        } else if (advice.contains("replace this node") || advice.contains("check that the disk works")) {
            machine.replace();
        } else if (advice.contains("delete this file")) {
            machine.disk().files().stream()
                    .filter(file -> advice.contains("file=" + file))
                    .forEach(machine.disk()::lose);
        } else {
            return false;
        }
        machine.count(Effect.DAMAGE_FOUND);
        return true;
    }

    private void repair(final DamagedFile damaged, final Throwable complaint) {
        machine.kill();
        // The repair changes only the log: term and vote are kept.
        lostIndex = Math.max(lostIndex, cluster.checkers().durability().acknowledgedIndex(machine.nodeId()));
        machine.directory().repairLog(damaged, complaint, cluster.checkers());
        cluster.trace().onFault(cluster.scheduler().nowNs(), machine.nodeId(), "disk", "log repaired");
    }
}
