package io.balsa.simulation.cluster;

import io.balsa.consensus.Role;
import io.balsa.disk.SimDisk;
import io.balsa.node.SteppedAgents;
import io.balsa.node.SteppedNode;
import io.balsa.simulation.SimScheduler;
import io.balsa.simulation.SimViolation;
import io.balsa.simulation.fault.Effect;
import io.balsa.simulation.fault.FileKind;
import java.nio.file.Path;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Simulates the sync thread of a node. A sync takes time, during which the node continues: it appends, cuts, stores a vote and requests
 * the next sync.
 *
 * <p>All of this runs on one thread. During a sync, other events run inside the call of the sync, on top of it on the stack. This has two
 * consequences:
 *
 * <ul>
 *   <li>In the whole cluster, only one sync at a time can be open in this way. Other syncs happen completely at the end of their time.
 *   <li>The segment agent of a real node would sometimes wait for a lock that the sync holds. Here, a lock does not stop the thread that
 *       holds it, so such cases must be known in advance: {@link #holdsSegments}. The duty cycle needs none of these locks.
 * </ul>
 *
 * <p>Threading: one thread.
 */
public final class SyncThread {
    /** Fraction of the possible syncs that are open. */
    private static final double OPEN_SHARE = 0.5;

    private static final long RETRY_NS = 1_000_000L;
    private static final String SEGMENT = ".log";

    private final SimScheduler scheduler;
    private final SimMachine machine;
    private final SimProcess process;
    private final Runnable sync = this::sync;
    private final Consumer<Path> passTime = this::passTime;
    /** End of the planned or open sync, unless a slow disk becomes fast before. */
    private long endNs;
    /** After a slow sync, the next one begins no earlier. Otherwise a busy node could keep the other slow disks waiting forever. */
    private long nextTurnNs;

    private boolean isPlanned;
    private boolean isOpen;
    private boolean takesTime;
    private boolean holdsSegments;
    private @Nullable SimViolation violation;
    private @Nullable Runnable afterwards;

    SyncThread(final SimScheduler scheduler, final SimMachine machine, final SimProcess process) {
        this.scheduler = scheduler;
        this.machine = machine;
        this.process = process;
    }

    /** Checks that a duty cycle has left all syncs to other threads. */
    public static void requireNoSync(final int nodeId, final SimDisk disk, final long syncsBefore) {
        SimViolation.require(
                disk.syncCount() == syncsBefore,
                "the duty cycle never syncs",
                "node=%d syncs in its duty cycle: file=%s",
                nodeId,
                disk.lastSynced());
    }

    /** Called if there may be something to sync. */
    void wakeUp() {
        if (!isPlanned) {
            isPlanned = true;
            takesTime = machine.hasSlowDisk() || (!scheduler.isPassing() && machine.happens(OPEN_SHARE));
            endNs = takesTime ? Math.max(scheduler.nowNs(), nextTurnNs) : scheduler.nowNs() + machine.syncNs();
            scheduler.after(stepNs(), sync);
        }
    }

    /** Returns the remaining time of the sync. If a disk is no longer slow, its running sync ends at once. */
    private long stepNs() {
        final long leftNs = endNs - scheduler.nowNs();
        return machine.hasSlowDisk() ? Math.min(leftNs, RETRY_NS) : leftNs;
    }

    private boolean goesOn() {
        return machine.hasSlowDisk() && scheduler.nowNs() < endNs;
    }

    /** Runs an action when no sync is open: now, or after the open one has ended, unless the process has ended before. */
    void whenIdle(final Runnable action) {
        if (isOpen) {
            machine.count(Effect.CLOSED_DURING_A_FORCE);
            afterwards = action;
        } else {
            action.run();
        }
    }

    /** Returns whether the open sync changes the segments or their manifest, so that the segment agent would wait for it. */
    boolean holdsSegments() {
        return holdsSegments;
    }

    private void sync() {
        final SteppedAgents node = process.agents();
        if (process.hasEnded() || process.isPaused() || node == null) {
            isPlanned = false;
            return;
        }
        if (goesOn()) {
            scheduler.after(stepNs(), sync);
            return;
        }
        if (takesTime && scheduler.isPassing()) {
            // The behaviour of a node with a disk that does not respond must be tested. So such a sync waits until it
            // can be open.
            takesTime = machine.hasSlowDisk();
            scheduler.after(takesTime ? RETRY_NS : machine.syncNs(), sync);
            return;
        }
        final int work = takesTime ? syncInTime(node) : node.doSyncWork();
        isPlanned = false;
        if (process.hasEnded()) {
            return;
        }
        process.wakeUp();
        if (work > 0 && node.isSyncRequested()) {
            wakeUp();
        }
    }

    private int syncInTime(final SteppedAgents node) {
        final SimDisk disk = machine.disk();
        disk.duringForce(passTime);
        isOpen = true;
        final int work = node.doSyncWork();
        isOpen = false;
        disk.duringForce(null);
        nextTurnNs = machine.hasSlowDisk() ? scheduler.nowNs() + RETRY_NS : 0;
        final SimViolation found = violation;
        if (found != null) {
            throw found;
        }
        final Runnable action = afterwards;
        if (action != null && !process.hasEnded()) {
            action.run();
        }
        return work;
    }

    /** The sync thread syncs a file. The node continues meanwhile. */
    private void passTime(final Path file) {
        final SteppedNode node = process.node();
        final boolean isLog = file.toString().endsWith(SEGMENT);
        if (scheduler.isPassing()) {
            return;
        }
        if (node == null) {
            awaitDisk(file);
            return;
        }
        final long lastIndex = node.raft().lastIndex();
        final long ledTerm = node.raft().role() == Role.LEADER ? node.raft().term() : 0;
        if (node.log().isBehind()) {
            machine.count(Effect.WAITED_FOR_A_FORCE);
        }
        awaitDisk(file);
        if (isLog && node.raft().lastIndex() > lastIndex) {
            machine.count(Effect.APPENDED_DURING_A_FORCE);
        }
        if (ledTerm > 0 && ledTerm == node.raft().term() && node.raft().role() != Role.LEADER) {
            machine.count(Effect.LEFT_THE_LEAD_TO_A_BETTER_DISK);
        }
    }

    private void awaitDisk(final Path file) {
        holdsSegments = FileKind.of(file).isOfTheLog()
                && !Objects.requireNonNull(process.agents()).isActiveSegment(file);
        try {
            endNs = scheduler.nowNs() + machine.syncNs();
            do {
                scheduler.pass(stepNs());
            } while (goesOn());
            while (process.isPaused() && !process.hasEnded()) {
                scheduler.pass(RETRY_NS);
            }
        } catch (final SimViolation found) {
            violation = found;
        } catch (final RuntimeException | Error thrown) {
            violation = SimViolation.unexpected(thrown);
        }
        holdsSegments = false;
        if (violation != null || process.hasEnded()) {
            throw new IllegalStateException("the process ended while it waited for its disk");
        }
    }
}
