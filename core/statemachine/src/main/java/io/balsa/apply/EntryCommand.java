package io.balsa.apply;

import io.balsa.apply.call.BorrowedViews;
import io.balsa.apply.progress.ApplyProgress;
import io.balsa.codec.SplitVerdict;
import io.balsa.log.LogCursor;
import io.balsa.statemachine.CommittedCommand;
import io.balsa.statemachine.DiskStateMachine;
import io.balsa.statemachine.StateMachine;
import io.balsa.statemachine.StateSnapshot;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/**
 * A command that is read directly from its log entry, without a copy. The buffer that the state machine gets ends where the command ends,
 * so the state machine cannot read other entries.
 *
 * <p>Threading: the apply thread. Ownership: {@link StateMachine#apply} borrows it.
 */
final class EntryCommand implements CommittedCommand {
    private final UnsafeBuffer view = new UnsafeBuffer(0, 0);
    // Both are null outside the callback.
    private @Nullable SessionTable sessions;
    private @Nullable Splits splits;

    private long index;
    private long term;
    private long sessionId;
    private int version;
    private long timeMs;
    private boolean isMarked;

    /** Sets the command. It follows a head of {@code headLength} bytes in the payload of an entry. */
    void wrap(final LogCursor entry, final int headLength, final long session, final ApplyProgress progress) {
        index = entry.index();
        term = entry.term();
        sessionId = session;
        version = progress.commandVersion();
        timeMs = progress.timeMs();
        final DirectBuffer buffer = entry.buffer();
        isMarked = SplitVerdict.isMarked(buffer, entry.payloadOffset());
        view.wrap(buffer, entry.payloadOffset() + headLength, entry.payloadLength() - headLength);
    }

    /** Returns whether a split of this command waits for a {@link SplitVerdict}. */
    boolean isMarked() {
        return isMarked;
    }

    /** Gives the command access to its replica, for one callback. */
    void lend(final SessionTable ownSessions, final Splits ownSplits) {
        sessions = ownSessions;
        splits = ownSplits;
    }

    /** Revokes access to the command after the callback has returned. */
    void revoke() {
        sessions = null;
        splits = null;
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
        final String owner = sessions == null ? null : sessions.ownerOf(sessionId);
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
        if (splits == null) {
            throw new IllegalStateException(
                    "a command is used after its call: newGroup=" + groupId + "; split inside apply");
        }
        splits.begin(this, isMarked, groupId, part, timerIds);
    }

    @Override
    public void splitFiles(final int groupId, final DiskStateMachine.Part part, final long... timerIds) {
        split(groupId, new Split.PartFiles(part), timerIds);
    }
}
