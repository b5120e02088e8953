package io.balsa.bench.jmh;

import io.balsa.client.ReplyHandler;
import io.balsa.client.ResponseStatus;
import org.agrona.DirectBuffer;

/** Receives the answers of a benchmark, and treats each failed request as an error. */
final class CheckedAnswers implements ReplyHandler {
    @Override
    public void onCommandReply(
            final long sequence,
            final ResponseStatus status,
            final DirectBuffer buffer,
            final int offset,
            final int length) {
        check("command", sequence, status);
    }

    @Override
    public void onQueryReply(
            final long sequence,
            final ResponseStatus status,
            final DirectBuffer buffer,
            final int offset,
            final int length) {
        check("query", sequence, status);
    }

    private static void check(final String kind, final long sequence, final ResponseStatus status) {
        if (status != ResponseStatus.OK) {
            throw new IllegalStateException(
                    "a request failed: kind=" + kind + ", sequence=" + sequence + ", status=" + status);
        }
    }
}
