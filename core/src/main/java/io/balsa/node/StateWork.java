package io.balsa.node;

import io.balsa.apply.ApplyAgent;
import io.balsa.node.snapshot.SnapshotWork;
import org.agrona.concurrent.NanoClock;

/**
 * Does the duty cycle's work on the replicated state. It applies entries, executes queries, and takes and installs snapshots.
 *
 * <p>This work has a time limit. If cycles were longer than a tick, heartbeats would be late, and a leader would notice too late that its lease
 * has ended.
 *
 * <p>Threading: the consensus duty cycle.
 */
final class StateWork {
    /**
     * The time limit for one batch is the duration of a tick divided by this number. A cycle has four batches: entries, queries, local
     * queries and events. A batch can take up to twice its limit, because the clock is not read after each item. Even then, the four
     * batches fit into one tick, because 4 * 2 = 8.
     */
    private static final int LIMITS_PER_CYCLE = 8;

    private final ApplyAgent apply;
    private final SnapshotWork snapshots;
    private final StageRecorder stageTimes;

    StateWork(
            final NodeConfig config,
            final NanoClock clock,
            final ApplyAgent apply,
            final SnapshotWork snapshots,
            final StageRecorder stageTimes) {
        this.apply = apply;
        this.snapshots = snapshots;
        this.stageTimes = stageTimes;
        apply.limitTime(clock, LeadershipNotice.tickNs(config) / LIMITS_PER_CYCLE);
    }

    /** Returns whether the snapshot thread has results. */
    boolean isPending() {
        return snapshots.isPending();
    }

    int doWork() {
        final int applied = apply.doWork();
        stageTimes.reach(CommandStage.APPLIED, apply.appliedIndex());
        return applied + snapshots.doWork();
    }

    void tick() {
        snapshots.tick();
    }

    long appliedIndex() {
        return apply.appliedIndex();
    }
}
