package io.balsa.apply;

import io.balsa.apply.call.MachineCalls;
import io.balsa.apply.call.ResponseBuffer;
import io.balsa.apply.progress.ApplyProgress;
import io.balsa.apply.share.ApplyTimer;
import io.balsa.client.ResponseStatus;
import io.balsa.codec.CommandFrame;
import io.balsa.codec.sbe.entry.CommandEntryDecoder;
import io.balsa.codec.sbe.entry.MessageHeaderDecoder;
import io.balsa.log.LogCursor;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Applies the entries that contain commands, each command exactly once, and answers the clients.
 *
 * <p>Threading: the apply thread.
 */
final class CommandEntries {
    private final SessionTable sessions;
    private final MachineCalls calls;
    private final ApplyProgress progress;
    private final PendingReply reply;
    private final int maxResponseLength;
    private final Splits splits;
    private boolean wasMarked;

    /** @param maxResponseLength maximum length of a response in bytes; used only as long as the log contains no limit */
    CommandEntries(
            final SessionTable sessions,
            final MachineCalls calls,
            final PendingReply reply,
            final Splits splits,
            final int maxResponseLength) {
        this.sessions = sessions;
        this.calls = calls;
        progress = calls.progress();
        this.reply = reply;
        this.maxResponseLength = maxResponseLength;
        this.splits = splits;
    }

    /**
     * Applies the command at the cursor, unless the session table rejects the command or finds that it is a duplicate.
     * Returns whether the state machine was called.
     */
    boolean apply(final LogCursor cursor, final ApplyScratch scratch, final @Nullable ApplyTimer timer) {
        final CommandEntryDecoder commandEntry = scratch.commandEntry;
        final ResponseBuffer response = calls.response();
        final DirectBuffer buffer = cursor.buffer();
        final int offset = cursor.payloadOffset();
        PayloadLength.check(cursor, CommandEntryDecoder.BLOCK_LENGTH);
        commandEntry.wrapAndApplyHeader(buffer, offset, scratch.header);
        final long sessionId = commandEntry.sessionId();
        final long sequence = commandEntry.sequence();
        final Admission admission = sessions.admit(sessionId, sequence, commandEntry.ackedSequence());
        if (timer != null && sequence != CommandFrame.KEEP_ALIVE) {
            timer.onCommand(cursor.term(), cursor.index(), sessionId, admission != Admission.APPLY);
        }

        switch (admission) {
            case APPLY -> {
                final int headLength = MessageHeaderDecoder.ENCODED_LENGTH + scratch.header.blockLength();
                scratch.command.wrap(cursor, headLength, sessionId, progress);
                wasMarked = scratch.command.isMarked();
                final ResponseStatus status = applyOnce(scratch.command);
                reply.command(sessionId, sequence, status, response.sendLength());
                return true;
            }
            case DUPLICATE -> {
                if (reply.isResponding()) {
                    final int length = sessions.repeatReply(response.room(sessions.repeatLength()));
                    reply.command(sessionId, sequence, sessions.repeatStatus(), length);
                }
            }
            case SESSION_UNKNOWN -> reply.command(sessionId, sequence, ResponseStatus.SESSION_UNKNOWN, 0);
            case REPLY_EVICTED -> reply.command(sessionId, sequence, ResponseStatus.REPLY_EVICTED, 0);
            case WINDOW_EXCEEDED -> reply.command(sessionId, sequence, ResponseStatus.WINDOW_EXCEEDED, 0);
        }
        return false;
    }

    /** Returns whether the last applied command was {@linkplain EntryCommand#isMarked marked}. */
    boolean wasMarked() {
        return wasMarked;
    }

    private ResponseStatus applyOnce(final EntryCommand command) {
        command.lend(sessions, splits);
        final ResponseBuffer response = calls.response();
        final int limit = sessions.maxResponseBytes();
        response.open(limit == 0 ? maxResponseLength : limit);
        final ResponseStatus status = calls.apply(command, response);
        command.revoke();
        response.seal();
        sessions.complete(status, response.bytes(), 0, response.sendLength());
        progress.onCommand();
        return status;
    }
}
