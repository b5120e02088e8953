package io.balsa.bench.peers.balsa;

import io.balsa.bench.peers.system.PeerClient;
import io.balsa.bench.peers.system.PeerSetup;
import io.balsa.bench.peers.system.Requests;
import io.balsa.client.ClientConfig;
import io.balsa.client.EventHandler;
import io.balsa.client.PipelinedClient;
import io.balsa.client.ReplyHandler;
import io.balsa.client.ResponseStatus;
import org.agrona.DirectBuffer;
import org.agrona.collections.Long2LongHashMap;
import org.agrona.concurrent.UnsafeBuffer;

/** A client of Balsa that sends requests without waiting for answers. Its queries are linearizable. */
public final class BalsaPort implements PeerClient, ReplyHandler {
    /** Limit for the outstanding commands of all clients together. */
    private static final int MAX_OUTSTANDING = 1 << 14;

    /** The buffers of all clients together have room for at least this many commands. So large commands get larger buffers. */
    private static final int RETAINED_COMMANDS = 512;

    private static final int LEAST_RETAINED_BYTES = 4 << 20;
    private static final int BUFFER_BYTES = 256 << 10;
    /** {@code MAX_OUTSTANDING} is divided among the clients, but each client may have at least this many outstanding commands. */
    private static final int LEAST_OUTSTANDING = 16;

    private static final int LEAST_BUFFER_BYTES = 16 << 10;

    private final Long2LongHashMap commandTags = new Long2LongHashMap(-1);
    private final Long2LongHashMap queryTags = new Long2LongHashMap(-1);
    private final UnsafeBuffer bytes = new UnsafeBuffer();
    private final Requests requests;
    private final PipelinedClient client;
    private AnswerHandler handler = (tag, failure) -> {};

    /** Connects to the leader. */
    public BalsaPort(final PeerSetup setup, final int commandBytes, final Requests requests) {
        this(setup, commandBytes, requests, false);
    }

    /** @param isSubscriber whether events are reported as answers, too */
    BalsaPort(final PeerSetup setup, final int commandBytes, final Requests requests, final boolean isSubscriber) {
        this.requests = requests;
        client = new PipelinedClient(
                (isSubscriber ? ClientConfig.builder().events(new Subscription()) : ClientConfig.builder())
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
        final byte[] request = requests.request(tag);
        final boolean isQuery = requests.isQuery(request);
        bytes.wrap(request);
        final long sequence =
                isQuery ? client.offerQuery(bytes, 0, request.length) : client.offerCommand(bytes, 0, request.length);
        if (sequence >= 0) {
            (isQuery ? queryTags : commandTags).put(sequence, tag);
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
        bytes.wrap(buffer, offset, length);
        check(commandTags.remove(sequence), status);
    }

    @Override
    public void onQueryReply(
            final long sequence,
            final ResponseStatus status,
            final DirectBuffer buffer,
            final int offset,
            final int length) {
        bytes.wrap(buffer, offset, length);
        check(queryTags.remove(sequence), status);
    }

    private void check(final long tag, final ResponseStatus status) {
        handler.onAnswer(tag, status == ResponseStatus.OK ? requests.failure(tag, bytes) : status.name());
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
    public int leader() {
        return client.nodeId() - 1;
    }

    @Override
    public void close() {
        client.close();
    }

    private final class Subscription implements EventHandler {
        @Override
        public void onEvent(final long number, final DirectBuffer buffer, final int offset, final int length) {
            handler.onAnswer(buffer.getLong(offset), null);
        }

        @Override
        public void onEventsMissed(final long firstNumber, final long lastNumber) {
            handler.onAnswer(0, "events were missed: first=" + firstNumber + ", last=" + lastNumber);
        }

        @Override
        public void onSessionLost() {
            handler.onAnswer(0, "the subscriber has lost its session");
        }
    }
}
