package io.balsa.bench.peers.balsa;

import io.balsa.bench.peers.system.PeerClient;
import io.balsa.bench.peers.system.PeerSetup;
import io.balsa.client.ClientConfig;
import io.balsa.client.PipelinedClient;
import io.balsa.client.ReplyHandler;
import io.balsa.client.ResponseStatus;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/**
 * A client of Balsa that sends commands without waiting for answers. The load identifies each command by a tag. Tags and the session's
 * sequence numbers both increase by one with each command, so the tag of a reply can be computed from its sequence number.
 */
final class BalsaPort implements PeerClient, ReplyHandler {
    /** Limit for the outstanding commands of all clients together. */
    private static final int MAX_OUTSTANDING = 1 << 14;

    /** The buffers of all clients together have room for at least this many commands. So large commands get larger buffers. */
    private static final int RETAINED_COMMANDS = 512;

    private static final int LEAST_RETAINED_BYTES = 4 << 20;
    private static final int BUFFER_BYTES = 256 << 10;
    /** {@code MAX_OUTSTANDING} is divided among the clients, but each client may have at least this many outstanding commands. */
    private static final int LEAST_OUTSTANDING = 16;

    private static final int LEAST_BUFFER_BYTES = 16 << 10;

    private final PipelinedClient client;
    private final UnsafeBuffer command;
    private long firstSequence = -1;
    private @Nullable AnswerHandler handler;

    BalsaPort(final PeerSetup setup, final int commandBytes) {
        command = new UnsafeBuffer(new byte[commandBytes]);
        client = new PipelinedClient(
                ClientConfig.builder()
                        .members(setup.addresses(BalsaSystem.CLIENT_PORT))
                        .clusterId(BalsaSystem.CLUSTER_ID)
                        .requestTimeout(PeerSetup.CONNECT_TIMEOUT)
                        .maxOutstanding(share(MAX_OUTSTANDING, setup, LEAST_OUTSTANDING))
                        .retainedBytes(share(
                                Math.max(LEAST_RETAINED_BYTES, RETAINED_COMMANDS * commandBytes),
                                setup,
                                LEAST_BUFFER_BYTES + LEAST_OUTSTANDING * commandBytes))
                        .connectionBufferBytes(share(BUFFER_BYTES, setup, LEAST_BUFFER_BYTES))
                        .build(),
                this);
        client.awaitConnected();
    }

    private static int share(final int total, final PeerSetup setup, final int least) {
        return Math.max(least, total / setup.clients());
    }

    @Override
    public boolean offer(final long tag) {
        command.putLong(0, tag);
        final long sequence = client.offerCommand(command, 0, command.capacity());
        if (sequence >= 0 && firstSequence < 0) {
            firstSequence = sequence - tag;
        }
        return sequence >= 0;
    }

    @Override
    public void poll(final AnswerHandler answers, final long maxWaitNs) {
        handler = answers;
        if (maxWaitNs > 0) {
            client.poll(maxWaitNs);
        } else {
            client.poll();
        }
    }

    @Override
    public void wakeup() {
        client.wakeup();
    }

    @Override
    public void onCommandReply(
            final long sequence,
            final ResponseStatus status,
            final DirectBuffer buffer,
            final int offset,
            final int length) {
        final AnswerHandler answers = handler;
        final long tag = sequence - firstSequence;
        if (answers == null) {
            return;
        }
        if (status != ResponseStatus.OK) {
            answers.onAnswer(tag, status.name());
        } else {
            answers.onAnswer(tag, buffer.getLong(offset) == tag ? null : "the answer belongs to another command");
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

    @Override
    public int leader() {
        return client.nodeId() - 1;
    }

    @Override
    public void close() {
        client.close();
    }
}
