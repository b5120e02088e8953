package io.balsa.bench.peers.balsa;

import io.balsa.bench.peers.system.PeerClient;
import io.balsa.bench.peers.system.PeerSetup;
import io.balsa.client.ClientConfig;
import io.balsa.client.PipelinedClient;
import io.balsa.client.ReplyHandler;
import org.jspecify.annotations.Nullable;

/** A client of Balsa that sends requests without waiting for answers. A subclass creates the requests, and checks the replies. */
public abstract class BalsaPort implements PeerClient, ReplyHandler {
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
    private AnswerHandler handler = (tag, failure) -> {};

    /** Connects to the leader. */
    @SuppressWarnings("this-escape") // No reply arrives before the first request.
    protected BalsaPort(final PeerSetup setup, final int commandBytes) {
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

    /** Returns the client that takes the requests. */
    protected final PipelinedClient client() {
        return client;
    }

    /** Passes a reply to the load. The failure is null for a correct reply. */
    protected final void onAnswer(final long tag, final @Nullable String failure) {
        handler.onAnswer(tag, failure);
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
}
