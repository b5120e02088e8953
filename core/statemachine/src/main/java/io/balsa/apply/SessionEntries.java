package io.balsa.apply;

import io.balsa.client.ResponseStatus;
import io.balsa.codec.SessionOpenPayload;
import io.balsa.codec.sbe.entry.MessageHeaderDecoder;
import io.balsa.codec.sbe.entry.SessionCloseEntryDecoder;
import io.balsa.codec.sbe.entry.SessionOpenEntryDecoder;
import io.balsa.log.LogCursor;

/**
 * Applies the entries that open and close client sessions, and answers the clients.
 *
 * <p>Threading: the apply thread.
 */
final class SessionEntries {
    private final SessionTable sessions;
    private final SessionUsers users;
    private final PendingReply reply;

    SessionEntries(final SessionTable sessions, final SessionUsers users, final PendingReply reply) {
        this.sessions = sessions;
        this.users = users;
        this.reply = reply;
    }

    /** Applies the entry that starts a term. If it is the first entry of the log, it may set the maximum length of responses. */
    void startTerm(final LogCursor cursor) {
        if (cursor.index() == 1 && cursor.payloadLength() > 0) {
            sessions.limitResponses(SessionOpenPayload.FIRST_LIMIT);
        }
    }

    void open(final LogCursor cursor, final ApplyScratch scratch) {
        final MessageHeaderDecoder header = scratch.header;
        final SessionOpenEntryDecoder openEntry = scratch.openEntry;
        PayloadLength.check(cursor, SessionOpenPayload.MIN_LENGTH - MessageHeaderDecoder.ENCODED_LENGTH);
        openEntry.wrapAndApplyHeader(cursor.buffer(), cursor.payloadOffset(), header);
        final long sessionId = cursor.index();
        final int window =
                sessions.open(sessionId, openEntry.window(), openEntry.maxSessions(), openEntry.maxReplyBytes());
        if (users.areActive()) {
            sessions.own(sessionId, SessionOpenPayload.owner(header, cursor.payloadLength()));
        }
        sessions.limitResponses(SessionOpenPayload.maxResponseBytes(header, openEntry));
        if (reply.isRespondingTo(openEntry.gatewayId())) {
            reply.sessionOpened(openEntry.connectionId(), openEntry.correlationId(), sessionId, window);
        }
    }

    void close(final LogCursor cursor, final ApplyScratch scratch) {
        final SessionCloseEntryDecoder closeEntry = scratch.closeEntry;
        PayloadLength.check(cursor, SessionCloseEntryDecoder.BLOCK_LENGTH);
        closeEntry.wrapAndApplyHeader(cursor.buffer(), cursor.payloadOffset(), scratch.header);
        final boolean known = sessions.close(closeEntry.sessionId());
        if (reply.isRespondingTo(closeEntry.gatewayId())) {
            final ResponseStatus status = known ? ResponseStatus.OK : ResponseStatus.SESSION_UNKNOWN;
            reply.request(closeEntry.connectionId(), closeEntry.correlationId(), status, 0);
        }
    }
}
