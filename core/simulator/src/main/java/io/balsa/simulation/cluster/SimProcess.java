package io.balsa.simulation.cluster;

import io.balsa.disk.SimDisk;
import io.balsa.node.NodeConfig;
import io.balsa.node.SteppedAgents;
import io.balsa.node.SteppedNode;
import io.balsa.simulation.SimScheduler;
import io.balsa.simulation.SimViolation;
import io.balsa.simulation.safety.ActingLeaderChecker;
import java.nio.file.Path;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * One process of a node, from its start to its end. Runs the duty cycle when there is work, and the disk operations in parallel.
 *
 * <p>Threading: one thread.
 */
final class SimProcess {
    private static final int MOST_CYCLES = 64;
    /** Fraction of the normal shutdowns that happen on an interrupted thread. */
    private static final double INTERRUPTED = 0.3;

    private static final long STEP_NS = 20_000;
    private static final long SNAPSHOT_STEP_NS = 200_000;
    /** Speed at which log and snapshots are read and verified. */
    private static final long READ_BYTES_PER_NS = 2;
    /** Most times that a start reads each file: once to verify it and once to load it. */
    private static final long MOST_READS = 3;

    private static final long SMALL_FILES_BYTES = 64 << 10;

    private final SimScheduler scheduler;
    private final SimMachine machine;
    private final SimHosts hosts;
    private final ActingLeaderChecker actingLeader;
    private final boolean sleeps;
    private final Runnable step = this::step;
    private final Runnable workOnSnapshots = this::workOnSnapshots;
    private final Runnable tick = this::onTick;
    private final SyncThread syncThread;
    private @Nullable SteppedAgents node;
    private boolean stepPlanned;
    private boolean snapshotPlanned;
    private boolean tickPlanned;
    private boolean turnPlanned;
    private long applyBusyUntilNs;
    private boolean ended;
    private boolean paused;
    private boolean isClosing;
    private long busyUntilNs;
    private long sleepsUntilNs;

    SimProcess(final SimCluster cluster, final SimMachine machine) {
        scheduler = cluster.scheduler();
        actingLeader = cluster.actingLeader();
        sleeps = cluster.settings().hasSleep();
        this.machine = machine;
        hosts = cluster.hosts();
        syncThread = new SyncThread(scheduler, machine, this);
    }

    /** Starts the node. The duration depends on the size of its files. If the start fails, the process ends. */
    void start(final SimEnvironment environment, final NodeConfig config) {
        final SimDisk disk = machine.disk();
        final SimHosts.Program program = hosts.program(machine, environment, config, (nodeId, reason) -> fail(reason));
        final long readBefore = disk.readBytes();
        // A state machine on disk may shorten its files after it has read them.
        final long heldBefore = program.hasStateOnDisk() ? disk.usedBytes() : 0;
        final SteppedAgents started;
        try {
            started = program.launch().get();
        } catch (final RuntimeException | Error e) {
            fail(e);
            return;
        }
        node = started;
        final long read = disk.readBytes() - readBefore;
        final long mostRead = MOST_READS * Math.max(heldBefore, disk.usedBytes()) + SMALL_FILES_BYTES;
        SimViolation.require(
                read <= mostRead,
                BoundedMemoryChecker.PROPERTY,
                "node=%d reads more than its disk holds to start: bytes=%d, most=%d",
                machine.nodeId(),
                read,
                mostRead);
        busyUntilNs = scheduler.nowNs() + machine.slowed(read / READ_BYTES_PER_NS);
        hosts.onStart(machine, started, () -> look(started));
        wakeUp();
    }

    /** Returns the node, or null before it has started. */
    @Nullable
    SteppedNode node() {
        return node instanceof SteppedNode single ? single : null;
    }

    /** Returns the agents of the node or the host, or null before the start. */
    @Nullable
    SteppedAgents agents() {
        return node;
    }

    /** The node has work to do. */
    void wakeUp() {
        if (!stepPlanned && !ended && node != null) {
            stepPlanned = true;
            scheduler.at(busyUntilNs, step);
        }
    }

    /** Pauses or resumes the process. */
    void pause(final boolean on) {
        paused = on;
        if (on) {
            actingLeader.onPause(machine.nodeId());
        } else {
            wakeUp();
        }
    }

    /** Ends the process; none of its scheduled events happen. */
    void end() {
        ended = true;
    }

    boolean hasEnded() {
        return ended;
    }

    boolean isPaused() {
        return paused;
    }

    /**
     * Shuts the process down normally. The duty cycle ends at once, but a running sync is completed first. Then calls {@code afterwards},
     * unless the process has ended in another way.
     */
    void close(final Runnable afterwards) {
        isClosing = true;
        syncThread.whenIdle(() -> {
            ended = true;
            try {
                if (node != null) {
                    close(node);
                }
            } catch (final RuntimeException | Error e) {
                // The process still writes to its disk, and the power may be cut meanwhile.
                machine.onFailed(this, e);
                return;
            }
            afterwards.run();
        });
    }

    /** A thread that is interrupted while it waits for a node closes the node with its interrupt flag set. */
    private void close(final SteppedAgents running) {
        if (machine.happens(INTERRUPTED)) {
            Thread.currentThread().interrupt();
        }
        final SimDisk disk = machine.disk();
        disk.duringForce(this::requireUninterrupted);
        try {
            running.close();
        } finally {
            disk.duringForce(null);
            Thread.interrupted();
        }
    }

    /** Java closes a real file if an interrupted thread syncs it. */
    private void requireUninterrupted(final Path file) {
        SimViolation.require(
                !Thread.currentThread().isInterrupted(),
                Ending.PROPERTY,
                "node=%d syncs a file on an interrupted thread: file=%s",
                machine.nodeId(),
                file);
    }

    private void step() {
        stepPlanned = false;
        if (ended || paused || isClosing) {
            return;
        }
        final SteppedAgents running = Objects.requireNonNull(node);
        final long syncsBefore = machine.disk().syncCount();
        actingLeader.onCycle(machine.nodeId());
        int cycles = 1;
        while (running.doConsensusWork() > 0
                && cycles < MOST_CYCLES
                && !machine.clock().hasSpent()) {
            cycles++;
            if (hosts.checksEachCycle(machine)) {
                look(running);
            }
        }
        final long spentNs = machine.clock().takeSpent();
        if (ended) {
            return;
        }
        SyncThread.requireNoSync(machine.nodeId(), machine.disk(), syncsBefore);
        busyUntilNs = scheduler.nowNs() + machine.slowed(STEP_NS) + spentNs;
        if (cycles == MOST_CYCLES || spentNs > 0) {
            wakeUp();
        }
        look(running);
        if (ended) {
            return;
        }
        if (running.isSyncRequested()) {
            machine.measureLog();
            syncThread.wakeUp();
        }
        planTurn(running);
        planTick(running);
    }

    /** A turn of the apply thread happens at one instant, after a delay in which the duty cycle continues. */
    private void planTurn(final SteppedAgents running) {
        if (!turnPlanned && running.hasApplyTurn()) {
            turnPlanned = true;
            final long freeNs =
                    Math.max(applyBusyUntilNs, machine.commandTrouble().blockedUntilNs());
            scheduler.at(Math.max(scheduler.nowNs(), freeNs) + machine.threadDelayNs(), () -> takeTurn(running));
        }
    }

    private void takeTurn(final SteppedAgents running) {
        turnPlanned = false;
        if (ended || paused || isClosing) {
            return;
        }
        running.doApplyWork();
        applyBusyUntilNs = scheduler.nowNs() + machine.clock().takeSpent();
    }

    private void look(final SteppedAgents running) {
        if (!ended) {
            try {
                // A host survives the error of one replica or future, but no process survives its machine.
                machine.disk().rethrowPowerCut();
                hosts.look(machine, running);
            } catch (final RuntimeException | Error e) {
                fail(e);
            }
        }
    }

    private void planTick(final SteppedAgents running) {
        if (sleeps) {
            sleep(running);
            return;
        }
        RequestAlarm.set(scheduler, running, machine.clock()::untilPassed, this::wakeUp);
        if (!tickPlanned) {
            tickPlanned = true;
            scheduler.after(machine.clock().untilPassed(running.untilNextTickNs()), tick);
        }
    }

    private void sleep(final SteppedAgents running) {
        final long untilNs = scheduler.nowNs() + machine.clock().untilPassed(running.beginSleep());
        sleepsUntilNs = untilNs;
        actingLeader.onSleep(machine.nodeId(), untilNs);
        planSnapshotWork();
        scheduler.at(untilNs, () -> {
            if (sleepsUntilNs == untilNs) {
                onTick();
            }
        });
    }

    private void onTick() {
        tickPlanned = false;
        if (!ended && !paused) {
            wakeUp();
            planSnapshotWork();
        }
    }

    private void planSnapshotWork() {
        if (!snapshotPlanned) {
            snapshotPlanned = true;
            scheduler.after(machine.slowed(SNAPSHOT_STEP_NS), workOnSnapshots);
        }
    }

    private void workOnSnapshots() {
        snapshotPlanned = false;
        if (ended || paused || syncThread.holdsSegments()) {
            return;
        }
        try {
            if (Objects.requireNonNull(node).doSnapshotWork() > 0) {
                planSnapshotWork();
            }
        } catch (final SimDisk.PowerCut told) {
            // The failure policy already has the error; an invoker only throws it again.
        }
    }

    /** The node cannot continue: its agents report this to the failure policy. */
    private void fail(final Throwable reason) {
        if (!ended) {
            ended = true;
            machine.onFailed(this, reason);
        }
    }
}
