package io.balsa.node.status;

import io.balsa.apply.ApplyAgent;
import io.balsa.client.Impairment;
import io.balsa.consensus.Raft;
import io.balsa.consensus.Role;
import io.balsa.consensus.membership.Membership;
import io.balsa.log.LogUsage;
import io.balsa.log.ReplicaLog;
import io.balsa.log.directory.LogOrigin;
import io.balsa.log.segment.LogSyncAgent;
import io.balsa.node.settings.Timing;
import io.balsa.node.snapshot.SnapshotWork;
import io.balsa.statemachine.StateMemory;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import org.agrona.concurrent.NanoClock;
import org.jspecify.annotations.Nullable;

/**
 * The values that the duty cycle publishes for other threads. {@code NodeStatus} shows them to applications, and describes each one.
 *
 * <p>Threading: the consensus duty cycle writes, and any thread may read.
 */
public final class PublishedStatus {
    /** The values that are numbers. */
    public enum Figure {
        ROLE,
        LEADER_ID,
        TERM,
        FIRST_INDEX,
        LAST_INDEX,
        COMMIT_INDEX,
        APPLIED_INDEX,
        SNAPSHOT_INDEX,
        FAILED_SNAPSHOT_INDEX,
        LOG_ORIGIN,
        COMMAND_VERSION
    }

    /** What keeps ordinary writes from succeeding although there is a leader. Any thread may call the methods. */
    public interface Obstacles {
        /** Those of a replica that does not run. */
        Obstacles NONE = new Obstacles() {};

        /** Returns the reason, or an empty text. */
        default String reason() {
            return "";
        }

        /** Returns whether this replica leads, and its state machine rejects writes. */
        default boolean isStateFull() {
            return false;
        }

        /** Returns by how many bytes the memory outside the heap lets the state grow. */
        default long freeBytes() {
            return StateMemory.freeBytes();
        }
    }

    private static final VarHandle FIGURE = MethodHandles.arrayElementVarHandle(long[].class);

    private final long[] figures = new long[Figure.values().length];
    private volatile Membership membership = Membership.NONE;
    private volatile Supplier<@Nullable Impairment> shared = () -> null;
    private volatile Obstacles obstacles = Obstacles.NONE;
    private final NanoClock clock;
    private final StateAge stateAge;
    private volatile boolean rejectsWrites;
    private volatile boolean isRebuilt;
    private volatile Impairment.@Nullable Cause cause;
    private volatile long impairedSinceNs;
    private volatile @Nullable ReplicaLog log;
    private volatile @Nullable LogSyncAgent sync;

    /** @param clock clock of the duty cycle */
    public PublishedStatus(final Timing timing, final NanoClock clock) {
        this.clock = clock;
        final int electionTicks = timing.electionTicks();
        stateAge = new StateAge(clock.nanoTime(), timing.electionTimeoutNs(), 2 * electionTicks + 1);
    }

    public long get(final Figure figure) {
        return (long) FIGURE.getAcquire(figures, figure.ordinal());
    }

    private void set(final Figure figure, final long value) {
        FIGURE.setRelease(figures, figure.ordinal(), value);
    }

    public long stateAgeNs() {
        return stateAge.ns(clock.nanoTime());
    }

    /** See {@link StateAge#onCurrent}. */
    public void onCurrent(final AtomicLong watchedAtNs, final boolean staysCurrent) {
        stateAge.onCurrent(watchedAtNs, staysCurrent);
    }

    public boolean isRebuilt() {
        return isRebuilt;
    }

    public void onRebuilt(final boolean isNowRebuilt) {
        isRebuilt = isNowRebuilt;
    }

    public boolean rejectsWrites() {
        return rejectsWrites || obstacles.isStateFull();
    }

    public String whyNoWrites() {
        return obstacles.reason();
    }

    /** Returns whether this replica leads, and writes fail for any reason. */
    public boolean failsWrites() {
        return rejectsWrites
                || (get(Figure.ROLE) == Role.LEADER.ordinal() && !whyNoWrites().isEmpty());
    }

    /** Returns whether the last tick has found that the disks cannot store writes. */
    public boolean lacksDisks() {
        return rejectsWrites;
    }

    public long freeStateBytes() {
        return obstacles.freeBytes();
    }

    public void useObstacles(final Obstacles ofReplica) {
        obstacles = ofReplica;
    }

    /** Like {@link #impairment}, for operators. A full state is no reason to hand over, because all members have the same state. */
    public @Nullable Impairment reportedImpairment() {
        final Impairment own = impairment();
        return own == null && obstacles.isStateFull() ? new Impairment(Impairment.Cause.FULL_STATE, 0) : own;
    }

    public @Nullable Impairment impairment() {
        final Impairment.Cause current = cause;
        final Impairment ofLoop = current == Impairment.Cause.FAILED ? null : shared.get();
        // A loop that hangs is the reason why its replicas are behind.
        return current == null || (ofLoop != null && ofLoop.cause() != Impairment.Cause.FULL_DISK)
                ? ofLoop
                : new Impairment(current, TimeUnit.NANOSECONDS.toMillis(clock.nanoTime() - impairedSinceNs));
    }

    public boolean isQuarantined() {
        return cause == Impairment.Cause.DIFFERENT_STATE;
    }

    /** @param newCause null if the replica can serve */
    public void onFitness(final Impairment.@Nullable Cause newCause, final long sinceNs) {
        if (newCause != cause) {
            // A reader that has seen a cause must not get the time of its end.
            impairedSinceNs = newCause == null ? impairedSinceNs : sinceNs;
            cause = newCause;
        }
    }

    public void onFailed() {
        onFitness(Impairment.Cause.FAILED, clock.nanoTime());
    }

    /** @param ofLoop returns what keeps all replicas of the loop from serving. A resting replica does not notice that by itself */
    public void share(final Supplier<@Nullable Impairment> ofLoop) {
        shared = ofLoop;
    }

    public Membership membership() {
        return membership;
    }

    public LogUsage logUsage() {
        return Objects.requireNonNull(log, "the node has no log, because it was not launched")
                .usage();
    }

    /** See {@link StateAge#provenNs}. */
    public long provenStateAgeNs() {
        return stateAge.provenNs(clock.nanoTime());
    }

    /** Returns true if the node has caught up at least once since its start, and if {@link #stateAgeNs} is within the given limit. */
    public boolean isUpToDate(final long limitNs) {
        return stateAge.isWithin(limitNs, clock.nanoTime());
    }

    public void onLogOpened(final ReplicaLog opened) {
        log = opened;
    }

    /** Records that the node has stopped. It is not the leader any more, and does not learn who the next leader is. */
    public void onStopped() {
        stateAge.endWatch();
        set(Figure.ROLE, Role.FOLLOWER.ordinal());
        set(Figure.LEADER_ID, 0);
    }

    public void tick(
            final long nowNs,
            final long leaderCommitIndex,
            final long newestAppliedIndex,
            final boolean isRejectingWrites) {
        stateAge.tick(nowNs, leaderCommitIndex, newestAppliedIndex);
        rejectsWrites = isRejectingWrites;
    }

    public void update(final LogOrigin origin) {
        set(Figure.LOG_ORIGIN, origin.get().number());
    }

    public void update(final Raft raft) {
        set(Figure.ROLE, raft.role().ordinal());
        set(Figure.LEADER_ID, raft.leaderId());
        set(Figure.TERM, raft.term());
        set(Figure.FIRST_INDEX, raft.status().baseIndex() + 1);
        updateIndexes(raft);
        // Each store of a reference makes work for the garbage collector.
        if (!raft.membership().equals(membership)) {
            membership = raft.membership();
        }
    }

    public void updateIndexes(final Raft raft) {
        set(Figure.LAST_INDEX, raft.lastIndex());
        set(Figure.COMMIT_INDEX, raft.commitIndex());
    }

    public void update(final ApplyAgent apply) {
        set(Figure.APPLIED_INDEX, apply.appliedIndex());
        set(Figure.COMMAND_VERSION, apply.commandVersion());
    }

    public void update(final SnapshotWork snapshots) {
        set(Figure.SNAPSHOT_INDEX, snapshots.newestIndex());
        set(Figure.FAILED_SNAPSHOT_INDEX, snapshots.failedIndex());
    }

    public void useSync(final LogSyncAgent ofLoop) {
        sync = ofLoop;
    }

    /** Returns a counter of the loop's syncs, 0 before the replica has started. */
    public long ofSyncs(final ToLongFunction<LogSyncAgent> counter) {
        final LogSyncAgent current = sync;
        return current == null ? 0 : counter.applyAsLong(current);
    }
}
