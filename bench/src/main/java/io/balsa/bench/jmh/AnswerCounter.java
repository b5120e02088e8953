package io.balsa.bench.jmh;

import io.balsa.client.ResponseStatus;
import io.balsa.gateway.ring.EgressHandler;
import org.agrona.DirectBuffer;

/** Counts answers, and remembers the session id and whether the node is the leader. A failed request causes an exception. */
final class AnswerCounter implements EgressHandler {
    private long count;
    private long sessionId;
    private boolean leads;

    long count() {
        return count;
    }

    /** Returns the session that was opened last; 0 if there was none. */
    long sessionId() {
        return sessionId;
    }

    /** Returns whether the answering node reported that it is the leader. */
    boolean leads() {
        return leads;
    }

    @Override
    public void onCommandReply(
            final long sessionId,
            final long sequence,
            final int status,
            final DirectBuffer buffer,
            final int offset,
            final int length) {
        if (status != ResponseStatus.OK.code()) {
            throw new IllegalStateException("a command failed: sequence=" + sequence + ", status=" + status);
        }
        count++;
    }

    @Override
    public void onSessionOpened(
            final long gatewayId,
            final long connectionId,
            final long correlationId,
            final long openedSessionId,
            final int window) {
        sessionId = openedSessionId;
        count++;
    }

    @Override
    public void onCommandRefusal(final long connectionId, final long sessionId, final long sequence, final int status) {
        throw new IllegalStateException("a command was rejected: sequence=" + sequence + ", status=" + status);
    }

    @Override
    public void onReply(
            final long connectionId,
            final long correlationId,
            final int status,
            final DirectBuffer buffer,
            final int offset,
            final int length) {
        if (status != ResponseStatus.OK.code()) {
            throw new IllegalStateException("a query failed: status=" + status);
        }
        count++;
    }

    @Override
    public void onLeaderChanged(final int leaderId, final boolean self) {
        leads = self;
    }
}
