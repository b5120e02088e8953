package io.balsa.apply;

import io.balsa.apply.call.BorrowedViews;
import io.balsa.statemachine.CommittedCommand;
import io.balsa.statemachine.StateMachine;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * A command that is read directly from its log entry, without a copy. The buffer that the state machine gets ends where the command ends,
 * so the state machine cannot read other entries.
 *
 * <p>Threading: the apply thread. Ownership: {@link StateMachine#apply} borrows it.
 */
final class EntryCommand implements CommittedCommand {
    private final UnsafeBuffer view = new UnsafeBuffer(0, 0);
    private final SessionTable sessions;
    private long index;
    private long term;
    private long sessionId;
    private int version;
    private long timeMs;

    EntryCommand(final SessionTable sessions) {
        this.sessions = sessions;
    }

    /** Sets the command. */
    void wrap(
            final long entryIndex,
            final long entryTerm,
            final long session,
            final int versionInForce,
            final long clusterTimeMs,
            final DirectBuffer buffer,
            final int offset,
            final int length) {
        index = entryIndex;
        term = entryTerm;
        sessionId = session;
        version = versionInForce;
        timeMs = clusterTimeMs;
        view.wrap(buffer, offset, length);
    }

    /** Revokes access to the command after the callback has returned. */
    void revoke() {
        if (BorrowedViews.REVOKED) {
            view.wrap(0, 0);
        }
    }

    @Override
    public long index() {
        return index;
    }

    @Override
    public long term() {
        return term;
    }

    @Override
    public long sessionId() {
        return sessionId;
    }

    @Override
    public String user() {
        final String owner = sessions.ownerOf(sessionId);
        return owner == null ? "" : owner;
    }

    @Override
    public int version() {
        return version;
    }

    @Override
    public long timeMs() {
        return timeMs;
    }

    @Override
    public DirectBuffer buffer() {
        return view;
    }

    @Override
    public int offset() {
        return 0;
    }

    @Override
    public int length() {
        return view.capacity();
    }
}
