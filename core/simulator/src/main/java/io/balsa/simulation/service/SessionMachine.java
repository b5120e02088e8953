package io.balsa.simulation.service;

import static io.balsa.simulation.SimViolation.require;

import io.balsa.snapshot.SnapshotSource;
import io.balsa.statemachine.CommittedCommand;
import io.balsa.statemachine.Events;
import io.balsa.statemachine.ResponseWriter;
import io.balsa.statemachine.SessionEnd;
import io.balsa.statemachine.SessionStateMachine;
import io.balsa.statemachine.StateHash;
import io.balsa.statemachine.StateSnapshot;
import io.balsa.statemachine.TimedStateMachine;
import io.balsa.statemachine.Timers;
import java.util.Objects;
import java.util.TreeSet;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Another state machine plus the set of open sessions. Each session must open once and end once, each command must belong to an open one, and
 * there may never be more than the cluster allows. Each command sends an event to its client, see {@link EventCheck}.
 */
public final class SessionMachine implements SessionStateMachine, TimedStateMachine {
    static final String PROPERTY = "the state machine knows the sessions";

    private static final int LONGEST_EVENT = 2000;

    private final TimedStateMachine other;
    private final int maxSessions;
    /** Command version since which there are calls for sessions and events. */
    private final int since;

    private final TreeSet<Long> open = new TreeSet<>();
    private final UnsafeBuffer event = new UnsafeBuffer(new byte[LONGEST_EVENT]);
    private @Nullable Events events;

    public SessionMachine(final TimedStateMachine other, final int maxSessions) {
        this.other = other;
        since = other.timedSince();
        this.maxSessions = maxSessions;
    }

    /** Returns the length of the event that the command at an index sends. */
    static int eventLength(final long index) {
        return index % 10 == 0 ? LONGEST_EVENT : Long.BYTES;
    }

    @Override
    public int timedSince() {
        return since;
    }

    @Override
    public int sessionsSince() {
        return since;
    }

    @Override
    public void useEvents(final Events newEvents) {
        events = newEvents;
    }

    @Override
    public int commandVersion() {
        return other.commandVersion();
    }

    @Override
    public void useTimers(final Timers clock) {
        other.useTimers(clock);
    }

    @Override
    public void onSessionOpened(final long sessionId) {
        require(open.add(sessionId), PROPERTY, "opened twice: sessionId=%d", sessionId);
        require(open.size() <= maxSessions, PROPERTY, "too many: open=%d, most=%d", open.size(), maxSessions);
    }

    @Override
    public void onSessionClosed(final long sessionId, final SessionEnd reason) {
        require(open.remove(sessionId), PROPERTY, "ended without being open: sessionId=%d", sessionId);
        final long number = Objects.requireNonNull(events).send(sessionId, event, 0, Long.BYTES);
        require(number == Events.NO_SESSION, PROPERTY, "event for a session that has ended: sessionId=%d", sessionId);
    }

    @Override
    public void apply(final CommittedCommand command, final ResponseWriter response) {
        if (command.version() >= since) {
            sendEvent(command);
        }
        other.apply(command, response);
    }

    private void sendEvent(final CommittedCommand command) {
        final long sessionId = command.sessionId();
        require(open.contains(sessionId), PROPERTY, "command of a session that is not open: sessionId=%d", sessionId);
        final long index = command.index();
        event.putLong(0, index);
        final long number = Objects.requireNonNull(events).send(sessionId, event, 0, eventLength(index));
        require(number > 0, PROPERTY, "no event for an open session: sessionId=%d", sessionId);
    }

    @Override
    public void onTimer(final long timerId, final long expiryMs) {
        other.onTimer(timerId, expiryMs);
    }

    @Override
    public void onBatchEnd(final long appliedIndex) {
        other.onBatchEnd(appliedIndex);
    }

    @Override
    public void query(final DirectBuffer query, final int offset, final int length, final ResponseWriter response) {
        other.query(query, offset, length, response);
    }

    @Override
    public long stateHash() {
        long hash = other.stateHash();
        for (final long sessionId : open) {
            hash = StateHash.mix(hash, sessionId);
        }
        return hash;
    }

    @Override
    public StateSnapshot beginSnapshot() {
        final UnsafeBuffer sessions = new UnsafeBuffer(new byte[(1 + open.size()) * Long.BYTES]);
        sessions.putLong(0, open.size());
        int offset = 0;
        for (final long sessionId : open) {
            offset += Long.BYTES;
            sessions.putLong(offset, sessionId);
        }
        return new PrefixedSnapshot(sessions, Objects.requireNonNull(other.beginSnapshot()));
    }

    @Override
    public void loadSnapshot(final SnapshotSource source) {
        final UnsafeBuffer number = new UnsafeBuffer(new byte[Long.BYTES]);
        source.read(number, 0, Long.BYTES);
        open.clear();
        for (long left = number.getLong(0); left > 0; left--) {
            source.read(number, 0, Long.BYTES);
            open.add(number.getLong(0));
        }
        other.loadSnapshot(source);
    }

    @Override
    public void close() {
        other.close();
    }
}
