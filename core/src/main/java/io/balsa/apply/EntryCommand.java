package io.balsa.apply;

import io.balsa.apply.call.BorrowedViews;
import io.balsa.statemachine.CommittedCommand;
import io.balsa.statemachine.DiskStateMachine;
import io.balsa.statemachine.StateMachine;
import io.balsa.statemachine.StateSnapshot;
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
    private final Splits splits;
    private boolean isRunning;
    private long index;
    private long term;
    private long sessionId;
    private int version;
    private long timeMs;

    EntryCommand(final SessionTable sessions, final Splits splits) {
        this.splits = splits;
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
        isRunning = true;
        index = entryIndex;
        term = entryTerm;
        sessionId = session;
        version = versionInForce;
        timeMs = clusterTimeMs;
        view.wrap(buffer, offset, length);
    }

    /** Revokes access to the command after the callback has returned. */
    void revoke() {
        isRunning = false;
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

    @Override
    public void split(final int groupId, final StateSnapshot part, final long... timerIds) {
        if (!isRunning) {
            throw new IllegalStateException(
                    "a command is used after its call: newGroup=" + groupId + "; split inside apply");
        }
        splits.begin(this, groupId, part, timerIds);
    }

    @Override
    public void splitFiles(final int groupId, final DiskStateMachine.Part part, final long... timerIds) {
        split(groupId, new Split.PartFiles(part), timerIds);
    }
}
