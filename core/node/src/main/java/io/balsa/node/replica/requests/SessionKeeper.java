package io.balsa.node.replica.requests;

import io.balsa.apply.ApplyAgent;
import io.balsa.apply.OwnedState;
import io.balsa.apply.SessionTable;
import io.balsa.client.ConnectedSessions;
import io.balsa.codec.CommandFrame;
import io.balsa.codec.sbe.entry.CommandEntryEncoder;
import io.balsa.codec.sbe.entry.MessageHeaderEncoder;
import io.balsa.consensus.Raft;
import io.balsa.node.replica.turn.Part;
import java.util.Arrays;
import java.util.concurrent.TimeUnit;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.NanoClock;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Makes the {@link SessionTable} evict abandoned sessions before those of connected clients.
 *
 * <p>The table evicts the least recently used session, and only the leader knows which clients are connected. So before an entry that may
 * evict, the leader appends a {@linkplain CommandFrame#KEEP_ALIVE keep-alive} for each connected session. After such a <em>round</em>, all
 * abandoned sessions are the oldest ones. That holds until another client leaves its session open, or comes back. So there are no rounds
 * in a table with room, or without such changes, and time never starts one.
 *
 * <p>Threading: the consensus duty cycle. Only a round allocates memory.
 */
public final class SessionKeeper implements Part {
    /** For this long, a new leader opens no session that may evict an earlier one. Clients with default settings find it within that time. */
    static final long GRACE_NS = TimeUnit.SECONDS.toNanos(4);
    /** This many more abandoned sessions make a round needless. One would not do: a command that is not applied yet may renew it. */
    private static final int SPARE_VICTIMS = 8;

    private static final long NEVER = -1;
    private static final long[] NO_IDS = {};

    private final ConnectedSessions connected = new ConnectedSessions();
    private final Raft raft;
    private final ApplyAgent apply;
    private final NanoClock clock;

    private long term;
    private long electedNs;
    /** No session of an earlier leader has a higher id. */
    private long electedIndex;

    /** The {@link ConnectedSessions#changeCount} of the last round. */
    private long roundChangeCount = NEVER;

    private long[] round = NO_IDS;
    private int roundPosition;
    /** At least the number of entries that open a session, and are not applied yet. */
    private long openCount;

    private long lastOpenIndex;

    public SessionKeeper(final Raft raft, final ApplyAgent apply, final NanoClock clock) {
        this.raft = raft;
        this.apply = apply;
        this.clock = clock;
    }

    ConnectedSessions connected() {
        return connected;
    }

    @Override
    public int afterApply() {
        followTerm();
        return 0;
    }

    private void followTerm() {
        if (term != raft.term() && raft.isLeader()) {
            term = raft.term();
            electedNs = clock.nanoTime();
            electedIndex = raft.lastIndex();
            roundChangeCount = NEVER;
            round = NO_IDS;
            roundPosition = 0;
        }
    }

    /** Starts a round if the reply to a command may evict a connected session. */
    void beforeCommand(final OwnedState state) {
        followTerm();
        final SessionTable sessions = state.sessions();
        if (mayStartRound() && sessions.isNear(sessions.maxReplyBytes())) {
            startRound(state);
        }
    }

    /**
     * Starts a round if a new session with these limits may evict a connected one.
     *
     * @return false if the client must ask again later, because this leader cannot know yet which sessions are abandoned
     */
    boolean beforeOpen(final OwnedState state, final int maxSessions, final long maxReplyBytes) {
        followTerm();
        final SessionTable sessions = state.sessions();
        final boolean isCurrent = state.isCurrent(term);
        openCount = apply.appliedIndex() < lastOpenIndex ? openCount : 0;
        // Each entry of an earlier leader may open a session.
        final long unknownCount = isCurrent ? 0 : Math.max(0, electedIndex - 1 - apply.appliedIndex());
        final long victimCount = sessions.sessionCount() + unknownCount + openCount + 1 - maxSessions;
        final boolean isNear = sessions.isNear(maxReplyBytes);
        if ((victimCount > 0 && unknownCount > 0) || ((victimCount > 0 || isNear) && awaitsClients(sessions))) {
            return false;
        }
        if (mayStartRound()
                && (isNear || (victimCount > 0 && !areOldestAbandoned(sessions, victimCount + SPARE_VICTIMS)))) {
            startRound(state);
        }
        return true;
    }

    /** Called when the last entry of the log opens a session. */
    void onOpenAppended() {
        openCount++;
        lastOpenIndex = raft.lastIndex();
    }

    private boolean awaitsClients(final SessionTable sessions) {
        return clock.nanoTime() - electedNs < GRACE_NS
                && sessions.anyOfOldest(sessions.sessionCount(), id -> id <= electedIndex && !connected.contains(id));
    }

    private boolean areOldestAbandoned(final SessionTable sessions, final long count) {
        return count <= sessions.sessionCount() && !sessions.anyOfOldest(count, connected::contains);
    }

    private boolean mayStartRound() {
        return connected.changeCount() != roundChangeCount && !hasNext();
    }

    private void startRound(final OwnedState state) {
        roundChangeCount = connected.changeCount();
        final SessionTable sessions = state.sessions();
        final long[] ids =
                Arrays.stream(connected.ids()).filter(sessions::isOpen).toArray();
        // If all clients are connected, the order of their last use stays.
        round = ids.length == sessions.sessionCount() && state.isCurrent(term) ? NO_IDS : ids;
        roundPosition = 0;
    }

    /** Returns whether a keep-alive must be appended before the next request. */
    boolean hasNext() {
        return roundPosition < round.length;
    }

    /** Returns the payload of that keep-alive. */
    DirectBuffer next() {
        final UnsafeBuffer payload = apply.memory().shortEntry();
        new CommandEntryEncoder()
                .wrapAndApplyHeader(payload, 0, new MessageHeaderEncoder())
                .sessionId(round[roundPosition])
                .sequence(CommandFrame.KEEP_ALIVE)
                .ackedSequence(0);
        return payload;
    }

    void onNextAppended() {
        roundPosition++;
    }
}
