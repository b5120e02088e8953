package io.balsa.node.replica.leadership;

import io.balsa.apply.ApplyAgent;
import io.balsa.apply.OwnedState;
import io.balsa.client.Impairment.Cause;
import io.balsa.consensus.RaftStatus;
import io.balsa.log.ReplicaLog;
import io.balsa.node.settings.ReplicaConfig;
import io.balsa.node.snapshot.SnapshotWork;
import org.jspecify.annotations.Nullable;

/**
 * Measures whether this replica can serve; see {@link io.balsa.client.Impairment}. An impaired replica may still store entries and vote, so
 * Raft cannot tell it from a fit one. So it tells the other members, and they prefer another successor.
 *
 * <p>Splits and catch-ups are normal. They count only when they last longer than an election timeout.
 *
 * <p>Threading: the consensus duty cycle.
 */
public final class Fitness {
    /** Time for which a leader that is behind or paused keeps its role, in election timeouts. It is impaired after half of it at the latest. */
    static final int PATIENCE = 5;

    private final RaftStatus raft;
    private final ApplyAgent apply;
    private final ReplicaLog log;
    private final SnapshotWork snapshots;
    private final Runnable tellPeers;
    private final int electionTicks;
    private final int commandBytes;
    private final long stallTicks;
    private final long tickNs;

    private @Nullable Cause cause;
    private boolean isImpaired;
    private long sinceNs;
    private long nowNs;
    private long toldAtNs;
    private long appliedIndex;

    // Checked once per election timeout.
    private long checkedAtNs;
    private long askedAtNs;
    private long awaitedIndex;
    private boolean isBehindLeader;
    private boolean isStateFull;

    public Fitness(
            final ReplicaConfig config,
            final RaftStatus raft,
            final ApplyAgent apply,
            final ReplicaLog log,
            final SnapshotWork snapshots,
            final Runnable tellPeers,
            final long startNs) {
        this.raft = raft;
        this.apply = apply;
        this.log = log;
        this.snapshots = snapshots;
        this.tellPeers = tellPeers;
        electionTicks = config.timing().electionTicks();
        commandBytes = config.maxCommandBytes();
        stallTicks = config.timing().applyStallTicks();
        tickNs = config.timing().tickNs();
        sinceNs = startNs;
        toldAtNs = startNs - electionTicks * tickNs;
        checkedAtNs = startNs;
        askedAtNs = startNs;
        cause = apply.isQuarantined() ? Cause.DIFFERENT_STATE : raft.mayVote() ? null : Cause.REJOIN;
        isImpaired = cause != null;
    }

    /**
     * Handles a tick.
     *
     * @param rejectsWrites whether the disk still has no room for a write that this replica has rejected
     * @param isStuck see {@link StuckCommits#isStuck}
     */
    public void tick(final long tickAtNs, final boolean rejectsWrites, final boolean isStuck) {
        nowNs = tickAtNs;
        checkLeader();
        checkState(nowNs);
        final Cause found = find(rejectsWrites, isStuck);
        // A row of short pauses is not one long pause.
        if (cause == null || (isPause(found) && apply.appliedIndex() != appliedIndex)) {
            sinceNs = found == Cause.SLOW_STATE_MACHINE
                    ? nowNs - tickNs * Math.max(apply.hangingTicks(), apply.behindTicks())
                    : nowNs;
        }
        cause = found;
        appliedIndex = apply.appliedIndex();
        isImpaired = found != null && (!(isPause(found) || found == Cause.CATCH_UP) || ticks() > electionTicks);
        if (isImpaired
                && raft.mayVote()
                && found != Cause.STUCK_COMMITS
                && nowNs - toldAtNs >= raft.config().heartbeatTicks() * tickNs) {
            toldAtNs = nowNs;
            tellPeers.run();
        }
    }

    private void checkLeader() {
        if (nowNs - checkedAtNs >= electionTicks * tickNs) {
            checkedAtNs = nowNs;
            isBehindLeader = raft.commitIndex() < awaitedIndex;
            awaitedIndex = raft.leaderCommitIndex();
        }
        isBehindLeader &= raft.commitIndex() < raft.leaderCommitIndex();
    }

    /** Asks a state on disk whether it has room, once per election timeout. This needs no tick. */
    public void checkState(final long atNs) {
        final OwnedState state = apply.diskState() == null ? null : apply.tryState();
        if (state != null && (isStateFull || atNs - askedAtNs >= electionTicks * tickNs)) {
            askedAtNs = atNs;
            isStateFull = state.isDiskFull();
        }
    }

    private @Nullable Cause find(final boolean rejectsWrites, final boolean isStuck) {
        if (apply.isQuarantined()) {
            return Cause.DIFFERENT_STATE;
        }
        if (apply.hangingTicks() > stallTicks / 2
                || apply.behindTicks() > Math.min((long) PATIENCE * electionTicks, stallTicks) / 2) {
            return Cause.SLOW_STATE_MACHINE;
        }
        final OwnedState state = apply.tryState();
        if (state != null && state.splits().awaited() != null) {
            return Cause.SPLIT;
        }
        final boolean isBehind = raft.pendingSnapshotIndex() > raft.commitIndex() || isBehindLeader;
        if (rejectsWrites
                || isStateFull
                || apply.lacksRoom()
                || (isBehind && snapshots.lacksRoom())
                || (!log.whyNoRoom().isEmpty() && !log.canTake(commandBytes))) {
            return Cause.FULL_DISK;
        }
        if (!raft.mayVote()) {
            return Cause.REJOIN;
        }
        if (apply.isLoading() || isBehind) {
            return Cause.CATCH_UP;
        }
        if (state != null && state.exceptions().isWaiting()) {
            return Cause.UNCONFIRMED_EXCEPTION;
        }
        return isStuck ? Cause.STUCK_COMMITS : null;
    }

    private static boolean isPause(final @Nullable Cause found) {
        return found == Cause.SPLIT || found == Cause.UNCONFIRMED_EXCEPTION;
    }

    /** Returns why the replica cannot serve, or null if it can. */
    public @Nullable Cause cause() {
        return isImpaired ? cause : null;
    }

    /** Returns when the impairment began. */
    public long sinceNs() {
        return sinceNs;
    }

    /** Returns the applied index at the last tick. */
    public long appliedIndex() {
        return appliedIndex;
    }

    /** Returns the duration of the impairment. */
    long ticks() {
        return (nowNs - sinceNs) / tickNs;
    }

    /** Returns whether a turn of the apply thread, or all open late answers, have exceeded {@code apply.stall.ms}. */
    public boolean isHanging() {
        return apply.hangingTicks() > stallTicks;
    }

    /** Returns through how many ticks the replica may sleep. Only a tick repeats the report, and sees the end of a cause. */
    public long quietTicks() {
        if (cause == null) {
            return isStateFull ? 0 : Long.MAX_VALUE;
        }
        return cause == Cause.FULL_DISK || !raft.mayVote() ? electionTicks : 0;
    }
}
