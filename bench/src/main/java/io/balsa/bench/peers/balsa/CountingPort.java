package io.balsa.bench.peers.balsa;

import io.balsa.bench.peers.system.PeerSetup;
import io.balsa.client.ResponseStatus;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Sends the commands of {@link CountingMachine}. The load identifies each command by a tag. Tags and the session's
 * sequence numbers both increase by one with each command, so the tag of a reply can be computed from its sequence number.
 */
final class CountingPort extends BalsaPort {
    private final UnsafeBuffer command;
    private long firstSequence = -1;

    CountingPort(final PeerSetup setup, final int commandBytes) {
        super(setup, commandBytes);
        command = new UnsafeBuffer(new byte[commandBytes]);
    }

    @Override
    public boolean offer(final long tag) {
        command.putLong(0, tag);
        final long sequence = client().offerCommand(command, 0, command.capacity());
        if (sequence >= 0 && firstSequence < 0) {
            firstSequence = sequence - tag;
        }
        return sequence >= 0;
    }

    @Override
    public void onCommandReply(
            final long sequence,
            final ResponseStatus status,
            final DirectBuffer buffer,
            final int offset,
            final int length) {
        final long tag = sequence - firstSequence;
        if (status != ResponseStatus.OK) {
            onAnswer(tag, status.name());
        } else {
            onAnswer(tag, buffer.getLong(offset) == tag ? null : "the answer belongs to another command");
        }
    }

    @Override
    public void onQueryReply(
            final long sequence,
            final ResponseStatus status,
            final DirectBuffer buffer,
            final int offset,
            final int length) {
        throw new IllegalStateException("got a query reply, but sent no query: sequence=" + sequence);
    }
}
