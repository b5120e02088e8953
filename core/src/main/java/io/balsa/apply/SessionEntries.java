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
    private final long gatewayId;
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final SessionOpenEntryDecoder openEntry = new SessionOpenEntryDecoder();
    private final SessionCloseEntryDecoder closeEntry = new SessionCloseEntryDecoder();

    /** @param gatewayId id of this node's gateway, which identifies the requests that came to this node */
    SessionEntries(
            final SessionTable sessions, final SessionUsers users, final PendingReply reply, final long gatewayId) {
        this.sessions = sessions;
        this.users = users;
        this.reply = reply;
        this.gatewayId = gatewayId;
    }

    /** Applies the entry that starts a term. If it is the first entry of the log, it may set the maximum length of responses. */
    void startTerm(final LogCursor cursor) {
        if (cursor.index() == 1 && cursor.payloadLength() > 0) {
            sessions.limitResponses(SessionOpenPayload.FIRST_LIMIT);
        }
    }

    void open(final LogCursor cursor) {
        PayloadLength.check(cursor, SessionOpenPayload.MIN_LENGTH - MessageHeaderDecoder.ENCODED_LENGTH);
        openEntry.wrapAndApplyHeader(cursor.buffer(), cursor.payloadOffset(), header);
        final long sessionId = cursor.index();
        final int window =
                sessions.open(sessionId, openEntry.window(), openEntry.maxSessions(), openEntry.maxReplyBytes());
        if (users.areActive()) {
            sessions.own(sessionId, SessionOpenPayload.owner(header, cursor.payloadLength()));
        }
        sessions.limitResponses(SessionOpenPayload.maxResponseBytes(header, openEntry));
        if (reply.isResponding() && openEntry.gatewayId() == gatewayId) {
            reply.sessionOpened(openEntry.connectionId(), openEntry.correlationId(), sessionId, window);
        }
    }

    void close(final LogCursor cursor) {
        PayloadLength.check(cursor, SessionCloseEntryDecoder.BLOCK_LENGTH);
        closeEntry.wrapAndApplyHeader(cursor.buffer(), cursor.payloadOffset(), header);
        final boolean known = sessions.close(closeEntry.sessionId());
        if (reply.isResponding() && closeEntry.gatewayId() == gatewayId) {
            final ResponseStatus status = known ? ResponseStatus.OK : ResponseStatus.SESSION_UNKNOWN;
            reply.request(closeEntry.connectionId(), closeEntry.correlationId(), status, 0);
        }
    }
}
