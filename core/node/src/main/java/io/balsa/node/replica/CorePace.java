package io.balsa.node.replica;

import io.balsa.consensus.Raft;
import io.balsa.consensus.Rest;
import io.balsa.log.ReplicaLog;
import io.balsa.node.replica.peers.Peers;
import io.balsa.node.replica.peers.SpareFollowers;
import io.balsa.node.replica.turn.Part;
import io.balsa.node.replica.turn.Schedule;
import org.jspecify.annotations.Nullable;

/**
 * Gives the core its ticks, drains it, and decides when it needs the next tick. A core that {@linkplain Rest rests} needs none. An awake one
 * needs a tick per heartbeat interval, and one without a leader sleeps until its {@link Election}.
 *
 * <p>Threading: the loop. Allocates nothing in steady state.
 */
final class CorePace {
    private final Raft raft;
    private final Rest rest;
    private final ReplicaLog log;
    private final Schedule schedule;
    private final Peers peers;
    private final Election election;
    private final OutputRouter output;
    private final int heartbeatTicks;
    private final long spareHoldNs;

    /** Null until the replica has led alone on its loop. */
    private @Nullable SpareFollowers spares;

    /** The tick of the loop that the core has reached. */
    private long coreTick;

    private long restBeganTick = Long.MIN_VALUE / 2;
    private long presentMask;
    private long reportedIndex;
    private long deferredSequence;
    private boolean hasOtherVoters;
    private boolean isMemberAway;
    private boolean awaitsFollower;
    private boolean mayRest;
    private boolean isDrained;
    private boolean owesDrain;

    // The result of the last turn.
    private boolean isResting;
    private boolean isLed;
    private boolean isSettled;
    private boolean areFollowersAsleep;

    CorePace(
            final Raft raft,
            final ReplicaLog log,
            final GroupSeat seat,
            final Election election,
            final OutputRouter output,
            final long spareHoldNs) {
        this.raft = raft;
        this.log = log;
        this.election = election;
        this.output = output;
        this.spareHoldNs = spareHoldNs;
        rest = raft.rest();
        schedule = seat.schedule();
        peers = seat.peers();
        heartbeatTicks = raft.status().config().heartbeatTicks();
        coreTick = schedule.ticks();
    }

    /**
     * Runs the ticks that the core has missed, because its loop visits it only now and then. Called before each input. Otherwise a message
     * of the leader would seem older than it is, and this replica could vote during the leader's lease.
     */
    void catchUp() {
        final long missed = schedule.ticks() - coreTick;
        coreTick += missed;
        isDrained = false;
        awaitsFollower = false;
        if (deferredSequence != 0) {
            raft.onPersisted(deferredSequence);
            deferredSequence = 0;
        }
        if (missed > 0 && !rest.ignoresTicks()) {
            for (long left = Math.min(missed, raft.status().config().maxElectionTicks()); left > 0; left--) {
                raft.tick();
            }
        } else if (missed > 0) {
            raft.failover().onRested(missed);
        }
    }

    /** See {@link io.balsa.network.FrameHandler#onPeerDown}. */
    void onLeaderDown() {
        election.onLeaderDown();
    }

    /** A leader that has woken up for new entries can commit nothing until a follower answers. Its own sync can wait for that input. */
    boolean tryDeferPersisted(final long sequence) {
        deferredSequence = awaitsFollower ? sequence : deferredSequence;
        return awaitsFollower;
    }

    /**
     * Handles a tick. The ticks that the loop has missed count for heartbeats, which would otherwise be late after a long cycle or a pause.
     * They count for no timeout: if this member is short of processor time, the others probably are too, and an election would not help.
     */
    void tick(final long missedTicks) {
        raft.onTicksMissed(missedTicks);
        catchUp();
    }

    /** Looks at the members and their connections again. */
    void onNews() {
        presentMask = peers.presentMask(raft.membership());
        isMemberAway = Long.bitCount(presentMask) < raft.membership().memberCount() - 1;
        mayRest = peers.areWatched();
        hasOtherVoters = Long.bitCount(raft.membership().incomingMask()) > 1;
        election.onNews(presentMask);
    }

    /** Drains the core in a turn. Returns the amount of work. */
    int drain(final long nowNs) {
        if (raft.isLeader()) {
            // The last tick may be long ago. A read round that began then would renew no lease.
            raft.onClock(nowNs);
            awaitsFollower = isResting && hasOtherVoters && raft.lastIndex() > raft.commitIndex();
            isResting = false;
        }
        // With other groups, a follower syncs for them anyway, so holding entries back would save nothing.
        if (spares == null && raft.isLeader() && schedule.isAlone()) {
            spares = new SpareFollowers(raft.status(), spareHoldNs, nowNs);
            output.holdBackFor(spares);
        }
        if (spares == null) {
            return drainInput() ? 1 : 0;
        }
        spares.beforeDrain(nowNs, schedule.isAlone());
        final boolean hasOutput = drainInput();
        owesDrain = spares.afterDrain() > 0;
        return hasOutput || owesDrain ? 1 : 0;
    }

    /** Drains the core. Once per heartbeat interval, a leader rests as soon as it can, so it needs no tick for that. */
    boolean drainInput() {
        if (raft.leaderId() == 0) {
            election.reportBacklog();
        }
        if (!isLed) {
            election.beforeDrain();
        }
        final boolean mayBegin = mayRest && raft.isLeader();
        boolean hasOutput = rest.drain(output, presentMask, mayBegin);
        if (mayBegin
                && !rest.ignoresTicks()
                && schedule.elapsedTicks() - restBeganTick >= heartbeatTicks
                && rest.beginEarly(output, presentMask)) {
            restBeganTick = schedule.elapsedTicks();
            hasOutput = true;
        }
        if (isMemberAway) {
            log.expectLateReader();
        }
        isDrained = true;
        return hasOutput;
    }

    boolean isDrained() {
        return isDrained;
    }

    boolean owesDrain() {
        return owesDrain;
    }

    boolean mayPause() {
        return spares != null && raft.isLeader() && schedule.isAlone() && !spares.hasFollowerReads();
    }

    long drainDueInNs() {
        return spares == null ? Long.MAX_VALUE : spares.dueInNs();
    }

    /** Tells the host what it must pass on to the peers. Returns through how many ticks the core can sleep, or {@link Part#IDLE}. */
    long endTurn() {
        if (raft.commitIndex() != reportedIndex) {
            reportedIndex = raft.commitIndex();
            peers.onCommit();
        }
        isResting = rest.isResting();
        if (isResting && raft.isLeader() && rest.owesCommit()) {
            peers.onCommitOwed();
        }
        isLed = isResting || rest.isLed(presentMask);
        areFollowersAsleep = !isResting && rest.areFollowersAsleep(presentMask);
        isSettled = !peers.endTurn(raft.membership())
                && (isResting
                        || !isLed
                        || (rest.isSteady(presentMask) && raft.status().transferTargetId() == 0));
        if (!isSettled) {
            return 0;
        }
        return isResting ? Part.IDLE : isLed ? Math.min(ledTicks(), heartbeatTicks - 1) : election.quietTicks();
    }

    /** A follower that cannot rest also wakes up when the lease of its leader no longer binds it. */
    private long ledTicks() {
        return mayRest || raft.isLeader() ? rest.quietTicks() : raft.status().quietTicks();
    }

    /** Sends the commit index to the resting followers. Returns false if a full queue has refused it. */
    boolean tryAnnounceCommit() {
        if (isDrained) {
            rest.announceCommit(output);
        }
        return !rest.owesCommit();
    }

    boolean isSettled() {
        return isSettled;
    }

    /** Returns whether the host would wake the core if its leader or its majority were gone. */
    boolean isWatched() {
        return isResting || areFollowersAsleep;
    }

    /** Returns whether the sleep ends by the clock, because followers wait for heartbeats. A timeout counts only the ticks that ran. */
    boolean wakesByClock() {
        return raft.isLeader() && !areFollowersAsleep;
    }

    /** Returns whether the sleep replaces all earlier ones. Otherwise a busy replica must not put its next tick off. */
    boolean mayPostponeTick() {
        return isResting || !isLed;
    }

    /** Ends the connections to the other members. */
    void leave() {
        peers.leave();
    }
}
