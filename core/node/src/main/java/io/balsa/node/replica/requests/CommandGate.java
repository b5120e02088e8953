package io.balsa.node.replica.requests;

import io.balsa.apply.ApplyAgent;
import io.balsa.apply.OwnedState;
import io.balsa.apply.ReplyRoom;
import io.balsa.apply.share.CommandShares;
import io.balsa.apply.share.Decision;
import io.balsa.client.Deadlines;
import io.balsa.client.request.WaitReason;
import io.balsa.consensus.Raft;
import io.balsa.node.replica.turn.Agenda;
import io.balsa.node.replica.turn.Part;
import io.balsa.node.replica.turn.Topic;
import org.jspecify.annotations.Nullable;

/**
 * Collects the reasons for which commands wait before the log of a leader, and times these waits. Behind a long unapplied log, all other
 * clients, reads and hand-overs would wait too. The policy is in {@link CommandShares} and {@link Decision}.
 *
 * <p>Threading: the consensus duty cycle.
 */
public final class CommandGate implements Part {
    private static final long NO_SESSION = 0;

    private final Raft raft;
    private final ApplyAgent apply;
    private final FollowerLag followers;
    /** Null if the state machine cannot send events. */
    private final @Nullable EventFlow events;

    private final Agenda agenda;
    /** Why a request waits or was deferred in this turn. */
    private @Nullable WaitReason reason;

    private @Nullable WaitReason earlierReason;
    private long turnNs;
    /** The time since the last turn without a reason. */
    private long heldNs;
    /** The last session that has reached a limit in that time. */
    private long limitedId = NO_SESSION;
    /** Whether several have. */
    private boolean isContended;
    /** Whether a command was deferred for subscribers, and they are still behind. */
    private boolean awaitsSubscribers;

    public CommandGate(
            final Raft raft,
            final ApplyAgent apply,
            final FollowerLag followers,
            final @Nullable EventFlow events,
            final Agenda agenda) {
        this.events = events;
        this.raft = raft;
        this.apply = apply;
        this.followers = followers;
        this.agenda = agenda;
    }

    void beginTurn(final long nowNs) {
        final long elapsedNs = Math.max(0, nowNs - turnNs);
        heldNs = reason == null ? 0 : heldNs + elapsedNs;
        isContended &= reason != null;
        limitedId = reason == null ? NO_SESSION : limitedId;
        if (reason != null) {
            apply.memory().waits().add(reason, elapsedNs);
            apply.backlog().onHeldBack(heldNs);
        }
        earlierReason = reason;
        reason = null;
        turnNs = nowNs;
        if (events != null) {
            events.onRingBlocked(heldNs >= Decision.PATIENCE_NS && !awaitsSubscribers);
            events.look(nowNs);
        }
        final OwnedState state = awaitsSubscribers ? apply.tryState() : null;
        if (state != null) {
            updateSubscribers(state);
        }
        if (awaitsSubscribers) {
            onWait(WaitReason.EVENTS);
        }
    }

    /** Returns whether timers must wait, because their events could find no room. */
    boolean holdsTimers() {
        final OwnedState state = apply.tryState();
        return state != null && events != null && events.mustWait(state);
    }

    /** Returns the time of this turn. */
    long nowNs() {
        return turnNs;
    }

    /** Notes whether subscribers are too far behind. {@link #whyWait} and {@link #decide} use the result. */
    void updateSubscribers(final OwnedState state) {
        awaitsSubscribers = events != null && events.mustWait(state);
    }

    /** Returns why the next command of a session must stay out of the log, or null. */
    @Nullable
    WaitReason whyWait(final OwnedState state, final @Nullable CommandShares shares, final long sessionId) {
        if (awaitsSubscribers) {
            return WaitReason.EVENTS;
        }
        if (followers.isExceeded()) {
            return WaitReason.FOLLOWERS;
        }
        final WaitReason ofShare = shares == null ? null : shares.whyWait(sessionId, turnNs);
        return ofShare == null && ReplyRoom.mustWait(state.sessions(), raft.lastIndex() - apply.appliedIndex())
                ? WaitReason.REPLIES
                : ofShare;
    }

    /** Returns whether the next command of a session would miss its deadline. Without shares, only the wait so far counts. */
    boolean isLate(final @Nullable CommandShares shares, final long sessionId, final long deadlineNs) {
        return deadlineNs != Deadlines.NONE
                && Decision.isLate(
                        deadlineNs - turnNs, shares == null ? 0 : shares.neededNs(sessionId, turnNs), heldNs);
    }

    /** Like {@link #onWait}, for the command of a session that has reached a limit. */
    void onLimit(final long sessionId, final WaitReason why) {
        isContended |= limitedId != NO_SESSION && limitedId != sessionId;
        limitedId = sessionId;
        onWait(why);
    }

    /** See {@link Decision#of}. */
    Decision decide(final boolean isLate, final boolean isSurplus, final long deadlineNs) {
        // The acknowledgements of subscribers are in the ring, too. So a command that waits for them must leave it at
        // once.
        return Decision.of(
                isLate,
                isSurplus || awaitsSubscribers,
                isContended || awaitsSubscribers,
                Deadlines.leftNs(deadlineNs, turnNs),
                heldNs);
    }

    /** Returns whether a request waits or was deferred in this turn. */
    public boolean isHolding() {
        return reason != null;
    }

    /** Records why a request waits. */
    public void onWait(final WaitReason why) {
        // Nothing is decided while the apply thread has the state, so an earlier reason still holds.
        reason = why == WaitReason.SERVICE && earlierReason != null && apply.tryState() == null ? earlierReason : why;
        agenda.mark(Topic.GATE);
    }

    @Override
    public long quietTicks(final long nowNs) {
        return reason != null ? 0 : IDLE;
    }
}
