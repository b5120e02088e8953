package io.balsa.bench.load;

import io.balsa.client.ClientConfig;
import io.balsa.client.PipelinedClient;
import io.balsa.client.ReplyHandler;
import io.balsa.client.ResponseStatus;
import org.agrona.DirectBuffer;

/** A {@link PipelinedClient} of nodes with one group. It ignores group ids. */
final class NodesClient implements LoadClient, ReplyHandler {
    private final PipelinedClient session;
    /** The receivers, by the sequence numbers of their requests. */
    private final Receiver[] commands;

    private final Receiver[] queries;
    private final int mask;

    /** @param outstanding the limit in the settings, a power of two */
    NodesClient(final ClientConfig config, final int outstanding) {
        commands = new Receiver[outstanding];
        queries = new Receiver[outstanding];
        mask = outstanding - 1;
        session = new PipelinedClient(config, this);
    }

    @Override
    public boolean isConnected() {
        return session.isConnected();
    }

    @Override
    public boolean trySend(
            final int groupId,
            final boolean isQuery,
            final DirectBuffer buffer,
            final int offset,
            final int length,
            final Receiver receiver) {
        final long sequence =
                isQuery ? session.offerQuery(buffer, offset, length) : session.offerCommand(buffer, offset, length);
        if (sequence >= 0) {
            (isQuery ? queries : commands)[(int) sequence & mask] = receiver;
        }
        return sequence >= 0;
    }

    @Override
    public int poll(final long maxWaitNs) {
        return maxWaitNs > 0 ? session.poll(maxWaitNs) : session.poll();
    }

    @Override
    public void onCommandReply(
            final long sequence,
            final ResponseStatus status,
            final DirectBuffer buffer,
            final int offset,
            final int length) {
        commands[(int) sequence & mask].onReply(status, buffer, offset, length);
    }

    @Override
    public void onQueryReply(
            final long sequence,
            final ResponseStatus status,
            final DirectBuffer buffer,
            final int offset,
            final int length) {
        queries[(int) sequence & mask].onReply(status, buffer, offset, length);
    }

    @Override
    public void wakeup() {
        session.wakeup();
    }

    @Override
    public void close() {
        session.close();
    }
}
